package workspace

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// AnyShell starts bash if the node has it, and sh otherwise.
var AnyShell = []string{"/bin/sh", "-c", "if command -v bash >/dev/null 2>&1; then exec bash; else exec sh; fi"}

// HasShell reports whether a container has a shell.
func HasShell(ctx context.Context, e Engine, id string) (bool, error) {
	files, ok := e.(interface {
		HasFile(ctx context.Context, id, name string) (bool, error)
	})
	if !ok {
		return false, errors.New("this engine cannot look for files in a container")
	}
	return files.HasFile(ctx, id, AnyShell[0])
}

// Selection returns a filter for the containers of the named nodes and services, including containers that a service
// gets later. Without names it selects all nodes.
func (l Lab) Selection(words []string) (func(engine.Container) bool, error) {
	if len(words) == 0 {
		return func(c engine.Container) bool { return c.Helper() == "" }, nil
	}
	services, names := map[string]bool{}, map[string]bool{}
	for _, word := range words {
		found, err := l.named(word)
		if err != nil {
			return nil, err
		}
		for _, c := range found {
			if c.Service == word {
				services[word] = true
			}
			names[c.Name] = true // a recreated container keeps its name
		}
	}
	return func(c engine.Container) bool { return services[c.Service] || names[c.Name] }, nil
}

// Nodes returns the lab's containers without ddsctl's helpers, in the engine's order.
func (l Lab) Nodes() []engine.Container {
	return slices.DeleteFunc(slices.Clone(l.State.Containers), func(c engine.Container) bool { return c.Helper() != "" })
}

func (l Lab) hasNode(word string) bool {
	containers, _ := l.named(word)
	return len(containers) > 0
}

// named returns the containers that a word refers to: a node (redis-2), a service (all its nodes) or the name of a
// container.
func (l Lab) named(word string) ([]engine.Container, error) {
	names := engine.NodeNames(l.State.Containers)
	var found []engine.Container
	for _, is := range []func(engine.Container) bool{
		func(c engine.Container) bool { return names[c.ID] == word },
		func(c engine.Container) bool { return c.Service == word },
		func(c engine.Container) bool {
			return c.Name == word || isIDOf(c, word)
		},
	} {
		for _, c := range l.State.Containers {
			if is(c) {
				found = append(found, c)
			}
		}
		if len(found) > 0 {
			return found, nil
		}
	}
	known := slices.Sorted(maps.Values(names))
	err := fmt.Errorf("%s has no node or service %q: %w", l.Name, word, engine.ErrNotFound)
	if near := spelling.Nearest(word, known); near != "" {
		return nil, hint.Wrap(err, "did you mean %s? Available: %s", near, strings.Join(known, ", "))
	}
	return nil, hint.Wrap(err, "available: %s", strings.Join(known, ", "))
}

// isIDOf reports whether a word is a container's ID, or a start of it that Docker would print. An ID in a cluster
// starts with the name of the lab, which does not stand for its containers.
func isIDOf(c engine.Container, word string) bool {
	const shortID = 12
	inCluster := strings.Contains(c.ID, "/")
	return c.ID == word || (!inCluster && len(word) >= shortID && strings.HasPrefix(c.ID, word))
}

// Node returns the container that a word refers to. It is an error if there are several.
func (l Lab) Node(word string) (engine.Container, error) {
	found, err := l.named(word)
	if err != nil {
		return engine.Container{}, err
	}
	if len(found) > 1 {
		names := engine.NodeNames(l.State.Containers)
		var list []string
		for _, c := range found {
			list = append(list, names[c.ID])
		}
		return engine.Container{}, exit.AsUsage(hint.Wrap(fmt.Errorf("%s has several nodes: %s", word, strings.Join(list, ", ")), "name one of them"))
	}
	return found[0], nil
}
