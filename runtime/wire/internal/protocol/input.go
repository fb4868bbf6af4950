package protocol

import (
	"bytes"
	"errors"
)

var (
	// errMore ends a step that needs more bytes. The step runs again when they arrive.
	errMore = errors.New("more bytes are needed")
	// errMalformed means that the bytes are not what the protocol allows at this point.
	errMalformed = errors.New("the bytes do not follow the protocol")
)

// input is one direction of a connection. It copies only the lines and fields that span several pieces. What line and
// take return is valid until the next call of either.
type input struct {
	data    []byte // the unread part of the current piece
	kept    []byte // the beginning of an incomplete line or field
	skipped int64  // the number of bytes to drop before the next step
}

// read calls step until it returns an error, which it returns unless it is errMore. A step calls line or take at most
// once, before it changes any state. After skip, the next step runs as soon as the last skipped byte has arrived.
func (in *input) read(data []byte, step func() error) error {
	in.data = data
	var err error
	for err == nil {
		n := min(in.skipped, int64(len(in.data)))
		in.data, in.skipped = in.data[n:], in.skipped-n
		if in.skipped > 0 {
			break
		}
		err = step()
	}
	in.data = nil
	if errors.Is(err, errMore) {
		return nil
	}
	return err
}

// skip drops the next n bytes. n must not be negative.
func (in *input) skip(n int64) { in.skipped += n }

// take returns the next n bytes, or errMore. The caller limits n.
func (in *input) take(n int) ([]byte, error) {
	size := min(n-len(in.kept), len(in.data))
	part := in.data[:size]
	in.data = in.data[size:]
	if size == n {
		return part, nil
	}
	if in.kept = append(in.kept, part...); len(in.kept) < n {
		return nil, errMore
	}
	part, in.kept = in.kept, in.kept[:0]
	return part, nil
}

// line returns at most limit bytes of the next line, without its LF or CRLF, or errMore.
func (in *input) line(limit int) ([]byte, error) {
	line, rest, complete := bytes.Cut(in.data, []byte("\n"))
	in.data = rest
	line = line[:min(len(line), limit-len(in.kept))]
	if !complete {
		in.kept = append(in.kept, line...)
		return nil, errMore
	}
	if len(in.kept) > 0 {
		line = append(in.kept, line...)
		in.kept = line[:0]
	}
	return bytes.TrimSuffix(line, []byte("\r")), nil
}
