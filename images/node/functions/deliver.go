package functions

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/images/node/functions/pool"
	"github.com/ddsctl/ddsctl/images/node/functions/queue"
)

// deliver delivers events to a function, one after another. Several of these loops run in parallel.
func (h *Host) deliver(ctx context.Context, f *function) {
	for ctx.Err() == nil { // the queue returns an event that is due even after that
		d, err := h.queue.Next(ctx, f.name)
		if err != nil {
			return // ctx has ended
		}
		if err := h.attempt(ctx, f, d); err != nil {
			h.options.Log.Error("cannot record the result of an event", "function", f.name, "event", d.Event.ID, "error", err)
			return // the disk is full or missing: it is better to stop than to make deliveries that are not recorded
		}
	}
}

// attempt makes one delivery attempt and records the result. An error that it returns comes from the queue, not from
// the function.
func (h *Host) attempt(ctx context.Context, f *function, d queue.Delivery) error {
	r := request{ID: d.Event.ID, Type: d.Event.Type, Attempt: d.Attempt, Time: d.Event.Time, Data: d.Event.Data}
	s, _, err := h.ask(ctx, f, r)
	switch {
	case errors.Is(err, pool.ErrClosed), err != nil && ctx.Err() != nil:
		return nil // the host stops; the event is on disk
	case errors.Is(err, pool.ErrBusy):
		d.Attempt-- // the event was not tried
		return h.queue.Retry(d, h.backoff(f, 1), d.Error)
	}
	reason := s.Error
	if err != nil {
		reason = err.Error()
	} else if reason == "" && s.Status >= 400 {
		reason = "status " + httpStatus(s.Status)
	}
	var emitted []queue.Addressed
	if reason == "" {
		if emitted, err = h.follow(f, r, s); err != nil {
			reason = err.Error()
		}
	}

	// The event leaves the queue only after the function has run, so
	// a crash before this point causes another delivery.
	if reason == "" {
		return h.acknowledge(f, d, emitted)
	}
	if s.Final || d.Attempt >= f.Retry.Attempts {
		return h.deadLetter(f, d, reason)
	}
	return h.retryWithBackoff(f, d, reason)
}

func (h *Host) acknowledge(f *function, d queue.Delivery, emitted []queue.Addressed) error {
	h.metrics.deliveries.WithLabelValues(f.name, "done").Inc()
	for _, e := range emitted {
		h.metrics.events.WithLabelValues(e.Event.Type).Inc()
	}
	return h.queue.Done(d, emitted...)
}

func (h *Host) deadLetter(f *function, d queue.Delivery, reason string) error {
	h.options.Log.Warn("gives up an event",
		"function", f.name, "event", d.Event.ID, "attempts", d.Attempt, "error", reason)
	h.metrics.deliveries.WithLabelValues(f.name, "dead").Inc()
	return h.queue.Bury(d, reason)
}

func (h *Host) retryWithBackoff(f *function, d queue.Delivery, reason string) error {
	h.metrics.deliveries.WithLabelValues(f.name, "retried").Inc()
	return h.queue.Retry(d, h.backoff(f, d.Attempt), reason)
}

func (h *Host) backoff(f *function, attempt int) time.Duration {
	return f.Retry.backoff(attempt, h.chance())
}
