// Package action describes what a user can do to a lab as typed values, and runs them in the order of their keys.
//
// Every action has a command line, which the dashboard shows. A command line from the user or from a lab's files
// becomes an action in Of, and nothing reads its words after that.
package action

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/port"
)

// Action is something that the dashboard runs for the user.
type Action interface {
	// Command returns the command line that does the same.
	Command() string
	// Do runs in the background, and writes its output to out.
	Do(ctx context.Context, target Target, out io.Writer) error
}

// Change is an Action that changes the running lab and soon ends. Changes run one after another. All other actions run
// beside them, because they can take minutes.
type Change interface {
	Action
	// Observable reports whether Snapshots can show that the change is in effect.
	Observable() bool
	// InEffect returns whether the lab is as the change leaves it, whoever has made it so.
	InEffect(s telemetry.Snapshot) State
	// Reversible reports whether the change can leave something to undo.
	Reversible() bool
	// Undo returns the change that reverts this one in a state of the lab, or nil if there is nothing to revert.
	Undo(s telemetry.Snapshot, l act.Lab) Change
}

// State is the state of a change, as read from a Snapshot.
type State int

// The states of a change.
const (
	Unknown State = iota
	Off
	On
)

func stateOf(on bool) State {
	if on {
		return On
	}
	return Off
}

// Target is where an action runs.
type Target struct {
	Commander port.Commander
	Project   string
}

// Plain is a command whose effect the dashboard does not know.
type Plain struct {
	act.Act

	// Typed is set for a Line that the user has typed. Unlike those of a lab, it needs no trust.
	Typed bool
}

// Do runs the command.
func (p Plain) Do(ctx context.Context, target Target, out io.Writer) error {
	if p.Line == "" {
		return target.Commander.Run(ctx, target.Project, p.Args, out)
	}
	if p.Typed {
		return target.Commander.RunTyped(ctx, target.Project, p.Line, out)
	}
	return target.Commander.Shell(ctx, target.Project, p.Line, out)
}

// Opaque is a change of which nothing else is known, such as a request to a node's admin API.
type Opaque struct {
	Plain

	// Back reverts the change. It can be nil.
	Back Change
}

// Observable returns false.
func (Opaque) Observable() bool { return false }

// InEffect returns Unknown.
func (Opaque) InEffect(telemetry.Snapshot) State { return Unknown }

// Reversible reports whether there is a way back.
func (o Opaque) Reversible() bool { return o.Back != nil }

// Undo returns Back.
func (o Opaque) Undo(telemetry.Snapshot, act.Lab) Change { return o.Back }
