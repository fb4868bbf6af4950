package userdata

import (
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// An engine does not record who has used a volume, and a volume's labels cannot be changed. But Docker Compose replaces
// or removes the containers and networks of a project that it runs. So as long as those of ddsctl exist, nothing else
// has used the project's volumes. Before version 2.31, it replaces only containers (ADR 15).
const (
	// labelShared is set on objects that were created when Docker Compose may already have used the project's volumes.
	labelShared = "ddsctl.shared-volumes"
	// labelUnwatched is set on objects that were created for volumes that are Unwatched.
	labelUnwatched = "ddsctl.unwatched-volumes"
	// labelCluster is set on objects in a cluster, where Docker Compose cannot use them.
	labelCluster = "ddsctl.cluster"
)

// Labels returns the labels to add to each new object of a project that is in the given state.
func Labels(project *types.Project, state engine.State, inCluster bool) map[string]string {
	labels := map[string]string{}
	switch {
	case DisposableProject(project):
		labels[LabelDisposable] = declared
	case inCluster:
		labels[labelCluster] = yes
	}
	if len(Having(Volumes(state), Shared)) > 0 {
		labels[labelShared] = yes
	}
	if Unwatched(state) {
		labels[labelUnwatched] = yes
	}

	return labels
}

// SentinelHash is the configuration hash of a sentinel: the empty network that stays with a project's volumes. It
// matches no configuration, so Docker Compose replaces the network as soon as it runs anything in the project.
const SentinelHash = "kept-volumes"

// NeedsSentinel reports whether a network must exist as long as the project's volumes, to show that Docker Compose has
// not used them.
func NeedsSentinel(state engine.State) bool {
	isExposed := func(v engine.Volume) bool { return holdsData(state, v) && composeCanUse(v) }
	return slices.ContainsFunc(state.Volumes, isExposed) && len(Having(Volumes(state), Shared, OtherFolder)) == 0
}

// Unwatched reports whether a project's Exclusive volumes have been without its containers at some time. An old Docker
// Compose may then have used them without a trace, so only the user can decide to delete them.
func Unwatched(state engine.State) bool {
	isNode := func(c engine.Container) bool { return c.Helper() == "" }
	isMarked := func(labels map[string]string) bool { return labels[labelUnwatched] != "" }

	return NeedsSentinel(state) &&
		(!slices.ContainsFunc(state.Containers, isNode) || slices.ContainsFunc(allLabels(state), isMarked))
}

// composeCanUse reports whether Docker Compose can run the project of a volume. It needs the project's folder.
func composeCanUse(v engine.Volume) bool {
	return v.Labels[labelCluster] == "" && (v.Labels[engine.LabelSource] != "" || v.Key == "")
}

// inCustody reports whether the project has been ddsctl's alone since its volumes were created.
func inCustody(state engine.State) bool {
	isShared := func(labels map[string]string) bool { return labels[labelShared] != "" }
	isForeign := func(n engine.Network) bool { return !ours(n.Labels) }
	isNode := func(c engine.Container) bool { return c.Helper() == "" }
	isClient := func(c engine.Container) bool {
		return c.Helper() == engine.HelperClient && c.Phase != engine.PhaseCreated
	}

	switch {
	case hasForeignContainer(state), slices.ContainsFunc(state.Networks, isForeign):
		return false
	case state.Attached(), slices.ContainsFunc(allLabels(state), isShared):
		return false
	case slices.ContainsFunc(state.Containers, isNode):
		return true
	}

	// Docker Compose cannot remove a network while the client is connected to it.
	return len(state.Networks) > 0 && !slices.ContainsFunc(state.Containers, isClient)
}

func hasForeignContainer(state engine.State) bool {
	return slices.ContainsFunc(state.Containers, func(c engine.Container) bool { return !ours(c.Labels) })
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
