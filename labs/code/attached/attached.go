// Package attached reads a Compose project that another program has started. It uses the project's files, if they exist
// and can be read, and its containers.
//
//	lab, err := attached.Open(ctx, engine, "shop", state, nil)
//	links := lab.Links() // from depends_on, environment and published ports
//
// The containers determine the lab's services. A service without a container is left out, and a container that is
// missing from the files is included.
package attached

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Engine returns the configuration of containers.
type Engine interface {
	Made(ctx context.Context, id string) (types.ServiceConfig, error)
}

// labelEnvFile is the label in which Docker Compose stores the paths of its files with variables.
const labelEnvFile = "com.docker.compose.project.environment_file"

// Source returns the folder that the project's containers were created from, or "" if it does not exist on this
// machine.
func Source(state engine.State) string {
	dir := speaker(state).Labels[engine.LabelWorkingDir]
	if !filepath.IsAbs(dir) {
		return ""
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return ""
	}
	return dir
}

// Open reads the project. environment contains the values of variables in its files. If ddsctl does not support
// something in the files, or cannot read them, Open uses only the containers, and the lab's notes contain the reason.
func Open(ctx context.Context, e Engine, project string, state engine.State, environment map[string]string) (*labs.Lab, error) {
	found, err := fromContainers(ctx, e, project, state)
	if err != nil {
		return nil, err
	}
	lab, note := fromFiles(ctx, project, state, environment)
	if lab == nil {
		found.Environment = environment                                    // for the workloads
		if lab, err = labs.FromProject(found, Source(state)); err != nil { // the lab.yaml does not belong to the running project
			note = err.Error()
			if lab, err = labs.FromProject(found, ""); err != nil {
				return nil, err
			}
		}
		if note != "" {
			lab.Notes = append(lab.Notes, note)
		}
		return lab, nil
	}
	lab.Notes = nil // these notes are about what `lab up` would do
	lab.Project = merge(lab.Project, found)
	return lab, nil
}

// Unreadable returns the mistake in a project's lab.yaml if that is why Open has left the file out, and otherwise nil.
// A lab.yaml that belongs to another project is no mistake.
func Unreadable(opened *labs.Lab, state engine.State) error {
	if opened.Source != "" {
		return nil
	}

	lab, err := labs.FromProject(opened.Project, Source(state))
	if lab.Format != nil {
		return nil
	}
	return err
}

// fromFiles opens the files that the containers name. It returns nil if there are none. If they cannot be read, it also
// returns the reason.
func fromFiles(ctx context.Context, project string, state engine.State, environment map[string]string) (*labs.Lab, string) {
	dir := Source(state)
	if dir == "" {
		return nil, ""
	}
	labels := speaker(state).Labels
	options := labs.Options{Name: project, Directory: dir, Profiles: []string{"*"}, Environment: environment, Trust: true} // nothing in it is run
	for file := range strings.SplitSeq(labels[engine.LabelConfigFiles], ",") {
		if !filepath.IsAbs(file) {
			file = filepath.Join(dir, file)
		}
		if _, err := os.Stat(file); err != nil {
			return nil, fmt.Sprintf("%s no longer exists, so the project is read from its containers", file)
		}
		options.Files = append(options.Files, file)
	}
	for file := range strings.SplitSeq(labels[labelEnvFile], ",") {
		if _, err := os.Stat(file); file != "" && err == nil {
			options.EnvFiles = append(options.EnvFiles, file)
		}
	}
	lab, err := labs.Open(ctx, dir+string(filepath.Separator), options)
	if err != nil {
		return nil, fmt.Sprintf("ddsctl cannot read the project's files, so the project is read from its containers: %v", err)
	}
	return lab, ""
}

// speaker returns the newest container of the project. Docker Compose does not recreate unchanged containers, so older
// ones may have outdated labels.
func speaker(state engine.State) engine.Container {
	var last engine.Container
	for _, c := range state.Containers {
		if !c.Attached() && (last.ID == "" || c.Created.After(last.Created)) {
			last = c
		}
	}
	return last
}

// fromContainers returns the project according to its containers.
func fromContainers(ctx context.Context, e Engine, project string, state engine.State) (*types.Project, error) {
	p := &types.Project{Name: project, WorkingDir: speaker(state).Labels[engine.LabelWorkingDir], Services: types.Services{}, Networks: types.Networks{}}
	for _, n := range slices.Concat(state.Networks, state.Outer) {
		p.Networks[n.Name] = types.NetworkConfig{Name: n.Name, External: true}
	}
	containers := slices.DeleteFunc(slices.Clone(state.Containers), func(c engine.Container) bool {
		return c.Attached() || c.Helper() != "" || c.OneOff() || c.Service == ""
	})
	engine.Sort(containers)
	services := map[string]string{} // by container ID
	counts := map[string]int{}
	for _, c := range containers {
		services[c.ID] = c.Service
		counts[c.Service]++
	}
	for _, c := range containers {
		if _, known := p.Services[c.Service]; known {
			continue
		}
		made, err := e.Made(ctx, c.ID)
		if err != nil {
			return nil, fmt.Errorf("read the project %s: %w", project, err)
		}
		made.Name, made.Image = c.Service, cmp.Or(made.Image, c.Image)
		made.DependsOn = dependencies(c.Labels[engine.LabelDependsOn])
		made.Networks, made.NetworkMode = map[string]*types.ServiceNetworkConfig{}, ""
		for network := range c.Addresses {
			made.Networks[network] = nil
		}
		switch {
		case services[c.NetworkOf] != "":
			made.Networks, made.NetworkMode = nil, types.ServicePrefix+services[c.NetworkOf]
		case len(c.Addresses) == 0 && c.Running():
			made.Networks, made.NetworkMode = nil, "host"
		}
		made.SetScale(counts[c.Service])
		p.Services[c.Service] = made
	}
	for name, s := range p.Services {
		for other := range s.DependsOn {
			if _, in := p.Services[other]; !in {
				delete(s.DependsOn, other)
			}
		}
		p.Services[name] = s
	}
	return p, nil
}

// dependencies parses Docker Compose's label: SERVICE:CONDITION:RESTART, separated by commas.
func dependencies(label string) types.DependsOnConfig {
	all := types.DependsOnConfig{}
	for word := range strings.SplitSeq(label, ",") {
		service, rest, _ := strings.Cut(word, ":")
		condition, restart, _ := strings.Cut(rest, ":")
		if service != "" {
			all[service] = types.ServiceDependency{Condition: cmp.Or(condition, types.ServiceConditionStarted), Restart: restart == "true", Required: true}
		}
	}
	return all
}

// merge returns the project from the files, without services that have no container, and with services that only the
// containers show.
func merge(files, found *types.Project) *types.Project {
	var without []string
	for _, name := range files.ServiceNames() {
		if _, runs := found.Services[name]; !runs {
			without = append(without, name)
		}
	}
	merged := files.WithServicesDisabled(without...)
	for name, made := range found.Services {
		s, known := merged.Services[name]
		if !known {
			for network := range made.Networks {
				if merged.Networks == nil {
					merged.Networks = types.Networks{}
				}
				merged.Networks[network] = found.Networks[network]
			}
			merged.Services[name] = made
			continue
		}
		if s.HealthCheck == nil { // the image may have a healthcheck
			s.HealthCheck = made.HealthCheck
		}
		s.SetScale(made.GetScale())
		merged.Services[name] = s
	}
	return merged
}
