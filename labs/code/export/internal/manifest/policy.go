package manifest

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Prefixes of labels that end with the name of a network. A policy selects all Pods with such a label at once, so that
// its size does not depend on the number of services.
const (
	labelNetwork = "network.ddsctl/" // the Pod is on the network
	labelJob     = "job.ddsctl/"     // the Pod is a job without links on the network
)

// maxNamedJobs is the number of jobs on a network that a policy lists by name. If there are more, they get labelJob.
const maxNamedJobs = 8

// policies allows the connections in the lab's links. If the lab has no links, it allows connections between services
// that share a network. It adds labels to pods, so it must run before their workloads are added.
func (w *writer) policies() {
	rules := w.fromNetworks
	if w.lab.Format != nil && len(w.lab.Format.Links) > 0 {
		w.note("NetworkPolicy: a Pod accepts only connections from the links in lab.yaml, from Jobs without links, " +
			"and from services whose settings contain its address. The ports for the host and the traffic client " +
			"are open to the Pods on its networks")
		rules = w.findCallers().rules
	} else {
		w.note("NetworkPolicy: a Pod accepts only connections from services that share a network with it in Compose")
	}
	w.step("use a cluster whose network plugin enforces NetworkPolicies; otherwise, every Pod can reach the lab")

	for _, p := range w.pods {
		for _, network := range w.networks(p.services...) {
			p.labels[labelNetwork+w.declared(networkScope, network)] = "true"
		}
		if slices.ContainsFunc(p.services, func(name string) bool { return w.lab.Project.Services[name].NetworkMode == hostMode }) {
			continue
		}

		spec := kube.NetworkPolicySpec{PodSelector: *w.selector(p.name), PolicyTypes: []string{kube.PolicyTypeIngress}}
		if !w.closed(p) || len(w.neighbours(p)) > 0 {
			spec.Ingress = rules(p)
		}
		if w.closed(p) {
			spec.PolicyTypes, spec.Egress = append(spec.PolicyTypes, kube.PolicyTypeEgress), w.egress(p)
		}
		w.add("NetworkPolicy", p.name, &kube.NetworkPolicy{ObjectMeta: w.meta(p.name), Spec: spec,
			APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy"})
	}
}

// neighbours selects the Pods that share a network with a pod.
func (w *writer) neighbours(p *pod) []kube.NetworkPolicyPeer {
	var peers []kube.NetworkPolicyPeer
	for _, network := range w.networks(p.services...) {
		peers = append(peers, kube.NetworkPolicyPeer{PodSelector: w.labelled(labelNetwork, network)})
	}
	return peers
}

// networks returns the sorted networks of some services.
func (w *writer) networks(services ...string) []string {
	var names []string
	for _, service := range services {
		names = slices.AppendSeq(names, maps.Keys(w.lab.Project.Services[service].Networks))
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// labelled selects the lab's Pods that have a label for a network.
func (w *writer) labelled(prefix, network string) *kube.LabelSelector {
	return &kube.LabelSelector{MatchLabels: map[string]string{
		labelPart: kube.Label(w.lab.Project.Name), prefix + w.declared(networkScope, network): "true"}}
}

func policyPort(number uint16, protocol string) kube.NetworkPolicyPort {
	at, proto := int32(number), kube.Protocol(strings.ToUpper(cmp.Or(protocol, "tcp")))
	return kube.NetworkPolicyPort{Port: &at, Protocol: &proto}
}

func (w *writer) fromNetworks(p *pod) []kube.NetworkPolicyIngressRule {
	var rules []kube.NetworkPolicyIngressRule
	if peers := w.neighbours(p); len(peers) > 0 {
		rules = append(rules, kube.NetworkPolicyIngressRule{From: peers})
	}
	return append(rules, w.fromAnywhere(p)...)
}

// fromAnywhere returns the rule for a pod's public ports, if it has any. `kubectl port-forward` needs no rule.
func (w *writer) fromAnywhere(p *pod) []kube.NetworkPolicyIngressRule {
	var published []kube.NetworkPolicyPort
	for _, service := range p.services {
		for _, x := range w.ports[service] {
			if x.exposure == public {
				published = append(published, policyPort(x.number, string(x.protocol)))
			}
		}
	}
	if len(published) == 0 {
		return nil
	}
	return []kube.NetworkPolicyIngressRule{{Ports: published}}
}

// callers contains who may open connections in a lab with links. Links describe the picture of a lab, which usually
// leaves out jobs and the internal ports of a cluster.
type callers struct {
	*writer
	linked   map[*pod][]format.Link // by target
	unlisted map[string][]string    // by service: the services that contain an address of it that no link lists
	jobs     map[string][]string    // by network: the jobs without links
}

// address matches the host of HOST:PORT.
var address = lazyre.New(`[\w.-]+:`)

func (w *writer) findCallers() callers {
	c := callers{w, map[*pod][]format.Link{}, map[string][]string{}, map[string][]string{}}
	type way struct {
		from string
		to   *pod
		port string // "0" for all
	}
	listed, hasLinks := map[way]bool{}, map[string]bool{}
	for _, link := range w.links {
		from, _ := w.service(link.From)
		to, _ := w.service(link.To)
		c.linked[w.of[to]] = append(c.linked[w.of[to]], link)
		listed[way{from, w.of[to], strconv.Itoa(int(link.Port))}], hasLinks[from] = true, true
	}
	for _, from := range w.lab.Project.ServiceNames() {
		networks := w.networks(from)
		if w.services[from].Ends && !hasLinks[from] {
			for _, network := range networks {
				c.jobs[network] = append(c.jobs[network], from)
			}
			continue
		}
		for _, text := range w.settings(from) {
			for _, at := range address.FindAllStringIndex(text, -1) {
				to, rest := text[at[0]:at[1]-1], text[at[1]:]
				port := strings.TrimSuffix(rest, strings.TrimLeft(rest, "0123456789"))
				if port == "" || listed[way{from, w.of[to], port}] || listed[way{from, w.of[to], "0"}] {
					continue
				}
				if slices.ContainsFunc(w.networks(to), func(name string) bool { return slices.Contains(networks, name) }) {
					c.unlisted[to] = append(c.unlisted[to], from)
				}
			}
		}
	}
	for network, jobs := range c.jobs {
		if len(jobs) <= maxNamedJobs {
			continue
		}
		for _, job := range jobs {
			w.of[job].labels[labelJob+w.declared(networkScope, network)] = "true"
		}
	}
	return c
}

func (c callers) rules(p *pod) []kube.NetworkPolicyIngressRule {
	var rules []kube.NetworkPolicyIngressRule
	seen := map[format.Link]bool{}
	add := func(from string, number uint16, protocol string) {
		if from == format.HostName {
			from = format.ClientName // both get the same rule
		}
		key := format.Link{From: from, Port: number, Protocol: strings.ToLower(cmp.Or(protocol, "tcp"))}
		if seen[key] {
			return
		}
		seen[key] = true
		var rule kube.NetworkPolicyIngressRule
		if from == format.ClientName {
			rule.From = c.neighbours(p)
		} else {
			rule.From = []kube.NetworkPolicyPeer{{PodSelector: c.selector(c.declared(serviceScope, from))}}
		}
		if len(rule.From) == 0 {
			return // the rule would allow everyone
		}
		if number != 0 {
			rule.Ports = []kube.NetworkPolicyPort{policyPort(number, protocol)}
		}
		rules = append(rules, rule)
	}
	for _, link := range c.linked[p] {
		switch from, inside := c.service(link.From); {
		case !inside:
			add(link.From, link.Port, link.Protocol)
		case c.of[from] != p:
			add(c.of[from].services[0], link.Port, link.Protocol)
		}
	}
	for _, service := range p.services {
		others := slices.Clone(c.unlisted[service])
		for _, network := range c.networks(service) {
			if jobs := c.jobs[network]; len(jobs) <= maxNamedJobs {
				others = append(others, jobs...)
				continue
			}
			jobs := c.labelled(labelJob, network)
			if p.labels[labelJob+c.declared(networkScope, network)] != "" { // as with links, not from its own replicas
				jobs.MatchExpressions = []kube.LabelRequirement{{Key: labelName, Operator: kube.OperatorNotIn, Values: []string{p.name}}}
			}
			rules = append(rules, kube.NetworkPolicyIngressRule{From: []kube.NetworkPolicyPeer{{PodSelector: jobs}}})
		}
		slices.Sort(others)
		for _, from := range others {
			if c.of[from] != p {
				add(c.of[from].services[0], 0, "")
			}
		}
		for _, x := range c.ports[service] {
			if x.exposure == private {
				add(format.HostName, x.number, string(x.protocol))
			}
		}
	}
	return append(rules, c.fromAnywhere(p)...)
}
