package track

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file keeps a request from being shown with the response to another one. If reading begins while requests are
// open, their responses are taken for those of later ones, until the server has caught up with the client. Such
// exchanges count for their link, but are not reported one by one.

// pairing is what is known about the order of a connection's responses.
type pairing uint8

const (
	paired   pairing = iota // no unseen request is open
	presumed                // nothing suggests that one is
	shifted                 // one may be
)

var (
	// pipelining are the protocols whose clients often send a request before they have the previous response.
	pipelining = []string{"redis", "memcached", "postgresql"}
	// numbered are those whose responses name their requests.
	numbered = []string{"http2", "kafka"}
)

// noteOverlap updates the pairing when a request is sent.
func (c *connection) noteOverlap() {
	if c.pairing == paired {
		return
	}
	// A request that was still on its way does not show that the server is behind.
	behind := len(c.open) > 0 && !after(c.open[0].to, c.received)
	switch {
	case c.turns > 0 && !behind:
		c.pairing = paired
	case len(c.open) > 0 && c.open[0].at.Before(c.tracker.now):
		c.pairing = shifted
	}
}

// Stray implements protocol.StrayObserver.
func (c *connection) Stray() {
	if c.pairing == presumed {
		c.pairing = shifted
	}
}

// report passes on an exchange. One that the server's current packet ends may have to wait for the rest of it.
func (c *connection) report(e telemetry.Exchange) {
	switch ended := c.tracker.options.Ended; {
	case ended == nil:
	case c.pairing != paired && c.responding:
		c.unconfirmed = append(c.unconfirmed, e)
	default:
		ended(e)
	}
}

// parseResponses shows the server's data to the parser.
func (c *connection) parseResponses(data []byte) error {
	wasBusy := c.pairing == presumed && c.tracker.now.Sub(c.tracker.since) < Step
	if wasBusy && slices.Contains(pipelining, c.protocol.Name) {
		c.pairing = shifted
	}
	c.responding = true
	err := c.parser.Server(data)
	c.responding = false
	if c.pairing != shifted {
		for _, e := range c.unconfirmed {
			c.report(e)
		}
	}
	c.unconfirmed = nil
	return err
}
