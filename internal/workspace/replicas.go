package workspace

import (
	"maps"

	"github.com/compose-spec/compose-go/v2/types"
)

// scaled returns a copy of a project in which some services have other numbers of nodes.
func scaled(project *types.Project, counts map[string]int) *types.Project {
	other := *project
	other.Services = maps.Clone(project.Services)
	for name, count := range counts {
		service := other.Services[name]
		if service.Deploy != nil {
			service.Deploy = new(*service.Deploy)
		}
		service.SetScale(count)
		other.Services[name] = service
	}
	return &other
}
