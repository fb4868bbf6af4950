package port

import (
	"context"
	"iter"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/record"
)

// Source is a lab to watch: a running one, or a recording.
type Source interface {
	// Snapshots returns those of the lab until the context ends or an error occurs.
	Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]
	// Controls returns the means to change the lab's design, or nil if it has none.
	Controls() Controls
	// LastEdit returns the change that undoes the lab's last edit, or nil, and whether that edit has failed. It also
	// knows an edit that has made the lab's files unreadable.
	LastEdit() (undo *trylist.Change, failed bool)
	// Recording returns what the Source plays, or nil for a running lab.
	Recording() *Recording
}

// Controls change the design of a running lab, and test it.
type Controls interface {
	trylist.Controls
	Bench
}

// Bench runs trials on whichever design a lab has at the time.
type Bench interface {
	// Try runs a trial, and calls report whenever it has made progress, and with its result.
	Try(ctx context.Context, o experiment.Order, report func(experiment.Trial)) (experiment.Trial, error)
	// Reset ends the failure of an experiment.
	Reset(ctx context.Context, e format.Experiment) error
	// Log returns the rows of an experiment that earlier commands have kept, and Keep adds one.
	Log(e format.Experiment) experiment.Log
	Keep(e format.Experiment, row experiment.Entry)
}

// OnlySnapshots completes a Source that knows nothing but its Snapshots. A wrapper embeds its Source instead.
type OnlySnapshots struct{}

// Controls returns nil.
func (OnlySnapshots) Controls() Controls { return nil }

// LastEdit returns no edit.
func (OnlySnapshots) LastEdit() (undo *trylist.Change, failed bool) { return nil, false }

// Recording returns nil.
func (OnlySnapshots) Recording() *Recording { return nil }

// Recording is a Source that plays what was recorded.
type Recording struct {
	OnlySnapshots
	record.Replay
	Steps []moment.Played      // of a lesson, which the dashboard then follows
	Tried *experiment.Recorded // nil unless it is the recording of an experiment
}

// Recording returns r.
func (r Recording) Recording() *Recording { return &r }

// Silent is a Source that never returns a Snapshot and does not end.
type Silent struct{ OnlySnapshots }

// Snapshots waits until the context ends.
func (Silent) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(func(telemetry.Snapshot, error) bool) { <-ctx.Done() }
}
