package telemetry

import (
	"slices"
	"time"
)

// This file recognizes calls that their caller has cancelled on purpose, such as the slower one of a hedged pair. On
// the wire, they look like timeouts: the caller closes the connection before the response.

// reaction is how long a caller may take to cancel a call after the response that has made it unnecessary.
const reaction = 10 * time.Millisecond

// CancelledAmong returns a function that reports whether one of some exchanges was cancelled: it was given up just when
// another node had answered the same operation of the same trace. After a timeout, that other call would only begin.
func CancelledAmong(all []Exchange) func(Exchange) bool {
	var answered map[string][]Exchange // by trace; most Snapshots never need it
	return func(e Exchange) bool {
		if e.Status != StatusUnanswered || e.Trace == "" {
			return false
		}
		if answered == nil {
			answered = map[string][]Exchange{}
			for _, other := range all {
				if !other.Failed {
					answered[other.Trace] = append(answered[other.Trace], other)
				}
			}
		}
		return slices.ContainsFunc(answered[e.Trace], func(other Exchange) bool { return replaces(other, e) })
	}
}

func replaces(winner, loser Exchange) bool {
	same := winner.From == loser.From && winner.To != loser.To && winner.Operation == loser.Operation
	lag := loser.Time.Add(loser.Duration).Sub(winner.Time.Add(winner.Duration))
	return same && lag >= 0 && lag < reaction
}
