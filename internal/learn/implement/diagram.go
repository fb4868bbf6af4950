package implement

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Limits for a diagram.
const (
	maxRows     = 14 // together with the reason, that fills a terminal of 24 rows
	rowsPerCall = 2
	maxFollowed = 2 // culprits that are shown with the program's calls to its neighbours
	maxCaused   = 4 // such calls, for each of them
)

// unsureMark ends the label of a call that may belong to another request.
const unsureMark = " (?)"

func callOf(e telemetry.Exchange) sequence.Call {
	c := sequence.Call{From: e.From, To: e.To, Start: e.Time, Duration: e.Duration, Request: requestOf(e),
		Response: e.Status, Failed: e.Failed, Unanswered: e.Status == telemetry.StatusUnanswered}
	if e.Begun != "" {
		c.Response = e.Begun + ", then the body broke off"
	}
	return c
}

// requestOf returns the operation of an exchange, with its real path or its key if it has one.
func requestOf(e telemetry.Exchange) string {
	method, _, _ := strings.Cut(e.Operation, " /")
	if e.Target == "" {
		return e.Operation
	}
	return method + " " + e.Target
}

// diagram returns the culprits together with the faults, and with the calls that the program made in the meantime. The
// first culprit sets the scene, and the last ones break the rule. If other calls do not fit, the title says so.
func diagram(culprits []culprit, program []string, t recording) sequence.Diagram {
	if len(culprits) == 0 {
		return sequence.Diagram{}
	}
	const maxMarks = maxRows - 4*rowsPerCall
	d := sequence.Diagram{Marks: marks(callsOf(culprits), program, t.faults)}
	d.Marks = d.Marks[max(len(d.Marks)-maxMarks, 0):]
	room := (maxRows - len(d.Marks)) / rowsPerCall
	over := max(len(culprits)-room, 0)
	culprits = slices.Concat(culprits[:1], culprits[1+over:])
	others := caused(culprits, program, t.exchanges)
	othersOver := max(len(culprits)+len(others)-room, 0)
	d.Calls = slices.Concat(callsOf(culprits), others[othersOver:])
	if omitted := over + othersOver; omitted > 0 {
		d.Title = "The diagram has no room for " + plural.Count(omitted, "more call") + "."
	}
	if slices.ContainsFunc(d.Calls, func(c sequence.Call) bool { return strings.HasSuffix(c.Request, unsureMark) }) {
		d.Title = strings.TrimSpace("A call with" + unsureMark + " may belong to another user's request. " + d.Title)
	}
	return d
}

// marks returns the faults that concern the culprits.
func marks(culprits []sequence.Call, program []string, faults []injected) (list []sequence.Mark) {
	first, last := span(culprits)
	for _, f := range faults {
		name := f.name()
		if f.began.After(last) {
			continue
		}
		instant := fault.TraitsOf(f.Kind).Instant
		over := instant || !f.healed.IsZero() && f.healed.Before(first)
		if f.began.Before(first) && over && !f.hits(program) {
			continue // a fault of the program itself may be the reason for what it does later
		}
		list = append(list, sequence.Mark{Time: f.began, Text: name})
		if !instant && !f.healed.IsZero() && f.healed.Before(last) {
			list = append(list, sequence.Mark{Time: f.healed, Text: name + " is healed"})
		}
	}
	return list
}

// span returns the time from the first request to the last response.
func span(calls []sequence.Call) (first, last time.Time) {
	first = calls[0].Start
	for _, c := range calls {
		if c.Start.Before(first) {
			first = c.Start
		}
		if end := c.Start.Add(c.Duration); end.After(last) {
			last = end
		}
	}
	return first, last
}

// caused returns a few calls of the program to its neighbours: those that it made for the last culprits, and those that
// failed between the culprits. It leaves out the links that culprits show already, and the calls for other requests.
// A call that may be either is shown only if it has failed, and with unsureMark.
func caused(culprits []culprit, program []string, exchanges []telemetry.Exchange) (calls []sequence.Call) {
	s, taken := sceneOf(culprits, program, exchanges), map[int]bool{}
	irrelevant := func(e telemetry.Exchange) bool {
		shown := func(c culprit) bool { return c.From == e.From && c.To == e.To }
		repeated := slices.ContainsFunc(calls, func(c sequence.Call) bool { return repeats(e, c) })
		return repeated || topology.IsChatter(e.Operation) || slices.ContainsFunc(culprits, shown)
	}
	take := func(most int, asking []culprit, wanted func(telemetry.Exchange) bool) {
		for i, e := range exchanges {
			if most == 0 || taken[i] || !wanted(e) || irrelevant(e) {
				continue
			}
			call := callOf(e)
			switch from := s.originOf(e, asking); {
			case from == foreign, from == unsure && !e.Failed:
				continue
			case from == unsure:
				call.Request += unsureMark
			}
			calls, taken[i] = append(calls, call), true
			most--
		}
	}
	handled := slices.DeleteFunc(slices.Clone(culprits), func(c culprit) bool {
		return !slices.Contains(program, c.To)
	})
	for _, c := range handled[max(len(handled)-maxFollowed, 0):] {
		if e, found := download(c, exchanges); found {
			take(1, []culprit{c}, func(other telemetry.Exchange) bool { return other == e })
		}
		take(maxCaused, []culprit{c}, c.isOpenFor)
	}
	if !slices.ContainsFunc(calls, func(c sequence.Call) bool { return c.Failed }) {
		from, to := span(callsOf(culprits))
		take(maxFollowed, culprits, func(e telemetry.Exchange) bool {
			return e.Failed && slices.Contains(program, e.From) && within(e.Time, from, to.Sub(from))
		})
	}
	return calls
}

// download returns the last call that has fetched what a culprit is about. The program may have made it in advance.
func download(c culprit, exchanges []telemetry.Exchange) (telemetry.Exchange, bool) {
	for _, e := range slices.Backward(exchanges) {
		fetches := e.From == c.To && strings.HasPrefix(e.Operation, "GET /") && c.isNamedIn(e)
		if fetches && e.Time.Before(c.Start.Add(c.Duration)) {
			return e, true
		}
	}
	return telemetry.Exchange{}, false
}

func callsOf(culprits []culprit) (calls []sequence.Call) {
	for _, c := range culprits {
		calls = append(calls, c.Call)
	}
	return calls
}

// repeats reports whether an exchange without a path has failed like a call. Under load, such as with refused
// connections, nothing tells for which user it was made.
func repeats(e telemetry.Exchange, c sequence.Call) bool {
	same := e.From == c.From && e.To == c.To && e.Status == c.Response &&
		e.Operation == strings.TrimSuffix(c.Request, unsureMark)
	return same && e.Failed && e.Target == ""
}
