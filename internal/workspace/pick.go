package workspace

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Only returns the lab to use if none is named: the one selected by LabVariable, or the only running one. If none is
// running, it is the only stopped one.
func Only(labs []Lab) (Lab, bool) {
	for _, l := range labs {
		if l.Preferred && l.Condition != Foreign {
			return l, true
		}
	}
	if found := foremost(withoutPrivate(labs)); len(found) == 1 && found[0].Exists() {
		return found[0], true
	}
	return Lab{}, false
}

// foremost returns the labs with the lowest Condition.
func foremost(labs []Lab) []Lab {
	lowest := Foreign
	for _, l := range labs {
		lowest = min(lowest, l.Condition)
	}

	return Having(labs, lowest)
}

// LooksLikePath reports whether a word is a path rather than the name of a lab.
func LooksLikePath(word string) bool {
	return word == "." || word == ".." || strings.ContainsRune(word, '/') || strings.ContainsRune(word, os.PathSeparator)
}

// Pick returns the lab that word refers to, whatever its condition. If word is empty, it returns the default one.
func Pick(labs []Lab, word string) (Lab, error) {
	if word == "" {
		if l, ok := Only(labs); ok {
			return l, nil
		}
		return Lab{}, noDefault(foremost(withoutPrivate(labs)))
	}

	var found []Lab
	for _, l := range labs {
		switch {
		case l.isNamed(word) && l.Exists():
			return l, nil
		case l.isNamed(word), l.Matches(word) && (l.Exists() || LooksLikePath(word)):
			found = append(found, l)
		}
	}

	found = foremost(found)
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return Lab{}, notRunning(Having(labs, Running), word)
	}

	verb := "exists"
	if found[0].Condition == Running {
		verb = "is running"
	}
	err := fmt.Errorf("%s %s more than once: %s", word, verb, strings.Join(Names(found), ", "))

	return Lab{}, exit.AsUsage(hint.Wrap(err, "name one of them"))
}

// noDefault explains why none of some labs in the same condition is the default.
func noDefault(labs []Lab) error {
	names := strings.Join(Names(labs), ", ")
	switch {
	case len(labs) == 0 || labs[0].Condition == Absent:
		return hint.Wrap(errors.New("no lab is running"),
			"start one with `ddsctl lab up sharded-redis`; `ddsctl lab list` shows all labs")
	case labs[0].Condition == Stopped:
		return exit.AsUsage(hint.Wrap(fmt.Errorf("no lab is running, and several are stopped: %s", names),
			"name one of them; for %s, %s", labs[0].Name, labs[0].resumeAdvice()))
	case labs[0].Condition == Foreign:
		return fmt.Errorf("you have no running lab: %w", labs[0].RequireRunning())
	}

	return exit.AsUsage(hint.Wrap(fmt.Errorf("several labs are running: %s", names),
		"name one of them, or set %s to its name", LabVariable))
}

func notRunning(labs []Lab, word string) error {
	names := Names(labs)
	err := fmt.Errorf("lab %q is not running: %w", word, engine.ErrNotFound)
	switch near := spelling.Nearest(word, names); {
	case near != "":
		return hint.Wrap(err, "did you mean %s?", near)
	case len(names) > 0:
		return hint.Wrap(err, "running: %s; start it with `ddsctl lab up %s`",
			strings.Join(names, ", "), quote.Path(word))
	}
	return hint.Wrap(err, "start it with `ddsctl lab up %s`", quote.Path(word))
}

// Names returns the names of labs.
func Names(labs []Lab) []string {
	names := make([]string, len(labs))
	for i, l := range labs {
		names[i] = l.Name
	}
	return names
}

// Find returns the running lab that word refers to. If word is empty, it returns the default one.
func (ws *Workspace) Find(ctx context.Context, word string) (Lab, error) {
	lab, err := ws.Lookup(ctx, word)
	if err != nil {
		return Lab{}, err
	}

	return lab, lab.RequireRunning()
}

// Lookup is like Find, but also returns a stopped lab.
func (ws *Workspace) Lookup(ctx context.Context, word string) (Lab, error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return Lab{}, err
	}

	lab, err := Pick(all, word)
	if err != nil {
		return Lab{}, ws.AdviseAttach(ctx, word, err)
	}

	return lab, lab.RequireExisting()
}

// Splitter splits arguments of the form [LAB] WORD... into one of the labs and the words.
type Splitter func(labs []Lab, args []string) (Lab, []string, error)

// Split returns the running lab that a command line refers to, and the remaining arguments. With --lab, all remain.
func (ws *Workspace) Split(ctx context.Context, args []string, split Splitter) (Lab, []string, error) {
	lab, rest, err := ws.SplitExisting(ctx, args, split)
	if err != nil {
		return Lab{}, nil, err
	}

	return lab, rest, lab.RequireRunning()
}

// SplitExisting is like Split, but also returns a stopped lab.
func (ws *Workspace) SplitExisting(ctx context.Context, args []string, split Splitter) (Lab, []string, error) {
	if ws.Named != "" {
		lab, err := ws.Lookup(ctx, ws.Named)
		return lab, args, err
	}

	all, err := ws.Labs(ctx)
	if err != nil {
		return Lab{}, nil, err
	}

	lab, rest, err := split(all, args)
	if err != nil {
		return Lab{}, nil, err
	}

	return lab, rest, lab.RequireExisting()
}

// PickFirst splits arguments of the form [LAB] NODE... The first argument is the lab if it names one. If only one lab
// is running and it has a node with the same name, the first argument is the lab only if a node follows.
func PickFirst(labs []Lab, args []string) (Lab, []string, error) {
	if len(args) == 0 {
		l, err := Pick(labs, "")
		return l, nil, err
	}
	l, err := Pick(labs, args[0])
	one, single := Only(labs)
	switch {
	case err == nil:
		mayBeNode := single && one.hasNode(args[0]) && (l.Name == one.Name || l.Condition != Running)
		if mayBeNode && (len(args) == 1 || !l.hasNode(args[1])) {
			return one, args, nil
		}
		return l, args[1:], nil
	case single && one.hasNode(args[0]):
		return one, args, nil
	case single && one.Condition == Running && !LooksLikePath(args[0]):
		return l, nil, unknownNameError(one, args[0])
	case !single && slices.ContainsFunc(Having(labs, Stopped), func(l Lab) bool { return l.hasNode(args[0]) }):
		return l, nil, noDefault(foremost(labs))
	}
	return l, nil, err
}

// PickBefore splits arguments of the form [LAB] WORD..., if the valid words are not known yet.
func PickBefore(labs []Lab, args []string) (Lab, []string, error) {
	if len(args) > 0 {
		if l, err := Pick(labs, args[0]); err == nil {
			return l, args[1:], nil
		} else if _, goesWithoutSaying := Only(labs); !goesWithoutSaying {
			return l, nil, err
		}
	}
	l, err := Pick(labs, "")
	return l, args, err
}

// unknownNameError returns the error for a word that is neither a running lab nor a node of the only one.
func unknownNameError(l Lab, word string) error {
	nodes := slices.Sorted(maps.Values(engine.NodeNames(l.State.Containers)))
	err := fmt.Errorf("%q is not a running lab, and not a node of %s: %w", word, l.Name, engine.ErrNotFound)
	if near := spelling.Nearest(word, append(nodes, l.Name)); near != "" {
		return hint.Wrap(err, "did you mean %s?", near)
	}
	return hint.Wrap(err, "the nodes of %s are %s", l.Name, strings.Join(nodes, ", "))
}
