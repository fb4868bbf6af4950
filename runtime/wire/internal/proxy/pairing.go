package proxy

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// This file decides whether a hit can be carried out without harm to other requests. On a connection that was open
// before, two things must be known: that the bytes are a request, and not a part of one (findBoundary); and, before
// anything is changed, that no earlier request is open (pair).

const (
	// settleTime is how long the server gets to answer the quick requests from before the proxy.
	settleTime = 20 * time.Millisecond
	// maxSettle is how long a selected request waits for the responses to earlier ones.
	maxSettle = time.Second
)

// EarlierOpen is the reason why a request is left alone if its connection is busy with another one.
const EarlierOpen = "an earlier request was still open on the connection, so ddsctl has passed the data on unchanged"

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
	if found, err := o.findBoundary(); !found {
		return EarlierOpen, err
	}
	if o.needsPairing(h.Rule) {
		if why, err := o.pair(canProbe); why != "" {
			return why, err
		}
	}
	if o.overtakes(h) {
		if answered, err := o.awaitResponses(); !answered {
			return EarlierOpen, err
		}
	}
	if o.unread.Load() {
		return unparsed, nil
	}
	return "", nil
}

// findBoundary reports whether the client's next bytes begin a request. A body can look like one, but the server does
// not answer it, and the client does not wait after it.
func (o *ordered) findBoundary() (found bool, err error) {
	switch {
	case o.aligned:
	case o.calls.hasSent():
		o.aligned, err = o.awaitResponses()
	default:
		o.aligned, err = o.clientWaits()
	}
	return o.aligned, err
}

// clientWaits reports whether the client sends nothing after its next request.
func (o *ordered) clientWaits() (bool, error) {
	f := o.requests
	if err := f.flushUnlessKept(); err != nil {
		return false, err
	}
	for begin := time.Now(); f.buffered() < maxKept/4 && time.Since(begin) < maxSettle; {
		whole := f.contains(o.passWhole)
		more, err := f.lookAhead(protocol.IdleTime)
		if err != nil {
			return false, err
		}
		if whole || !more {
			return !more, nil
		}
	}
	return false, nil
}

// needsPairing reports whether the proxy must find out which response is whose before it applies a rule. A probe keeps
// the connection in the proxy for good. So a mere delay gets one only if the caller has shown that it pipelines.
func (o *ordered) needsPairing(r *Rule) bool {
	mayDelayAnother := r.onResponse() && o.calls.pipelined()
	return !o.sure.Load() && (r.changesBytes() || mayDelayAnother)
}

// overtakes reports whether the caller would notice a hit before it has got the responses to its earlier requests.
func (o *ordered) overtakes(h *hit) bool {
	drops := h.fault.Action == wire.ActionHoldRequest && h.fault.Drop
	return drops || (h.isError() && o.answersItself)
}

// awaitResponses writes the earlier requests, and reports whether they are answered soon. After it has waited in vain,
// it does not wait again until the connection has caught up.
func (o *ordered) awaitResponses() (answered bool, _ error) {
	if err := o.requests.flushUnlessKept(); err != nil {
		return false, err
	}
	begin := time.Now()
	err := awaitFalse(o.ctx, func() bool {
		readsOn := !o.serverEnded() && !o.unread.Load()
		hopeful := !o.behind && time.Since(begin) < maxSettle
		return !o.calls.empty() && readsOn && hopeful
	})
	o.behind = !o.calls.empty()
	return !o.behind && err == nil, err
}

// pair makes the connection sure, or returns why it cannot. A protocol without a probe is taken to be so if its caller
// does not pipeline.
func (o *ordered) pair(canProbe bool) (why string, err error) {
	if !canProbe {
		return EarlierOpen, nil
	}
	if o.probe == nil && o.calls.pipelined() {
		return unpaired, nil
	}
	if answered, err := o.awaitResponses(); !answered {
		return EarlierOpen, err
	}
	if err := stoppable.Sleep(o.ctx, settleTime); err != nil {
		return unpaired, err
	}
	if o.probe == nil {
		o.sure.Store(!o.calls.pipelined())
	} else if !o.unread.Load() {
		err = o.sendProbe()
	}
	if err != nil || !o.sure.Load() {
		return unpaired, err
	}
	return "", nil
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
