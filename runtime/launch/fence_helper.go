package launch

import (
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// removeFence removes the fence of a project that has no containers. image may be "".
func (l *Launcher) removeFence(ctx context.Context, project, image string) error {
	image, err := l.fenceImage(ctx, image)
	if err == nil {
		_, err = l.runFence(ctx, image, wire.FenceAsk{Action: wire.FenceRemove, Project: project}, nil)
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("remove the firewall rules of %s: %w", project, err),
			"they affect nothing else, and `ddsctl doctor --fix` removes them after ten minutes")
	}
	return nil
}

// helperImage returns the image of a project's wire or client, or "".
func helperImage(state engine.State) string {
	for _, c := range state.Containers {
		if c.Helper() == engine.HelperWire || c.Helper() == engine.HelperClient {
			return c.ImageID
		}
	}
	return ""
}

// fenceImage returns the known image of the helpers, or provides one if that is "".
func (l *Launcher) fenceImage(ctx context.Context, known string) (string, error) {
	if known != "" {
		return known, nil
	}
	ids, err := l.supply.Ensure(ctx, []supply.Request{{Ref: helper.DefaultImage}}, nil)
	return ids[helper.DefaultImage], err
}

// runFence runs `ddsctl node fence` in the host's network namespace. It waits for the container even if ctx ends,
// because the rules would otherwise change after the caller has cleaned up.
func (l *Launcher) runFence(
	ctx context.Context, image string, ask wire.FenceAsk, names types.HostsList,
) (reply wire.FenceReply, err error) {
	e, ok := l.engine.(fencer)
	if !ok {
		return reply, errors.ErrUnsupported
	}
	request, err := json.Marshal(ask)
	if err != nil {
		return reply, err
	}

	spec := engine.ContainerSpec{Name: "ddsctl-fence-" + strings.ToLower(rand.Text()[:8]), NetworkMode: "host"}
	s := &spec.Service
	s.Image, s.Command, s.ExtraHosts = image, types.ShellCommand{"node", "fence", string(request)}, names
	s.User, s.CapDrop, s.CapAdd = "0:0", []string{"ALL"}, []string{"NET_ADMIN"}
	s.SecurityOpt, s.ReadOnly = []string{"no-new-privileges:true"}, true

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), fenceTimeout)
	defer cancel()
	var stdout, stderr bytes.Buffer
	code, err := e.RunContainer(ctx, spec, &stdout, &stderr)
	if err != nil {
		return reply, err
	}
	if code != 0 {
		return reply, fmt.Errorf("its helper exited with code %d: %s", code, strings.TrimSpace(stderr.String()))
	}
	err = json.Unmarshal(stdout.Bytes(), &reply)
	return reply, err
}
