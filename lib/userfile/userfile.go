// Package userfile reads the files of users: it defines the limits for them, decodes their text and splits CSV into
// rows. A file may come from a stranger, or be the wrong one, so none is read without a limit.
//
//	text, err := userfile.Read("loss.yaml", userfile.Text)
//
// A file that the user names can be a pipe, as in `-f <(generate)`. Reading it can block: a command calls these functions
// through stoppable.Call.
package userfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
)

// Open opens a file that the user has named. It refuses a file that is past the limit. If the size is not known in
// advance, reading fails at the limit.
func Open(name string, limit Limit) (io.ReadCloser, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err == nil {
		err = checkSize(name, info.Size(), limit)
	}
	if err != nil {
		_ = file.Close()
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{Reader(name, file, limit), file}, nil
}

// Read returns the contents of a file that the user has named.
func Read(name string, limit Limit) ([]byte, error) {
	file, err := Open(name, limit)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	return io.ReadAll(file)
}

// ReadRegular returns the contents of a file that another file refers to, or that ddsctl looks for by itself. It refuses
// pipes and devices without opening them.
func ReadRegular(name string, limit Limit) ([]byte, error) { return ReadIn(system{}, name, limit) }

// ReadIn is ReadRegular for a file of a folder.
func ReadIn(fsys fs.FS, name string, limit Limit) ([]byte, error) {
	info, err := fs.Stat(fsys, name)
	if failed, ok := errors.AsType[*fs.PathError](err); ok {
		failed.Op = "open" // users know this word
	}
	if err != nil {
		return nil, err
	}
	if !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%s is not a regular file", name)
	}
	if err := checkSize(name, info.Size(), limit); err != nil {
		return nil, err
	}
	file, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { _ = file.Close() }()
	text := bytes.NewBuffer(make([]byte, 0, info.Size()+bytes.MinRead)) // a large file is not copied while it is read
	if _, err := text.ReadFrom(Reader(name, file, limit)); err != nil {
		return nil, err
	}
	return text.Bytes(), nil
}

// system opens paths of the operating system.
type system struct{}

func (system) Open(name string) (fs.File, error)     { return os.Open(name) }
func (system) Stat(name string) (fs.FileInfo, error) { return os.Stat(name) }

func checkSize(name string, size int64, limit Limit) error {
	if err := limit.Check(size); err != nil {
		return fmt.Errorf("%s %w", name, err)
	}
	return nil
}

// Reader returns a reader that fails if r has more bytes than the limit. name is the name of r in the error.
func Reader(name string, r io.Reader, limit Limit) io.Reader {
	return &limited{name: name, r: io.LimitReader(r, limit.Max()+1), limit: limit}
}

type limited struct {
	name  string
	r     io.Reader
	limit Limit
	size  int64
}

func (l *limited) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	l.size += int64(n)
	if tooLarge := checkSize(l.name, l.size, l.limit); tooLarge != nil {
		return 0, tooLarge
	}
	return n, err
}

// Lines yields the lines of a recording without their ends. A line is valid until the next one is yielded. The sequence
// ends with an error if a line is past the limit Line.
func Lines(r io.Reader) iter.Seq2[[]byte, error] {
	return func(yield func([]byte, error) bool) {
		in := bufio.NewReaderSize(r, 64<<10)
		var line bytes.Buffer
		for number := 1; ; {
			part, err := in.ReadSlice('\n')
			if tooLong := Line.Check(int64(line.Len() + len(part))); tooLong != nil {
				yield(nil, fmt.Errorf("line %d %w", number, tooLong))
				return
			}
			line.Write(part)
			switch {
			case errors.Is(err, bufio.ErrBufferFull):
				continue
			case err != nil && !errors.Is(err, io.EOF):
				yield(nil, err)
				return
			}
			if line.Len() == 0 || !yield(bytes.TrimRight(line.Bytes(), "\r\n"), nil) || err != nil {
				return
			}
			line.Reset()
			number++
		}
	}
}
