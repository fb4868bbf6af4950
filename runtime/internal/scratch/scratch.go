// Package scratch describes containers that are never started. They give access to the files of an image or a volume.
package scratch

import (
	"maps"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// For returns a scratch container with the image of another one, and without mounts. It belongs to the same project,
// but to none of its services, so the next plan removes it if a killed command has left it behind.
func For(other engine.ContainerSpec) engine.ContainerSpec {
	spec := engine.ContainerSpec{Project: other.Project, NetworkMode: "none", Labels: map[string]string{}}
	spec.Service.Image, spec.Service.Platform = other.Service.Image, other.Service.Platform
	spec.Service.Entrypoint = types.ShellCommand{"none"} // the image may have no command
	spec.Service.UserNSMode = other.Service.UserNSMode   // it decides who owns a copied file

	maps.Copy(spec.Labels, other.Labels)
	delete(spec.Labels, engine.LabelDependsOn)
	maps.Copy(spec.Labels, map[string]string{
		engine.LabelService:      "ddsctl-scratch",
		engine.LabelHelper:       "scratch",
		userdata.LabelDisposable: "true",
	})

	return spec
}
