package userdata

import (
	"maps"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

const (
	// labelAnonymous lists the anonymous volumes that hold the data of a container, separated by commas. The list is
	// usually empty, because ddsctl names the volumes of a user's project. A container may lack the label.
	labelAnonymous = "ddsctl.anonymous-volumes"
	// unlisted is an entry of that list. It stands for the volumes that the engine has created with the container.
	unlisted = "*"

	renewExtension = "x-ddsctl-renew-anonymous-volumes"
)

var generatedName = lazyre.New(`^[0-9a-f]{64}$`)

// RecordAnonymous records in the labels of a new container which anonymous volumes it takes over from its predecessor.
// more means that the engine may create further ones for its data.
func RecordAnonymous(labels map[string]string, inherited []string, more bool) {
	if more {
		inherited = append(slices.Clone(inherited), unlisted)
	}
	labels[labelAnonymous] = strings.Join(inherited, ",")
}

// Anonymous returns the sorted names of the anonymous volumes that a container mounts.
func Anonymous(c engine.Container) []string {
	names := slices.Compact(slices.Sorted(maps.Values(c.Volumes)))
	return slices.DeleteFunc(names, func(name string) bool { return !generatedName.MatchString(name) })
}

// AnonymousData returns those anonymous volumes of a container that hold a user's data.
func AnonymousData(c engine.Container) []string {
	if DisposableContainer(c) {
		return nil
	}
	if list, recorded := c.Labels[labelAnonymous]; !recorded || strings.HasSuffix(list, unlisted) {
		return Anonymous(c)
	}

	return Inherited(c)
}

// Inherited returns the anonymous volumes that a container has taken over from its predecessor. The engine does not
// remove them with the container.
func Inherited(c engine.Container) []string {
	listed := strings.Split(c.Labels[labelAnonymous], ",")
	return slices.DeleteFunc(Anonymous(c), func(name string) bool { return !slices.Contains(listed, name) })
}

// WithRenewal returns a copy of a project whose new containers do not get the anonymous volumes of earlier ones.
func WithRenewal(original *types.Project) *types.Project {
	project := *original
	project.Extensions = types.Extensions{renewExtension: true}
	maps.Copy(project.Extensions, original.Extensions)

	return &project
}

// Renews reports whether a project is a result of WithRenewal.
func Renews(project *types.Project) bool {
	renews, _ := project.Extensions[renewExtension].(bool)
	return renews
}
