package manifest

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/kube"
)

// port is a known port of a service.
type port struct {
	number   uint16
	protocol kube.Protocol
	exposure exposure
}

// exposure is who can reach a port from outside the lab.
type exposure int

const (
	unpublished exposure = iota
	private              // only the user, with `kubectl port-forward`
	public               // everyone who reaches a machine of the cluster
)

// exposureOf returns the exposure of a port that a service publishes. Docker publishes no port of a closed pod.
func (w *writer) exposureOf(service string, published types.ServicePortConfig) exposure {
	if kube.AllAddresses(published.HostIP) && !w.closed(w.of[service]) {
		return public
	}
	return private
}

func (p port) name() string {
	return strings.ToLower(string(p.protocol)) + "-" + strconv.Itoa(int(p.number))
}

// findPorts finds the ports of services: those that are published, exposed, or the target of a link.
func (w *writer) findPorts() {
	add := func(service string, number uint64, protocol string, exposed exposure) {
		p := port{uint16(number), kube.Protocol(strings.ToUpper(cmp.Or(protocol, "tcp"))), exposed}
		if i := slices.IndexFunc(w.ports[service], func(have port) bool { return have.number == p.number && have.protocol == p.protocol }); i >= 0 {
			w.ports[service][i].exposure = max(w.ports[service][i].exposure, exposed)
			return
		}
		w.ports[service] = append(w.ports[service], p)
	}
	for _, name := range w.lab.Project.ServiceNames() {
		s := w.lab.Project.Services[name]
		for _, p := range s.Ports {
			add(name, uint64(p.Target), p.Protocol, w.exposureOf(name, p))
		}
		for _, text := range s.Expose {
			text, protocol, _ := strings.Cut(text, "/")
			if n, err := strconv.ParseUint(text, 10, 16); err == nil {
				add(name, n, protocol, unpublished)
			}
		}
	}
	for _, link := range w.links {
		if service, ok := w.service(link.To); ok && link.Port != 0 {
			add(service, uint64(link.Port), link.Protocol, unpublished)
		}
	}
	for name := range w.ports {
		slices.SortFunc(w.ports[name], func(a, b port) int {
			return cmp.Or(cmp.Compare(a.number, b.number), cmp.Compare(a.protocol, b.protocol))
		})
	}
}

// service returns the service for the end of a link, which is the name of a service or a replica.
func (w *writer) service(end string) (string, bool) {
	if _, ok := w.services[end]; ok {
		return end, true
	}
	if service, _, found := strings.CutLast(end, "-"); found {
		if _, ok := w.services[service]; ok {
			return service, true
		}
	}
	return "", false
}

// serve adds the Services of a pod: one for each name under which others reach it, and one for its published ports.
func (w *writer) serve(p *pod) {
	var ports []kube.ServicePort
	published := map[exposure][]kube.ServicePort{}
	var names []string
	for _, service := range p.services {
		for _, x := range w.ports[service] {
			entry := kube.ServicePort{Name: x.name(), Protocol: x.protocol, Port: int32(x.number), TargetPort: int32(x.number)}
			if !slices.Contains(ports, entry) {
				ports = append(ports, entry)
			}
			if !slices.Contains(published[x.exposure], entry) {
				published[x.exposure] = append(published[x.exposure], entry)
			}
		}
		names = append(names, w.hostNames(service)...)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		w.add("Service", name, &kube.Service{APIVersion: "v1", Kind: "Service", ObjectMeta: w.meta(name),
			// As in Compose, a name refers to the containers even if they are not ready.
			Spec: kube.ServiceSpec{ClusterIP: kube.ClusterIPNone, PublishNotReadyAddresses: true, Selector: w.labels(p.name), Ports: ports}})
	}
	w.publish(p, published[public], published[private])
}

// publish adds the Service for a pod's published ports, and says how to reach them. If all of them are private, it is a
// ClusterIP Service, which closes a NodePort of the same name when it is applied.
func (w *writer) publish(p *pod, open, hidden []kube.ServicePort) {
	if len(open)+len(hidden) == 0 {
		return
	}

	name := w.derived(serviceScope, "%s-published", p.name)
	spec := kube.ServiceSpec{Type: kube.ServiceTypeClusterIP, Selector: w.labels(p.name), Ports: hidden}
	if len(open) > 0 {
		spec.Type, spec.Ports = kube.ServiceTypeNodePort, open
		w.stepOn(name, "the ports for all addresses are open on every machine; `kubectl get service %s` lists them",
			anyService)
	}
	w.add("Service", name, &kube.Service{APIVersion: "v1", Kind: "Service",
		ObjectMeta: w.meta(name), Spec: spec})

	for _, x := range hidden {
		if x.Protocol == "TCP" {
			w.stepOn(p.name, "port %d stays private; reach it with `kubectl port-forward service/%s :%[1]d`",
				x.Port, anyService)
		} else {
			w.stepOn(p.name, "port %d/%s stays private, and `kubectl port-forward` supports only TCP",
				x.Port, x.Protocol)
		}
	}
}
