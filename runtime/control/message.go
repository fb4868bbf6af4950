package control

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
)

// message is one line. The fields that are set determine its kind: Hello; a call (ID, Call, Args); its Cancel or
// Credit; a response (ID and Reply, or ID and Error); an Item of a stream, or its Done.
type message struct {
	Hello   string          `json:"hello,omitempty"`
	Version int             `json:"version,omitempty"`
	ID      uint64          `json:"id,omitempty"`
	Call    string          `json:"call,omitempty"`
	Stream  bool            `json:"stream,omitempty"`
	Args    json.RawMessage `json:"args,omitempty"`
	Cancel  bool            `json:"cancel,omitempty"`
	Credit  int             `json:"credit,omitempty"`
	Reply   json.RawMessage `json:"reply,omitempty"`
	Item    json.RawMessage `json:"item,omitempty"`
	Done    bool            `json:"done,omitempty"`
	Error   *Error          `json:"error,omitempty"`
}

// errTooLarge means that a message exceeds MaxMessage.
var errTooLarge = fmt.Errorf("message is larger than %d bytes", MaxMessage)

type reader struct {
	in  *bufio.Reader
	buf []byte
}

func newReader(in io.Reader) *reader { return &reader{in: bufio.NewReaderSize(in, 64<<10)} }

// next reads one message. It returns io.EOF if the other side closed the stream between two messages.
func (r *reader) next() (message, error) {
	r.buf = r.buf[:0]
	for {
		part, err := r.in.ReadSlice('\n')
		if len(r.buf)+len(part) > MaxMessage {
			return message{}, errTooLarge
		}
		r.buf = append(r.buf, part...)
		switch {
		case err == nil:
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case errors.Is(err, io.EOF) && len(r.buf) > 0:
			return message{}, io.ErrUnexpectedEOF
		default:
			return message{}, err
		}
		line := bytes.TrimSpace(r.buf)
		if len(line) == 0 {
			r.buf = r.buf[:0]
			continue
		}
		var m message
		if err := json.Unmarshal(line, &m); err != nil {
			return message{}, fmt.Errorf("invalid message: %w", err)
		}
		return m, nil
	}
}

// hello reads the first message and checks the protocol and its version.
func (r *reader) hello() error {
	m, err := r.next()
	if err != nil {
		return fmt.Errorf("no hello from the other side: %w", err)
	}
	if m.Hello != Protocol {
		return fmt.Errorf("the other side does not speak %s", Protocol)
	}
	if m.Version != Version {
		return fmt.Errorf("%w: the other side speaks %s version %d, this one version %d",
			ErrOtherVersion, Protocol, m.Version, Version)
	}
	return nil
}

// writer sends whole messages. It is safe for concurrent use.
type writer struct {
	mu  sync.Mutex
	out io.Writer
	err error // of the first write that failed; later writes return the same error
}

func (w *writer) send(m message) error {
	line, err := json.Marshal(m)
	if err != nil {
		return err
	}
	if len(line)+1 > MaxMessage {
		return errTooLarge
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.err != nil {
		return w.err
	}
	if _, err := w.out.Write(append(line, '\n')); err != nil {
		w.err = err
	}
	return w.err
}

func (w *writer) hello() error { return w.send(message{Hello: Protocol, Version: Version}) }
