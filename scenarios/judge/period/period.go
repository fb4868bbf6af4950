// Package period finds the requests that were due in a period, whenever they ended. Verdicts and charts are based on
// them. It also summarizes a period for the dashboard and for result cards.
package period

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// Lag is how old the last report in a Snapshot normally is at most.
const Lag = 1500 * time.Millisecond

// Stream is a workload or a link in one Snapshot.
type Stream struct {
	Workload, Link string
	Report         *due.Report // nil in older recordings
}

// Source selects streams.
type Source struct {
	Name    string // of the telemetry.Source that reports them
	Streams func(telemetry.Snapshot) []Stream
}

// Workloads selects the workload with the given name, or all if it is "".
func Workloads(name string) Source {
	return Source{Name: "traffic", Streams: func(s telemetry.Snapshot) (all []Stream) {
		for _, t := range s.Traffic {
			if name == "" || name == t.Workload {
				all = append(all, Stream{Workload: t.Workload, Report: t.Due})
			}
		}
		return all
	}}
}

func (source Source) silent(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Sources, func(other telemetry.Source) bool {
		return other.Name == source.Name && other.Node == "" && other.State == telemetry.SourceAbsent
	})
}

// Span is the time from From up to, but not including, To.
type Span struct {
	From, To time.Time
	// Loose is true for a measurement of about this length. It begins with the first report, and is not Incomplete if
	// only the report of its last moments is missing.
	Loose bool
}

// Period contains the requests that were due in a Span.
type Period struct {
	Span
	// Settled is true if later Snapshots add nothing.
	Settled bool
	// Incomplete is true if a part of the Span has not been reported, or a report with its requests was lost.
	Incomplete bool

	ended, timed, dropped []part
	errored               []part    // the ended ones that are not timed
	open                  []part    // their Latency is their age
	reported              time.Time // the end of the last report
}

// part is a Group with the origin of its times.
type part struct {
	due.Group
	start    time.Time
	workload string
}

func (p part) between(from, to time.Time) uint64 {
	return p.Before(millisecond(p.start, to)) - p.Before(millisecond(p.start, from))
}

// millisecond converts a time for comparison with those of Groups. They are rounded down, so it rounds up.
func millisecond(start, t time.Time) int64 {
	return t.Add(time.Millisecond - 1).Sub(start).Milliseconds()
}

// followed is the last report of a stream.
type followed struct {
	Stream
	over bool // the workload has ended, or the link is gone
}

// Of reads a Period from Snapshots that are sorted by time. It needs those after the Span, too, because they show how
// its last requests ended. It returns false if the Snapshots do not count these requests by the time they were due.
func Of(snapshots []telemetry.Snapshot, source Source, span Span) (Period, bool) {
	p := Period{Span: span}
	streams := map[Stream]*followed{}
	for _, s := range snapshots[len(Until(snapshots, span.From)):] {
		if s.Time.Sub(span.To) > Lag && p.settled(streams) {
			break
		}
		for _, f := range streams {
			f.over = f.over || !source.silent(s) // unless it follows
		}
		begins := len(streams) == 0
		for _, stream := range source.Streams(s) {
			if stream.Report == nil || stream.Report.Start.IsZero() {
				return Period{}, false
			}
			if r := stream.Report; begins && p.Loose && r.From > 0 && r.At(r.From).After(p.From) {
				p.From = r.At(r.From)
			}
			name := Stream{Workload: stream.Workload, Link: stream.Link}
			p.add(streams[name], stream)
			streams[name] = &followed{Stream: stream}
		}
	}
	p.Settled = p.settled(streams)
	for _, f := range streams {
		p.Incomplete = p.Incomplete || !f.over && p.unreported(f.Report) > p.tolerance()
		p.open = append(p.open, p.openIn(f.Stream)...)
	}
	return p, len(streams) > 0 && p.To.After(p.From)
}

// add adds the next report of a stream. last is nil for its first one.
func (p *Period) add(last *followed, s Stream) {
	r := s.Report
	if last != nil && last.Report.From == r.From && last.Report.To == r.To {
		return // a Snapshot repeats the last report if no new one has arrived
	}
	p.Incomplete = p.Incomplete || p.lostBefore(r, last)
	p.reported = r.At(r.To)
	if last != nil && r.From == 0 { // it has started again
		p.open = append(p.open, p.openIn(last.Stream)...)
	}
	for _, g := range r.Ended {
		switch counted := (part{g, r.Start, s.Workload}); {
		case counted.between(p.From, p.To) == 0:
		case g.Error == due.Dropped:
			p.dropped = append(p.dropped, counted)
		case g.Error == due.Abandoned:
			p.open = append(p.open, counted)
		default:
			p.ended = append(p.ended, counted)
		}
	}
	for _, g := range r.Timed {
		if counted := (part{g, r.Start, s.Workload}); counted.between(p.From, p.To) > 0 {
			p.timed = append(p.timed, counted)
		}
	}
	for _, g := range r.Errored {
		p.errored = append(p.errored, part{g, r.Start, s.Workload})
	}
}

// lostBefore reports whether reports are missing before r that may contain requests of the Period.
func (p *Period) lostBefore(r *due.Report, last *followed) bool {
	begin := r.At(r.From)
	switch {
	case last == nil:
		return r.From > 0 && begin.Sub(p.From) > due.Slot
	case r.From == last.Report.To, !begin.After(p.From):
		return false
	case r.From == 0 && (last.over || begin.Sub(last.Report.At(last.Report.To)) <= Lag): // replaced by a new one
		return false
	}
	return last.Report.At(last.Report.To).Before(p.To) || len(p.openIn(last.Stream)) > 0
}

// unreported returns how much of the Period is after r.
func (p *Period) unreported(r *due.Report) time.Duration {
	return p.To.Sub(r.At(r.To)).Truncate(time.Millisecond)
}

// tolerance returns how much may be missing at the end of the Period.
func (p *Period) tolerance() time.Duration {
	if p.Loose {
		return Lag
	}
	return 0
}

func (p *Period) settled(streams map[Stream]*followed) bool {
	for _, f := range streams {
		if !f.over && (p.unreported(f.Report) > 0 || len(p.openIn(f.Stream)) > 0) {
			return false
		}
	}
	return true
}

// openIn returns the open requests of a report that may belong to the Period.
func (p *Period) openIn(s Stream) (all []part) {
	from := millisecond(s.Report.Start, p.From)
	to := millisecond(s.Report.Start, p.To)
	for _, g := range s.Report.Open {
		if g.Last >= from && g.First < to {
			g.Latency = float64(s.Report.To-g.Last) / 1e3
			g.First = max(g.First, from)
			g.Last = min(g.Last, to-1)
			all = append(all, part{g, s.Report.Start, s.Workload})
		}
	}
	return all
}

// Overdue returns the time before which the requests should have ended, judging by the slowest one that has.
func (p *Period) Overdue() time.Time {
	slowest := 0.0
	for _, g := range p.timed {
		slowest = max(slowest, g.Latency)
	}
	return p.reported.Add(-due.Slot - time.Duration(slowest*float64(time.Second)))
}

// Counts are numbers of requests.
type Counts struct {
	Succeeded, Failed uint64
	Dropped           uint64 // never sent, because too many were in flight
	Open              uint64 // their result is not known
}

// Count counts the requests of the Period.
func (p *Period) Count() (c Counts) {
	for _, g := range p.ended {
		if n := g.between(p.From, p.To); g.Error == "" {
			c.Succeeded += n
		} else {
			c.Failed += n
		}
	}
	for _, g := range p.dropped {
		c.Dropped += g.between(p.From, p.To)
	}
	for _, g := range p.open {
		c.Open += g.between(p.From, p.To)
	}
	return c
}
