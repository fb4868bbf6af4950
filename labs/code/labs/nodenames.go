package labs

import (
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// ForTeaching returns a copy of a project whose nodes ask no name server or proxy outside the lab for each other.
// On a campus, the calls for a dead node would otherwise go to a real host of that name. Their logs are rotated,
// because learners leave broken labs running for days. Its data is disposable.
func ForTeaching(original *types.Project) *types.Project {
	if original == nil {
		return nil
	}
	project, names := *original, hostNames(original)
	project.Services = make(types.Services, len(original.Services))
	for name, service := range original.Services {
		project.Services[name] = extension.WithPrivateNames(extension.With(service, extension.RotateLogs), names)
	}
	userdata.MarkDisposable(&project)
	return &project
}

// hostNames returns the sorted names by which the nodes of a project can call each other.
func hostNames(project *types.Project) []string {
	var names []string
	for name, service := range project.Services {
		names = append(names, name, service.ContainerName, service.Hostname)
		for _, network := range service.Networks {
			if network != nil {
				names = append(names, network.Aliases...)
			}
		}
	}
	slices.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(name string) bool { return name == "" })
}
