package record

import (
	"errors"
	"fmt"
	"io"
	"iter"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// End is why the lines of a recording end. It is zero if they are complete.
type End struct {
	Err  error
	Line int // the first one that cannot be read
	// Cut is set if that is the last one, as after a crash or on a full disk.
	Cut bool
}

// lines reads the lines of a recording one by one.
type lines struct {
	next   func() ([]byte, error, bool)
	stop   func()
	number int // of the last line that was read
	end    End
}

func newLines(r io.Reader) *lines {
	next, stop := iter.Pull2(userfile.Lines(r))
	return &lines{next: next, stop: stop}
}

// read passes the next line to decode, and reports whether there was a valid one.
func (l *lines) read(decode func([]byte) error) bool {
	text, err := l.text()
	if text == nil {
		if err != nil { // a compressed file that is cut off has no part of its last line
			l.end = End{Err: err, Line: l.number + 1, Cut: errors.Is(err, io.ErrUnexpectedEOF)}
		}
		return false
	}
	if err = decode(text); err == nil {
		return true
	}

	l.end = End{Err: invalidLine(l.number, err), Line: l.number}
	following, err := l.text()
	l.end.Cut = following == nil && (err == nil || errors.Is(err, io.ErrUnexpectedEOF))
	return false
}

// text returns the next line that is not empty, or nil. It is valid until the next call.
func (l *lines) text() ([]byte, error) {
	for {
		text, err, ok := l.next()
		if err != nil || !ok {
			return nil, err
		}
		l.number++
		if len(text) > 0 {
			return text, nil
		}
	}
}

func invalidLine(number int, cause error) error {
	err := fmt.Errorf("line %d: %w", number, cause)
	if number > 1 {
		return hint.Wrap(err, "remove that line from the file, and replay it again")
	}
	return hint.Wrap(err, "use an asciicast version 2 (ddsctl dash --record FILE.cast), "+
		"or Snapshots (ddsctl dash --record FILE.jsonl, ddsctl lab watch -o json)")
}
