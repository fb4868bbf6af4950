package compose

import (
	"fmt"
	"maps"
	"net/netip"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/lib/paths"
)

// confining checks a loaded project for what an untrusted lab may not do, and for unsupported values of supported keys.
type confining struct {
	*loading
	project  *types.Project
	problems diag.Problems
	trustful bool // trusting the lab would remove a problem
}

// beyond adds a problem for something that reaches beyond the lab, unless the lab is trusted.
func (c *confining) beyond(places []string, format string, args ...any) {
	if c.options.Trust {
		return
	}
	c.trustful = true
	c.problems = append(c.problems, c.walker.at(places...).untrusted(places[len(places)-1], format, args...))
}

// refuse adds a problem, even if the lab is trusted.
func (c *confining) refuse(places []string, format string, args ...any) {
	c.problems = append(c.problems, c.walker.at(places...).problem(places[len(places)-1], format, args...))
}

// warn adds a warning about a value without effect.
func (c *confining) warn(places []string, format string, args ...any) {
	c.walker.warn(c.walker.at(places...), places[len(places)-1], format, args...)
}

func (c *confining) next() string {
	if c.trustful {
		return "change the file, or add --trust if you trust the lab's author with this machine"
	}
	return "docs/compose-support.md lists the keys that are not supported"
}

func (c *confining) all() {
	for _, name := range c.project.ServiceNames() {
		service := c.project.Services[name]
		c.service(&service)
		c.project.Services[name] = service
	}
	for _, name := range slices.Sorted(maps.Keys(c.project.Networks)) {
		c.network("networks."+name, c.project.Networks[name])
	}
	for _, name := range slices.Sorted(maps.Keys(c.project.Volumes)) {
		c.volume("volumes."+name, c.project.Volumes[name])
	}
	for kind, files := range map[string]map[string]types.FileObjectConfig{"configs": fileObjects(c.project.Configs), "secrets": fileObjects(c.project.Secrets)} {
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if file := files[name].File; file != "" {
				c.path([]string{kind + "." + name + ".file"}, "the file", file)
			}
		}
	}
}

func fileObjects[T types.ConfigObjConfig | types.SecretConfig](objects map[string]T) map[string]types.FileObjectConfig {
	files := map[string]types.FileObjectConfig{}
	for name, object := range objects {
		files[name] = types.FileObjectConfig(object)
	}
	return files
}

// path adds a problem for a path outside the folder.
func (c *confining) path(places []string, what, path string) {
	if c.folder.fsys == nil && c.options.Trust {
		return
	}
	if c.folder.contains(path) {
		return
	}
	shown := path
	if relative, err := filepath.Rel(c.folder.dir, path); err == nil && len(relative) < len(path) {
		shown = filepath.ToSlash(relative)
	}
	if c.folder.fsys != nil {
		c.refuse(places, "%s %s is not in the lab's folder, and a lab of the catalogue can use no other folder", what, shown)
		return
	}
	c.beyond(places, "%s %s is %s", what, shown, inFolder)
}

func (c *confining) service(s *types.ServiceConfig) {
	at := func(keys ...string) []string {
		paths := make([]string, len(keys))
		for i, key := range keys {
			paths[i] = "services." + s.Name + "." + key
		}
		return paths
	}
	if s.Privileged {
		c.beyond(at("privileged"), "privileged gives the container full control of the machine")
	}
	for _, capability := range s.CapAdd {
		c.beyond(at("cap_add="+capability, "cap_add"), "containers do not have the capability %s by default", capability)
	}
	for _, option := range s.SecurityOpt {
		if flag, value, _ := strings.Cut(strings.Replace(option, "=", ":", 1), ":"); flag != "no-new-privileges" || value == "false" {
			c.beyond(at("security_opt="+option, "security_opt"), "%s removes a protection of the machine", option)
		}
	}
	for _, device := range s.Devices {
		c.beyond(at("devices"), "%s is a device of the machine", device.Source)
	}
	if len(s.Gpus) > 0 {
		c.beyond(at("gpus"), "the GPUs belong to the machine")
	}
	if s.Deploy != nil && s.Deploy.Resources.Reservations != nil && len(s.Deploy.Resources.Reservations.Devices) > 0 {
		c.beyond(at("deploy.resources.reservations.devices"), "GPUs and other devices belong to the machine")
	}
	for _, from := range s.VolumesFrom {
		if strings.HasPrefix(from, types.ContainerPrefix) {
			c.beyond(at("volumes_from="+from, "volumes_from"), "%s mounts the volumes of a container outside the lab", from)
		}
	}
	for name, network := range s.Networks {
		if network != nil && len(network.DriverOpts) > 0 {
			c.beyond(at("networks."+name+".driver_opts"), "options of a network driver can change the machine's network")
		}
	}
	for _, rule := range s.DeviceCgroupRules {
		c.beyond(at("device_cgroup_rules="+rule, "device_cgroup_rules"), "%q gives access to devices of the machine", rule)
	}
	for key, mode := range map[string]string{"network_mode": s.NetworkMode, "pid": s.Pid, "ipc": s.Ipc, "uts": s.Uts,
		"userns_mode": s.UserNSMode, "cgroup": s.Cgroup} {
		c.namespace(at(key), key, mode)
	}
	if s.CgroupParent != "" {
		c.beyond(at("cgroup_parent"), "%s is a control group outside the lab", s.CgroupParent)
	}
	if s.Runtime != "" {
		c.beyond(at("runtime"), "%s is not the machine's default container runtime", s.Runtime)
	}
	if s.CPURTPeriod != 0 || s.CPURTRuntime != 0 {
		c.beyond(at("cpu_rt_runtime", "cpu_rt_period"), "realtime scheduling can starve the machine")
	}
	if s.OomKillDisable {
		c.beyond(at("oom_kill_disable"), "a container that is exempt from the out-of-memory killer can use up the machine's memory")
	}
	if s.OomScoreAdj < 0 {
		c.beyond(at("oom_score_adj"), "with a value below 0, the machine's other processes are killed first when memory runs out")
	}
	for _, file := range s.EnvFiles {
		c.hostFile(at("env_file="+file.Path, "env_file.path", "env_file"), "the env file", file.Path)
	}
	for _, file := range s.LabelFiles {
		c.hostFile(at("label_file="+file, "label_file"), "the label file", file)
	}
	c.build(at, s)
	c.mounts(at, s)
	c.ports(at, s)
	c.values(at, s)
}

// hostFile checks files that compose-go reads from disk.
func (c *confining) hostFile(places []string, what, path string) {
	if c.folder.fsys != nil {
		c.refuse(places, "%s cannot be used in a lab of the catalogue: write the values into compose.yaml", what)
		return
	}
	c.path(places, what, path)
	if !c.options.Trust && !c.folder.contains(path) {
		return
	}
	if _, err := c.variableFile(path); err != nil {
		c.refuse(places, "%s: %s", what, err)
	}
}

// machine is the name of the machine in links and as the target of faults.
const machine = "host"

// reserved refuses the names and labels that ddsctl uses for its own containers, after all labels are known. Otherwise
// a container with them would be taken for a helper.
func (c *confining) reserved() {
	check := func(at string, labels types.Labels) {
		for _, label := range slices.Sorted(maps.Keys(labels)) {
			if strings.HasPrefix(label, "ddsctl.") {
				c.refuse([]string{at + ".labels=" + label, at + ".labels", at}, "the label %s is reserved for ddsctl", label)
			}
		}
	}
	for _, name := range c.project.ServiceNames() {
		check("services."+name, c.project.Services[name].Labels)
		if strings.HasPrefix(name, "ddsctl-") {
			c.refuse([]string{"services." + name}, "service names that start with ddsctl- are reserved for ddsctl")
		}
	}
	if _, has := c.project.Services[machine]; has {
		c.warn([]string{"services." + machine}, "ddsctl uses the name %s for the machine: traffic and faults of this service cannot be distinguished from those of the machine; rename it", machine)
	}
	for _, name := range slices.Sorted(maps.Keys(c.project.Networks)) {
		check("networks."+name, c.project.Networks[name].Labels)
	}
	for _, name := range slices.Sorted(maps.Keys(c.project.Volumes)) {
		check("volumes."+name, c.project.Volumes[name].Labels)
	}
}

func (c *confining) namespace(places []string, key, mode string) {
	switch word, _, _ := strings.Cut(mode, ":"); {
	case word == "host":
		c.beyond(places, "%s: %s uses the machine's own namespace", key, mode)
	case word == "container":
		c.beyond(places, "%s: %s uses the namespace of a container outside the lab", key, mode)
	case key == "network_mode" && mode != "" && word != "none" && word != "service" && word != "bridge":
		c.beyond(places, "network_mode: %s is a network outside the lab", mode)
	case key == "ipc" && mode == "shareable", mode == "", mode == "private", word == "service", word == "none", word == "bridge":
	default:
		c.refuse(places, "%s: %s is not supported", key, mode)
	}
}

func (c *confining) build(at func(...string) []string, s *types.ServiceConfig) {
	if s.Build == nil {
		return
	}
	switch context := s.Build.Context; {
	case c.folder.fsys != nil:
		c.refuse(at("build"), "a lab of the catalogue can only use ddsctl's own images")
		return
	case remote(context) || strings.HasSuffix(context, ".git"):
		c.refuse(at("build.context", "build"), "%q is not on this machine; the build context must be a folder in the lab's folder", context)
	default:
		c.path(at("build.context", "build"), "the build context", context)
		if s.Build.Dockerfile != "" && s.Build.DockerfileInline == "" {
			c.path(at("build.dockerfile", "build"), "the Dockerfile", paths.Resolve(context, s.Build.Dockerfile))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.Build.AdditionalContexts)) {
		switch source, places := s.Build.AdditionalContexts[name], at("build.additional_contexts."+name, "build.additional_contexts="+name, "build.additional_contexts"); {
		case strings.HasPrefix(source, "docker-image://"), strings.HasPrefix(source, types.ServicePrefix):
		case strings.Contains(source, "://") || remote(source):
			c.refuse(places, "%q is not on this machine; an additional context must be a folder, an image (docker-image://NAME) or service:NAME", source)
		default:
			c.path(places, "the additional context", source)
		}
	}
	if len(s.Build.SSH) > 0 {
		c.beyond(at("build.ssh"), "the build could log in to other machines with your SSH keys")
	}
	for _, source := range s.Build.CacheFrom {
		if fields := strings.Split(source, ","); strings.Contains(source, "=") && !slices.Contains(fields, "type=registry") {
			c.warn(at("build.cache_from="+source, "build.cache_from"), "build.cache_from: %s has no effect: ddsctl reads only images and the engine's own cache", fields[0])
		}
	}
	if s.Build.Network == "host" {
		c.beyond(at("build.network"), "the build would use the machine's own network")
	}
}

// sockets are the sockets of container engines. Access to one of them gives full control of the machine.
var sockets = []string{"docker.sock", "podman.sock", "containerd.sock", "crio.sock", "docker.raw.sock"}

func (c *confining) mounts(at func(...string) []string, s *types.ServiceConfig) {
	for i := range s.Volumes {
		v := &s.Volumes[i]
		places := at("volumes.source="+v.Source, "volumes="+v.Target, "volumes.source", "volumes")
		if v.Type != types.VolumeTypeBind {
			places = at("volumes")
		}
		switch v.Type {
		case types.VolumeTypeBind:
			c.bind(places, v)
		case types.VolumeTypeVolume, types.VolumeTypeTmpfs, "":
		default:
			c.refuse(places, "the mount at %s: type %s is not supported; use volume, bind or tmpfs", v.Target, v.Type)
		}
	}
}

func (c *confining) bind(places []string, v *types.ServiceVolumeConfig) {
	switch {
	case c.folder.fsys != nil:
		c.refuse(places, "the mount at %s: the files of a catalogue lab are not on disk; use a config or a volume", v.Target)
		return
	case slices.Contains(sockets, filepath.Base(v.Source)):
		c.beyond(places, "%s is the engine's socket, which gives full control of the machine", v.Source)
		return
	}
	before := len(c.problems)
	c.path(places, "the mount at "+v.Target+" of", v.Source)
	if len(c.problems) == before && !c.options.Trust {
		// Mount exactly the path that was checked, with its symbolic links resolved.
		if real, err := filepath.EvalSymlinks(v.Source); err == nil {
			v.Source = real
		}
	}
	if len(c.problems) == before && isShellScript(v.Source, nil) {
		text, _ := c.folder.optional(v.Source) // it may be on the engine's machine
		c.checkLineEndings(c.walker.at(places...), places[len(places)-1], v.Source, text)
	}
}

func (c *confining) ports(at func(...string) []string, s *types.ServiceConfig) {
	for i := range s.Ports {
		p := &s.Ports[i]
		if p.HostIP == "" {
			p.HostIP = "127.0.0.1"
			if c.folder.fsys == nil {
				c.note("port %d of service %s is published on 127.0.0.1 only; write 0.0.0.0:... (with --trust) to allow access from other machines", p.Target, s.Name)
			}
			continue
		}
		address, err := netip.ParseAddr(strings.Trim(p.HostIP, "[]"))
		switch {
		case err != nil:
			c.refuse(at("ports.host_ip", "ports"), "%q is not an IP address", p.HostIP)
		case !address.IsLoopback():
			c.beyond(at("ports.host_ip", fmt.Sprintf("ports=%s:%s:%d", p.HostIP, p.Published, p.Target), "ports"),
				"port %d is published on %s, which other machines can reach", p.Target, p.HostIP)
		}
	}
}

// values refuses unsupported values of supported keys.
func (c *confining) values(at func(...string) []string, s *types.ServiceConfig) {
	if s.Deploy != nil {
		switch s.Deploy.Mode {
		case "", "replicated", "replicated-job":
		case "global", "global-job":
			c.warn(at("deploy.mode"), "deploy.mode: %s means %s: "+swarmOnly, s.Deploy.Mode, strings.Replace(s.Deploy.Mode, "global", "replicated", 1))
		default:
			c.refuse(at("deploy.mode"), "deploy.mode: %s is not supported; use replicated or replicated-job", s.Deploy.Mode)
		}
	}
	switch s.PullPolicy {
	case "", "missing", "if_not_present", "always", "never", "build":
	default: // the schema allows only daily, weekly and every_DURATION
		c.warn(at("pull_policy"), "pull_policy: %s means missing: images are not refreshed by age", s.PullPolicy)
	}
	for _, link := range s.ExternalLinks {
		c.beyond(at("external_links="+link, "external_links"), "%s is a container outside the lab", link)
	}
}

func (c *confining) network(at string, n types.NetworkConfig) {
	if n.External {
		c.beyond([]string{at + ".external"}, "the network %s does not belong to the lab", n.Name)
		return
	}
	if n.EnableIPv4 != nil && !*n.EnableIPv4 {
		c.refuse([]string{at + ".enable_ipv4"}, "enable_ipv4: false is not supported: ddsctl needs IPv4 to observe the network")
	}
	if n.Driver != "" && n.Driver != "bridge" {
		c.beyond([]string{at + ".driver"}, "the network driver %s reaches beyond the lab", n.Driver)
	}
	for _, option := range slices.Sorted(maps.Keys(n.DriverOpts)) {
		if option != "com.docker.network.driver.mtu" {
			c.beyond([]string{at + ".driver_opts." + option, at + ".driver_opts"}, "the network option %s changes the machine's network", option)
		}
	}
}

func (c *confining) volume(at string, v types.VolumeConfig) {
	if v.External {
		c.beyond([]string{at + ".external"}, "the volume %s does not belong to the lab", v.Name)
		return
	}
	if v.Driver != "" && v.Driver != "local" {
		c.beyond([]string{at + ".driver"}, "the volume driver %s stores data outside the lab", v.Driver)
	}
	if len(v.DriverOpts) > 0 && !memoryOnly(v.DriverOpts) {
		c.beyond([]string{at + ".driver_opts"}, "a volume with the device %q is a folder or disk of the machine", v.DriverOpts["device"])
	}
}

// memoryOnly reports whether the options of the local driver always create a file system in memory. The engine passes
// them to mount(2), where an option such as bind would have priority over the type.
func memoryOnly(options map[string]string) bool {
	if options["type"] != "tmpfs" {
		return false
	}
	for key, value := range options {
		switch key {
		case "type":
		case "device":
			if value != "tmpfs" && value != "none" {
				return false
			}
		case "o":
			for option := range strings.SplitSeq(value, ",") {
				switch name, _, _ := strings.Cut(option, "="); name {
				case "size", "nr_inodes", "uid", "gid", "mode", "noexec", "nosuid", "nodev", "ro", "rw", "":
				default:
					return false
				}
			}
		default:
			return false
		}
	}
	return true
}
