package diagram

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/topology"
)

const (
	// reach is how far the diagram looks for requests before and after its own.
	reach = 30 * time.Second
	// candidates is the number of recent requests among which the diagram chooses.
	candidates = 40
)

func endOf(e telemetry.Exchange) time.Time { return e.Time.Add(e.Duration) }

// outermost returns the request that the caller of e was serving at the time, and so on upwards. That only widens the
// period: it need not be the cause of e.
func outermost(all []telemetry.Exchange, e telemetry.Exchange) telemetry.Exchange {
	for {
		var outer *telemetry.Exchange
		for i := range all {
			if o := &all[i]; o.To == e.From && o.Time.Before(e.Time) && !endOf(*o).Before(endOf(e)) && !o.Blocking &&
				(outer == nil || o.Time.After(outer.Time)) && !topology.IsChatter(o.Operation) {
				outer = o
			}
		}
		if outer == nil {
			return e
		}
		e = *outer
	}
}

// around returns the requests with the trace ID of e or, if it has none, those that were sent while it was under way.
func around(all []telemetry.Exchange, e telemetry.Exchange) (found []telemetry.Exchange) {
	end := endOf(e)
	for _, o := range all {
		during := !o.Time.Before(e.Time) && !o.Time.After(end)
		if (e.Trace != "" && o.Trace == e.Trace) || (e.Trace == "" && during) {
			found = append(found, o)
		}
	}
	return found
}

// telling returns the recent request that makes the best diagram: the one with the largest trace or, without traces,
// the one during which most links were used, preferably a failed one, and with the fewest other requests.
func telling(f *feed.Feed, selected feed.Selection) *telemetry.Exchange {
	now, selects := f.Snapshot.Time, selected.Selects()
	all := f.Requests(f.Between(now.Add(-reach/3), now))
	if !slices.ContainsFunc(all, selects) {
		for _, s := range slices.Backward(f.Shown()) {
			if len(f.Archive().Select(s, selects)) > 0 {
				all = f.Requests(f.Between(s.Time.Add(-reach), s.Time.Add(reach)))
				break
			}
		}
	}

	traces, called := map[string]int{}, map[string]bool{}
	for _, e := range all {
		called[e.To] = called[e.To] || (e.From != "host" && !topology.IsChatter(e.Operation))
		if e.Trace != "" {
			traces[e.Trace]++
		}
	}

	list := slices.DeleteFunc(slices.Clone(all), func(e telemetry.Exchange) bool { return !selects(e) })
	prefer := func(good func(telemetry.Exchange) bool) {
		if slices.ContainsFunc(list, good) {
			list = slices.DeleteFunc(list, func(e telemetry.Exchange) bool { return !good(e) })
		}
	}
	prefer(func(e telemetry.Exchange) bool { return !e.Blocking && !topology.IsChatter(e.Operation) })
	prefer(func(e telemetry.Exchange) bool { return traces[e.Trace] > 1 })
	if len(list) == 0 {
		return nil
	}
	if traces[list[0].Trace] > 1 {
		return largestTrace(all, list, traces, f.History.Faults)
	}

	prefer(func(e telemetry.Exchange) bool { return !called[e.From] })
	prefer(func(e telemetry.Exchange) bool { return endOf(e).Add(e.Duration).Before(now) }) // the others have ended
	var best telemetry.Exchange
	var bestScore []int
	for _, e := range screen.KeepLast(list, candidates) {
		found, links := around(all, outermost(all, e)), map[[2]string]bool{}
		for _, o := range found {
			links[[2]string{o.From, o.To}] = true
		}
		if score := []int{len(links), number(e.Failed), -len(found)}; slices.Compare(score, bestScore) >= 0 {
			best, bestScore = e, score
		}
	}
	return &best
}

// largestTrace returns the newest request of the list whose trace has the most requests. It avoids traces during which
// a fault begins or ends, because the mark would split their arrows.
func largestTrace(all, list []telemetry.Exchange, sizes map[string]int, faults []history.Span) *telemetry.Exchange {
	split := map[string]bool{}
	for _, e := range all {
		during := func(t time.Time) bool { return t.After(e.Time) && t.Before(endOf(e)) }
		if slices.ContainsFunc(faults, func(f history.Span) bool { return during(f.Start) || during(f.End) }) {
			split[e.Trace] = true
		}
	}

	slices.Reverse(list)
	best := slices.MaxFunc(list, func(a, b telemetry.Exchange) int {
		return cmp.Or(sizes[a.Trace]-sizes[b.Trace], number(split[b.Trace])-number(split[a.Trace]),
			number(a.Failed)-number(b.Failed))
	})
	return &best
}

func number(b bool) int {
	if b {
		return 1
	}
	return 0
}
