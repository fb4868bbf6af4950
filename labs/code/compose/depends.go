package compose

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/consts"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
)

// loadProject is loader.LoadWithContext with another check for cycles. That of compose-go follows every path through
// `depends_on`, and their number can grow exponentially. So it does not get the dependencies between active services,
// about which it has nothing else to check.
func loadProject(ctx context.Context, details types.ConfigDetails, configure func(*loader.Options)) (*types.Project, error) {
	model, err := loader.LoadModelWithContext(ctx, details, configure)
	if err != nil {
		return nil, err
	}
	options := loader.ToOptions(&details, []func(*loader.Options){configure})
	taken, err := takeDependencies(model, options.Profiles)
	if err != nil {
		return nil, err
	}
	project, err := loader.ModelToProject(model, options, details)
	if err != nil {
		return nil, err
	}
	for name, dependencies := range taken {
		service := project.Services[name]
		maps.Copy(dependencies, service.DependsOn)
		service.DependsOn = dependencies
		project.Services[name] = service
	}
	return project, checkCycles(taken)
}

// takeDependencies removes the dependencies between active services from a model, and returns them by service.
func takeDependencies(model map[string]any, profiles []string) (map[string]types.DependsOnConfig, error) {
	services, _ := model["services"].(map[string]any)
	active := map[string]map[string]any{}
	for name, value := range services {
		service, _ := value.(map[string]any)
		var config types.ServiceConfig
		if loader.Transform(map[string]any{"profiles": service["profiles"]}, &config) == nil && config.HasProfile(profiles) {
			active[name] = service
		}
	}
	taken := map[string]types.DependsOnConfig{}
	for name, service := range active {
		dependencies, _ := service["depends_on"].(map[string]any)
		moved := map[string]any{}
		for other, dependency := range dependencies {
			if _, ok := active[other]; ok {
				moved[other] = withExtensions(dependency)
				delete(dependencies, other)
			}
		}
		if len(moved) == 0 {
			continue
		}
		var config types.DependsOnConfig
		if err := loader.Transform(moved, &config); err != nil {
			return nil, fmt.Errorf("services.%s.depends_on: %w", name, err)
		}
		taken[name] = config
	}
	return taken, nil
}

// withExtensions puts the keys that start with x- where loader.Transform expects them.
func withExtensions(value any) any {
	mapping, _ := value.(map[string]any)
	extensions := maps.Clone(mapping)
	maps.DeleteFunc(extensions, func(key string, _ any) bool { return !strings.HasPrefix(key, "x-") })
	if len(extensions) > 0 {
		mapping[consts.Extensions] = extensions
	}
	return value
}

// checkCycles reports the cycle that compose-go would report, but visits each service once.
func checkCycles(dependencies map[string]types.DependsOnConfig) error {
	var path []string
	open := map[string]bool{} // false after the visit
	var visit func(name string) error
	visit = func(name string) error {
		if isOpen, seen := open[name]; isOpen {
			return fmt.Errorf("dependency cycle detected: %s -> %s", strings.Join(path[slices.Index(path, name):], " -> "), name)
		} else if seen {
			return nil
		}
		open[name], path = true, append(path, name)
		for _, other := range slices.Sorted(maps.Keys(dependencies[name])) {
			if err := visit(other); err != nil {
				return err
			}
		}
		open[name], path = false, path[:len(path)-1]
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(dependencies)) {
		if err := visit(name); err != nil {
			return err
		}
	}
	return nil
}
