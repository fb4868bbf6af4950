package trylist

import (
	"context"
	"io"
	"os/exec"

	"github.com/ddsctl/ddsctl/labs/format"
)

// Controls change the design of a running lab. Its faults, its traffic and its added replicas carry over.
type Controls interface {
	// Setup describes the lab as it was when it was opened.
	Setup() Setup
	// Outdated reports whether the lab now runs another variant or another folder, or has other ports.
	Outdated(ctx context.Context) bool
	// Switch returns the change from one variant to another. "" is the lab without a variant.
	Switch(from, to string) Change
	// Files returns the files that configure a service, or any service for "". The last one is its Compose file.
	Files(service string) []string
	// Edit prepares one of these files in the user's own copy of the lab.
	Edit(ctx context.Context, service, file string) (Draft, error)
}

// Setup describes a running lab.
type Setup struct {
	About    string
	Entries  []format.Try
	Variants map[string]format.Variant
	Variant  string // the one that runs
	Copy     string // the folder, if a user's copy of a lab runs
	Code     string // the guide's section "The code", as Markdown
	Traffic  bool   // workloads start with the lab
}

// Change is a switch of variant, or an edit.
type Change struct {
	Command string // does the same on the command line
	Variant string // runs afterwards
	// Apply writes its progress to out. The result is valid even after an error.
	Apply func(ctx context.Context, out io.Writer) (Result, error)
	// Undo reverts the change, also if that has failed. It is nil for a change that is itself an Undo.
	Undo *Change
}

// Result is what a Change has done.
type Result struct {
	Diff  []Line
	Notes []string
}

// Line is a line that was removed or added.
type Line struct {
	Where string // a file, or a service of the Compose file
	Added bool
	Text  string
}

// Draft is a file that is ready to be edited.
type Draft struct {
	Path   string
	Editor *exec.Cmd
	// Saved returns the change that applies the file, and false if the editor has not saved it.
	Saved func() (Change, bool)
}
