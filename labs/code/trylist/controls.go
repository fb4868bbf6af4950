package trylist

import (
	"context"
	"io"
	"io/fs"
	"os/exec"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Controls change the design of a running lab. Its faults, its traffic and its added replicas carry over.
type Controls interface {
	// Setup describes the lab as it was when it was opened.
	Setup() Setup
	// Outdated reports whether the lab now runs another variant or another folder, or has other ports.
	Outdated(ctx context.Context) bool
	// Switch returns the change from one variant to another. "" is the lab without a variant.
	Switch(from, to string) Change
	// Files returns the files that configure a service, or any service for "". The last ones are its Compose files,
	// of which the first overrides the others.
	Files(service string) []string
	// Edit prepares one of these files in the user's own copy of the lab.
	Edit(ctx context.Context, service, file string) (*Draft, error)
	// Saved returns the change that applies a file, and false unless it was saved since the last call and at least some
	// time ago. The draft can come from earlier controls of the same lab.
	Saved(d *Draft, ago time.Duration) (Change, bool)
}

// Setup describes a running lab.
type Setup struct {
	About    string
	Entries  []format.Try
	Variants map[string]format.Variant
	Variant  string // the one that runs
	Copy     string // the folder, if a user's copy of a lab runs
	Traffic  bool   // workloads start with the lab
	Code     Code

	Experiments []format.Experiment
	Lineage
}

// Lineage says how the design that runs comes from the lab as its author wrote it. Only a lab with experiments has one.
type Lineage struct {
	// Version identifies the author's lab. Neither a variant nor an edit of a node's configuration changes it.
	Version string
	// Edit identifies the design if the user's edits have an effect on it, and is "" otherwise.
	Edit string
	// EditLines are the lines of those edits that take effect.
	EditLines []Line
	// EditedControls names the experiments whose control the edits change, whichever variant runs.
	EditedControls []string
	// FromControl has the lines in which the design differs from the control, by the name of the experiment.
	FromControl map[string][]Line
}

// Change is a switch of variant, or an edit.
type Change struct {
	Command string // does the same on the command line
	Variant string // runs afterwards
	IsEdit  bool   // it applies an edit, or undoes one
	// Apply writes its progress to out. The result is valid even after an error.
	Apply func(ctx context.Context, out io.Writer) (Result, error)
	// Undo reverts the change, also if that has failed. It is nil for a change that is itself an Undo.
	Undo *Change
}

// Result is what a Change has done.
type Result struct {
	Diff  []Line
	Notes []string
	// NoEffect is why an edit has left the design as it was, or "".
	NoEffect string
}

// Line is a line that was removed or added.
type Line struct {
	Where string // a file, or a service of the Compose file
	Added bool
	Text  string
}

// Draft is a file of the user's copy that is being edited.
type Draft struct {
	Path   string // as it is shown
	Editor *exec.Cmd
	News   string // says that an earlier copy has just been replaced, or is ""

	// Dir is the copy's folder as the user would type it, Absolute its whole path, and File the path in it.
	Dir, Absolute, File string
	// Text and Info describe the file as it was opened, last applied or restored.
	Text []byte
	Info fs.FileInfo
}
