package symptom

import (
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// noConnection is the kind of error of a request that has waited for a connection for its whole timeout.
const noConnection = "no_connection"

// Unsent returns the requests per second that were due, but have never left the client.
func Unsent(t telemetry.Traffic) float64 { return t.Dropped + t.Errors[noConnection] }

// A client that only waits for responses needs far fewer cores, and is late by far fewer seconds.
const busyCores, lateSeconds = 0.5, 0.25

// clientLimit returns the mark for a client that does not send all the requests that are due.
func (l *lab) clientLimit(n *node) Mark {
	for _, t := range l.traffic {
		if t.Client != n.Name || !fallsBehind(t) {
			continue
		}
		if t.Late >= lateSeconds || (n.CPU != nil && *n.CPU >= busyCores) {
			return Mark{Kind: Overload, Text: "cannot keep up",
				Reason: "ddsctl's client lacks the processor time to send all requests."}
		}
		return Mark{Kind: Overload, Text: "connections full",
			Reason: "ddsctl's client cannot send all requests on time: all its connections are in use."}
	}
	return Mark{}
}

// fallsBehind reports whether a client gives up requests without sending them, or is so late that they pile up.
func fallsBehind(t telemetry.Traffic) bool {
	const minPile = 100
	piledUp := t.Late >= lateSeconds && float64(t.InFlight) > max(t.Asked, minPile)
	return piledUp || Unsent(t)+t.Queued > minErrors*t.Asked
}
