package workspace

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// TakenOver reports whether Docker Compose has containers in a project that ddsctl started, and is not attached to.
func (l Lab) TakenOver() bool { return len(l.composeNodes) > 0 }

// withComposeNodes returns the lab with the containers of Docker Compose, which a list of labs leaves out. A lab that
// has left only volumes or networks stays absent.
func (ws *Workspace) withComposeNodes(ctx context.Context, l Lab) (Lab, error) {
	if l.Source == labs.SourceCatalogue || l.Attached() || ws.InCluster() {
		return l, nil
	}

	state, err := ws.client.State(ctx, l.Name)
	nodes := userdata.ComposeNodes(state)
	if err != nil || len(nodes) == 0 {
		return l, err
	}
	if len(l.State.Containers) > 0 {
		l = ws.labFrom(l.Name, state)
	}
	l.composeNodes = nodes

	return l, nil
}

// TakeoverAdvice describes a lab that is TakenOver, with the next step.
func (l Lab) TakeoverAdvice() string {
	return fmt.Sprintf("Docker Compose has taken over %s; %s", l.Name, attachAdvice(l.Name, l.composeNodes))
}

func attachAdvice(project string, nodes []engine.Container) string {
	if slices.ContainsFunc(nodes, engine.Container.Running) {
		return fmt.Sprintf("to use it with ddsctl, run `ddsctl attach %s`", project)
	}

	return fmt.Sprintf("to use it with ddsctl, run `docker compose -p %s start` and `ddsctl attach %[1]s`", project)
}

// AdviseAttach replaces the hint of an error about an unknown lab, if Docker Compose has a project with that name.
func (ws *Workspace) AdviseAttach(ctx context.Context, word string, err error) error {
	if !errors.Is(err, engine.ErrNotFound) || word == "" || LooksLikePath(word) || ws.InCluster() {
		return err
	}

	state, _ := ws.client.State(ctx, word) // without it, the error stays as it is
	nodes := userdata.ComposeNodes(state)
	if len(nodes) == 0 {
		return err
	}

	return hint.Wrap(err, "it is a project of Docker Compose; %s", attachAdvice(word, nodes))
}

// HealBeforeAttach heals the faults of a lab that is TakenOver, because attaching replaces their journal.
func (ws *Workspace) HealBeforeAttach(ctx context.Context, name string, state engine.State) {
	if !state.Ours() || state.Attached() || len(userdata.ComposeNodes(state)) == 0 {
		return
	}
	if err := ws.healAttached(ctx, ws.labFrom(name, state)); err != nil {
		ws.Say("warning: earlier faults on the nodes of %s may still be active: %v", name, err)
	}
}
