package redact

import (
	"bytes"
	"cmp"
	"io"
	"sync"
)

// maxLine is the length from which a Writer passes on the start of an unfinished line.
const maxLine = 1 << 20

// Writer filters a stream line by line, so that a secret is also found if it arrives in parts. It is safe for
// concurrent use.
type Writer struct {
	mu     sync.Mutex
	to     io.Writer
	filter func(string) string
	open   []byte
}

// NewWriter returns a Writer that applies Filter.Text or Filter.Values. Call Close after the last Write.
func NewWriter(to io.Writer, filter func(string) string) *Writer {
	return &Writer{to: to, filter: filter}
}

// Write passes on the complete lines.
func (w *Writer) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()

	w.open = append(w.open, p...)
	switch last := bytes.LastIndexByte(p, '\n'); {
	case last >= 0:
		return len(p), w.pass(len(w.open) - len(p) + last + 1)
	case len(w.open) > maxLine:
		return len(p), w.pass(cmp.Or(bytes.LastIndexAny(w.open, " \t,")+1, len(w.open)))
	}
	return len(p), nil
}

// Close passes on an unfinished last line. It does not close the underlying writer.
func (w *Writer) Close() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.pass(len(w.open))
}

func (w *Writer) pass(size int) error {
	if size == 0 {
		return nil
	}

	_, err := io.WriteString(w.to, w.filter(string(w.open[:size])))
	w.open = append(w.open[:0], w.open[size:]...)
	return err
}
