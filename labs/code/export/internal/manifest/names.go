package manifest

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/kube"
)

// scope is a set of things that need different names in Kubernetes.
type scope int

const (
	serviceScope scope = iota // Services, workloads and containers
	volumeScope               // claims, and the volumes of Pods
	configScope
	secretScope
	networkScope
)

type scopedName struct {
	scope scope
	name  string
}

// maxSetName is the length of the longest name of a StatefulSet. Kubernetes appends a hash to it in a label of its Pods.
const maxSetName = 52

// name returns a valid name that is as close as possible to the wanted one, and that no other owner has in the scope.
// The same arguments always give the same name.
func (w *writer) name(in scope, owner, wanted string) string {
	name := kube.Label(wanted)
	for {
		if other, taken := w.owners[scopedName{in, name}]; !taken || other == owner {
			w.owners[scopedName{in, name}] = owner
			return name
		}
		name = hashed(name, owner)
	}
}

// hashed returns a name of at most maxSetName characters that ends with a hash of the name and its owner.
func hashed(name, owner string) string {
	sum := sha256.Sum256([]byte(name + " " + owner))
	suffix := fmt.Sprintf("-%x", sum[:3])
	return strings.TrimRight(name[:min(len(name), maxSetName-len(suffix))], "-") + suffix
}

// declared returns the name of something that the Compose file declares.
func (w *writer) declared(in scope, name string) string { return w.name(in, name, name) }

// derived returns the name of something that has none in Compose, such as a container's tmpfs mount.
func (w *writer) derived(in scope, format string, args ...any) string {
	wanted := fmt.Sprintf(format, args...)
	return w.name(in, fmt.Sprintln(format, args), wanted) // unlike a declared owner, this one contains spaces
}

// reserve assigns the names from the Compose file before any derived ones. Names that are valid as they are come first,
// so that references to them keep working.
func (w *writer) reserve() {
	type wish struct {
		scope         scope
		owner, wanted string
	}
	var wishes []wish
	project := w.lab.Project
	for in, names := range [][]string{
		serviceScope: project.ServiceNames(), volumeScope: project.VolumeNames(), configScope: project.ConfigNames(),
		secretScope: project.SecretNames(), networkScope: project.NetworkNames(),
	} {
		for _, name := range names {
			wishes = append(wishes, wish{scope(in), name, name})
		}
	}
	for _, service := range project.ServiceNames() {
		for _, alias := range w.aliases(service) {
			wishes = append(wishes, wish{serviceScope, service, alias})
		}
	}
	for _, valid := range []bool{true, false} {
		for _, x := range wishes {
			if (kube.Label(x.wanted) == x.wanted) == valid {
				w.name(x.scope, x.owner, x.wanted)
			}
		}
	}
}

// aliases returns the further names of a service: that of its container, and its valid aliases on networks.
func (w *writer) aliases(service string) []string {
	s := w.lab.Project.Services[service]
	var names []string
	if s.ContainerName != "" {
		names = append(names, s.ContainerName)
	}
	for _, network := range slices.Sorted(maps.Keys(s.Networks)) {
		if s.Networks[network] == nil {
			continue
		}
		for _, alias := range s.Networks[network].Aliases {
			if kube.Label(alias) != alias {
				w.noteOn(service, "the alias %s is not a valid name for a Service", alias)
				continue
			}
			names = append(names, alias)
		}
	}
	return names
}

// hostNames returns the names under which others reach a service, and adds a note for each one that had to give way to
// another service. A service that uses another one's network has no name in Compose. Here it has one, too.
func (w *writer) hostNames(service string) []string {
	var names []string
	for _, wanted := range append([]string{service}, w.aliases(service)...) {
		name := w.name(serviceScope, service, wanted)
		switch plain := kube.Label(wanted); {
		case name != plain:
			w.noteOn(service, "its name %s becomes %s, because the service %s has the name %s in Kubernetes; "+
				"update references to it", wanted, name, w.owners[scopedName{serviceScope, plain}], plain)
		case name != wanted && wanted == service && w.of[service].services[0] == service:
			w.note("%s is renamed to %s, because Kubernetes allows only lower-case letters, digits and hyphens; update references to it", service, name)
		}
		names = append(names, name)
	}
	return names
}
