package launch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// cluster is an engine that runs containers as Pods on several machines.
type cluster interface {
	fault.Linked
	Machines(ctx context.Context) ([]string, error)
	// Storage returns the name of the storage for volumes, or "" if there is none.
	Storage(ctx context.Context) (string, error)
	// Sweep removes what is left of a project without containers, networks and volumes.
	Sweep(ctx context.Context, project string) error
	// Unsupported returns an error for each of these objects that the cluster cannot provide.
	Unsupported([]engine.ContainerSpec, []engine.NetworkSpec, []engine.VolumeSpec) []error
}

// clusterWorkers is the number of concurrent changes in a cluster. Each of them mostly waits for a machine.
const clusterWorkers = 16

// Check returns an error that names everything in a lab that a cluster cannot run, or why a private copy cannot be
// closed. It sends no request. Call it before Up, which refuses a service only when its turn comes.
func (l *Launcher) Check(spec plan.Spec) error {
	if err := l.checkClosable(spec.Project); err != nil {
		return err
	}
	if l.cluster == nil {
		return nil
	}
	project := *spec.Project
	project.Services = maps.Clone(project.Services)
	for name, s := range project.Services {
		s.Configs, s.Secrets = nil, nil // they are always supported, and their files have not been read yet
		project.Services[name] = s
	}
	inlineTmpfs(&project)
	spec.Project, spec.Pods = &project, true
	desired, err := plan.Want(spec)
	if err != nil {
		return err
	}
	problems := l.cluster.Unsupported(objects(desired))
	if _, err := plan.Make(desired, engine.State{}, plan.Options{}); err != nil {
		problems = append(problems, err)
	}
	if len(problems) < 2 {
		return errors.Join(problems...)
	}
	var causes, steps []string
	for i, problem := range problems {
		causes = append(causes, fmt.Sprintf("  %d. %v", i+1, problem))
		if next := hint.Of(problem); next != "" {
			steps = append(steps, fmt.Sprintf("%d. %s", i+1, next))
		}
	}
	err = fmt.Errorf("%s cannot run in a cluster:\n%s", project.Name, strings.Join(causes, "\n"))
	return hint.Wrap(err, "%s", strings.Join(steps, "\n"))
}

// objects returns what has to be created for a project, with one container of each service.
func objects(d plan.Desired) (containers []engine.ContainerSpec, networks []engine.NetworkSpec, volumes []engine.VolumeSpec) {
	for _, s := range d.Services {
		if s.Scale > 0 {
			containers = append(containers, s.Container(1))
		}
	}
	for _, n := range d.Networks {
		if !n.External {
			networks = append(networks, n.NetworkSpec)
		}
	}
	for _, v := range d.Volumes {
		if !v.External {
			volumes = append(volumes, v.VolumeSpec)
		}
	}
	return containers, networks, volumes
}

// spread asks for a wire on each machine of a cluster.
func (l *Launcher) spread(ctx context.Context, options helper.Options) (_ helper.Options, err error) {
	if l.cluster == nil || options.NoWire {
		return options, nil
	}
	if options.Machines, err = l.cluster.Machines(ctx); err != nil {
		return options, fmt.Errorf("list the cluster's machines: %w", err)
	}
	storage, _ := l.cluster.Storage(ctx) // a user who may not ask gets no volume
	options.NoWire, options.NoVolume = len(options.Machines) == 0, storage == ""
	return options, nil
}

// inlineTmpfs replaces each volume in memory that only one container mounts by a tmpfs of the same size. A claim would
// not limit the size.
func inlineTmpfs(project *types.Project) {
	users := map[string]int{}
	for _, s := range project.Services {
		for _, v := range s.Volumes {
			users[v.Source] += s.GetScale()
		}
	}
	for name, s := range project.Services {
		s.Volumes = slices.Clone(s.Volumes)
		for i, v := range s.Volumes {
			options := project.Volumes[v.Source].DriverOpts
			if size := mountpath.SizeOption(options["o"]); size > 0 && options["type"] == "tmpfs" &&
				users[v.Source] == 1 {
				s.Volumes[i] = types.ServiceVolumeConfig{Type: types.VolumeTypeTmpfs, Target: v.Target, ReadOnly: v.ReadOnly, Tmpfs: &types.ServiceVolumeTmpfs{Size: types.UnitBytes(size)}}
			}
		}
		project.Services[name] = s
	}
}
