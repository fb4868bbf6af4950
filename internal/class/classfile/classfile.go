// Package classfile reads and writes the two files that carry a class without a server: the class file, which the
// instructor posts, and the work file, which a student hands in.
//
// Both are JSON values, one on each line, compressed with gzip, whose checksum reveals damage. The first value names
// the format, so a file is recognised under any name.
package classfile

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"encoding/json"
	"errors"
	"fmt"
	"io"
)

// Extension ends the usual names of both files.
const Extension = ".ddsctl"

const (
	version     = 1
	classFormat = "ddsctl class"
	workFormat  = "ddsctl work"
)

// The maximum sizes of the files in bytes, both packed and unpacked.
const (
	maxClass = 128 << 20
	maxWork  = 32 << 20
)

// Reasons why a file cannot be read.
var (
	// ErrOther means that a file has neither format.
	ErrOther = errors.New("it is damaged, or was not written by ddsctl")
	// ErrDamaged means that a file is incomplete, or was changed.
	ErrDamaged = errors.New("it is damaged")
)

// header is the first value of a file.
type header struct {
	Format  string `json:"format"`
	Version int    `json:"version"`
}

// encode returns a file with the values after its header.
func encode(format string, limit int, values ...any) ([]byte, error) {
	var text, file bytes.Buffer
	lines := json.NewEncoder(&text)
	for _, value := range append([]any{header{format, version}}, values...) {
		if err := lines.Encode(value); err != nil {
			return nil, err
		}
	}
	if text.Len() > limit {
		return nil, fmt.Errorf("it would be larger than %d MiB", limit>>20)
	}
	packed := gzip.NewWriter(&file)
	_, err := packed.Write(text.Bytes())
	err = errors.Join(err, packed.Close())
	return file.Bytes(), err
}

// open checks the format of a file, and returns a decoder for the values after its header.
func open(file io.Reader, format string, limit int) (*json.Decoder, error) {
	unpacked, err := unpack(&limited{r: file, limit: limit})
	if err != nil {
		return nil, ErrOther
	}
	values := json.NewDecoder(&limited{r: unpacked, limit: limit})
	var h header
	if err := values.Decode(&h); err != nil {
		return nil, ErrOther
	}
	switch {
	case h.Format == format && h.Version == version:
		return values, nil
	case h.Format == format:
		return nil, errors.New("it is from a newer version of ddsctl: update ddsctl")
	case h.Format == classFormat:
		return nil, errors.New("it is the instructor's class file, not the file that `ddsctl class submit` writes")
	case h.Format == workFormat:
		return nil, errors.New("it has a student's work, and is not the instructor's class file")
	}
	return nil, ErrOther
}

// unpack returns the text of a file. Some browsers and mail programs have unpacked it already.
func unpack(file io.Reader) (io.Reader, error) {
	buffered := bufio.NewReader(file)
	first, _ := buffered.Peek(1) // gzip reports an empty file
	if string(first) == "{" {
		return buffered, nil
	}
	return gzip.NewReader(buffered)
}

func damaged(cause error) error { return fmt.Errorf("%w (%w)", ErrDamaged, cause) }

// limited is a reader that fails after a number of bytes.
type limited struct {
	r           io.Reader
	size, limit int
}

func (l *limited) Read(p []byte) (int, error) {
	n, err := l.r.Read(p)
	l.size += n
	if l.size > l.limit {
		return 0, fmt.Errorf("it is larger than %d MiB", l.limit>>20)
	}
	return n, err
}
