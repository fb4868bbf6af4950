package proxy

import (
	"bytes"
	"cmp"
	"errors"
	"io"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// This file decides whether a hit can be carried out without harm to other requests.
//
// Counting pairs responses with requests only if no request was open when the proxy joined, and the bytes cannot show
// that. So before the first hit that changes a joined connection, the proxy sends the server a probe. Everything before
// the probe's answer belongs to earlier requests.

// probe is a request that has no effect, and whose answer no other response resembles.
type probe struct {
	request string
	// measure returns 0 if data cannot begin with the answer. Otherwise it returns the size of the answer, or any
	// larger number than that of the data if the rest is missing.
	measure func(data []byte) int
	// paired is called when no earlier request is open any more. Both directions stand still meanwhile.
	paired func(answer []byte)
}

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

// cut passes bytes without parsing them, up to the answer of a probe. It leaves that out, and returns it.
func (f *flow) cut(measure func([]byte) int) ([]byte, error) {
	if err := f.pass(int64(max(0, f.written-f.passed))); err != nil {
		return nil, err
	}
	for {
		data, at, size := f.unread(), 0, 0
		for ; at < len(data); at++ {
			if size = measure(data[at:]); size > 0 {
				break
			}
		}
		if err := f.pass(int64(at)); err != nil {
			return nil, err
		}
		if size > 0 && size <= f.buffered() {
			return bytes.Clone(f.unread()[:size]), f.drop(func() error { return f.pass(int64(size)) })
		}
		f.patience = unlimited
		if err := f.fill(); err != nil {
			return nil, err
		}
	}
}

const (
	// settleTime is how long the server gets to answer the quick requests from before the proxy.
	settleTime = 20 * time.Millisecond
	// maxSettle is how long the responses to later requests are awaited before a probe. A parser that has begun in the
	// middle of a response may never find them.
	maxSettle = time.Second
)

// The reasons why a selected request is left alone.
const (
	tooSlow  = "a request has stalled before its operation was known, so it was passed on"
	unpaired = "the caller pipelines on a connection that was open before the fault, so ddsctl cannot tell which " +
		"response belongs to a request: restart the caller while the fault is active"
	unparsed = "a connection does not follow its protocol, or was entered in the middle of a message, so it is " +
		"passed on unread: restart the caller while the fault is active"
)

// admit returns the hit of the next request if it can be carried out. Otherwise it tells the rule why not, and returns
// nil. canProbe is false if no probe can precede the request.
func (o *ordered) admit(h *hit, canProbe bool) (*hit, error) {
	if h == nil {
		return nil, nil
	}
	why, err := o.prepareFor(h, canProbe)
	if why == "" && err == nil {
		return h, nil
	}
	h.refuse(cmp.Or(why, "the connection has ended before the request"))
	return nil, err
}

// prepareFor makes the connection ready for a hit, or returns the reason why that is impossible.
func (o *ordered) prepareFor(h *hit, canProbe bool) (why string, err error) {
	if o.requests.escaped() {
		return tooSlow, nil
	}
	if o.needsPairing(h.Rule) {
		if err := o.pair(canProbe); err != nil || !o.sure.Load() {
			return unpaired, err
		}
	}
	if o.overtakes(h) {
		err = o.awaitResponses(unlimited)
	}
	if o.unread.Load() {
		return unparsed, err
	}
	return "", err
}

// needsPairing reports whether the proxy must find out which response is whose before it applies a rule. A probe keeps
// the connection in the proxy for good. So a mere delay gets one only if the caller has shown that it pipelines.
func (o *ordered) needsPairing(r *Rule) bool {
	return !o.sure.Load() && (r.changesBytes() || r.onResponse() && o.calls.pipelined())
}

// overtakes reports whether the caller would notice a hit before it has got the responses to its earlier requests.
func (o *ordered) overtakes(h *hit) bool {
	drops := h.fault.Action == wire.ActionHoldRequest && h.fault.Drop
	return drops || h.isError() && o.answersItself
}

// awaitResponses writes the earlier requests, and returns when they are answered, or after a time.
func (o *ordered) awaitResponses(limit time.Duration) error {
	if err := o.requests.flushUnlessKept(); err != nil {
		return err
	}
	begin := time.Now()
	return awaitFalse(o.ctx, func() bool {
		readsOn := !o.serverEnded() && !o.unread.Load()
		return !o.calls.empty() && readsOn && time.Since(begin) < limit
	})
}

// pair tries to make the connection sure. A protocol without a probe is taken to be so if its caller does not pipeline.
func (o *ordered) pair(canProbe bool) error {
	hasProbe := o.probe != nil
	if !canProbe || !hasProbe && o.calls.pipelined() {
		return nil
	}
	if err := cmp.Or(o.awaitResponses(maxSettle), stoppable.Sleep(o.ctx, settleTime)); err != nil {
		return err
	}
	if !hasProbe {
		o.sure.Store(o.calls.empty() && !o.calls.pipelined())
		return nil
	}
	o.altered.Store(true)
	o.responses.interrupt.Store(true)
	if _, err := io.WriteString(o.Server, o.probe.request); err != nil {
		return err
	}
	select {
	case <-o.probed:
		return nil
	case <-o.serverDone:
		return io.ErrUnexpectedEOF
	case <-o.ctx.Done():
		return o.ctx.Err()
	}
}

// passResponses calls next for each message of the server.
func (o *ordered) passResponses(next func() error) error {
	f := o.responses
	for {
		err := next()
		if errors.Is(err, errMalformed) && o.probe != nil && !o.sure.Load() {
			o.calls.doubt() // the proxy has joined in the middle of a response; a probe finds the end of it
			err = f.pass(int64(f.buffered()))
		}
		if errors.Is(err, errInterrupted) {
			err = o.finishProbe()
		}
		if err != nil {
			return o.passRest(f, err)
		}
	}
}

func (o *ordered) finishProbe() error {
	answer, err := o.responses.cut(o.probe.measure)
	if err != nil {
		return err
	}
	o.calls.abandon("its response could not be told from those of earlier requests")
	o.sure.Store(true)
	o.probe.paired(answer)
	close(o.probed)
	return nil
}

// nextResponse waits for the next message of the server, and returns its first byte and the oldest call. Only a message
// that may be hit or left out waits for its parser.
func (o *ordered) nextResponse() (first byte, _ call, _ error) {
	f := o.responses
	data, err := f.peek(1)
	if err != nil {
		return 0, call{}, err
	}
	c := o.calls.oldest()
	switch decided := c.hit != nil || c.discard; {
	case decided && o.sure.Load():
		f.patience = unlimited
	case decided || o.maySelect(c.unsettled):
		f.patience = decisionTimeout
	}
	return data[0], c, nil
}

// maySelect reports whether a rule could select one of the requests by its response.
func (o *ordered) maySelect(requests []unsettled) bool {
	return slices.ContainsFunc(requests, func(q unsettled) bool {
		return slices.ContainsFunc(o.Rules(), func(r *Rule) bool {
			return r.onResponse() && (q.operation == protocol.Unnamed || r.matches(q.request))
		})
	})
}
