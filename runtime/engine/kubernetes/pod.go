package kubernetes

import (
	"cmp"
	"fmt"
	"math"
	"path"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// made contains the objects for one container: a Pod, and the objects that it needs, by path.
type made struct {
	pod  kube.Pod
	rest []placed
	// names contains Services that other containers may share.
	names []placed
}

// placed is an object with its path.
type placed struct {
	path   string
	object any
}

// translate converts a container into Kubernetes objects. Except for the new container's key, the result depends only
// on the arguments.
func translate(namespace, registry, key string, spec engine.ContainerSpec) made {
	s := spec.Service
	m := meta(spec.Project, spec.Name, spec.Labels)
	m.Labels[labelPod], m.Labels[labelName] = m.Name, short(s.Name)
	m.Annotations[noteID] = key
	no := false
	security, _ := kube.Security(s)
	image := imageName(registry, s.Image)
	container := kube.Container{Name: short(cmp.Or(s.Name, "container")),
		Image: image, ImagePullPolicy: kube.PullPolicy(image, s.PullPolicy),
		Command: kube.Literals(s.Entrypoint), Args: kube.Literals(s.Command), Env: kube.Environment(s.Environment), WorkingDir: s.WorkingDir,
		Stdin: s.StdinOpen, TTY: s.Tty, Resources: resources(s), SecurityContext: security, ReadinessProbe: readiness(s.HealthCheck)}
	pod := kube.PodSpec{AutomountServiceAccountToken: &no, EnableServiceLinks: &no, RestartPolicy: restartPolicy(s),
		SchedulingGates: []kube.PodSchedulingGate{{Name: gate}}}
	if s.Hostname != "" {
		pod.Hostname = kube.Label(s.Hostname)
	}
	if strings.HasPrefix(spec.PidMode, "container:") {
		pod.ShareProcessNamespace = new(true)
	}
	if s.StopGracePeriod != nil {
		seconds := seconds(time.Duration(*s.StopGracePeriod))
		pod.TerminationGracePeriodSeconds = &seconds
	}
	for host, addresses := range s.ExtraHosts {
		for _, address := range addresses {
			pod.HostAliases = append(pod.HostAliases, kube.HostAlias{IP: address, Hostnames: []string{host}})
		}
	}
	out := made{}
	var networks []string
	for _, n := range spec.Networks {
		networks = append(networks, n.Network)
		m.Labels[inNetwork+short(n.Network)] = yes
		for _, alias := range n.Aliases {
			if host, domain, dotted := strings.Cut(alias, "."); dotted && alias != spec.Name {
				pod.Hostname, pod.Subdomain, alias = host, domain, domain
			}
			if m.Labels[called+short(alias)] == "" {
				m.Labels[called+short(alias)] = yes
				out.names = append(out.names, placed{core(namespace, "services", short(alias)), named(spec.Project, alias)})
			}
		}
	}
	if networks != nil {
		m.Annotations[noteNetworks] = encode(networks)
	}
	mounts(&pod, &container, spec.Mounts)
	out.rest = append(contents(namespace, m, &pod, &container, spec), published(namespace, m, spec)...)
	paths := make([]string, len(out.rest))
	for i, p := range out.rest {
		paths[i] = p.path
	}
	m.Annotations[noteMade] = encode(paths)
	pod.Containers = []kube.Container{container}
	out.pod = kube.Pod{APIVersion: "v1", Kind: "Pod", ObjectMeta: m, Spec: pod}
	switch {
	case isWire(spec):
		makeWire(&out.pod, spec.Labels[engine.LabelMachine])
	case spec.KeepsAddress, len(hostsOf(spec)) > 0:
		makeLasting(&out.pod)
	}
	return out
}

func imageName(registry, ref string) string {
	if images.IsOwn(ref) && registry != "" {
		return registry + "/" + ref[strings.Index(ref, images.Prefix):]
	}
	return ref
}

// defaultCPURequest is the request of containers without a request of their own. Because it is a request and not a limit, limits
// can be changed while the Pod is running.
const defaultCPURequest = 0.005

func resources(s types.ServiceConfig) kube.ResourceRequirements {
	r := kube.Resources(s)
	if r.Requests == nil {
		r.Requests = kube.ResourceList{}
	}
	r.Requests[kube.ResourceCPU] = kube.Processors(defaultCPURequest)
	return r
}

func restartPolicy(s types.ServiceConfig) string {
	word, _, _ := strings.Cut(s.Restart, ":")
	if word == "" && s.Deploy != nil && s.Deploy.RestartPolicy != nil {
		word = cmp.Or(s.Deploy.RestartPolicy.Condition, "any")
	}
	switch word {
	case "always", "unless-stopped", "any":
		return kube.RestartPolicyAlways
	case "on-failure":
		return kube.RestartPolicyOnFailure
	}
	return kube.RestartPolicyNever
}

// seconds returns whole seconds, at least one.
func seconds(d time.Duration) int64 { return int64(max(1, math.Ceil(d.Seconds()))) }

// readiness converts a healthcheck into a readiness probe, which only determines the reported health of the container.
func readiness(h *types.HealthCheckConfig) *kube.Probe {
	if h == nil || h.Disable || len(h.Test) < 2 {
		return nil
	}
	p := &kube.Probe{Exec: &kube.ExecAction{Command: kube.Literals(h.Test[1:])}}
	if h.Test[0] == "CMD-SHELL" {
		p.Exec.Command = append([]string{"/bin/sh", "-c"}, p.Exec.Command...)
	}
	if h.Interval != nil {
		p.PeriodSeconds = int32(seconds(time.Duration(*h.Interval)))
	}
	if h.Timeout != nil {
		p.TimeoutSeconds = int32(seconds(time.Duration(*h.Timeout)))
	}
	if h.Retries != nil {
		p.FailureThreshold = int32(min(*h.Retries, math.MaxInt32))
	}
	return p
}

// named returns a Service that resolves a name to the addresses of its Pods. Without Pods, the name does not resolve.
// The Service is deleted with the namespace.
func named(project, alias string) kube.Service {
	return kube.Service{APIVersion: "v1", Kind: "Service", ObjectMeta: meta(project, alias, nil),
		Spec: kube.ServiceSpec{ClusterIP: kube.ClusterIPNone, PublishNotReadyAddresses: true, Selector: map[string]string{called + short(alias): yes}}}
}

func mounts(pod *kube.PodSpec, container *kube.Container, list []engine.Mount) {
	for i, m := range list {
		volume := kube.Volume{Name: "volume-" + strconv.Itoa(i)}
		switch m.Kind {
		case engine.MountVolume:
			if m.Source == "" { // an anonymous one
				volume.EmptyDir = &kube.EmptyDirVolumeSource{}
			} else {
				volume.PersistentVolumeClaim = &kube.PersistentVolumeClaimVolumeSource{ClaimName: short(m.Source)}
			}
		case engine.MountTmpfs:
			volume.EmptyDir = &kube.EmptyDirVolumeSource{Medium: kube.StorageMediumMemory}
			if m.SizeBytes > 0 {
				size := kube.Bytes(m.SizeBytes)
				volume.EmptyDir.SizeLimit = &size
			}
		}
		pod.Volumes = append(pod.Volumes, volume)
		container.VolumeMounts = append(container.VolumeMounts, kube.VolumeMount{Name: volume.Name, MountPath: m.Target, ReadOnly: m.ReadOnly})
	}
}

// contents stores a container's files in a ConfigMap, and its secrets in a Secret. Their owner is always root. Files
// that should have another owner are therefore readable by every user in the container.
func contents(namespace string, m kube.ObjectMeta, pod *kube.PodSpec, container *kube.Container, spec engine.ContainerSpec) []placed {
	own := kube.ObjectMeta{Name: m.Name, Labels: belongingTo(m)}
	config := kube.ConfigMap{APIVersion: "v1", Kind: "ConfigMap", ObjectMeta: own, Data: map[string]string{},
		BinaryData: map[string][]byte{}}
	secret := kube.Secret{APIVersion: "v1", Kind: "Secret", ObjectMeta: own, Data: map[string][]byte{},
		Type: kube.SecretTypeOpaque}
	var configs, secrets []kube.KeyToPath
	for i, f := range spec.Files {
		mode := int32(f.Mode & 0o777)
		if f.UID != 0 || f.GID != 0 {
			mode |= 0o444
		}
		item := kube.KeyToPath{Key: "file-" + strconv.Itoa(i), Path: strconv.Itoa(i), Mode: &mode}
		volume := "configs"
		switch {
		case isSecret(spec.Service, f.Path):
			volume = "secrets"
			secret.Data[item.Key], secrets = f.Content, append(secrets, item)
		case utf8.Valid(f.Content):
			config.Data[item.Key], configs = string(f.Content), append(configs, item)
		default:
			config.BinaryData[item.Key], configs = f.Content, append(configs, item)
		}
		container.VolumeMounts = append(container.VolumeMounts, kube.VolumeMount{Name: volume, MountPath: f.Path, SubPath: item.Path, ReadOnly: true})
	}
	var list []placed
	if configs != nil {
		list = append(list, placed{core(namespace, "configmaps", m.Name), config})
		pod.Volumes = append(pod.Volumes, kube.Volume{Name: "configs",
			ConfigMap: &kube.ConfigMapVolumeSource{Name: m.Name, Items: configs}})
	}
	if secrets != nil {
		list = append(list, placed{core(namespace, "secrets", m.Name), secret})
		pod.Volumes = append(pod.Volumes, kube.Volume{Name: "secrets",
			Secret: &kube.SecretVolumeSource{SecretName: m.Name, Items: secrets}})
	}
	return list
}

// belongingTo returns the labels of an object that is created for a Pod.
func belongingTo(pod kube.ObjectMeta) map[string]string {
	return map[string]string{labelManaged: manager, labelPart: pod.Labels[labelPart], labelPod: pod.Name}
}

// isSecret reports whether a file is one of the service's secrets.
func isSecret(s types.ServiceConfig, file string) bool {
	for _, ref := range s.Secrets {
		target := cmp.Or(ref.Target, ref.Source)
		if !path.IsAbs(target) {
			target = path.Join("/run/secrets", target)
		}
		if target == file {
			return true
		}
	}
	return false
}

// open returns the ports that a container publishes on all addresses. The others are forwarded.
func open(s types.ServiceConfig) []types.ServicePortConfig {
	var list []types.ServicePortConfig
	for _, p := range s.Ports {
		if kube.AllAddresses(p.HostIP) {
			list = append(list, p)
		}
	}
	return list
}

// published publishes a container's ports on every node, with port numbers chosen by the cluster, and allows everyone
// to connect to them.
func published(namespace string, m kube.ObjectMeta, spec engine.ContainerSpec) []placed {
	ports := open(spec.Service)
	if len(ports) == 0 {
		return nil
	}
	own := kube.ObjectMeta{Name: short(m.Name + "-published"), Labels: belongingTo(m)}
	self := map[string]string{labelPod: m.Name}
	for _, host := range hostsOf(spec) {
		self[labelPod] = host.name
	}
	service := kube.Service{APIVersion: "v1", Kind: "Service", ObjectMeta: own,
		Spec: kube.ServiceSpec{Type: kube.ServiceTypeNodePort, Selector: self}}
	policy := kube.NetworkPolicy{APIVersion: "networking.k8s.io/v1", Kind: "NetworkPolicy", ObjectMeta: own,
		Spec: kube.NetworkPolicySpec{PodSelector: kube.LabelSelector{MatchLabels: self, MatchExpressions: []kube.LabelRequirement{{Key: labelCut, Operator: kube.OperatorDoesNotExist}}},
			PolicyTypes: []string{kube.PolicyTypeIngress}, Ingress: []kube.NetworkPolicyIngressRule{{}}}}
	for _, p := range ports {
		protocol, number := kube.Protocol(strings.ToUpper(cmp.Or(p.Protocol, "tcp"))), int32(p.Target)
		service.Spec.Ports = append(service.Spec.Ports, kube.ServicePort{Name: strings.ToLower(fmt.Sprintf("%s-%d", protocol, number)), Protocol: protocol, Port: number, TargetPort: number})
		policy.Spec.Ingress[0].Ports = append(policy.Spec.Ingress[0].Ports, kube.NetworkPolicyPort{Protocol: &protocol, Port: &number})
	}
	return []placed{{core(namespace, "services", own.Name), service}, {policies(namespace, own.Name), policy}}
}
