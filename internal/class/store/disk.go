package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"go.etcd.io/etcd/client/pkg/v3/fileutil"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// etcd reserves one segment for its log and one more while it is open, 64 MB each by default.
const (
	segmentSize = 8 << 20
	// minRoom is the space that opening a class needs: both segments, and one step of the database's growth.
	minRoom = 2*segmentSize + 16<<20
)

var useSmallSegments = sync.OnceFunc(func() { wal.SegmentSizeBytes = segmentSize })

const diskAdvice = "free some space on its disk, and check that you may write to the folder; nothing stored is lost"

// fitOntoDisk returns an error if etcd would run out of space in a folder. It reserves the space for a moment, which
// also finds a quota or a limit on the size of files.
func fitOntoDisk(dir string) error {
	useSmallSegments()

	path := filepath.Join(dir, "room")
	file, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err == nil {
		err = errors.Join(fileutil.Preallocate(file, minRoom, true), file.Close(), os.Remove(path))
	}
	if err == nil {
		return nil
	}

	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err
	}
	err = fmt.Errorf("the class needs %d MiB of free disk space in %s: %w", minRoom>>20, dir, err)
	return hint.Wrap(err, diskAdvice)
}

// lastWords reports an error after which etcd cannot continue, and ends the process. etcd raises these errors in its
// own goroutines, so no caller could get them. zap would exit or panic too, and the log may be on the full disk.
type lastWords struct {
	dir  string
	out  io.Writer
	exit func(code int)
}

// reportFatal returns the options for a logger of the etcd in a folder.
func reportFatal(dir string) []zap.Option {
	words := lastWords{dir: dir, out: os.Stderr, exit: os.Exit}
	return []zap.Option{zap.WithFatalHook(words), zap.WithPanicHook(words)}
}

// OnWrite implements zapcore.CheckWriteHook.
func (w lastWords) OnWrite(entry *zapcore.CheckedEntry, fields []zapcore.Field) {
	var cause strings.Builder
	cause.WriteString(entry.Message)
	for _, field := range fields {
		if err, ok := field.Interface.(error); ok {
			cause.WriteString(": " + err.Error())
		}
	}

	fmt.Fprintf(w.out, "error: the database of the class in %s has failed: %s\n", w.dir, cause.String())
	fmt.Fprintln(w.out, "next:  if the disk is full, free some space and repeat the command; "+
		"otherwise see etcd.log in that folder, or use `ddsctl class restore`")
	w.exit(1)
}
