package manifest

import (
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/kube"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// pod is a set of services that share namespaces. The namespaces belong to the first one.
type pod struct {
	name     string
	services []string
	labels   map[string]string
	spec     kube.PodSpec
	claims   []kube.PersistentVolumeClaim // claims of a StatefulSet
}

// group puts services that share a namespace into the same pod.
func (w *writer) group() {
	names := w.lab.Project.ServiceNames()
	root := map[string]string{}
	var find func(name string, depth int) string
	find = func(name string, depth int) string {
		for _, share := range w.services[name].Shares {
			if depth < len(names) {
				return find(share.Service, depth+1)
			}
		}
		return name
	}
	for _, name := range names {
		root[name] = find(name, 0)
	}
	for _, name := range names {
		if root[name] == name {
			p := &pod{name: w.declared(serviceScope, name), services: []string{name}}
			p.labels = w.labels(p.name)
			w.pods, w.of[name] = append(w.pods, p), p
		}
	}
	for _, name := range names {
		if root[name] != name {
			p := w.of[root[name]]
			p.services, w.of[name] = append(p.services, name), p
		}
	}
}

// workload adds the object that runs a pod.
func (w *writer) workload(p *pod) {
	first := w.services[p.services[0]]
	w.shared(p)
	for _, name := range p.services {
		w.container(p, name)
	}
	w.podWords(p)
	template := kube.PodTemplateSpec{Labels: p.labels, Spec: p.spec}
	replicas := int32(min(first.Scale, math.MaxInt32))
	switch {
	case w.isJob(p):
		template.Spec.RestartPolicy = kube.RestartPolicyOnFailure
		w.dropClaims(p, &template.Spec)
		job := &kube.Job{APIVersion: "batch/v1", Kind: "Job", ObjectMeta: w.meta(p.name),
			Spec: kube.JobSpec{Parallelism: &replicas, Completions: &replicas, Template: template}}
		w.add("Job", p.name, job)
	case len(p.claims) > 0:
		set := &kube.StatefulSet{APIVersion: "apps/v1", Kind: "StatefulSet", ObjectMeta: w.meta(p.name),
			Spec: kube.StatefulSetSpec{Replicas: &replicas, Selector: w.selector(p.name), Template: template, ServiceName: p.name,
				PodManagementPolicy: kube.ParallelPodManagement, VolumeClaimTemplates: p.claims}}
		set.Name = p.setName()
		w.add("StatefulSet", set.Name, set)
	default:
		deployment := &kube.Deployment{APIVersion: "apps/v1", Kind: "Deployment", ObjectMeta: w.meta(p.name),
			Spec: kube.DeploymentSpec{Replicas: &replicas, Selector: w.selector(p.name), Template: template}}
		w.add("Deployment", p.name, deployment)
	}
}

func (w *writer) isJob(p *pod) bool { return w.services[p.services[0]].Ends && len(p.services) == 1 }

// setName returns the name of the pod's StatefulSet.
func (p *pod) setName() string {
	if len(p.name) > maxSetName {
		return hashed(p.name, "StatefulSet")
	}
	return p.name
}

// shared adds notes about services that share a pod.
func (w *writer) shared(p *pod) {
	for _, name := range p.services[1:] {
		for _, share := range w.services[name].Shares {
			switch share.Namespace {
			case plan.ShareNetwork:
				w.noteOn(name, "because of network_mode service:%s, it is a container in the Pod %s",
					share.Service, p.name)
			case plan.SharePID:
				yes := true
				p.spec.ShareProcessNamespace = &yes
				w.noteOn(name, "because of pid service:%s, it is a container in the Pod %s, "+
					"whose containers see each other's processes", share.Service, p.name)
			case plan.ShareIPC:
				w.noteOn(name, "because of ipc service:%s, it is a container in the Pod %s", share.Service, p.name)
			}
		}
		if w.lab.Project.Services[name].NetworkMode == "" {
			w.noteOn(name,
				"all containers in the Pod %s share a network, so no two of them can listen on the same port",
				p.name)
		}
		if own, first := w.services[name].Scale, w.services[p.services[0]].Scale; own != first {
			w.noteOn(name, "scale is %d in Compose, but the Pod %s determines the number of containers: %d",
				own, p.name, first)
		}
	}
}

// containerNames adds notes for texts that contain the name that Compose gives to a replica.
func (w *writer) containerNames() {
	project := w.lab.Project.Name + "-"
	replica := regexp.MustCompile(regexp.QuoteMeta(project) + `[\w.-]+-`)
	for name := range w.services {
		for _, word := range replica.FindAllString(strings.Join(w.settings(name), " "), -1) {
			for end := len(project); end < len(word); end++ {
				service := word[len(project):end]
				if word[end] != '-' || w.services[service].Scale <= 1 || w.of[service].services[0] != service {
					continue
				}
				became := "the Pods of a Deployment have random names"
				if p := w.of[service]; len(p.claims) > 0 {
					became = p.setName() + "-0." + p.name + ", ... in Kubernetes"
				}
				w.noteOn(name, "refers to the containers %s1, ... by name: %s", word[:end+1], became)
			}
		}
	}
}

// settings returns the words of a service's command, the values of its variables, and the contents of its configs.
func (w *writer) settings(service string) []string {
	s := w.lab.Project.Services[service]
	texts := slices.Concat(s.Entrypoint, s.Command)
	for _, value := range s.Environment {
		if value != nil {
			texts = append(texts, *value)
		}
	}
	for _, ref := range s.Configs {
		if content, ok := w.content(plan.ConfigKey(ref.Source), types.FileObjectConfig(w.lab.Project.Configs[ref.Source])); ok {
			texts = append(texts, string(content))
		}
	}
	return texts
}

// podWords sets the properties that belong to a service in Compose but to a whole pod in Kubernetes. They come from the
// pod's first service.
func (w *writer) podWords(p *pod) {
	no := false
	p.spec.AutomountServiceAccountToken, p.spec.EnableServiceLinks = &no, &no
	for _, name := range p.services {
		s := w.lab.Project.Services[name]
		if s.StopGracePeriod != nil {
			seconds := int64(math.Ceil(time.Duration(*s.StopGracePeriod).Seconds()))
			if p.spec.TerminationGracePeriodSeconds == nil || *p.spec.TerminationGracePeriodSeconds < seconds {
				p.spec.TerminationGracePeriodSeconds = &seconds
			}
		}
		p.spec.HostNetwork = p.spec.HostNetwork || s.NetworkMode == hostMode
		p.spec.HostPID = p.spec.HostPID || s.Pid == hostMode
		p.spec.HostIPC = p.spec.HostIPC || s.Ipc == hostMode
		w.podSecurity(p, s)
		w.podNames(p, s)
	}
	if p.spec.HostNetwork {
		p.spec.DNSPolicy = kube.DNSClusterFirstWithHostNet
	}
}

// hostMode is Compose's value for a namespace of the machine.
const hostMode = "host"

func (w *writer) podSecurity(p *pod, s types.ServiceConfig) {
	context := p.spec.SecurityContext
	if context == nil {
		context = &kube.PodSecurityContext{}
	}
	for _, name := range slices.Sorted(mapsKeys(s.Sysctls)) {
		context.Sysctls = append(context.Sysctls, kube.Sysctl{Name: name, Value: s.Sysctls[name]})
	}
	for _, group := range s.GroupAdd {
		if id, ok := kube.Number(group); ok {
			context.SupplementalGroups = append(context.SupplementalGroups, id)
		} else {
			w.noteOn(s.Name, "group_add %s is a name, but Kubernetes needs a number", group)
		}
	}
	if len(context.Sysctls) > 0 || len(context.SupplementalGroups) > 0 {
		p.spec.SecurityContext = context
	}
}

// podNames configures how a pod resolves names.
func (w *writer) podNames(p *pod, s types.ServiceConfig) {
	if s.Hostname != "" && p.spec.Hostname == "" {
		p.spec.Hostname = kube.Label(s.Hostname)
	}
	for _, host := range slices.Sorted(mapsKeys(s.ExtraHosts)) {
		for _, address := range s.ExtraHosts[host] {
			if address == "host-gateway" {
				w.noteOn(s.Name, "extra_hosts %s: a cluster has no such host", host)
				continue
			}
			p.spec.HostAliases = append(p.spec.HostAliases, kube.HostAlias{IP: address, Hostnames: []string{host}})
		}
	}
	var dns kube.PodDNSConfig
	dns.Nameservers = append(dns.Nameservers, s.DNS...)
	for _, domain := range s.DNSSearch {
		if domain != "." { // this removes the machine's search domains in Compose, but a cluster needs its own
			dns.Searches = append(dns.Searches, domain)
		}
	}
	for _, option := range s.DNSOpts {
		name, value, valued := strings.Cut(option, ":")
		o := kube.PodDNSConfigOption{Name: name}
		if valued {
			o.Value = &value
		}
		dns.Options = append(dns.Options, o)
	}
	if len(dns.Nameservers)+len(dns.Searches)+len(dns.Options) > 0 && p.spec.DNSConfig == nil {
		p.spec.DNSConfig = &dns
	}
}
