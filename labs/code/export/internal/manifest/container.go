package manifest

import (
	"cmp"
	"iter"
	"maps"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/kube"
)

func mapsKeys[V any](m map[string]V) iter.Seq[string] { return maps.Keys(m) }

// container adds a service's container to its pod.
func (w *writer) container(p *pod, name string) {
	s := w.lab.Project.Services[name]
	c := kube.Container{Name: w.declared(serviceScope, name),
		Image: w.image(s), ImagePullPolicy: kube.PullPolicy(s.Image, s.PullPolicy),
		Command: kube.Literals(s.Entrypoint), Args: kube.Literals(s.Command), Env: kube.Environment(s.Environment), WorkingDir: s.WorkingDir, TTY: s.Tty, Stdin: s.StdinOpen}
	for _, x := range w.ports[name] {
		c.Ports = append(c.Ports, kube.ContainerPort{Name: x.name(), ContainerPort: int32(x.number), Protocol: x.protocol})
	}
	c.Resources = kube.Resources(s)
	security, unsaid := kube.Security(s)
	c.SecurityContext = security
	for _, text := range unsaid {
		w.lost.Add(s.Name, text)
	}
	for name, value := range s.Environment {
		if value != nil && !utf8.ValidString(*value) {
			w.noteOn(s.Name, "the value of %s is not UTF-8, which Kubernetes requires: its other bytes are replaced",
				name)
		}
	}
	w.mounts(p, &c, s)
	w.probes(&c, name)
	w.noteUnmapped(s)
	p.spec.Containers = append(p.spec.Containers, c)
}

// image returns the name of a service's image. Compose names a built image after its project and service.
func (w *writer) image(s types.ServiceConfig) string {
	return cmp.Or(s.Image, w.lab.Project.Name+"-"+s.Name)
}

// noteUnmapped adds notes for keys of a service that have no counterpart, and are not restrictions.
func (w *writer) noteUnmapped(s types.ServiceConfig) {
	for _, word := range []struct {
		is   bool
		text string
	}{
		{s.Init != nil && *s.Init, "init: no process reaps zombies, unless the image contains one"},
		{s.StopSignal != "" && s.StopSignal != "SIGTERM", "stop_signal: the image's signal (STOPSIGNAL) is used"},
		{len(s.Devices) > 0, "devices: use a device plugin"},
		{len(s.VolumesFrom) > 0, "volumes_from: the volumes are not mounted; list them under `volumes`"},
		{s.Restart == types.RestartPolicyNo && !w.services[s.Name].Ends, "restart \"no\": Kubernetes always restarts the containers of a Deployment"},
	} {
		if word.is {
			w.noteOn(s.Name, "%s", word.text)
		}
	}
}
