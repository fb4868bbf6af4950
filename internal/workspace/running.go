package workspace

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Lab is a lab with containers, networks or volumes in the engine.
type Lab struct {
	Name   string // project name
	Slug   string // of the lab that it was started from
	Source string // "catalogue", or the folder or file that it was started from
	State  engine.State

	Condition Condition

	Opened    *labs.Lab // its files, if they were read before
	Preferred bool      // selected by LabVariable
	Lenient   bool      // read its files with labs.Options.Lenient

	variables    *startVariables    // nil if it has none
	sandbox      sandbox.Sandbox    // of the workspace that has found it
	copyIn       sandbox.Sandbox    // the sandbox of another command, if the lab is a copy in one
	listed       bool               // see origin.Asked.Listed
	composeNodes []engine.Container // see TakenOver
}

// Running returns the user's running labs, sorted by name.
func (ws *Workspace) Running(ctx context.Context) ([]Lab, error) {
	all, err := ws.Labs(ctx)
	return Having(all, Running), err
}

// RunningIfKnown is Running for screens that work without an engine. isKnown is false unless that answers quickly.
func (ws *Workspace) RunningIfKnown(ctx context.Context) (running []Lab, isKnown bool) {
	ctx, cancel := context.WithTimeout(ctx, 5*time.Second)
	defer cancel()
	running, err := ws.Running(ctx)
	return running, err == nil
}

// Labs returns the labs in every condition, sorted by name.
func (ws *Workspace) Labs(ctx context.Context) ([]Lab, error) {
	client, err := ws.Reach(ctx)
	if err != nil {
		return nil, err
	}
	began := time.Now()
	projects, err := client.Projects(ctx)
	ws.contact.note(began, err)
	if err != nil {
		return nil, err
	}
	var labs []Lab
	for _, name := range slices.Sorted(maps.Keys(projects)) {
		if name == "" {
			continue // it has our label but no project name, so it is not a lab
		}
		if !ws.Sandbox.Has(name) {
			continue
		}
		lab, err := ws.withComposeNodes(ctx, ws.labFrom(name, projects[name]))
		if err != nil {
			return nil, err
		}
		lab.Preferred = lab.isNamed(ws.DefaultLab)
		labs = append(labs, lab)
	}
	return labs, nil
}

// labFrom returns the lab that has this name and state in the engine.
func (ws *Workspace) labFrom(name string, state engine.State) Lab {
	from := origin.Of(state)
	lab := Lab{Name: name, Slug: from.Slug, Source: from.Source, State: state, sandbox: ws.Sandbox}
	if ws.Sandbox == "" {
		lab.copyIn, lab.listed = sandbox.Sandbox(from.Asked.Sandbox), from.Asked.Listed
	}
	lab.Condition = ws.conditionOf(lab)
	lab.variables = ws.startVariablesOf(lab)

	return lab
}

// Attached reports whether this is a project that ddsctl is attached to but did not start.
func (l Lab) Attached() bool { return l.State.Attached() }

// Disposable reports whether this is a teaching lab. Otherwise it is a user's own project, whose data must be kept.
func (l Lab) Disposable() bool { return userdata.Disposable(l.State) }

// isNamed reports whether a word is the lab's name. In a sandbox, the name of its original counts too.
func (l Lab) isNamed(word string) bool { return l.sandbox.Name(word) == l.Name }

// Matches reports whether a word refers to this lab, by its name, its slug or the folder that it was started from. Only
// its name refers to the private copy of another command.
func (l Lab) Matches(word string) bool {
	if l.isPrivate() {
		return l.isNamed(word)
	}
	if l.isNamed(word) || word == l.Slug || l.isListedCopyOf(word) {
		return true
	}
	if !LooksLikePath(word) {
		return false
	}
	path, err := filepath.Abs(word)
	if err != nil {
		return false
	}
	return l.Source != "" && (paths.Host.Same(path, l.Source) || paths.Host.Same(path, filepath.Dir(l.Source)))
}

// RequireOwn returns an error if ddsctl did not start the project, for commands that would change its containers.
func (l Lab) RequireOwn(verb, instead string) error {
	if l.TakenOver() {
		return hint.Wrap(fmt.Errorf("cannot %s %s: Docker Compose has taken it over", verb, l.Name),
			"%s; %s", instead, attachAdvice(l.Name, l.composeNodes))
	}
	if !l.Attached() {
		return nil
	}
	return hint.Wrap(fmt.Errorf("cannot %s %s: it is an attached project, and ddsctl does not change its containers", verb, l.Name), "%s", instead)
}

// HasHelper reports whether the lab has a helper of this kind, such as engine.HelperWire.
func (l Lab) HasHelper(kind string) bool {
	for _, c := range l.State.Containers {
		if c.Helper() == kind {
			return true
		}
	}
	return false
}
