package design

import (
	"crypto/rand"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// addTo adds the design's services to the lab of its brief. Each is a copy of its part's template, so the image, the
// limits and the capacity are the brief's.
func (d design) addTo(lab *labs.Lab) {
	project, key := lab.Project, rand.Text()
	templates, described := project.AllServices(), maps.Clone(lab.Format.Services)
	project.DisabledServices = nil
	project.Configs = merged(project.Configs)
	lab.Format.Services = merged(described)
	for _, part := range lab.Format.Design.Parts {
		delete(project.Services, part.Name)
	}
	for name, c := range project.Services {
		c.Environment = merged(c.Environment,
			types.MappingWithEquals{"BRIEF_KEY": &key, "FRONTS": new(strings.Join(d.fronts(), ","))})
		c.Configs = slices.Concat(c.Configs, d.filesForTester())
		project.Services[name] = c
	}
	for _, s := range d.services {
		c := s.from(templates[s.part.Name], key)
		if s.file != nil {
			name := s.configName()
			project.Configs[name] = types.ConfigObjConfig{File: name}
			lab.Contents[plan.ConfigKey(name)] = s.file
			c.Configs = append(slices.Clone(c.Configs), types.ServiceConfigObjConfig{Source: name, Target: s.part.File})
		}
		project.Services[s.name] = c
		lab.Format.Services[s.name] = describe(s.part, described[s.part.Name])
	}
	lab.Format.Views = append(slices.Clone(lab.Format.Views), capacityView)
	d.order(project.Services)
}

func (s service) configName() string { return "ddsctl-" + s.name }

// filesForTester returns the mounts of the design's files, from which a tester can learn how long a fault must last.
func (d design) filesForTester() (mounts []types.ServiceConfigObjConfig) {
	for _, s := range d.services {
		if s.file != nil {
			target := path.Join("/design", s.part.Name, s.name)
			mounts = append(mounts, types.ServiceConfigObjConfig{Source: s.configName(), Target: target})
		}
	}
	return mounts
}

// from returns the service as a copy of its template.
func (s service) from(c types.ServiceConfig, key string) types.ServiceConfig {
	c.Name = s.name
	if s.replicas == 1 { // a replica would find only itself under that name
		c.Hostname = s.name
	}
	c.Profiles = nil
	c.Scale = &s.replicas
	c.DependsOn = merged(c.DependsOn)
	c.Environment = merged(c.Environment, s.settings)
	if s.part.Capacity > 0 {
		c.Environment["CAPACITY"] = new(strconv.Itoa(s.part.Capacity))
	}
	if s.part.File == "" && !s.part.Arguments { // the others can run a learner's code, which could forge responses
		c.Environment["BRIEF_KEY"] = &key
	}
	if s.arguments != nil {
		c.Command = s.arguments
	}
	return c
}

// order lets services start after those that the learner has asked for. Proxies look names up only once, so they also
// start after the services in their files, unless that closes a cycle.
func (d design) order(services types.Services) {
	var waits func(name, other string) bool
	waits = func(name, other string) bool {
		return name == other || slices.ContainsFunc(slices.Collect(maps.Keys(services[name].DependsOn)),
			func(next string) bool { return waits(next, other) })
	}
	add := func(wanted func(s service, other string) bool) {
		for _, s := range d.services {
			for _, other := range d.services {
				if wanted(s, other.name) && !waits(other.name, s.name) {
					services[s.name].DependsOn[other.name] = types.ServiceDependency{
						Condition: types.ServiceConditionStarted, Required: true}
				}
			}
		}
	}
	add(func(s service, other string) bool { return slices.Contains(s.after, other) })
	add(func(s service, other string) bool { return s.file != nil && s.names(other) })
}

// merged returns a new map with the entries of all.
func merged[M ~map[string]V, V any](all ...M) M {
	sum := M{}
	for _, m := range all {
		maps.Copy(sum, m)
	}
	return sum
}
