package feed

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Past is what a feed knew when the user left its lab.
type Past struct {
	memory   *topology.Memory
	history  *history.History
	outcome  *outcome.Tracker
	timeline timeline
	seen     time.Time
}

// Keep returns what the next feed of the same lab starts with, or nil if there is nothing worth keeping.
func (f *Feed) Keep() *Past {
	if f.seen.IsZero() || f.ended {
		return nil
	}
	f.Present()
	return &Past{f.Memory, f.History, f.Outcome, f.timeline.brief(), f.seen}
}

// brief returns the timeline without log lines, which are read again, and without single requests, which are large.
func (t *timeline) brief() timeline {
	all := slices.Clone(t.all)
	for i := range all {
		all[i].Exchanges, all[i].ExchangesOmitted = nil, 0
	}
	return timeline{all: all, shown: all, gaps: t.gaps, events: t.events, deeds: t.deeds}
}

// recall adds what an earlier dashboard has seen. This waits for the first Snapshot, because the old state of the nodes
// is not the current one.
func (f *Feed) recall(shown func(telemetry.Snapshot) telemetry.Snapshot) {
	if len(f.earlier) == 0 {
		return
	}

	for _, old := range f.earlier {
		f.absorb(old, shown)
	}
	f.earlier = nil
	f.markGap(f.Snapshot.Time)
}

// markGap makes a gap in the charts for the time in which the lab was not watched.
func (f *Feed) markGap(seen time.Time) {
	now := f.now()
	f.History.Add(telemetry.Snapshot{Time: now})
	f.Outcome.Skip()
	if t := &f.timeline; len(t.all) > 0 {
		t.gaps = append(t.gaps, t.all[len(t.all)-1].Time)
	}
	f.Report("info", "not watched for "+numfmt.Duration(now.Sub(seen)))
}
