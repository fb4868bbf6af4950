package launch

// A fence only stops packets. This file decides whether a project has any other way to the outside. It lists what is
// known to be safe, and refuses the rest.

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/paths"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/sharing"
)

var (
	// ownNamespaces are the values of network_mode, pid and ipc, apart from service:NAME, that share nothing.
	ownNamespaces = []string{"", "none", "private", "shareable"}
	// closedDevices are the prefixes of the devices through which a program reaches no other program or machine.
	closedDevices = []string{
		"/dev/null", "/dev/zero", "/dev/random", "/dev/urandom", "/dev/fuse", "/dev/kvm", "/dev/net/tun",
		"/dev/dri", "/dev/kfd", "/dev/nvidia", "nvidia.com/gpu",
	}
	// runtimeFolders are where the programs of a machine create their sockets, at any time.
	runtimeFolders = []string{"/dev", "/proc", "/run", "/var/run", "/var/lib/docker"}
)

// checkClosable returns an error if a project is marked as closed, but its settings give it a way around its fence.
func (l *Launcher) checkClosable(project *types.Project) error {
	if !isClosed(project) {
		return nil
	}
	if _, ok := l.engine.(fencer); !ok || l.cluster != nil {
		return cannotClose(errors.New("that needs a container engine, such as Docker"))
	}

	var ways []string
	for name, service := range project.Services {
		for _, way := range sharedWithHost(service) {
			ways = append(ways, "service "+name+" "+way)
		}
		for key := range service.Networks {
			if network := project.Networks[key]; network.External {
				ways = append(ways, fmt.Sprintf("network %s is external", key))
			} else if network.Driver != "" && network.Driver != "bridge" {
				ways = append(ways, fmt.Sprintf("network %s has the driver %s", key, network.Driver))
			}
		}
	}
	if len(ways) > 0 {
		return cannotClose(joined(ways))
	}
	return nil
}

// checkSharedMounts is like checkClosable, but also looks into the mounts that a closed project shares with others.
func (l *Launcher) checkSharedMounts(ctx context.Context, project *types.Project) error {
	if err := l.checkClosable(project); err != nil || !isClosed(project) {
		return err
	}

	ways, err := l.openMounts(ctx, project)
	if err != nil || len(ways) == 0 {
		return err
	}
	err = cannotClose(joined(ways))
	return hint.Wrap(err, "mount only the files that the service reads, or test without the mount; %s", hint.Of(err))
}

func joined(ways []string) error {
	slices.Sort(ways)
	return errors.New(strings.Join(slices.Compact(ways), ", and "))
}

// sharedWithHost describes the settings with which a service could reach programs outside its project.
func sharedWithHost(service types.ServiceConfig) (ways []string) {
	modes := map[string]string{"network_mode": service.NetworkMode, "pid": service.Pid, "ipc": service.Ipc}
	for key, mode := range modes {
		if !slices.Contains(ownNamespaces, mode) && !strings.HasPrefix(mode, types.ServicePrefix) {
			ways = append(ways, "has "+key+": "+mode)
		}
	}

	for _, from := range service.VolumesFrom {
		if other, isOutside := strings.CutPrefix(from, types.ContainerPrefix); isOutside {
			ways = append(ways, "mounts the volumes of the container "+strings.TrimSuffix(other, ":ro"))
		}
	}
	for _, device := range service.Devices {
		isKnown := func(prefix string) bool { return strings.HasPrefix(device.Source, prefix) }
		if !slices.ContainsFunc(closedDevices, isKnown) {
			ways = append(ways, "has the device "+device.Source)
		}
	}
	if len(service.DeviceCgroupRules) > 0 {
		ways = append(ways, "has device_cgroup_rules")
	}
	if service.Privileged {
		ways = append(ways, "is privileged")
	}
	return ways
}

// sharedMount is a folder, a file or a volume that a copy has in common with other programs.
type sharedMount struct {
	kind   engine.MountKind
	source string
}

// openMounts describes the shared mounts that are not known to be free of sockets.
func (l *Launcher) openMounts(ctx context.Context, project *types.Project) (ways []string, err error) {
	services := map[sharedMount][]string{}
	for name, service := range project.Services {
		for _, m := range service.Volumes {
			var shared sharedMount
			switch volume := project.Volumes[m.Source]; {
			case m.Type == types.VolumeTypeBind && !sandbox.Holds(m.Source):
				shared = sharedMount{engine.MountBind, m.Source}
			case m.Type == types.VolumeTypeVolume && bool(volume.External):
				shared = sharedMount{engine.MountVolume, volume.Name}
			default:
				continue
			}
			services[shared] = append(services[shared], name)
		}
	}

	for m := range services {
		why, err := l.whyOpen(ctx, m)
		if err != nil {
			return nil, fmt.Errorf("check %s for sockets: %w", m.source, err)
		}
		if why != "" {
			ways = append(ways, fmt.Sprintf("service %s mounts %s, %s", slices.Min(services[m]), m.source, why))
		}
	}
	return ways, nil
}

// whyOpen returns a clause that says how a mount could lead outside, or "" if it cannot.
func (l *Launcher) whyOpen(ctx context.Context, m sharedMount) (string, error) {
	if m.kind == engine.MountVolume {
		claims, err := l.engine.Claims(ctx, engine.Names{Volumes: []string{m.source}})
		if err != nil || len(claims) == 0 { // the start reports a missing volume; a probe would create it
			return "", err
		}
		return l.probeSockets(ctx, m)
	}

	real, err := filepath.EvalSymlinks(m.source)
	if err != nil {
		real = m.source
	}
	info, err := os.Stat(real)
	switch {
	case isInside("/sys", real): // the kernel's own files
		return "", nil
	case err == nil && info.Mode()&(fs.ModeSocket|fs.ModeNamedPipe) != 0:
		return "which is a socket or a named pipe", nil
	case err == nil && !info.IsDir():
		return "", nil
	case isRuntimeFolder(m.source), isRuntimeFolder(real), err == nil && info.Mode()&fs.ModeSticky != 0:
		return "where other programs keep their sockets", nil
	case errors.Is(err, fs.ErrNotExist):
		return "which this machine does not have", nil
	}

	found, err := sharing.FindSocket(ctx, real)
	switch {
	case found != "":
		return "which contains the socket or named pipe " + found, nil
	case err != nil && ctx.Err() == nil: // a container may read what this user may not
		return l.probeSockets(ctx, m)
	}
	return "", err
}

// probeSockets is whyOpen for a mount that only a container can read.
func (l *Launcher) probeSockets(ctx context.Context, m sharedMount) (string, error) {
	image, err := l.fenceImage(ctx, "")
	if err != nil {
		return "", err
	}

	runner, _ := l.engine.(fencer) // checkClosable has required it
	probe := sharing.Probe{Engine: runner, Address: l.options.Address, Image: image}
	isClosed, err := probe.HasNoSocket(ctx, m.kind, m.source)
	if err != nil || isClosed {
		return "", err
	}
	return "which contains a socket, a named pipe or a folder that cannot be read", nil
}

// isRuntimeFolder reports whether a path is in one of the runtimeFolders, or contains one. A removable drive is not.
func isRuntimeFolder(path string) bool {
	overlaps := func(folder string) bool { return isInside(folder, path) || isInside(path, folder) }
	return slices.ContainsFunc(runtimeFolders, overlaps) && !isInside("/run/media", path)
}

func isInside(folder, path string) bool {
	_, inside := paths.Host.Inside(folder, path)
	return inside
}

func cannotClose(cause error) error {
	return hint.Wrap(fmt.Errorf("cannot keep the private copy from reaching the outside: %w", cause),
		"if it may call every host that it names, use --allow-host %s, or write `allow_hosts: [%[1]s]` in lab.yaml",
		egress.All)
}
