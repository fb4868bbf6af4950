package copies

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// runner is an engine that runs a single command in a new container. A cluster is none.
type runner interface {
	supply.Engine
	RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error)
}

// runAsRoot runs a command in a short-lived container without a network, where it can read and write the files of all
// users in some mounts.
func runAsRoot(ctx context.Context, e Engine, mounts []engine.Mount, command ...string) error {
	containers, ok := e.(runner)
	if !ok {
		return errors.New("that is not supported in a cluster")
	}
	images := supply.New(containers, supply.Options{Address: e.Address()})
	ids, err := images.Ensure(ctx, []supply.Request{{Ref: supply.Base}}, nil)
	if err != nil {
		return err
	}

	spec := engine.ContainerSpec{Name: "ddsctl-files-" + strings.ToLower(rand.Text()[:8]), NetworkMode: "none"}
	spec.Service.Image, spec.Service.User, spec.Service.Entrypoint = ids[supply.Base], "0", command
	spec.Mounts = mounts

	var complaints strings.Builder
	code, err := containers.RunContainer(ctx, spec, io.Discard, &complaints)
	if ctx.Err() != nil { // it would go on, and keep its volumes from being removed
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), removalTimeout)
		defer cancel()
		_ = e.RemoveContainer(ctx, spec.Name)
	}
	if err == nil && code != 0 {
		first, _, _ := strings.Cut(complaints.String(), "\n")
		err = fmt.Errorf("%s exited with code %d: %s", command[0], code, first)
	}
	return err
}
