package kubernetes

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Unsupported returns an error for each service, network and volume of a project that a cluster cannot provide. It takes
// one container of each service, with shared namespaces written as `service:NAME`, and sends no request.
func (*Client) Unsupported(containers []engine.ContainerSpec, networks []engine.NetworkSpec, volumes []engine.VolumeSpec) []error {
	var all []error
	hosts := map[string]string{} // by service: a service whose Pod it joins
	for _, spec := range containers {
		for _, mode := range []string{spec.NetworkMode, spec.PidMode, spec.Service.Ipc} {
			if host, shared := strings.CutPrefix(mode, "service:"); shared {
				hosts[spec.Service.Name] = host
			}
		}
	}
	for _, spec := range containers {
		for _, mode := range []*string{&spec.NetworkMode, &spec.PidMode, &spec.Service.Ipc} {
			if host, shared := strings.CutPrefix(*mode, "service:"); shared {
				for range hosts { // no chain is longer
					host = cmp.Or(hosts[host], host)
				}
				*mode = "container:" + objectID{namespace: short(spec.Project), name: host}.String()
			}
		}
		if err := refuse(spec); err != nil {
			all = append(all, fmt.Errorf("service %s: %w", spec.Service.Name, err))
		}
	}
	for _, spec := range networks {
		all = append(all, refuseNetwork(spec))
	}
	for _, spec := range volumes {
		all = append(all, refuseVolume(spec))
	}
	return slices.DeleteFunc(all, func(err error) bool { return err == nil })
}

// Losses returns one line for each restriction of a project that does not hold when it runs in a cluster.
func Losses(project *types.Project) []string {
	losses := kube.LossesOf(project)
	for name, s := range project.Services {
		if len(s.Sysctls) > 0 {
			losses.Add(name, "sysctls: the machine's defaults apply")
		}

		hasOwner := func(uid, gid string) bool { return cmp.Or(uid, "0") != "0" || cmp.Or(gid, "0") != "0" }
		if slices.ContainsFunc(s.Configs, func(f types.ServiceConfigObjConfig) bool { return hasOwner(f.UID, f.GID) }) {
			losses.Add(name, "mode of configs with a uid or gid: every user of the container can read them")
		}
		if slices.ContainsFunc(s.Secrets, func(f types.ServiceSecretConfig) bool { return hasOwner(f.UID, f.GID) }) {
			losses.Add(name, "mode of secrets with a uid or gid: every user of the container can read them")
		}
	}
	return losses.Lines()
}

// refuse returns an error if a cluster cannot run the container as specified. It ignores settings that only limit or
// tune the container, which Losses reports.
func refuse(spec engine.ContainerSpec) error {
	s := spec.Service
	no := func(next, format string, args ...any) error {
		return hint.Wrap(fmt.Errorf(format, args...), "%s", next)
	}
	for _, setting := range [][2]string{{"network_mode", spec.NetworkMode}, {"pid", spec.PidMode}, {"ipc", s.Ipc}} {
		switch word, mode := setting[0], setting[1]; {
		case isWire(spec):
		case strings.HasPrefix(mode, "container:"):
			if len(hostsOf(spec)) != 1 {
				return no("share the namespaces of one service of the lab, or run the lab on a container engine", "%s: a container can only share the namespaces of its own Pod", word)
			}
		case mode != "" && mode != "private" && mode != "shareable":
			return no("remove it, or run the lab on a container engine", "%s: %s refers to a single machine, but a cluster has several", word, mode)
		}
	}
	for _, m := range spec.Mounts {
		if m.Kind == engine.MountBind {
			return no("use a config for a file, and a volume for a folder", "%s is a folder of this machine, which the cluster's nodes do not have", m.Source)
		}
	}
	for _, n := range spec.Networks {
		for _, alias := range n.Aliases {
			if alias != spec.Name && !resolvable(spec, alias) {
				return no("rename it: use lower-case letters, digits and hyphens, and start with a letter", "%q is not a valid DNS name in a cluster", alias)
			}
		}
		if n.IPv4Address != "" || n.IPv6Address != "" {
			return no("connect to it by name", "a cluster assigns the addresses itself: %s%s is not possible", n.IPv4Address, n.IPv6Address)
		}
	}
	if len(spec.VolumesFrom) > 0 {
		return no("list the volumes under `volumes`", "volumes_from: a Pod cannot mount the volumes of another one")
	}
	if len(s.Devices)+len(s.Gpus) > 0 {
		return no("run the lab on a container engine", "devices: they belong to a single machine")
	}
	if s.Image == "" {
		return no("build it, push it, and set `image` to its name", "it has no image, and a cluster cannot build one")
	}
	if _, unsaid := kube.Security(s); len(unsaid) > 0 {
		return no("change that in compose.yaml, or run the lab on a container engine", "%s", strings.Join(unsaid, "; "))
	}
	return nil
}

// resolvable reports whether a cluster's DNS can resolve an alias. A name with one dot works as the host name and
// subdomain of a Pod, so a container can have only one.
func resolvable(spec engine.ContainerSpec, alias string) bool {
	host, domain, dotted := strings.Cut(alias, ".")
	if !dotted {
		return kube.Label(alias) == alias
	}
	for _, n := range spec.Networks {
		if slices.ContainsFunc(n.Aliases, func(other string) bool { return other != alias && strings.Contains(other, ".") }) {
			return false
		}
	}
	return kube.Label(host) == host && kube.Label(domain) == domain && spec.Service.Hostname == "" && len(hostsOf(spec)) == 0
}
