package preflight

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Engine is a container engine.
type Engine interface {
	supply.Engine
	lifecycle.Engine
	Address() string
}

const (
	lab = "ddsctl-rehearsal"
	// lifetime ends the containers of a ddsctl that was killed, so that `ddsctl doctor --fix` finds them.
	lifetime = "120s"
	// changeTimeout limits the creation of an object, and the removal of all.
	changeTimeout = time.Minute
)

// site is the project that has the containers and the network of one rehearsal.
type site struct {
	engine Engine
	name   string
}

func newSite(e Engine) site { return site{e, lab + "-" + strings.ToLower(rand.Text()[:6])} }

func (s site) labels() map[string]string {
	return owner.Current().Mark(map[string]string{engine.LabelProject: s.name, engine.LabelLab: lab})
}

// lasting returns a context that Ctrl-C does not end. The engine would complete an abandoned request after the removal.
func lasting(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeout(context.WithoutCancel(ctx), changeTimeout)
}

func (s site) createNetwork(ctx context.Context) error {
	ctx, cancel := lasting(ctx)
	defer cancel()
	_, err := s.engine.CreateNetwork(ctx, engine.NetworkSpec{Name: s.name, Labels: s.labels()})
	return err
}

// start runs a command in a container of the base image, which is confined like a node.
func (s site) start(ctx context.Context, role string, spec engine.ContainerSpec, command ...string) (string, error) {
	ctx, cancel := lasting(ctx)
	defer cancel()
	spec.Name, spec.Project, spec.Labels = s.name+"-"+role, s.name, s.labels()
	spec.Labels[engine.LabelService] = role
	c := &spec.Service
	c.Image, c.Command = supply.Base, append([]string{"timeout", lifetime}, command...)
	c.User, c.CapDrop, c.SecurityOpt = "65534:65534", []string{"ALL"}, []string{"no-new-privileges:true"}
	id, err := s.engine.CreateContainer(ctx, spec)
	if err != nil {
		return "", err
	}
	return id, s.engine.StartContainer(ctx, id)
}

// exitTimedOut is the exit code of the program timeout.
const exitTimedOut = 124

// output runs a command in a container. If it fails, the error is the first line of its own.
func (s site) output(ctx context.Context, id string, command ...string) (string, error) {
	var stdout, stderr strings.Builder
	code, err := s.engine.Exec(ctx, id, engine.ExecSpec{Command: command, Stdout: &stdout, Stderr: &stderr})
	switch {
	case err != nil:
		return "", err
	case code == exitTimedOut:
		return "", errors.New("no response in time")
	case code != 0:
		line, _, _ := strings.Cut(strings.TrimSpace(stderr.String()), "\n")
		return "", fmt.Errorf("%s (exit code %d)", line, code)
	}
	return stdout.String(), nil
}

func (s site) remove(ctx context.Context) error {
	ctx, cancel := lasting(ctx)
	defer cancel()
	state, err := s.engine.State(ctx, s.name)
	for _, c := range state.Containers {
		err = errors.Join(err, s.engine.RemoveContainer(ctx, c.ID))
	}
	for _, n := range state.Networks {
		err = errors.Join(err, s.engine.RemoveNetwork(ctx, n.ID))
	}
	if err != nil {
		return fmt.Errorf("%w; `ddsctl lab down %s` tries again", err, s.name)
	}
	return nil
}
