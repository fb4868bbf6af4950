package launch

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/plan"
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

func cannotClose(cause error) error {
	return hint.Wrap(fmt.Errorf("cannot keep the private copy from reaching the outside: %w", cause),
		"if it may call every host that it names, use --allow-host %s, or write `allow_hosts: [%[1]s]` in lab.yaml",
		egress.All)
}

// checkClosable returns an error if a project is marked as closed, but would have a way around its fence.
func (l *Launcher) checkClosable(project *types.Project) error {
	if !isClosed(project) {
		return nil
	}
	if _, ok := l.engine.(fencer); !ok || l.cluster != nil {
		return cannotClose(errors.New("that needs a container engine, such as Docker"))
	}

	var ways []string
	for name, service := range project.Services {
		ways = append(ways, sharedWithHost(name, service)...)
		for key := range service.Networks {
			if network := project.Networks[key]; network.External {
				ways = append(ways, fmt.Sprintf("network %s is external", key))
			} else if network.Driver != "" && network.Driver != "bridge" {
				ways = append(ways, fmt.Sprintf("network %s has the driver %s", key, network.Driver))
			}
		}
	}
	if len(ways) == 0 {
		return nil
	}
	slices.Sort(ways)
	return cannotClose(errors.New(strings.Join(slices.Compact(ways), ", and ")))
}

// sharedWithHost describes the namespaces and the sockets through which a service reaches programs outside its project.
func sharedWithHost(name string, service types.ServiceConfig) (ways []string) {
	modes := map[string]string{"network_mode": service.NetworkMode, "pid": service.Pid, "ipc": service.Ipc}
	for key, mode := range modes {
		isOwn := slices.Contains([]string{"", "none", "private", "shareable"}, mode)
		if !isOwn && !strings.HasPrefix(mode, types.ServicePrefix) {
			ways = append(ways, fmt.Sprintf("service %s has %s: %s", name, key, mode))
		}
	}

	for _, m := range service.Volumes {
		if m.Type == types.VolumeTypeBind && leadsToSockets(m.Source) {
			ways = append(ways, fmt.Sprintf("service %s mounts %s", name, m.Source))
		}
	}
	return ways
}

// leadsToSockets reports whether a path is a socket, or one of the folders in which the host's services keep theirs.
func leadsToSockets(path string) bool {
	info, err := os.Stat(path)
	if err != nil { // the engine's socket may only exist in its virtual machine
		return strings.HasSuffix(path, ".sock")
	}

	parent := filepath.Dir(path)
	isRunFolder := slices.Contains([]string{"/run", "/var/run"}, path) || parent == "/run" || parent == "/var/run"
	return info.Mode()&fs.ModeSocket != 0 || (info.IsDir() && isRunFolder)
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
	return refused.Explain(failure)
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

	result, err := l.life.Down(ctx, project, options, show.Step)
	if err != nil || !isFenced(before) {
		return result, err
	}

	held, err := l.lockFence(ctx, project)
	if err != nil {
		return result, err
	}
	defer func() { _ = held.Release() }()

	now, err := l.engine.State(ctx, project)
	if err != nil || len(now.Containers) > 0 { // another process has started it again
		return result, err
	}
	if err := l.removeFence(ctx, project, helperImage(before)); err != nil {
		result.Warnings = append(result.Warnings, err.Error()+"\n"+hint.Of(err))
	}
	return result, nil
}
