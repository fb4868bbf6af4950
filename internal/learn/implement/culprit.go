package implement

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// culprit is a call that shows a violation.
type culprit struct {
	sequence.Call
	route  string   // the beginning of its method and path, or "" if they are unknown
	about  []string // words that identify it in the paths and keys of the program's calls
	wanted []int    // the statuses that the contract asks for, if it has got another one
}

func culpritOf(e telemetry.Exchange) culprit { return culprit{Call: callOf(e), route: requestOf(e)} }

// printedCalls reads the output of a command that has failed: the reason, and then one call per line.
func printedCalls(text string) (why string, calls []culprit) {
	why, rest, _ := strings.Cut(text, "\n")
	for line := range strings.Lines(rest) {
		var c struct {
			From, To, Request, Response, Route string
			Start, Seconds                     float64
			Failed, Unanswered                 bool
			About                              []string
			Wanted                             []int
		}
		if json.Unmarshal([]byte(line), &c) != nil || c.To == "" {
			continue
		}
		call := sequence.Call{From: c.From, To: c.To, Request: c.Request, Response: c.Response, Failed: c.Failed,
			Unanswered: c.Unanswered, Start: time.UnixMicro(int64(c.Start * 1e6)),
			Duration: time.Duration(c.Seconds * float64(time.Second))}
		calls = append(calls, culprit{Call: call, route: c.Route, about: c.About, wanted: c.Wanted})
	}
	return why, calls
}

// isOpenFor reports whether the node that handles the culprit made a call in the meantime.
func (c culprit) isOpenFor(e telemetry.Exchange) bool {
	return e.From == c.To && within(e.Time, c.Start, c.Duration)
}

// mayBe reports whether a request that the wire has seen can be the culprit.
func (c culprit) mayBe(request telemetry.Exchange) bool {
	return request.To == c.To && within(request.Time, c.Start, c.Duration) &&
		strings.HasPrefix(requestOf(request), c.route)
}

func within(moment, start time.Time, d time.Duration) bool {
	return !moment.Before(start) && !moment.After(start.Add(d))
}

func byTime(a, b telemetry.Exchange) int { return a.Time.Compare(b.Time) }
