// Package userdata tells a disposable teaching lab from a user's own project, and finds the volumes that hold the
// user's data.
//
// A teaching lab starts clean and leaves nothing behind. A user's own project keeps whatever Docker Compose would keep.
// The lab's files decide which of the two it is (labs.Lab.Spec), and its objects in the engine record the decision.
package userdata

import (
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

const (
	// LabelDisposable is set on objects that hold none of a user's data.
	LabelDisposable = "ddsctl.disposable"

	disposableExtension = "x-ddsctl-disposable"
	// catalogue is the value of engine.LabelSource for built-in labs. Their objects may lack LabelDisposable.
	catalogue = "catalogue"
	// declared is the value of LabelDisposable in a teaching lab. The value "true" does not count, because a user's
	// project with a guide.md can have it too.
	declared = "declared"
)

// MarkDisposable marks a project as a teaching lab. Projects that share its extensions do not change.
func MarkDisposable(project *types.Project) {
	extensions := types.Extensions{}
	maps.Copy(extensions, project.Extensions)
	extensions[disposableExtension] = true
	project.Extensions = extensions
}

// Labels returns the labels that record on each new object of a project whether it is a teaching lab.
func Labels(project *types.Project) map[string]string {
	if !DisposableProject(project) {
		return nil
	}

	return map[string]string{LabelDisposable: declared}
}

// DisposableProject reports whether a project is marked as a teaching lab.
func DisposableProject(project *types.Project) bool {
	marked, _ := project.Extensions[disposableExtension].(bool)
	return marked
}

// Disposable reports whether ddsctl has started a project in the engine as a teaching lab. If the project has no nodes,
// its networks and volumes decide.
func Disposable(state engine.State) bool {
	if hasNodes(state) {
		return !slices.ContainsFunc(state.Containers, func(c engine.Container) bool { return !DisposableContainer(c) })
	}

	objects := allLabels(state)
	isUsers := func(labels map[string]string) bool { return !disposable(labels) }
	return len(objects) > 0 && !slices.ContainsFunc(objects, isUsers)
}

// DisposableContainer reports whether a container is part of a teaching lab, or one of ddsctl's helpers.
func DisposableContainer(c engine.Container) bool { return isDeclared(c.Labels) || c.Helper() != "" }

// isDeclared reports whether an object is certainly part of a teaching lab.
func isDeclared(labels map[string]string) bool {
	return labels[LabelDisposable] == declared || labels[engine.LabelSource] == catalogue
}

func hasNodes(state engine.State) bool {
	return slices.ContainsFunc(state.Containers, func(c engine.Container) bool { return c.Helper() == "" })
}

func disposable(labels map[string]string) bool {
	return labels[LabelDisposable] != "" || labels[engine.LabelSource] == catalogue
}

// allLabels returns the labels of each container, network and volume.
func allLabels(state engine.State) []map[string]string {
	var all []map[string]string
	for _, c := range state.Containers {
		all = append(all, c.Labels)
	}
	for _, n := range state.Networks {
		all = append(all, n.Labels)
	}
	for _, v := range state.Volumes {
		all = append(all, v.Labels)
	}

	return all
}
