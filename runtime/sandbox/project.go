package sandbox

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/extension"
)

// Isolate turns a project, which was loaded under the Name of its copy, into that copy. It returns sorted notes on what
// the copy lacks. Copy what Uncopied returns before the project starts.
func (s Sandbox) Isolate(ctx context.Context, project *types.Project) (notes []string, err error) {
	s.ownVolumes(project)
	notes = slices.Concat(dropLabels(project), s.ownNetworks(project))
	moved, err := s.ownSubnets(ctx, project)
	if err != nil {
		return nil, err
	}
	notes = slices.Concat(notes, moved, s.ownMounts(project))

	for name, service := range project.Services {
		service = extension.WithOriginalProject(service, strings.TrimSuffix(project.Name, s.Suffix()))
		service = extension.With(withOwnImage(s.withOwnNames(service)), extension.Supervised)
		for i, port := range service.Ports {
			if service.Ports[i].Published, err = s.port(ctx, port.Published); err != nil {
				return nil, fmt.Errorf("choose a port for the copy of %s: %w", name, err)
			}
		}
		project.Services[name] = service
	}

	slices.Sort(notes)
	return slices.Compact(notes), nil
}

// ownVolumes replaces each volume with a new, empty one. An external volume stays if no service can write to it.
func (s Sandbox) ownVolumes(project *types.Project) {
	for key, volume := range project.Volumes {
		if bool(volume.External) && !isWritten(project, key) {
			continue
		}

		own := types.VolumeConfig{Name: project.Name + "_" + key, Labels: volume.Labels}
		switch {
		case volume.DriverOpts["type"] == "tmpfs" && !strings.Contains(volume.DriverOpts["o"], "bind"):
			own.Driver, own.DriverOpts = volume.Driver, volume.DriverOpts
		case bool(volume.External), len(volume.DriverOpts) > 0:
			own.Extensions = types.Extensions{replacesSharedExtension: true}
		default:
			own.Driver = volume.Driver
		}
		project.Volumes[key] = own
	}
}

const replacesSharedExtension = "x-ddsctl-replaces-shared"

// ReplacesShared reports whether a copy's volume replaces one whose contents come from outside the project, such as an
// external volume or a network drive.
func ReplacesShared(volume types.VolumeConfig) bool {
	return volume.Extensions[replacesSharedExtension] != nil
}

func isWritten(project *types.Project, volume string) bool {
	writes := func(m types.ServiceVolumeConfig) bool {
		return m.Type == types.VolumeTypeVolume && m.Source == volume && !m.ReadOnly
	}
	return slices.ContainsFunc(slices.Collect(maps.Values(project.Services)), func(service types.ServiceConfig) bool {
		return slices.ContainsFunc(service.Volumes, writes)
	})
}

// withOwnNames renames a service's container. The others still reach it by the original name.
func (s Sandbox) withOwnNames(service types.ServiceConfig) types.ServiceConfig {
	if service.ContainerName == "" {
		return service
	}

	for key, network := range service.Networks {
		var own types.ServiceNetworkConfig
		if network != nil {
			own = *network
		}
		own.Aliases = append(slices.Clone(own.Aliases), service.ContainerName)
		service.Networks[key] = &own
	}
	service.ContainerName = s.Name(service.ContainerName)
	return service
}

// withOwnImage keeps a service from moving a tag, by a build or by a pull.
func withOwnImage(service types.ServiceConfig) types.ServiceConfig {
	if service.PullPolicy == types.PullPolicyNever || extension.Has(service, extension.Prebuilt) {
		service.Build = nil
	}

	switch {
	case service.Build == nil && service.PullPolicy != types.PullPolicyNever:
		service.PullPolicy = ""
	case service.Build != nil && extension.OwnTag(service) == "":
		service = extension.WithOwnTag(service, "copy")
	}
	return service
}
