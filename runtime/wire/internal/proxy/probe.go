package proxy

import (
	"bytes"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// This file finds out when the server has answered all requests from before the proxy. The proxy sends a probe, and
// nothing after it. So the answer is the last thing that the server sends, and whatever precedes it is the client's,
// however much it resembles the answer.

// probe is a request that has no effect.
type probe struct {
	request string
	// measure returns 0 if data cannot begin with the answer. Otherwise it returns the size of the answer, or any
	// larger number than that of the data if the rest is missing.
	measure func(data []byte) int
	// unasked are the beginnings of the messages that may follow the answer, because they belong to no request.
	unasked []string
	// immediate is an answer that is never late, and that other requests get too. It may be "".
	immediate string
	// paired is called when no earlier request is open any more. Both directions stand still meanwhile.
	paired func(answer []byte)

	heard atomic.Bool // the server has sent something since the last look
	// ended is set by the direction that first finds the answer, or gives up waiting for it.
	ended atomic.Bool
}

const (
	// probeSilence is how long a request waits behind a probe while the server is silent, and probeTimeout how long
	// at all.
	probeSilence = 2 * time.Second
	probeTimeout = 30 * time.Second
)

// mayBegin reports whether data begins with a text, or could do so with more bytes.
func mayBegin(data []byte, text string) bool {
	n := min(len(data), len(text))
	return string(data[:n]) == text[:n]
}

// oneOf returns a probe.measure for answers that are known exactly.
func oneOf(answers ...string) func([]byte) int {
	return func(data []byte) int {
		for _, answer := range answers {
			if mayBegin(data, answer) {
				return len(answer)
			}
		}
		return 0
	}
}

// sendProbe makes the connection sure. If the answer is late, the rest of the connection is passed on unread instead.
func (o *ordered) sendProbe() error {
	o.altered.Store(true)
	o.responses.interrupt.Store(true)
	if _, err := io.WriteString(o.Server, o.probe.request); err != nil {
		return err
	}
	deadline := time.Now().Add(probeTimeout)
	for {
		select {
		case <-o.probed:
			return nil
		case <-o.serverDone:
			return io.ErrUnexpectedEOF
		case <-o.ctx.Done():
			return o.ctx.Err()
		case <-time.After(probeSilence):
		}
		if o.probe.heard.Swap(false) && time.Now().Before(deadline) {
			continue
		}
		if o.probe.ended.CompareAndSwap(false, true) {
			_ = o.stopReading(func(r *Rule) { r.Refuse(unpaired) }) // the next request notices that
			return nil
		}
	}
}

// finishProbe passes the server's bytes up to the answer of the probe, and leaves that out.
func (o *ordered) finishProbe() error {
	f := o.responses
	if err := f.pass(int64(max(0, f.written-f.passed))); err != nil {
		return err
	}
	size, err := o.findAnswer()
	if err != nil {
		return err
	}
	if !o.probe.ended.CompareAndSwap(false, true) {
		return o.dropLateAnswer()
	}
	answer := bytes.Clone(f.unread()[:size])
	if err := f.dropBytes(size); err != nil {
		return err
	}
	o.calls.abandon("its response could not be told from those of earlier requests")
	o.sure.Store(true)
	o.probe.paired(answer)
	close(o.probed)
	return nil
}

// findAnswer passes the bytes before the answer, and returns its size. It returns 0 if the probe has ended first.
func (o *ordered) findAnswer() (int, error) {
	f := o.responses
	start := f.offset
	for !o.probe.ended.Load() {
		o.probe.heard.Store(true)
		at, size := o.probe.candidate(f.unread())
		if err := f.pass(int64(at)); err != nil {
			return 0, err
		}
		if err := f.flush(); err != nil {
			return 0, err
		}
		if size > 0 && size < f.buffered() {
			return size, nil
		}
		if size > 0 && size == f.buffered() {
			silence := settleTime
			if f.offset != start { // an earlier request was open, and its response may only pause
				silence = protocol.IdleTime
			}
			if more, err := f.lookAhead(silence); !more {
				return size, err
			}
			continue
		}
		withheld := f.buffered()
		f.patience = unlimited
		if err := f.fill(); err != nil {
			return 0, err
		}
		if o.probe.ended.Load() {
			return 0, f.pass(int64(withheld))
		}
	}
	return 0, nil
}

// candidate returns the first place in some data at which the answer may begin, because no response follows it.
func (p *probe) candidate(data []byte) (at, size int) {
	for at := range data {
		size := p.measure(data[at:])
		if size == 0 {
			continue
		}
		rest := data[min(at+size, len(data)):]
		follows := func(start string) bool { return bytes.HasPrefix(rest, []byte(start)) }
		if len(rest) == 0 || slices.ContainsFunc(p.unasked, follows) {
			return at, size
		}
	}
	return len(data), 0
}

// dropLateAnswer leaves out an answer that other responses may follow. The server has been silent, so its next byte
// begins a message. It returns errSwitched.
func (o *ordered) dropLateAnswer() error {
	f := o.responses
	for {
		f.patience = unlimited
		if _, err := f.peek(1); err != nil {
			return err
		}
		var err error
		switch size := o.probe.measure(f.unread()); {
		case size > f.buffered():
			err = f.fill()
		case size == 0, string(f.unread()[:size]) == o.probe.immediate:
			err = o.passWhole(f)
		default:
			if err := f.dropBytes(size); err != nil {
				return err
			}
			return errSwitched
		}
		if err != nil {
			return err
		}
	}
}
