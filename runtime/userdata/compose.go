package userdata

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// withCompose reports whether Docker Compose has containers in a project, or ddsctl is only attached to it.
func withCompose(state engine.State) bool {
	isForeign := func(c engine.Container) bool { return !ours(c.Labels) }
	return state.Attached() || slices.ContainsFunc(state.Containers, isForeign)
}

// ComposeNodes returns the containers that another tool runs for the services of a project.
func ComposeNodes(state engine.State) []engine.Container {
	return slices.DeleteFunc(slices.Clone(state.Containers), func(c engine.Container) bool {
		return ours(c.Labels) || c.OneOff()
	})
}

// HasOwnNodes reports whether ddsctl has created containers for the services of a project.
func HasOwnNodes(state engine.State) bool {
	return slices.ContainsFunc(state.Containers, func(c engine.Container) bool {
		return ours(c.Labels) && c.Helper() == ""
	})
}
