package plan

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Spec is what the user requested: a lab's project and everything that the project alone cannot express.
type Spec struct {
	// Lab is the lab's slug. Source is the folder it was read from, or "catalogue". If Lab is "", the project's name is
	// used.
	Lab, Source string
	Project     *types.Project
	// Contents contains the contents of configs, secrets and seccomp profiles, by ConfigKey, SecretKey and SeccompKey. Contents that are inline in
	// the project, or come from its environment, can be left out.
	Contents map[string][]byte
	// Probes contains the readiness conditions by service, in addition to the service's own healthcheck.
	Probes map[string][]ready.Probe
	// Options records the options with which the user started the lab. They are stored with the lab
	// (engine.LabelOptions), so that a later command can apply the same ones. They have no other effect.
	Options string
	// ImageIDs maps an image's name to its ID in the engine, so that a rebuilt image recreates its containers.
	ImageIDs map[string]string
	// ImageNames maps an image's name in the project to the name from which its containers are created, if that is
	// different. The name is not part of the configuration's hash; ImageIDs determine whether the image has changed.
	ImageNames map[string]string
	// Pods means that containers that share a namespace form a Pod, and can only be created together.
	Pods bool
	// Secrets returns the filter for what errors quote from the containers. If it is nil, they quote nothing.
	Secrets func() *redact.Filter
}

// Filter returns the result of Secrets, or nil.
func (s Spec) Filter() *redact.Filter {
	if s.Secrets == nil {
		return nil
	}
	return s.Secrets()
}

// ConfigKey returns the key of a config in Spec.Contents.
func ConfigKey(name string) string { return "configs/" + name }

// SecretKey returns the key of a secret in Spec.Contents.
func SecretKey(name string) string { return "secrets/" + name }

// Desired is what must exist, with all names resolved. Its slices are sorted by name.
type Desired struct {
	Project, Lab string
	Networks     []Network
	Volumes      []Volume
	Services     []Service
	Pods         bool // see Spec
}

// Network is a network that must exist. If it is External, ddsctl does not create it.
type Network struct {
	engine.NetworkSpec
	Key, Hash string
	External  bool
}

// Volume is a volume that must exist. If it is External, ddsctl does not create it.
type Volume struct {
	engine.VolumeSpec
	Key, Hash string
	External  bool
}

// Dependency is one entry of depends_on.
type Dependency struct {
	Service   string
	Condition string // one of the service_... conditions of the Compose specification
	Restart   bool
}

// Share is a namespace that a service takes from another one: network, pid or ipc.
type Share struct{ Namespace, Service string }

// Service is a service with its number of containers.
type Service struct {
	Name      string
	Hash      string
	Scale     int
	DependsOn []Dependency
	Shares    []Share
	Probes    []ready.Probe
	// OneShot services are finished when they exit with 0: they are jobs, or another service waits for their
	// completion.
	OneShot bool
	// Ends reports whether an exit with code 0 is the service's expected end and not a failure. This is the case if it
	// is one-shot, or if its restart policy is explicitly "no" or on-failure and it has no readiness condition.
	Ends bool
	// Optional services may fail: they are helpers, or all services that depend on them set `required: false`.
	Optional bool
	// Helper services belong to ddsctl (engine.LabelHelper). No other service waits for them.
	Helper bool
	// Restarts reports whether the engine restarts the container automatically, so that an exit is not final.
	Restarts bool

	template  engine.ContainerSpec
	volumesOf []string // services whose volumes it also mounts
	keepsData bool     // its anonymous volumes outlive its containers
	renews    bool     // its new containers get new anonymous volumes
}

// Container returns the specification of the service's container with the given number. Shared namespaces are written
// as `service:NAME`; the caller that creates the container replaces this with the provider's ID.
func (s Service) Container(number int) engine.ContainerSpec {
	c := s.template
	c.Number = number
	c.Name = s.containerName(number)
	c.Labels = maps.Clone(s.template.Labels)
	c.Labels[engine.LabelNumber] = strconv.Itoa(number)
	c.Networks = slices.Clone(s.template.Networks)

	names := []string{c.Name}
	if original := extension.OriginalProject(c.Service); original != "" {
		names = append(names, containerName(original, c.Service, number))
	}
	for i := range c.Networks {
		c.Networks[i].Aliases = aliases(s.Name, names, s.template.Service.Networks[s.networkKey(i)])
	}
	return c
}

func (s Service) containerName(number int) string {
	return containerName(s.template.Project, s.template.Service, number)
}

func containerName(project string, config types.ServiceConfig, number int) string {
	return cmp.Or(config.ContainerName, fmt.Sprintf("%s-%s-%d", project, config.Name, number))
}

func (s Service) networkKey(i int) string { return s.template.Service.NetworksByPriority()[i] }

func aliases(service string, container []string, config *types.ServiceNetworkConfig) []string {
	var names []string
	if config.ServiceNameAliasEnabled() {
		names = append(names, service)
	}
	names = append(names, container...)
	if config != nil {
		names = append(names, config.Aliases...)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// Want returns what must exist for a specification. It is pure: the same Spec always gives the same Desired.
func Want(spec Spec) (Desired, error) {
	p := spec.Project
	if p == nil || p.Name == "" {
		return Desired{}, errors.New("a project needs a name")
	}
	w := wanter{spec: spec, desired: Desired{Project: p.Name, Lab: cmp.Or(spec.Lab, p.Name), Pods: spec.Pods}}
	w.networks()
	w.volumes()
	for _, name := range p.ServiceNames() {
		service, err := w.service(name)
		if err != nil {
			return Desired{}, fmt.Errorf("service %q: %w", name, err)
		}
		w.desired.Services = append(w.desired.Services, service)
	}
	w.dropUnused()
	if err := w.relate(); err != nil {
		return Desired{}, err
	}
	return w.desired, nil
}

type wanter struct {
	spec    Spec
	desired Desired
	used    map[string]bool // names of networks and volumes, as "network NAME"
}

func (w *wanter) networks() {
	for _, key := range w.spec.Project.NetworkNames() {
		config := w.spec.Project.Networks[key]
		n := Network{Key: key, External: bool(config.External),
			Name:   cmp.Or(config.Name, w.desired.Project+"_"+key),
			Config: config}
		n.Hash = networkHash(n.Name, config)
		n.Labels = w.labels(config.Labels, config.CustomLabels, map[string]string{
			engine.LabelNetwork: key, engine.LabelConfigHash: n.Hash,
		})
		w.desired.Networks = append(w.desired.Networks, n)
	}
	slices.SortFunc(w.desired.Networks, func(a, b Network) int { return cmp.Compare(a.Name, b.Name) })
}

// labelVolumeHash stores the configuration's hash of a volume. It is not engine.LabelConfigHash, which older volumes have,
// because Docker Compose offers to delete volumes that have another hash there than its own.
const labelVolumeHash = "ddsctl.config-hash"

func (w *wanter) volumes() {
	for _, key := range w.spec.Project.VolumeNames() {
		config := w.spec.Project.Volumes[key]
		v := Volume{Key: key, External: bool(config.External),
			Name:   cmp.Or(config.Name, w.desired.Project+"_"+key),
			Config: config}
		v.Hash = volumeHash(v.Name, config)
		v.Labels = w.labels(config.Labels, config.CustomLabels, map[string]string{
			engine.LabelVolume: key, labelVolumeHash: v.Hash,
		})
		w.desired.Volumes = append(w.desired.Volumes, v)
	}
	slices.SortFunc(w.desired.Volumes, func(a, b Volume) int { return cmp.Compare(a.Name, b.Name) })
}

// labels returns the user's labels together with those that identify the owner of the object. The latter cannot be
// overridden.
func (w *wanter) labels(own, custom types.Labels, more map[string]string) map[string]string {
	labels := map[string]string{}
	maps.Copy(labels, own)
	maps.Copy(labels, custom)
	maps.Copy(labels, more)
	labels[engine.LabelProject] = w.desired.Project
	labels[engine.LabelVersion] = version
	labels[engine.LabelLab] = w.desired.Lab
	if w.spec.Source != "" {
		labels[engine.LabelSource] = w.spec.Source
	}
	if w.spec.Options != "" {
		labels[engine.LabelOptions] = w.spec.Options
	}
	return labels
}

// version is written to the label in which Docker Compose stores its own version.
const version = "ddsctl"

func (w *wanter) service(name string) (Service, error) {
	config := w.spec.Project.Services[name]
	config.Name = name
	s := Service{Name: name, Scale: config.GetScale(), Restarts: restarts(config), Helper: config.Labels[engine.LabelHelper] != ""}
	if err := CheckReplicas(config, s.Scale, true); err != nil { // an export has no engine yet, so Make checks the rest
		return s, err
	}
	s.Probes = slices.Clone(w.spec.Probes[name])
	for _, probe := range s.Probes {
		if err := probe.Validate(); err != nil {
			return s, err
		}
	}
	if probe, ok := ready.FromHealthcheck(config.HealthCheck); ok {
		s.Probes = append(s.Probes, probe)
	}
	if config.Deploy != nil && strings.HasSuffix(config.Deploy.Mode, "-job") {
		s.OneShot = true
	}
	policy := restartPolicy(config)
	s.Ends = s.OneShot || len(s.Probes) == 0 && (policy == types.RestartPolicyNo || policy == types.RestartPolicyOnFailure)
	s.Shares = shares(config)
	s.volumesOf = volumesOf(config)
	s.DependsOn = dependencies(config, s.Shares)

	c := engine.ContainerSpec{Project: w.desired.Project, NetworkMode: config.NetworkMode, PidMode: config.Pid, VolumesFrom: w.volumesFrom(config)}
	var err error
	if config.SecurityOpt, err = w.securityOptions(config.SecurityOpt); err != nil {
		return s, err
	}
	if c.Mounts, err = w.mounts(config); err != nil {
		return s, err
	}
	if c.Files, err = w.files(config); err != nil {
		return s, err
	}
	c.Files = slices.DeleteFunc(c.Files, func(f engine.File) bool { // as with Docker Compose, the mount wins
		return slices.ContainsFunc(c.Mounts, func(m engine.Mount) bool { return path.Clean(m.Target) == f.Path })
	})
	networkHashes, err := w.attach(&c, config)
	if err != nil {
		return s, err
	}
	s.Hash, err = serviceHash(config, c, w.spec.ImageIDs[config.Image], networkHashes)
	if err != nil {
		return s, err
	}
	c.Service = config
	c.Service.Image = cmp.Or(w.spec.ImageNames[config.Image], config.Image)
	c.Labels = w.labels(config.Labels, config.CustomLabels, map[string]string{
		engine.LabelService:     name,
		engine.LabelOneOff:      "False",
		engine.LabelConfigHash:  s.Hash,
		engine.LabelConfigFiles: strings.Join(w.spec.Project.ComposeFiles, ","),
		engine.LabelWorkingDir:  w.spec.Project.WorkingDir,
		engine.LabelDependsOn:   dependsOnLabel(s.DependsOn),
	})
	if grace := graceLabel(config, c.Mounts, w.externalVolumes()); grace != "" {
		c.Labels[labelGrace] = grace
	}
	disposable := userdata.DisposableProject(w.spec.Project) ||
		userdata.DisposableContainer(engine.Container{Labels: c.Labels})
	s.keepsData = !disposable && !w.spec.Pods
	s.renews = userdata.Renews(w.spec.Project)
	s.template = c
	return s, nil
}

// attach connects the container to the service's networks and returns these networks.
func (w *wanter) attach(c *engine.ContainerSpec, config types.ServiceConfig) (map[string]string, error) {
	hashes := map[string]string{}
	if config.NetworkMode != "" {
		return hashes, nil
	}
	for _, key := range config.NetworksByPriority() {
		i := slices.IndexFunc(w.desired.Networks, func(n Network) bool { return n.Key == key })
		if i < 0 {
			return nil, fmt.Errorf("network %q is not in the project", key)
		}
		network := w.desired.Networks[i]
		attachment := engine.Attachment{Network: network.Name, Links: links(config)}
		if own := config.Networks[key]; own != nil {
			attachment.IPv4Address, attachment.IPv6Address, attachment.LinkLocalIPs = own.Ipv4Address, own.Ipv6Address, own.LinkLocalIPs
			attachment.MACAddress, attachment.Interface = own.MacAddress, own.InterfaceName
			attachment.GatewayPriority, attachment.DriverOpts = own.GatewayPriority, own.DriverOpts
		}
		if len(c.Networks) == 0 && config.MacAddress != "" {
			if attachment.MACAddress != "" && attachment.MACAddress != config.MacAddress {
				return nil, fmt.Errorf("mac_address is %s, but %s in the network %s", config.MacAddress, attachment.MACAddress, key)
			}
			attachment.MACAddress = config.MacAddress
		}
		c.Networks = append(c.Networks, attachment)
		hashes[network.Name] = network.Hash
		w.use(engine.KindNetwork, network.Name)
	}
	return hashes, nil
}

// links returns the names that a service gives to others with `links` and `external_links`. Without a name of its own, a
// link adds nothing, because services reach each other by name anyway.
func links(config types.ServiceConfig) []string {
	var names []string
	for _, link := range slices.Concat(config.Links, config.ExternalLinks) {
		if name, alias, ok := strings.Cut(link, ":"); ok && name != alias {
			names = append(names, link)
		}
	}
	return names
}

func (w *wanter) use(kind, name string) {
	if w.used == nil {
		w.used = map[string]bool{}
	}
	w.used[kind+" "+name] = true
}

// dropUnused removes networks and volumes that no service uses, as Docker Compose does.
func (w *wanter) dropUnused() {
	w.desired.Networks = slices.DeleteFunc(w.desired.Networks, func(n Network) bool { return !w.used[engine.KindNetwork+" "+n.Name] })
	w.desired.Volumes = slices.DeleteFunc(w.desired.Volumes, func(v Volume) bool { return !w.used[engine.KindVolume+" "+v.Name] })
}

func (w *wanter) externalVolumes() map[string]bool {
	external := map[string]bool{}
	for _, v := range w.desired.Volumes {
		if v.External {
			external[v.Name] = true
		}
	}
	return external
}

func restarts(config types.ServiceConfig) bool {
	policy := restartPolicy(config)
	return policy != "" && policy != types.RestartPolicyNo
}

// restartPolicy returns when the engine restarts the service, in the words of `restart` and without a number of
// attempts. `deploy.restart_policy` has priority. "" means that no policy is set.
func restartPolicy(config types.ServiceConfig) string {
	if config.Deploy == nil || config.Deploy.RestartPolicy == nil {
		policy, _, _ := strings.Cut(config.Restart, ":")
		return policy
	}
	switch condition := config.Deploy.RestartPolicy.Condition; condition {
	case "none":
		return types.RestartPolicyNo
	case "any":
		return types.RestartPolicyAlways
	default:
		return condition
	}
}
