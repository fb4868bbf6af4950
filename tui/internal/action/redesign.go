package action

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/port"
)

// Redesign switches the variant or applies an edit, and then opens the lab again. One that fails can be half done.
type Redesign struct {
	Change trylist.Change
	Home   port.Home

	// Result and Reopened are valid once the job is done. Reopened is nil if the lab could not be opened.
	Result   trylist.Result
	Reopened *port.Session
}

// Command returns the command line that does the same.
func (r *Redesign) Command() string { return r.Change.Command }

// Do applies the change.
func (r *Redesign) Do(ctx context.Context, target Target, out io.Writer) (err error) {
	r.Result, err = r.Change.Apply(ctx, out)
	r.Reopened, _ = r.Home.Open(ctx, target.Project) // otherwise the old session goes on, and reports a lost lab
	return err
}

// Observable returns false: the session has the lab's design, and Snapshots do not.
func (*Redesign) Observable() bool { return false }

// InEffect returns Unknown.
func (*Redesign) InEffect(telemetry.Snapshot) State { return Unknown }

// Reversible reports whether the change is not itself an undo.
func (r *Redesign) Reversible() bool { return r.Change.Undo != nil }

// Undo returns the change to the earlier design.
func (r *Redesign) Undo(telemetry.Snapshot, act.Lab) Change {
	if r.Change.Undo == nil {
		return nil
	}
	return &Redesign{Change: *r.Change.Undo, Home: r.Home}
}
