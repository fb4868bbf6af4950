package sandbox

import (
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// Proxies, schedulers and backup tools watch the labels of all containers on an engine. They would take a copy for its
// original, so a copy keeps only the labels that are known to describe it.
var (
	descriptivePrefixes = []string{"org.opencontainers.", "org.label-schema."}
	descriptiveWords    = []string{"author", "description", "license", "maintainer", "vendor", "version"}
)

// traefikSwitch is needed because Traefik by default also routes to containers without labels, and reads those of
// their images.
const traefikSwitch = "traefik.enable"

func isDescriptive(label string) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(label, prefix) }
	return slices.ContainsFunc(descriptivePrefixes, hasPrefix) || slices.Contains(descriptiveWords, label)
}

// descriptive returns the labels that a copy may keep.
func descriptive(labels types.Labels) types.Labels {
	kept := maps.Clone(labels)
	maps.DeleteFunc(kept, func(label, _ string) bool { return !isDescriptive(label) })
	return kept
}

// dropLabels removes the labels by which programs outside the copy would act on it. Call it before ownNetworks.
func dropLabels(project *types.Project) (notes []string) {
	for key, volume := range project.Volumes {
		volume.Labels = descriptive(volume.Labels)
		project.Volumes[key] = volume
	}
	for key, network := range project.Networks {
		network.Labels = descriptive(network.Labels)
		project.Networks[key] = network
	}
	if readsOwnLabels(project) {
		return nil
	}

	var changed []string
	for name, service := range project.Services {
		kept := descriptive(service.Labels)
		if len(kept) < len(service.Labels) {
			changed = append(changed, name)
		}
		service.Labels = kept.Add(traefikSwitch, "false")
		project.Services[name] = service
	}
	if len(changed) == 0 {
		return nil
	}

	slices.Sort(changed)
	return []string{"the copy leaves out the labels of " + strings.Join(changed, ", ") +
		", so that no proxy or other tool takes it for the original"}
}

// readsOwnLabels reports whether a project has no network in common with an outside proxy, and a service that reads the
// labels from the engine's socket. Such a copy needs its labels, and only starts if the user allows it everything.
func readsOwnLabels(project *types.Project) bool {
	isExternal := func(n types.NetworkConfig) bool { return bool(n.External) }
	isEngine := func(m *types.ServiceVolumeConfig) bool {
		return slices.Contains([]string{"docker.sock", "podman.sock"}, path.Base(m.Source))
	}
	return slices.ContainsFunc(binds(project), isEngine) &&
		!slices.ContainsFunc(slices.Collect(maps.Values(project.Networks)), isExternal)
}
