package symptom

import "github.com/ddsctl/ddsctl/runtime/telemetry"

// noteCancelled finds out whether the link's requests without a response were cancelled on purpose. Snapshots have only
// a sample of the requests, or none, so the result stays until there are others.
func (c *link) noteCancelled(exchanges []telemetry.Exchange, cancelled func(telemetry.Exchange) bool) {
	unanswered, onPurpose := 0, 0
	own := key{c.from.Name, c.to.Name, c.port}
	for _, e := range exchanges {
		if e.Status == telemetry.StatusUnanswered && own == (key{e.From, e.To, e.Port}) {
			unanswered++
			if cancelled(e) {
				onPurpose++
			}
		}
	}
	if unanswered > 0 {
		c.cancels = 2*onPurpose >= unanswered
	}
}

// overlookCancelled leaves out a link's failures if nearly all of them are cancelled requests.
func (c *link) overlookCancelled() {
	const nearlyAll = 0.9
	failed, _ := c.failures()
	c.cancels = c.cancels && c.Unanswered > 0 && c.Unanswered >= nearlyAll*failed
	if c.cancels {
		c.overlookFailures()
	}
}

// Cancels reports whether the requests on a link that get no response are cancelled on purpose by their caller.
func (t *Tracker) Cancels(l telemetry.Link) bool {
	state := t.links[key{l.From, l.To, l.Port}]
	return state != nil && state.cancels
}
