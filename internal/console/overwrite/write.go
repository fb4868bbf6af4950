package overwrite

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// occupant is what a path leads to before a command writes to it.
type occupant int

const (
	nothing     occupant = iota
	earlierFile          // only a finished result may replace it
	stream               // a pipe, a terminal or the command's own output: it is appended to, and never replaced
	readOnlyFile
	other // a folder, a socket or a disk
)

func occupantOf(path string) (occupant, fs.FileInfo) {
	info, err := os.Stat(path)
	switch {
	case err != nil:
		return nothing, nil // writing reports its own errors
	case info.Mode()&(fs.ModeNamedPipe|fs.ModeCharDevice) != 0, info.Mode().IsRegular() && isOwnOutput(info):
		return stream, info
	case !info.Mode().IsRegular():
		return other, info
	case info.Mode().Perm()&0o222 == 0:
		return readOnlyFile, info
	}
	return earlierFile, info
}

// isOwnOutput reports whether the shell has redirected the command's output to a file, which /dev/stdout then names.
func isOwnOutput(file fs.FileInfo) bool {
	return slices.ContainsFunc([]*os.File{os.Stdout, os.Stderr}, func(output *os.File) bool {
		info, err := output.Stat()
		return err == nil && os.SameFile(file, info)
	})
}

// refusal returns why a result cannot be written to a path, or nil.
func (o occupant) refusal(path string) error {
	switch o {
	case nothing, earlierFile, stream:
		return nil
	case readOnlyFile:
		return hint.Wrap(fmt.Errorf("%s is read-only", path), "choose another name, or remove that file")
	default:
		return hint.Wrap(fmt.Errorf("%s is not a regular file", path), "choose the name of a file")
	}
}

// Replace writes a finished result. An earlier file stays as it is until the new one is complete and on the disk. The
// new file is no more widely readable than the earlier one. If the path is a link to a file, only the link is replaced.
func Replace(path string, perm fs.FileMode, write func(io.Writer) error) error {
	found, info := occupantOf(path)
	switch found {
	case nothing:
		return atomicfile.Write(path, perm, write)
	case earlierFile:
		return atomicfile.Write(path, perm&info.Mode().Perm(), write)
	case stream:
		file, err := openStream(path)
		if err != nil {
			return err
		}
		return errors.Join(write(file), file.Close())
	default:
		return found.refusal(path)
	}
}

// Put is Replace for a result that is in memory.
func Put(path string, perm fs.FileMode, content []byte) error {
	return Replace(path, perm, func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	})
}

// Save writes the result of work that may have ended early, and returns the path that it has used. An unfinished result
// replaces nothing: if the path is taken, it gets a numbered name, and the user is told so.
func Save(con *console.Console, path string, finished bool, write func(io.Writer) error) (string, error) {
	perm := fs.FileMode(0o644)
	found, info := occupantOf(path)
	if finished || found == stream {
		return path, Replace(path, perm, write)
	}
	if found == earlierFile {
		perm &= info.Mode().Perm()
	}

	written, err := atomicfile.CreateNumbered(path, perm, write)
	if err == nil && written != path {
		con.Say("this run has failed or was interrupted, so %s stays as it is, and the new file is %s", path, written)
	}
	return written, err
}

// Begin opens a file for a recording, which is written as it happens. A recording has no end at which it could succeed
// another one, so it replaces nothing: if the path is taken, it gets a numbered name, and the user is told so.
func Begin(con *console.Console, path string) (*os.File, error) {
	if found, _ := occupantOf(path); found == stream {
		return openStream(path)
	}

	file, err := atomicfile.OpenNumbered(path, 0o666)
	if err == nil && file.Name() != path {
		con.Say("%s exists already and stays as it is: this recording goes to %s", path, file.Name())
	}
	return file, err
}

func openStream(path string) (*os.File, error) { return os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0) }
