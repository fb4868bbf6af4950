package labs

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// TagVariantImages keeps the builds of a variant away from the names of the project's own images. Otherwise
// `docker compose up` would run the variant's code afterwards. plain and options load the project without the variant.
func TagVariantImages(
	ctx context.Context, project *types.Project, variant string, plain compose.Input, options compose.Options,
) {
	builds := func(s types.ServiceConfig) bool { return s.Build != nil }
	if variant == "" || !slices.ContainsFunc(slices.Collect(maps.Values(project.Services)), builds) {
		return
	}

	var originals types.Services
	options.Lenient = true
	if loaded, err := compose.Load(ctx, plain, options); err == nil { // otherwise every build is the variant's
		originals = loaded.Project.AllServices()
	}
	var names []string
	for _, original := range originals {
		names = append(names, original.Image)
	}

	for name, service := range project.Services {
		if !builds(service) {
			continue
		}

		original := originals[name]
		sameBuild := reflect.DeepEqual(service.Build, original.Build) && service.Platform == original.Platform
		switch hasOwnName := originals != nil && service.Image != "" && !slices.Contains(names, service.Image); {
		case hasOwnName && sameBuild:
			service = extension.With(service, extension.Prebuilt)
			service.Build.Tags = nil
		case hasOwnName:
			service.Build.Tags = nil
		case !sameBuild:
			service = extension.WithOwnTag(service, variant)
		}
		project.Services[name] = service
	}
}
