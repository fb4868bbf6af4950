package launch

import (
	"context"
	"errors"
	"io"
	"maps"
	"net/netip"
	"slices"
	"strconv"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// labelFenced is set on the networks of a closed project.
const labelFenced = "ddsctl.fenced"

// fenceTimeout limits one run of `ddsctl node fence`, including its lookups.
const fenceTimeout = 2 * time.Minute

// fencer is an engine on which a project can be closed.
type fencer interface {
	RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error)
	ReadFile(ctx context.Context, id, name string) ([]byte, error)
}

func isClosed(project *types.Project) bool {
	_, closed := egress.Allowed(project)
	return closed
}

func isFenced(state engine.State) bool {
	return slices.ContainsFunc(state.Networks, func(n engine.Network) bool { return n.Labels[labelFenced] != "" })
}

// behindFence returns a copy of a project whose bridges have the names that its fence applies to, and whose services
// can be told apart by their packets.
func behindFence(original *types.Project) *types.Project {
	project := *original
	project.Networks, project.Services = maps.Clone(project.Networks), maps.Clone(project.Services)

	for key, network := range project.Networks {
		bridge := wire.FencedBridge(project.Name, key)
		network.DriverOpts = with(network.DriverOpts, "com.docker.network.bridge.name", bridge)
		network.Labels = with(network.Labels, labelFenced, "true")
		project.Networks[key] = network
	}

	const sysctl = "net.ipv4.ip_default_ttl"
	for name, service := range project.Services {
		if service.NetworkMode == "" && service.Sysctls[sysctl] == "" {
			service.Sysctls = with(service.Sysctls, sysctl, strconv.Itoa(int(ttlOf(name))))
			project.Services[name] = service
		}
	}
	return &project
}

// with returns a copy of a map that has one more entry.
func with[M ~map[string]string](m M, key, value string) M {
	more := M{}
	maps.Copy(more, m)
	more[key] = value
	return more
}

// applyClosed is like apply, for a project that is marked as closed.
func (l *Launcher) applyClosed(
	ctx context.Context, spec plan.Spec, options UpOptions, show Show,
) (result lifecycle.Result, err error) {
	spec.Project = behindFence(spec.Project)
	if options.DryRun {
		return l.apply(ctx, spec, options, show)
	}

	held, err := l.lockFence(ctx, spec.Project.Name)
	if err != nil {
		return result, err
	}
	defer func() { _ = held.Release() }()

	warnings, err := l.closeFence(ctx, spec, options)
	if err != nil {
		return result, err
	}
	result, err = l.apply(ctx, spec, options, show)
	result.Warnings = append(warnings, result.Warnings...)
	return result, l.afterClosedStart(ctx, spec, err)
}

// lockFence keeps other processes from removing a project's fence while its nodes start.
func (l *Launcher) lockFence(ctx context.Context, project string) (*lock.Lock, error) {
	return lock.Acquire(ctx, l.options.LockDir, l.options.Address+" "+project+" fence", nil)
}

// closeFence installs the fence of a project before any of its nodes starts. Scaling keeps that of the running nodes.
func (l *Launcher) closeFence(ctx context.Context, spec plan.Spec, options UpOptions) (warnings []string, err error) {
	state, err := l.engine.State(ctx, spec.Project.Name)
	if err != nil {
		return nil, err
	}
	if options.Scale != nil && isFenced(state) && slices.ContainsFunc(state.Containers, engine.Container.Running) {
		return nil, nil
	}

	ask := wire.FenceAsk{Action: wire.FenceClose, Project: spec.Project.Name}
	ask.Allowed, _ = egress.Allowed(spec.Project)
	names := types.HostsList{} // an allowed name has the addresses that the services give it
	for _, service := range spec.Project.Services {
		for name, addresses := range service.ExtraHosts {
			names[name] = append(names[name], addresses...)
		}
		for _, server := range service.DNS {
			if address, err := netip.ParseAddr(server); err == nil {
				ask.Allowed = append(slices.Clip(ask.Allowed), egress.NameServer(address))
			}
		}
	}

	image, err := l.fenceImage(ctx, spec.ImageIDs[helper.DefaultImage])
	if err != nil {
		return nil, cannotClose(err)
	}
	reply, err := l.runFence(ctx, image, ask, names)
	if err != nil {
		return nil, cannotClose(err)
	}
	for _, name := range reply.Unresolved {
		warnings = append(warnings, "the allowed host "+name+" has no address, so the copy cannot reach it")
	}
	return warnings, nil
}

// afterClosedStart adds the refused connections to the error of a closed project's start. If the start has left no
// network by which Down would find the fence, it removes the fence.
func (l *Launcher) afterClosedStart(ctx context.Context, spec plan.Spec, failure error) error {
	name := spec.Project.Name
	lasting, cancel := context.WithTimeout(context.WithoutCancel(ctx), fenceTimeout)
	defer cancel()

	state, err := l.engine.State(lasting, name)
	switch {
	case err != nil:
		return failure
	case !isFenced(state):
		if err := l.removeFence(lasting, name, spec.ImageIDs[helper.DefaultImage]); err != nil {
			return errors.Join(failure, err)
		}
		return failure
	case failure == nil || ctx.Err() != nil:
		return failure
	}

	refused, _ := l.Refused(ctx, name) // the failure matters more
	failure = refused.Check(failure)
	if old := oldSubnets(state); old != nil && IsOwnFailure(failure) {
		return egress.Unhealthy(old, failure)
	}
	return failure
}

// IsOwnFailure reports whether a start has failed through a program of the project, and not through the engine or the
// move to another subnet.
func IsOwnFailure(err error) bool {
	_, hasExited := errors.AsType[*ready.ExitError](err)
	_, isLate := errors.AsType[*ready.TimeoutError](err)
	isExcused := errors.Is(err, diagnosis.FullDisk) || errors.Is(err, egress.ErrMoved)
	return (hasExited || isLate || errors.Is(err, ready.ErrHopeless)) && !isExcused
}

// downWithFence removes a project, and then its fence, which has to stay until the last node has gone.
func (l *Launcher) downWithFence(
	ctx context.Context, project string, options lifecycle.DownOptions, show Show,
) (lifecycle.Result, error) {
	var before engine.State // read under the project's lock, if it is removed
	unless := options.Unless
	options.Unless = func(state engine.State) bool {
		if unless != nil && unless(state) {
			return true
		}
		before = state
		return false
	}

	result, failure := l.life.Down(ctx, project, options, show.Step)
	if !isFenced(before) || ctx.Err() != nil {
		return result, failure
	}

	held, err := l.lockFence(ctx, project)
	if err != nil {
		return result, errors.Join(failure, err)
	}
	defer func() { _ = held.Release() }()

	// If only a network could not be removed, the fence still goes, so that the next copy counts its refusals afresh.
	now, err := l.engine.State(ctx, project)
	if err != nil || len(now.Containers) > 0 { // a node has stayed, or another process has started it again
		return result, errors.Join(failure, err)
	}
	if err := l.removeFence(ctx, project, helperImage(before)); err != nil {
		result.Warnings = append(result.Warnings, err.Error()+"\n"+hint.Of(err))
	}
	return result, failure
}
