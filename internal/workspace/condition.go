package workspace

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/owner"
)

// Condition is what a lab is to the current user. Where several labs fit a name, the lowest value wins.
type Condition int

const (
	// Running labs may have nodes that are down.
	Running Condition = iota
	// Stopped labs have their containers and data, as after a reboot. Ensure resumes them.
	Stopped
	// Absent labs have left only volumes or networks.
	Absent
	// Foreign labs belong to another user. For root, no lab is foreign.
	Foreign
)

// conditionOf decides the condition of a project. Nothing else does.
func (ws *Workspace) conditionOf(l Lab) Condition {
	switch {
	case owner.Current().Check(l.Name, l.State) != nil:
		return Foreign
	case len(l.State.Containers) == 0:
		return Absent
	case !ws.InCluster() && l.hasStopped(): // a cluster restarts its Pods by itself
		return Stopped
	}

	return Running
}

// hasStopped tells a lab that was stopped as a whole from one whose nodes were taken down. Only the first has lost its
// helpers too.
func (l Lab) hasStopped() bool {
	exited := func(helper string) bool { // "" stands for the nodes
		return slices.ContainsFunc(l.State.Containers, func(c engine.Container) bool {
			return c.Helper() == helper && c.Phase == engine.PhaseExited
		})
	}

	switch {
	case !exited(""):
		return false
	case slices.ContainsFunc(l.Nodes(), engine.Container.Running): // a restart policy brings some nodes back
		return !l.Attached() && exited(engine.HelperWire) && exited(engine.HelperClient)
	case !slices.ContainsFunc(l.State.Containers, engine.Container.Running):
		return true
	}

	return !l.Attached() && exited(engine.HelperClient) // a keeper has restarted the wire while the rest was stopping
}

// awaitsResume reports whether the lab is stopped, or has been resumed only in part: its helpers are still stopped.
func (l Lab) awaitsResume() bool {
	stoppedHelper := func(c engine.Container) bool { return c.Helper() != "" && c.Phase == engine.PhaseExited }
	inPart := l.Condition == Running && slices.ContainsFunc(l.State.Containers, stoppedHelper)

	return !l.Attached() && (l.Condition == Stopped || inPart)
}

// Exists reports whether the lab is the user's, and is running or stopped.
func (l Lab) Exists() bool { return l.Condition == Running || l.Condition == Stopped }

// Having returns the labs that are in one of the conditions.
func Having(labs []Lab, conditions ...Condition) []Lab {
	return slices.DeleteFunc(slices.Clone(labs), func(l Lab) bool { return !slices.Contains(conditions, l.Condition) })
}

// RequireRunning returns an error with the lab's condition and the next step, unless the lab is running.
func (l Lab) RequireRunning() error {
	switch l.Condition {
	case Stopped:
		return hint.Wrap(fmt.Errorf("%s is stopped", l.Name), "%s", l.resumeAdvice())
	case Absent:
		return hint.Wrap(notRunning(nil, l.Name), "%s", l.startAdvice())
	case Foreign:
		return l.foreign(l.Ref())
	}

	return nil
}

// RequireExisting is like RequireRunning, but accepts a stopped lab.
func (l Lab) RequireExisting() error {
	if l.Exists() {
		return nil
	}

	return l.RequireRunning()
}

func (l Lab) resumeAdvice() string {
	switch {
	case l.Attached(), l.TakenOver():
		return l.startAdvice()
	case l.LostFiles():
		return fmt.Sprintf("resume it with `ddsctl lab restart --lab %s`", l.Name)
	}

	return fmt.Sprintf("resume it with `ddsctl lab up %s`", l.Name)
}

func (l Lab) startAdvice() string {
	switch {
	case l.Attached():
		return fmt.Sprintf("start its containers, and then run `ddsctl attach %s`", l.Name)
	case l.TakenOver():
		return l.TakeoverAdvice()
	case l.LostFiles():
		return fmt.Sprintf("%s is gone; start it from its new folder with `ddsctl lab up DIR --name %s`",
			l.Source, l.Name)
	case l.Ref() == l.Name:
		return fmt.Sprintf("start it with `ddsctl lab up %s`", l.Name)
	}

	return fmt.Sprintf("start it with `ddsctl lab up %s --name %s`", quote.Path(l.Ref()), l.Name)
}

// LostFiles reports whether the folder or file that the lab was started from is gone.
func (l Lab) LostFiles() bool {
	_, err := os.Stat(l.Source)
	return l.Source != labs.SourceCatalogue && errors.Is(err, fs.ErrNotExist)
}

// SayIfStopped prints a note, for commands that also work on a stopped lab.
func (ws *Workspace) SayIfStopped(l Lab) {
	if l.Condition == Stopped {
		ws.Say("note: %v; %s", l.RequireRunning(), l.resumeAdvice())
	}
}
