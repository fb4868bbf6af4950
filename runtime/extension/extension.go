// Package extension names the marks that ddsctl puts on the Compose services that it starts. They are Compose
// extensions, so they are no reason to recreate a container.
package extension

import (
	"maps"

	"github.com/compose-spec/compose-go/v2/types"
)

const (
	// MayCrash marks a service whose exit does not end the start of the others, once it has been ready.
	MayCrash = "x-ddsctl-may-crash"
	// NoProxy marks a service that does not get the proxies from the configuration of Docker's client.
	NoProxy = "x-ddsctl-no-proxy"
	// OptionalCPULimit marks a service that starts without its CPU limit if the engine cannot set one.
	OptionalCPULimit = "x-ddsctl-optional-cpu-limit"
	// RotateLogs marks a service whose log is limited in size, unless it has logging settings of its own.
	RotateLogs = "x-ddsctl-rotate-logs"
	// Prebuilt marks a service for which a variant names another image, but no other build.
	Prebuilt = "x-ddsctl-prebuilt"
	// Supervised marks a service whose restart policy only applies while a command of ddsctl supervises it.
	Supervised = "x-ddsctl-supervised"

	ownTag       = "x-ddsctl-own-tag"
	privateNames = "x-ddsctl-private-names"
	replacements = "x-ddsctl-replacements"
	imageVolumes = "x-ddsctl-image-volumes"
	original     = "x-ddsctl-original-project"
)

// With returns a copy of a service that also has some marks.
func With(s types.ServiceConfig, marks ...string) types.ServiceConfig {
	all := types.Extensions{}
	maps.Copy(all, s.Extensions)
	for _, mark := range marks {
		all[mark] = true
	}
	s.Extensions = all
	return s
}

// Has reports whether a service has a mark.
func Has(s types.ServiceConfig, mark string) bool {
	set, _ := s.Extensions[mark].(bool)
	return set
}

// WithPrivateNames returns a copy of a service that asks no name server or proxy outside its lab for these hosts.
func WithPrivateNames(s types.ServiceConfig, hosts []string) types.ServiceConfig {
	s = With(s)
	s.Extensions[privateNames] = hosts
	return s
}

// PrivateNames returns the hosts of WithPrivateNames.
func PrivateNames(s types.ServiceConfig) []string {
	hosts, _ := s.Extensions[privateNames].([]string)
	return hosts
}

// WithImageVolumes returns a copy of a service that records the paths at which its image declares volumes.
func WithImageVolumes(s types.ServiceConfig, paths []string) types.ServiceConfig {
	s = With(s)
	s.Extensions[imageVolumes] = paths
	return s
}

// ImageVolumes returns the paths of WithImageVolumes.
func ImageVolumes(s types.ServiceConfig) []string {
	paths, _ := s.Extensions[imageVolumes].([]string)
	return paths
}

// tag is a type that no Compose file can produce.
type tag string

// WithOwnTag returns a copy of a service whose image is built in the project's OwnRepository, under the tag
// SERVICE.NAME, instead of under the user's names. An empty name takes that back.
func WithOwnTag(s types.ServiceConfig, name string) types.ServiceConfig {
	s = With(s)
	s.Extensions[ownTag] = tag(name)
	return s
}

// OwnTag returns the name of WithOwnTag, or "".
func OwnTag(s types.ServiceConfig) string {
	name, _ := s.Extensions[ownTag].(tag)
	return string(name)
}

// projectName is a type that no Compose file can produce.
type projectName string

// WithOriginalProject returns a copy of a service whose containers can also be reached by the names that they would
// have in another project.
func WithOriginalProject(s types.ServiceConfig, project string) types.ServiceConfig {
	s = With(s)
	s.Extensions[original] = projectName(project)
	return s
}

// OriginalProject returns the name of WithOriginalProject, or "".
func OriginalProject(s types.ServiceConfig) string {
	name, _ := s.Extensions[original].(projectName)
	return string(name)
}

// OwnRepository returns what the names of a project's temporary images begin with, including the colon.
func OwnRepository(project string) string { return "ddsctl-tmp/" + project + ":" }

// replaced is a type that no Compose file can produce.
type replaced map[string]string

// WithReplacement returns a copy of a build that reads one file in place of another. The paths are absolute.
func WithReplacement(b *types.BuildConfig, original, other string) *types.BuildConfig {
	files := replaced{original: other}
	maps.Copy(files, Replacements(b))

	own := *b
	own.Extensions = types.Extensions{}
	maps.Copy(own.Extensions, b.Extensions)
	own.Extensions[replacements] = files
	return &own
}

// Replacements returns the files of WithReplacement, by their originals.
func Replacements(b *types.BuildConfig) map[string]string {
	files, _ := b.Extensions[replacements].(replaced)
	return files
}
