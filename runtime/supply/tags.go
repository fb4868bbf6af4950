package supply

import (
	"cmp"
	"maps"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/extension"
)

// applyOwnTags renames the images of the services that have an extension.OwnTag, so that building them moves none of
// the user's tags. The services that run or build on such an image follow it.
func applyOwnTags(project *types.Project) {
	renamed := map[string]string{} // by the original name
	tags := map[string]string{}    // by the original name, and by the new one
	for changed := true; changed; {
		changed = false
		for _, name := range project.ServiceNames() {
			service := project.Services[name]
			if service.Build == nil || strings.HasPrefix(service.Image, extension.OwnRepository(project.Name)) {
				continue
			}

			tag := extension.OwnTag(service)
			if tag == "" && len(tags) > 0 {
				for _, base := range basesOfService(project, service) {
					tag = cmp.Or(tag, tags[base])
				}
			}
			if tag == "" {
				continue
			}

			own := extension.OwnRepository(project.Name) + name + "." + tag
			for _, original := range NamesOf(project, name) {
				renamed[original], tags[original] = own, tag
			}
			tags[own] = tag
			build := *service.Build
			build.Tags = nil
			service.Image, service.Build, service.PullPolicy = own, &build, types.PullPolicyBuild
			project.Services[name], changed = service, true
		}
	}

	if len(renamed) > 0 {
		followRenamed(project, renamed)
	}
}

// followRenamed replaces the original names of images in what services run and build on.
func followRenamed(project *types.Project, renamed map[string]string) {
	for name, service := range project.Services {
		if own, ok := renamed[withoutLatest(service.Image)]; ok && service.Build == nil {
			service.Image, service.PullPolicy = own, ""
		}

		for _, base := range basesOfService(project, service) {
			if own, ok := renamed[base]; ok && own != service.Image {
				build := *service.Build
				build.AdditionalContexts = types.Mapping{base: imageContext + own, base + ":latest": imageContext + own}
				maps.Copy(build.AdditionalContexts, service.Build.AdditionalContexts)
				service.Build = &build
			}
		}
		project.Services[name] = service
	}
}

// basesOfService returns the images that a service builds on.
func basesOfService(project *types.Project, service types.ServiceConfig) (refs []string) {
	var r Request
	r.Build, r.Secrets = section(project, service.Build)
	all, _ := New(nil, Options{}).Bases(r) // the build reports a mistake in its files
	for _, ref := range all {
		refs = append(refs, withoutLatest(ref))
	}
	return refs
}

// NamesOf returns the names by which other services can run or build on the image that a service builds, without the
// tag latest. In a private copy, they include the name that Docker Compose derives for the original.
func NamesOf(project *types.Project, name string) []string {
	service := project.Services[name]
	if service.Build == nil {
		return nil
	}

	names := append([]string{imageOf(project, name)}, service.Build.Tags...)
	if original := extension.OriginalProject(service); original != "" && service.Image == "" {
		names = append(names, original+"-"+name)
	}
	for i := range names {
		names[i] = withoutLatest(names[i])
	}
	return names
}

// imageOf returns the name of a service's image, which Docker Compose derives if the service has none.
func imageOf(project *types.Project, service string) string {
	return cmp.Or(project.Services[service].Image, project.Name+"-"+service)
}

func withoutLatest(ref string) string { return strings.TrimSuffix(ref, ":latest") }
