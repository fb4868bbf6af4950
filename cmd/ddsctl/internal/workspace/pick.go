package workspace

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/base/text/quote"
	"github.com/ddsctl/ddsctl/labs/nearest"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Only returns the lab to use if none is named: the one selected by LabVariable, or the only running one.
func Only(labs []Lab) (Lab, bool) {
	for _, l := range labs {
		if l.Preferred {
			return l, true
		}
	}
	if len(labs) == 1 {
		return labs[0], true
	}
	return Lab{}, false
}

// LooksLikePath reports whether a word is a path rather than the name of a lab.
func LooksLikePath(word string) bool {
	return word == "." || word == ".." || strings.ContainsRune(word, '/') || strings.ContainsRune(word, os.PathSeparator)
}

// Pick returns the running lab that word refers to. If word is empty, it returns the default one.
func Pick(labs []Lab, word string) (Lab, error) {
	if word == "" {
		if l, ok := Only(labs); ok {
			return l, nil
		}
		if len(labs) == 0 {
			return Lab{}, hint.Wrap(fmt.Errorf("no lab is running"), "start one with `ddsctl lab up sharded-redis`; `ddsctl lab list` shows all labs")
		}
		return Lab{}, exit.AsUsage(hint.Wrap(fmt.Errorf("several labs are running: %s", strings.Join(Names(labs), ", ")),
			"name one of them, or set %s to its name", LabVariable))
	}
	for _, l := range labs {
		if l.Name == word {
			return l, nil
		}
	}
	var found []Lab
	for _, l := range labs {
		if l.Matches(word) {
			found = append(found, l)
		}
	}
	switch len(found) {
	case 1:
		return found[0], nil
	case 0:
		return Lab{}, notRunning(labs, word)
	}
	return Lab{}, exit.AsUsage(hint.Wrap(fmt.Errorf("%s is running more than once: %s", word, strings.Join(Names(found), ", ")), "name one of them"))
}

func notRunning(labs []Lab, word string) error {
	names := Names(labs)
	err := fmt.Errorf("lab %q is not running: %w", word, engine.ErrNotFound)
	switch near := nearest.Word(word, names); {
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
	running, err := ws.Running(ctx)
	if err != nil {
		return Lab{}, err
	}
	lab, err := Pick(running, word)
	return lab, ws.OrForeign(ctx, err, word)
}

// Splitter splits arguments of the form [LAB] WORD... into one of the running labs and the words.
type Splitter func(running []Lab, args []string) (Lab, []string, error)

// Split returns the running lab that a command line refers to, and the remaining arguments. With --lab, all remain.
func (ws *Workspace) Split(ctx context.Context, args []string, split Splitter) (Lab, []string, error) {
	if ws.Named != "" {
		lab, err := ws.Find(ctx, ws.Named)
		return lab, args, err
	}
	running, err := ws.Running(ctx)
	if err != nil {
		return Lab{}, nil, err
	}
	lab, rest, err := split(running, args)
	return lab, rest, ws.OrForeign(ctx, err, args...)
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
		if single && l.Name == one.Name && l.hasNode(args[0]) && (len(args) == 1 || !l.hasNode(args[1])) {
			return l, args, nil
		}
		return l, args[1:], nil
	case single && one.hasNode(args[0]):
		return one, args, nil
	case single && !LooksLikePath(args[0]):
		return l, nil, unknownNameError(one, args[0])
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
	if near := nearest.Word(word, append(nodes, l.Name)); near != "" {
		return hint.Wrap(err, "did you mean %s?", near)
	}
	return hint.Wrap(err, "the nodes of %s are %s", l.Name, strings.Join(nodes, ", "))
}
