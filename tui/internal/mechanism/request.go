package mechanism

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// call is a request with the calls that its server made for it.
type call struct {
	telemetry.Exchange
	calls    []*call
	inferred bool // only its time suggests that it belongs to its parent
	crowded  bool // its server had another request at the same time
	// cancelled means that its caller no longer needed it. It is then not Failed.
	cancelled bool
}

func (c *call) end() time.Time { return c.Time.Add(c.Duration) }

// all returns the call and those below it, each before its own calls.
func (c *call) all() []*call {
	all := []*call{c}
	for _, below := range c.calls {
		all = append(all, below.all()...)
	}
	return all
}

func (c *call) cancelsNothing() bool {
	return !slices.ContainsFunc(c.calls, func(below *call) bool { return below.cancelled })
}

// doubtful reports whether one of the calls may belong to another request.
func (c *call) doubtful() bool {
	return c.outlastsItsTrace() || slices.ContainsFunc(c.all(), func(parent *call) bool {
		return parent.crowded && slices.ContainsFunc(parent.calls, func(c *call) bool { return c.Trace == "" })
	})
}

// outlastsItsTrace reports whether a request was given a trace that ends in its first half. If its server had other
// requests, that is probably the trace of a quicker one.
func (c *call) outlastsItsTrace() bool {
	fits := func(below *call) bool {
		return !below.inferred || below.Trace == "" || below.end().Sub(c.Time) > c.Duration/2
	}
	return c.crowded && len(c.calls) > 0 && !slices.ContainsFunc(c.calls, fits)
}

// The request on display changes every hold. It is chosen among those of the last candidatesPeriod that ended at least
// settle ago, because calls can outlast their request.
const (
	hold             = 3 * time.Second
	settle           = 2 * time.Second
	candidatesPeriod = 8 * time.Second
	// faultOnset is how long after its start a fault can still miss a request.
	faultOnset = 500 * time.Millisecond
	// maxDepth limits the chains of calls, which services that call each other could make endless.
	maxDepth = 8
)

// chosen returns the request that the waterfall shows, or nil if there is none.
func (v *View) chosen(recent []telemetry.Snapshot) *call {
	last := recent[len(recent)-1]
	var changed time.Time
	for _, f := range last.Faults {
		if felt := f.Start.Add(faultOnset); felt.After(changed) {
			changed = felt
		}
	}
	// A request from before the latest fault would contradict the rest of the screen.
	if v.mark != "" {
		if c := v.chosenAfter(recent, changed, v.mark); c != nil {
			return c
		}
	}
	if c := v.chosenAfter(recent, changed, ""); c != nil || changed.IsZero() {
		return c
	}
	return v.chosenAfter(recent, time.Time{}, "")
}

// chosenAfter chooses among the requests that began after a time, and that reach a node with a text in its name.
func (v *View) chosenAfter(recent []telemetry.Snapshot, begun time.Time, node string) *call {
	now := recent[len(recent)-1].Time
	moment := now.Truncate(hold)
	for _, attempt := range []struct {
		seen, ended time.Time
		period      time.Duration
	}{{moment, moment.Add(-settle), candidatesPeriod}, {now, now, candidatesPeriod}, {now, now, memory}} {
		requests := v.requests(recent, attempt.ended.Add(-2*attempt.period), attempt.seen)
		requests = slices.DeleteFunc(requests, func(c *call) bool {
			reaches := func(below *call) bool { return strings.Contains(below.To, node) }
			return c.Time.Before(begun) || !slices.ContainsFunc(c.all(), reaches) ||
				c.end().After(attempt.ended) || c.end().Before(attempt.ended.Add(-attempt.period))
		})
		if len(requests) > 0 {
			return v.pick(requests)
		}
	}
	return nil
}

func (v *View) pick(requests []*call) *call {
	avoid := func(bad func(*call) bool) {
		if good := slices.DeleteFunc(slices.Clone(requests), bad); len(good) > 0 {
			requests = good
		}
	}
	if v.Request.Pick != "typical" { // the calls of a request are missing if it was at the edge of a sample
		avoid(func(c *call) bool { return len(c.calls) == 0 })
	}
	avoid((*call).doubtful)
	// A call that is cancelled while it connects leaves no request behind, so its row would be missing.
	cancelling := slices.DeleteFunc(slices.Clone(requests), (*call).cancelsNothing)
	if common := 4*len(cancelling) >= len(requests); common {
		requests = cancelling
	}
	slices.SortStableFunc(requests, func(a, b *call) int { return cmp.Compare(a.Duration, b.Duration) })
	switch v.Request.Pick {
	case "typical":
		return requests[len(requests)/2]
	case "most-calls":
		slices.Reverse(requests)
		return slices.MaxFunc(requests, func(a, b *call) int { return len(a.all()) - len(b.all()) })
	}
	return requests[len(requests)-1]
}

// requests returns the requests of a period that the view selects, each with its calls.
func (v *View) requests(recent []telemetry.Snapshot, from, to time.Time) (selected []*call) {
	last := recent[len(recent)-1]
	is := func(node, name string) bool { return node == name || series.ServiceOf(last, node) == name }
	var all []*call
	for _, s := range recent {
		if s.Time.Before(from) || s.Time.After(to) {
			continue
		}
		s.Exchanges = v.Archive.Requests(s)
		cancelled := telemetry.CancelledAmong(s.Exchanges)
		for _, e := range s.Exchanges {
			left := slices.ContainsFunc(v.Request.Without, func(name string) bool { return is(e.To, name) })
			if !left && !e.Blocking && !reqkind.IsBackground(e.Operation) {
				c := &call{Exchange: e, cancelled: cancelled(e)}
				c.Failed = e.Failed && !c.cancelled
				all = append(all, c)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *call) int { return a.Time.Compare(b.Time) })
	relate(all)
	operation := series.Pattern(cmp.Or(v.Request.Operation, "*"))
	for _, c := range all {
		if is(c.To, v.Request.To) && operation.MatchString(c.Operation) {
			selected = append(selected, c)
		}
	}
	return selected
}

// relate links each call to the request that caused it. That is the latest one with the same trace ID that its caller
// has received. Without such a request, it is inferred: the latest one that its caller was still serving.
func relate(inOrder []*call) {
	type traced struct{ trace, node string }
	latest, open, depth := map[traced]*call{}, map[string][]*call{}, map[*call]int{}
	adopted := map[*call]string{} // the trace that was begun for a request without one
	for _, c := range inOrder {
		open[c.From] = slices.DeleteFunc(open[c.From], func(o *call) bool { return o.end().Before(c.Time) })
		parent := latest[traced{c.Trace, c.From}]
		if parent == nil {
			parent = likeliest(c, open[c.From], func(o *call) bool {
				return c.Trace == "" || o.Trace == "" && adopted[o] == ""
			})
		}
		if parent != nil && depth[parent] < maxDepth {
			c.inferred = c.Trace == "" || parent.Trace != c.Trace
			parent.calls, depth[c] = append(parent.calls, c), depth[parent]+1
			if c.Trace != "" && parent.Trace == "" {
				latest[traced{c.Trace, c.From}], adopted[parent] = parent, c.Trace
			}
		}
		open[c.To] = slices.DeleteFunc(open[c.To], func(o *call) bool { return o.end().Before(c.Time) })
		for _, o := range open[c.To] {
			o.crowded, c.crowded = true, true
		}
		open[c.To] = append(open[c.To], c)
		if c.Trace != "" {
			latest[traced{c.Trace, c.To}] = c
		}
	}
}

// likeliest returns the latest of the open requests that can have caused a call. Requests that arrive together may
// begin their traces in any order, so a traced call prefers one that has ended together with it.
func likeliest(c *call, open []*call, possible func(*call) bool) (parent *call) {
	for _, o := range slices.Backward(open) {
		switch {
		case !possible(o):
		case c.Trace != "" && o.end().Sub(c.end()).Abs() < c.Duration/2:
			return o
		case parent == nil:
			parent = o
		}
	}
	return parent
}
