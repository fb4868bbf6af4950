package manifest

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/kube"
)

// noNetwork is the network_mode of a service without a network.
const noNetwork = "none"

// dnsPort is the port of the cluster's name server.
const dnsPort = 53

// closed reports whether Compose keeps a pod from the outside: it has no network, or only internal ones.
func (w *writer) closed(p *pod) bool {
	networks := w.networks(p.services...)
	if len(networks) == 0 {
		return w.lab.Project.Services[p.services[0]].NetworkMode == noNetwork
	}
	return !slices.ContainsFunc(networks, func(name string) bool { return !w.lab.Project.Networks[name].Internal })
}

// egress returns the connections that a closed pod may open: to the pods on its networks, and to the name server.
func (w *writer) egress(p *pod) []kube.NetworkPolicyEgressRule {
	peers := w.neighbours(p)
	if len(peers) == 0 {
		return nil
	}

	for _, service := range p.services {
		w.lost.Add(service, "internal networks: the name server in kube-system also resolves outside names")
	}
	system := &kube.LabelSelector{MatchLabels: map[string]string{"kubernetes.io/metadata.name": "kube-system"}}
	return []kube.NetworkPolicyEgressRule{{To: peers}, {
		To:    []kube.NetworkPolicyPeer{{NamespaceSelector: system}},
		Ports: []kube.NetworkPolicyPort{policyPort(dnsPort, "udp"), policyPort(dnsPort, "tcp")},
	}}
}
