package action

import (
	"context"
	"io"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/port"
)

// Trial applies the failure of an experiment to the design that runs, and measures its figure.
type Trial struct {
	Bench port.Bench
	Order experiment.Order
	// Entry describes the design. It is set when the trial starts.
	Entry experiment.Entry
	// First is set for the trial that starts the experiment. Undoing it ends the experiment.
	First bool

	progress atomic.Pointer[experiment.Trial]
}

// Command returns the name of the failure, because no command runs a single trial.
func (t *Trial) Command() string { return t.Order.Experiment.Label }

// Do runs the trial.
func (t *Trial) Do(ctx context.Context, _ Target, _ io.Writer) error {
	report := func(so experiment.Trial) {
		so.Seen = nil
		t.progress.Store(&so)
	}
	_, err := t.Bench.Try(ctx, t.Order, report)
	return err
}

// Progress returns the entry with the trial as far as it has come.
func (t *Trial) Progress() experiment.Entry {
	entry := t.Entry
	if so := t.progress.Load(); so != nil {
		entry.Trial = *so
	}
	return entry
}

// Observable returns false: a failure can consist of commands.
func (*Trial) Observable() bool { return false }

// InEffect returns Unknown.
func (*Trial) InEffect(telemetry.Snapshot) State { return Unknown }

// Reversible reports whether the trial starts its experiment.
func (t *Trial) Reversible() bool { return t.First }

// Undo returns the change that ends the experiment.
func (t *Trial) Undo(telemetry.Snapshot, act.Lab) Change {
	return EndExperiment{Bench: t.Bench, Experiment: t.Order.Experiment}
}

// EndExperiment ends the failure of an experiment.
type EndExperiment struct {
	Opaque

	Bench      port.Bench
	Experiment format.Experiment
	// InTurn lets the trials before it finish. Otherwise, they are stopped.
	InTurn bool
}

// Command says what it does, because no command does the same.
func (e EndExperiment) Command() string { return `undo "` + e.Experiment.Label + `"` }

// Do heals the lab, and reverts the failure's commands.
func (e EndExperiment) Do(ctx context.Context, _ Target, _ io.Writer) error {
	return e.Bench.Reset(ctx, e.Experiment)
}
