// Package port declares what the dashboard needs from the application: labs to watch, commands to run, and lessons.
// Package tui exports these names.
package port

import (
	"context"
	"io"
	"os/exec"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Logs returns the log lines of a lab's nodes until the context ends, starting with the most recent existing ones.
type Logs interface {
	FollowLogs(ctx context.Context, line func(pane.LogLine)) error
}

// Study returns the learning material of a lab.
type Study interface {
	Exercises(ctx context.Context) ([]pane.Exercise, error)
	Scenarios(ctx context.Context) ([]string, error)
}

// Commander runs ddsctl command lines. args are the arguments after ddsctl. lab is the running lab to use if the
// arguments do not name one; "" means the default.
type Commander interface {
	// Run does the same as `ddsctl ARGS...`, and writes its output and messages to out.
	Run(ctx context.Context, lab string, args []string, out io.Writer) error
	// Terminal returns the process for a command that needs a terminal of its own.
	Terminal(lab string, args []string) *exec.Cmd
	// Complete returns possible completions of the last argument.
	Complete(ctx context.Context, lab string, args []string) []string
	// NeedsTerminal reports whether the command of `lab exec` or `lab shell --` reads keys.
	NeedsTerminal(args []string) bool

	// Shell runs a command line of a guide, which may call other programs, too.
	Shell(ctx context.Context, lab, line string, out io.Writer) error
	// RunTyped is like Shell for a line that the user has typed. Unlike a lab's commands, it needs no trust.
	RunTyped(ctx context.Context, lab, line string, out io.Writer) error
	// IsTool reports whether a word is a program that labs use, such as curl.
	IsTool(word string) bool
}

// Home provides the labs.
type Home interface {
	// Entries returns the labs of the catalogue, and running labs that come from elsewhere.
	Entries(ctx context.Context) ([]Entry, error)
	// Open opens a running lab by the name of its project.
	Open(ctx context.Context, project string) (*Session, error)
}

// Entry is a lab in the picker.
type Entry struct {
	Slug    string // "" for a lab outside the catalogue
	Title   string
	Chapter int    // determines the order
	Book    string // the chapter in words. Default: "chapter" and its number
	Pattern string
	Summary string
	Running []string // names of the projects that were started from it
	// Names are the terms and headings that the filter finds the lab by.
	Names []string
}

// Session is a lab to watch. Only Project and Source are required.
type Session struct {
	Project string
	Lab     string // slug
	Guide   string // Markdown
	Outcome format.Outcome
	Views   []format.View
	Items   *format.Items // nil unless Logs has their events
	Source  Source
	Logs    Logs
	Study   Study
	Lesson  lessonport.Lesson // nil if the lab has no guide
	// About and Code are those of a replay. A running lab has them in its Controls.
	About string
	Code  trylist.Code
	// Past contains what an earlier dashboard has seen of the lab, oldest first.
	Past []telemetry.Snapshot
	// HasShell reports whether a container has a shell. It is nil if that cannot be found out.
	HasShell func(ctx context.Context, id string) (bool, error)
	Close    func() error
	// Named is set if actions have to name the lab because several are running.
	Named bool
	// Replay is set if the Snapshots come from a recording.
	Replay bool
}
