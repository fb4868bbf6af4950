package proxy

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"math"
	"net"
	"os"
	"sync/atomic"
	"time"
)

const (
	bufferSize = 16 << 10
	// maxKept limits a head or a line, and a request that is to be delivered twice.
	maxKept = 1 << 20
)

const (
	// decisionTimeout is how long a sender may be silent in a message of which it is not known yet whether a rule
	// selects it. Then the message goes on.
	decisionTimeout = 200 * time.Millisecond
	// keepTimeout is the same for a request that is to be delivered twice.
	keepTimeout = 5 * time.Second
	unlimited   = time.Duration(math.MaxInt64)
)

var errInterrupted = errors.New("the other direction has interrupted the reading")

// flow is one direction of a connection. A protocol looks at the next bytes with peek and line, and then passes them.
// Before the flow waits for more, it writes all that has arrived, whether it was passed or not. So a batch of messages
// stays one write, and a parser that has lost its way holds nothing up.
type flow struct {
	ctx    context.Context
	from   net.Conn
	to     io.Writer
	buffer []byte
	// buffer[written:end] is still to be written, and buffer[passed:end] has not been passed yet.
	written, passed, end int
	offset               uint32 // the number of bytes that were passed
	// patience is how long the next message is withheld while its rest is missing. Passing resets it.
	patience time.Duration
	keeping  bool // passed bytes are withheld like that message, as long as they fit
	// interrupt makes the next read return errInterrupted. Its bytes are not lost.
	interrupt atomic.Bool
}

func newFlow(ctx context.Context, from net.Conn, to io.Writer) *flow {
	return &flow{ctx: ctx, from: from, to: to, buffer: make([]byte, bufferSize)}
}

// restart makes the flow read from another connection, and forgets what it has not written.
func (f *flow) restart(from net.Conn) {
	f.from, f.written, f.passed, f.end = from, 0, 0, 0
}

// buffered returns the number of bytes that have arrived, and were not passed yet.
func (f *flow) buffered() int { return f.end - f.passed }

// unread returns these bytes. They are valid until the flow reads again.
func (f *flow) unread() []byte { return f.buffer[f.passed:f.end] }

// escaped reports whether a part of the next message has been written already.
func (f *flow) escaped() bool { return f.written > f.passed }

// withholds reports whether nothing has been written from an offset on.
func (f *flow) withholds(offset uint32) bool { return f.passed-f.written >= int(f.offset-offset) }

// drop leaves out the bytes that pass passes.
func (f *flow) drop(pass func() error) error {
	to := f.to
	if err := f.divert(io.Discard); err != nil {
		return err
	}
	err := pass()
	if err := f.divert(to); err != nil {
		return err
	}
	return err
}

// dropBytes leaves out the next n bytes.
func (f *flow) dropBytes(n int) error {
	return f.drop(func() error { return f.pass(int64(n)) })
}

// insert writes bytes of the proxy's own after those that were passed.
func (f *flow) insert(data []byte) error {
	if err := f.flush(); err != nil {
		return err
	}
	_, err := f.to.Write(data)
	return err
}

// flush writes the bytes that were passed.
func (f *flow) flush() error { return f.writeUpTo(f.passed) }

func (f *flow) flushUnlessKept() error {
	if f.keeping {
		return nil
	}
	return f.flush()
}

// releaseBefore writes the kept bytes before an offset.
func (f *flow) releaseBefore(offset uint32) error {
	keeping := f.keeping
	defer func() { f.keeping = keeping }()
	return f.writeUpTo(f.passed - int(f.offset-offset))
}

func (f *flow) writeUpTo(end int) error {
	f.keeping = false
	if end <= f.written {
		return nil
	}
	data := f.buffer[f.written:end]
	f.written = end
	_, err := f.to.Write(data)
	return err
}

// fill reads more bytes.
func (f *flow) fill() error {
	if !f.keeping || f.end-f.written >= maxKept {
		if err := f.flush(); err != nil {
			return err
		}
	}
	if err := f.makeRoom(); err != nil {
		return err
	}
	if f.written == f.end || f.patience == unlimited {
		return f.read()
	}
	if f.patience > 0 && !f.escaped() {
		if err := f.readWithin(f.patience); !errors.Is(err, os.ErrDeadlineExceeded) {
			return err
		}
	}
	if err := f.writeUpTo(f.end); err != nil {
		return err
	}
	return f.read()
}

// makeRoom forgets the bytes that were both passed and written.
func (f *flow) makeRoom() error {
	done := min(f.written, f.passed)
	needed := f.buffer[done:f.end]
	if len(needed) >= maxKept {
		return errMalformed
	}
	if len(needed) == len(f.buffer) {
		f.buffer = make([]byte, 2*len(needed))
	}
	f.end = copy(f.buffer, needed)
	f.passed -= done
	f.written -= done
	return nil
}

func (f *flow) read() error {
	n, err := f.from.Read(f.buffer[f.end:])
	f.end += n
	switch {
	case n == 0:
		return err
	case f.interrupt.CompareAndSwap(true, false):
		return errInterrupted
	}
	return nil
}

// readWithin reads with a timeout. It looks twice, because the first timeout may only mean that this process has not
// run.
func (f *flow) readWithin(timeout time.Duration) (err error) {
	for range 2 {
		_ = f.from.SetReadDeadline(time.Now().Add(timeout / 2)) // fails only if reading fails, too
		if err = f.read(); !errors.Is(err, os.ErrDeadlineExceeded) {
			break
		}
	}
	_ = f.from.SetReadDeadline(time.Time{}) // as above
	return cmp.Or(f.ctx.Err(), err)         // that may have removed the deadline with which Serve ends
}

// lookAhead reports whether more bytes arrive within a time. It writes nothing, and what was peeked stays valid.
func (f *flow) lookAhead(timeout time.Duration) (bool, error) {
	if f.end == len(f.buffer) {
		f.buffer = append(f.buffer, make([]byte, bufferSize)...)
	}
	err := f.readWithin(timeout)
	if errors.Is(err, os.ErrDeadlineExceeded) || isEOF(err) { // the next read meets the end again
		return false, nil
	}
	return err == nil, err
}

// contains reports whether all has arrived that pass would pass.
func (f *flow) contains(pass func(*flow) error) bool {
	ended, other := net.Pipe()
	_ = other.Close() // cannot fail
	arrived := &flow{ctx: f.ctx, from: ended, to: io.Discard, buffer: bytes.Clone(f.unread()), end: f.buffered()}
	return pass(arrived) == nil
}

// peek returns the next n bytes. They are valid until the flow reads again.
func (f *flow) peek(n int) ([]byte, error) {
	for f.end-f.passed < n {
		if err := f.fill(); err != nil {
			return nil, err
		}
	}
	return f.buffer[f.passed : f.passed+n], nil
}

// line peeks at the line that begins after `at` bytes. It returns it without its end, and where the next one begins.
func (f *flow) line(at int) (line []byte, next int, err error) {
	for searched := at; ; {
		unread := f.unread()
		if i := bytes.IndexByte(unread[min(searched, len(unread)):], '\n'); i >= 0 {
			return bytes.TrimSuffix(unread[at:searched+i], []byte("\r")), searched + i + 1, nil
		}
		searched = max(at, len(unread))
		if err := f.fill(); err != nil {
			return nil, 0, err
		}
	}
}

// pass passes the next n bytes. The last of them is not written yet when it returns.
func (f *flow) pass(n int64) error {
	if !f.keeping {
		f.patience = 0
	}
	for {
		some := min(n, int64(f.end-f.passed))
		f.passed += int(some)
		f.offset += uint32(some)
		n -= some
		if n == 0 {
			return nil
		}
		if err := f.fill(); err != nil {
			return err
		}
	}
}

// passAll passes everything up to the end of the connection, and returns io.EOF then.
func (f *flow) passAll() error {
	f.keeping = false
	return f.pass(1 << 62)
}

// divert writes what was passed so far, and sends later bytes to another writer.
func (f *flow) divert(to io.Writer) error {
	err := f.flush()
	f.to = to
	return err
}

// keep calls pass, and returns the bytes that it has passed, before they are written. It returns nil if they are too
// many, or stall.
func (f *flow) keep(pass func() error) ([]byte, error) {
	if err := f.flush(); err != nil {
		return nil, err
	}
	f.keeping, f.patience = true, keepTimeout
	defer func() { f.keeping, f.patience = false, 0 }()
	if err := pass(); err != nil || !f.keeping {
		return nil, err
	}
	return f.buffer[f.written:f.passed], nil
}
