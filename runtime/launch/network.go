package launch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// networked is implemented by engines that can treat the containers on a network as a project.
type networked interface {
	OnNetwork(ctx context.Context, project, network string) (engine.Network, []engine.Container, error)
}

var notInProjectNames = lazyre.New(`[^a-z0-9_-]`)

// OnNetwork returns the project that the containers on a network become if ddsctl attaches to them, and its state. network
// is a name or an ID. OnNetwork changes nothing: pass both names to Attach.
func (l *Launcher) OnNetwork(ctx context.Context, network string) (project string, state engine.State, err error) {
	fail := func(err error, next string, args ...any) (string, engine.State, error) {
		return "", engine.State{}, hint.Wrap(fmt.Errorf("attach to network %s: %w", network, err), next, args...)
	}
	e, ok := l.engine.(networked)
	if !ok {
		return fail(errors.ErrUnsupported, "use a container engine, such as Docker")
	}
	found, _, err := e.OnNetwork(ctx, "", network)
	switch {
	case errors.Is(err, engine.ErrNotFound):
		return fail(engine.ErrNotFound, "`docker network ls` lists the networks; if it is on another engine, "+
			"set DOCKER_HOST: ddsctl follows Docker's context, and Testcontainers may not")
	case err != nil:
		return "", state, err
	case found.Labels[engine.LabelLab] != "":
		return fail(ErrOwn, "it belongs to a lab; open that directly: ddsctl dash %s", found.Project)
	case found.Bridge == "" || found.Name == defaultNetwork:
		return fail(errors.New("it is not a user-defined bridge network"), "start the containers on a network of their own: docker network create NAME")
	}
	project = strings.TrimLeft(notInProjectNames.ReplaceAllString(strings.ToLower(found.Name), "-"), "_-")
	if state, err = l.engine.State(ctx, project); err != nil {
		return "", state, err
	}
	if state.AttachedNetwork() != found.Name {
		if !state.Empty() {
			return fail(fmt.Errorf("a project named %s exists already: %w", project, engine.ErrConflict),
				"attach to that project with `ddsctl attach %s`, or give the network another name", project)
		}
		if _, state.Containers, err = e.OnNetwork(ctx, project, found.ID); err != nil {
			return "", state, err
		}
	}
	if !slices.ContainsFunc(state.Containers, func(c engine.Container) bool { return c.Running() && !c.Attached() }) {
		return fail(fmt.Errorf("no container is running on it: %w", engine.ErrNotFound), "start the containers first")
	}
	state.Outer = []engine.Network{found} // the client joins no other network of these containers
	return project, state, nil
}

// testcontainersLabels returns the labels by which Testcontainers removes networks after a test was killed. The helpers
// get them too: otherwise they would stay, and keep the network in use.
func testcontainersLabels(networks []engine.Network) map[string]string {
	labels := map[string]string{}
	for _, n := range networks {
		for key, value := range n.Labels {
			if strings.HasPrefix(key, "org.testcontainers") {
				labels[key] = value
			}
		}
	}
	return labels
}

// stateOf returns the state of what ddsctl attaches to. For a network, it sets to.Network to the network's name.
func (l *Launcher) stateOf(ctx context.Context, to *Attachment) (engine.State, error) {
	if to.Network == "" {
		state, err := l.engine.State(ctx, to.Project)
		if to.Network = state.AttachedNetwork(); err != nil || to.Network == "" {
			return state, err
		}
	}
	project, state, err := l.OnNetwork(ctx, to.Network)
	if err != nil {
		return state, err
	}
	if project != to.Project {
		return state, fmt.Errorf("attach to network %s: its project is named %s, not %s", to.Network, project, to.Project)
	}
	to.Network = state.Outer[0].Name
	return state, nil
}
