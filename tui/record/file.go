package record

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
)

// Kind is what a recording contains.
type Kind int

// The kinds of recordings.
const (
	Unknown  Kind = iota
	OfData        // Snapshots
	OfScreen      // an asciicast
)

// KindOf returns the kind that the name of a file stands for.
func KindOf(name string) Kind {
	switch filepath.Ext(strings.TrimSuffix(name, zstdfile.Extension)) {
	case ".jsonl":
		return OfData
	case ".cast":
		return OfScreen
	}
	return Unknown
}

// File is a recording that is being written. After a write has failed, it writes nothing more, so that only its last
// line can be incomplete.
type File struct {
	file *os.File
	out  io.WriteCloser // the file, or a compressor in front of it

	hasLines bool
	err      error
	failed   time.Time
}

// NewFile returns a recording that is written to an open file, and closes it. It is compressed if the file's name ends
// with .zst.
func NewFile(file *os.File) (*File, error) {
	if filepath.Ext(file.Name()) != zstdfile.Extension {
		return &File{file: file, out: file}, nil
	}

	compressor, err := zstdfile.Append(file)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	return &File{file: file, out: compressor}, nil
}

// Write appends a line. Its error is only the cause, without the name of the file, so that it fits into an event.
func (f *File) Write(line []byte) (int, error) {
	if f.err != nil {
		return 0, f.err
	}
	f.hasLines = true
	n, err := f.out.Write(line)
	f.note(err)
	return n, f.err
}

// IsEmpty reports whether nothing was recorded.
func (f *File) IsEmpty() bool { return !f.hasLines }

func (f *File) note(err error) {
	if err == nil || f.err != nil {
		return
	}
	f.err, f.failed = err, time.Now()
	if withName, ok := errors.AsType[*fs.PathError](err); ok {
		f.err = withName.Err
	}
}

// Close completes the file. It returns an error if any write has failed.
func (f *File) Close() error {
	if f.out != f.file {
		f.note(f.out.Close())
	}
	f.note(f.file.Close())
	if f.err == nil {
		return nil
	}

	err := fmt.Errorf("the recording %s stopped at %s: %w", f.file.Name(), f.failed.Format(time.TimeOnly), f.err)
	return hint.Wrap(err, "--replay plays it up to there; before you record again, free some space or use another disk")
}
