package docker

import (
	"fmt"
	"net/netip"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/network"
	"github.com/moby/moby/client"
	ocispec "github.com/opencontainers/image-spec/specs-go/v1"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// createOptions translates a container into the request that creates it. The second result are the networks to connect afterwards: before
// API 1.44, the request can have only one.
func createOptions(spec engine.ContainerSpec) (client.ContainerCreateOptions, []engine.Attachment, error) {
	s := spec.Service
	config := &container.Config{
		Image: s.Image, Hostname: s.Hostname, Domainname: s.DomainName, User: s.User, WorkingDir: s.WorkingDir,
		Tty: s.Tty, OpenStdin: s.StdinOpen, StopSignal: s.StopSignal, Labels: withBorrowed(spec),
		Cmd: s.Command, Entrypoint: s.Entrypoint, Env: environment(s.Environment), Healthcheck: healthcheck(s.HealthCheck),
	}
	if s.StopGracePeriod != nil {
		seconds := int(time.Duration(*s.StopGracePeriod).Round(time.Second).Seconds())
		config.StopTimeout = &seconds
	}
	host := &container.HostConfig{
		NetworkMode: container.NetworkMode(spec.NetworkMode), PidMode: container.PidMode(spec.PidMode),
		IpcMode: container.IpcMode(s.Ipc), UTSMode: container.UTSMode(s.Uts), UsernsMode: container.UsernsMode(s.UserNSMode),
		CgroupnsMode: container.CgroupnsMode(s.Cgroup), Annotations: s.Annotations,
		CapAdd: s.CapAdd, CapDrop: s.CapDrop, SecurityOpt: s.SecurityOpt, Privileged: s.Privileged, ReadonlyRootfs: s.ReadOnly,
		ExtraHosts: s.ExtraHosts.AsList(":"), GroupAdd: s.GroupAdd,
		OomScoreAdj: int(s.OomScoreAdj), ShmSize: int64(s.ShmSize), Sysctls: s.Sysctls, Runtime: s.Runtime, Init: s.Init,
		StorageOpt: s.StorageOpt, VolumeDriver: s.VolumeDriver, VolumesFrom: spec.VolumesFrom, Resources: resources(s),
		Tmpfs: tmpfs(s), Umask: s.Umask,
	}
	host.DNSOptions, host.DNSSearch = resolverOf(spec)
	if i := slices.Index(host.SecurityOpt, "systempaths=unconfined"); i >= 0 { // an option of Docker's client
		host.SecurityOpt = slices.Delete(slices.Clone(host.SecurityOpt), i, i+1)
		host.MaskedPaths, host.ReadonlyPaths = []string{}, []string{}
	}
	var err error
	if host.DNS, err = dns(s.DNS); err != nil {
		return client.ContainerCreateOptions{}, nil, err
	}
	if host.RestartPolicy, err = restartPolicy(s); err != nil {
		return client.ContainerCreateOptions{}, nil, err
	}
	if extension.Has(s, extension.Supervised) {
		moveRestartPolicy(config, host)
	}
	if config.ExposedPorts, host.PortBindings, err = ports(s); err != nil {
		return client.ContainerCreateOptions{}, nil, err
	}
	host.LogConfig = logConfig(spec)
	host.Mounts, host.Binds = mounts(spec)
	for _, dir := range fileFolders(spec) {
		delete(host.Tmpfs, dir) // a volume takes its place
	}
	networking, rest, err := networking(spec, host)
	if err != nil {
		return client.ContainerCreateOptions{}, nil, err
	}
	options := client.ContainerCreateOptions{Name: spec.Name, Config: config, HostConfig: host, NetworkingConfig: networking}
	if s.Platform != "" {
		options.Platform = platform(s.Platform)
	}
	return options, rest, nil
}

// environment returns NAME=VALUE pairs, sorted so that the same project gives the same container. Like Compose, it omits a variable that had no
// value when the project was loaded.
func environment(env types.MappingWithEquals) []string {
	var list []string
	for name, value := range env {
		if value != nil {
			list = append(list, name+"="+*value)
		}
	}
	slices.Sort(list)
	return list
}

func healthcheck(h *types.HealthCheckConfig) *container.HealthConfig {
	if h == nil {
		return nil
	}
	if h.Disable {
		return &container.HealthConfig{Test: []string{"NONE"}}
	}
	duration := func(d *types.Duration) time.Duration {
		if d == nil {
			return 0
		}
		return time.Duration(*d)
	}
	check := &container.HealthConfig{Test: h.Test, Interval: duration(h.Interval), Timeout: duration(h.Timeout), StartPeriod: duration(h.StartPeriod),
		StartInterval: duration(h.StartInterval)}
	if h.Retries != nil {
		check.Retries = int(*h.Retries)
	}
	return check
}

func dns(list []string) ([]netip.Addr, error) {
	var addrs []netip.Addr
	for _, text := range list {
		addr, err := netip.ParseAddr(text)
		if err != nil {
			return nil, fmt.Errorf("dns server %q is not an IP address: %w", text, err)
		}
		addrs = append(addrs, addr)
	}
	return addrs, nil
}

// restartPolicy returns the policy of `deploy.restart_policy`, or that of `restart` if the former is not set. Without a
// condition, the engine does not restart the container, as with Docker Compose.
func restartPolicy(s types.ServiceConfig) (container.RestartPolicy, error) {
	if s.Deploy != nil && s.Deploy.RestartPolicy != nil {
		p := s.Deploy.RestartPolicy
		policy := container.RestartPolicy{Name: restartMode(p.Condition)}
		if p.MaxAttempts != nil && policy.Name == container.RestartPolicyOnFailure {
			policy.MaximumRetryCount = int(*p.MaxAttempts)
		}
		return policy, nil
	}
	if s.Restart == "" {
		return container.RestartPolicy{}, nil
	}
	name, retries, limited := strings.Cut(s.Restart, ":")
	policy := container.RestartPolicy{Name: restartMode(name)}
	if limited {
		n, err := strconv.Atoi(retries)
		if err != nil {
			return policy, fmt.Errorf("restart policy %q: the part after the colon is a number of tries", s.Restart)
		}
		policy.MaximumRetryCount = n
	}
	return policy, nil
}

// restartMode translates the words of both keys into the engine's. The engine refuses a word that neither has.
func restartMode(condition string) container.RestartPolicyMode {
	switch condition {
	case "none":
		return container.RestartPolicyDisabled
	case "any":
		return container.RestartPolicyAlways
	}
	return container.RestartPolicyMode(condition)
}

func ports(s types.ServiceConfig) (network.PortSet, network.PortMap, error) {
	exposed, bindings := network.PortSet{}, network.PortMap{}
	for _, e := range s.Expose {
		low, high, err := portRange(e)
		if err != nil {
			return nil, nil, fmt.Errorf("expose %q: %w", e, err)
		}
		_, protocol, _ := strings.Cut(e, "/")
		for p := low; p <= high; p++ {
			port, err := network.ParsePort(fmt.Sprintf("%d/%s", p, orTCP(protocol)))
			if err != nil {
				return nil, nil, fmt.Errorf("expose %q: %w", e, err)
			}
			exposed[port] = struct{}{}
		}
	}
	for _, p := range s.Ports {
		port, err := network.ParsePort(fmt.Sprintf("%d/%s", p.Target, orTCP(p.Protocol)))
		if err != nil {
			return nil, nil, fmt.Errorf("port %d: %w", p.Target, err)
		}
		binding := network.PortBinding{HostPort: p.Published}
		if p.HostIP != "" {
			if binding.HostIP, err = netip.ParseAddr(p.HostIP); err != nil {
				return nil, nil, fmt.Errorf("host address of port %d: %w", p.Target, err)
			}
		}
		exposed[port] = struct{}{}
		bindings[port] = append(bindings[port], binding)
	}
	return exposed, bindings, nil
}

func orTCP(protocol string) string {
	if protocol == "" {
		return "tcp"
	}
	return protocol
}

// portRange parses 80, 80/udp, 8000-8010 and 8000-8010/tcp.
func portRange(text string) (low, high int, err error) {
	numbers, _, _ := strings.Cut(text, "/")
	first, last, ranged := strings.Cut(numbers, "-")
	if low, err = strconv.Atoi(first); err != nil {
		return 0, 0, fmt.Errorf("not a port: %w", err)
	}
	high = low
	if ranged {
		if high, err = strconv.Atoi(last); err != nil {
			return 0, 0, fmt.Errorf("not a port: %w", err)
		}
	}
	if low < 1 || high > 65535 || low > high {
		return 0, 0, fmt.Errorf("ports run from 1 to 65535")
	}
	return low, high, nil
}

// mounts returns a container's mounts. A host folder that is to be created if it is missing goes into binds, as Docker Compose does it: before API
// 1.42, the engine creates folders only for those.
func mounts(spec engine.ContainerSpec) (list []mount.Mount, binds []string) {
	folders, short := fileFolders(spec), tmpfs(spec.Service)
	for _, m := range spec.Mounts {
		if _, in := short[m.Target]; m.Kind == engine.MountTmpfs && (in || slices.Contains(folders, m.Target)) {
			continue
		}
		declared := volumeAt(spec.Service.Volumes, m.Target)
		out := mount.Mount{Source: m.Source, Target: m.Target, ReadOnly: m.ReadOnly}
		switch m.Kind {
		case engine.MountVolume:
			out.Type, out.VolumeOptions = mount.TypeVolume, volumeOptions(declared.Volume)
			if m.Source == "" {
				out.VolumeOptions = anonymous(spec)
			}
		case engine.MountBind:
			out.Type = mount.TypeBind
			out.BindOptions = bindOptions(declared.Bind)
			if text, ok := asBind(out, declared.Bind); ok {
				binds = append(binds, text)
				continue
			}
		case engine.MountTmpfs:
			out.Type, out.Source = mount.TypeTmpfs, ""
			if m.SizeBytes > 0 || m.Mode > 0 {
				// The engine expects the kernel's bits: the sticky bit is 0o1000.
				out.TmpfsOptions = &mount.TmpfsOptions{SizeBytes: m.SizeBytes, Mode: os.FileMode(m.Mode)}
			}
		}
		list = append(list, out)
	}
	for _, dir := range folders {
		options := anonymous(spec)
		options.Labels[userdata.LabelDisposable] = "true" // every new container gets the files again
		list = append(list, mount.Mount{Type: mount.TypeVolume, Target: dir, VolumeOptions: options})
	}
	return list, binds
}

// asBind writes a mount in the short form SOURCE:TARGET:OPTIONS, if it is one that creates its host folder and that the short form can express.
func asBind(m mount.Mount, declared *types.ServiceVolumeBind) (text string, ok bool) {
	drive := 0
	if len(m.Source) > 1 && m.Source[1] == ':' {
		drive = 2 // C:\lab
	}
	if m.BindOptions == nil || !m.BindOptions.CreateMountpoint || declared.Recursive != "" || strings.Contains(m.Source[drive:]+m.Target, ":") {
		return "", false
	}
	var options []string
	if m.ReadOnly {
		options = append(options, "ro")
	}
	for _, option := range []string{declared.SELinux, declared.Propagation} {
		if option != "" {
			options = append(options, option)
		}
	}
	text = m.Source + ":" + m.Target
	if len(options) > 0 {
		text += ":" + strings.Join(options, ",")
	}
	return text, true
}

// anonymous labels an anonymous volume with its project, because the volume stays if its container is removed without ddsctl.
func anonymous(spec engine.ContainerSpec) *mount.VolumeOptions {
	labels := map[string]string{}
	for _, key := range []string{
		engine.LabelProject, engine.LabelLab, engine.LabelSource, engine.LabelAttached, userdata.LabelDisposable,
	} {
		if value, ok := spec.Labels[key]; ok {
			labels[key] = value
		}
	}
	return &mount.VolumeOptions{Labels: labels}
}

// volumeAt returns the service's mount with the given target, or nothing.
func volumeAt(volumes []types.ServiceVolumeConfig, target string) types.ServiceVolumeConfig {
	for _, v := range volumes {
		if v.Target == target {
			return v
		}
	}
	return types.ServiceVolumeConfig{}
}

// bindOptions returns the options of a bind mount, such as whether the engine creates a missing host folder.
func bindOptions(b *types.ServiceVolumeBind) *mount.BindOptions {
	if b == nil {
		return nil
	}
	return &mount.BindOptions{CreateMountpoint: bool(b.CreateHostPath), Propagation: mount.Propagation(b.Propagation),
		NonRecursive: b.Recursive == "disabled", ReadOnlyNonRecursive: b.Recursive == "writable", ReadOnlyForceRecursive: b.Recursive == "readonly"}
}

func volumeOptions(v *types.ServiceVolumeVolume) *mount.VolumeOptions {
	if v == nil || !v.NoCopy && v.Subpath == "" && len(v.Labels) == 0 {
		return nil
	}
	return &mount.VolumeOptions{NoCopy: v.NoCopy, Subpath: v.Subpath, Labels: v.Labels}
}

// tmpfs returns the mounts in the short form TARGET:OPTIONS. The engine passes the options to the kernel.
func tmpfs(s types.ServiceConfig) map[string]string {
	if len(s.Tmpfs) == 0 {
		return nil
	}
	all := map[string]string{}
	for _, line := range s.Tmpfs {
		target, options, _ := strings.Cut(line, ":")
		all[target] = options
	}
	return all
}

// fileFolders returns the folders that files are copied into and that need a volume of their own: those below a tmpfs, which is empty when the
// container starts, and in a container with a read-only root all that no volume covers. Each becomes an anonymous volume, which is removed with the
// container.
func fileFolders(spec engine.ContainerSpec) []string {
	var folders []string
	for _, f := range spec.Files {
		dir := path.Dir(f.Path)
		over, _ := mountpath.Innermost(spec.Mounts, dir)
		needed := over.Kind == engine.MountTmpfs || spec.Service.ReadOnly && over.Kind != engine.MountVolume
		if needed && !slices.Contains(folders, dir) {
			folders = append(folders, dir)
		}
	}
	slices.Sort(folders)
	return folders
}

// platform parses OS/ARCH[/VARIANT].
func platform(text string) *ocispec.Platform {
	parts := strings.SplitN(text, "/", 3)
	p := &ocispec.Platform{OS: parts[0]}
	if len(parts) > 1 {
		p.Architecture = parts[1]
	}
	if len(parts) > 2 {
		p.Variant = parts[2]
	}
	return p
}

// logConfig returns the service's own logging settings, or a limit for teaching labs and helpers, or else none.
func logConfig(spec engine.ContainerSpec) container.LogConfig {
	switch own := spec.Service.Logging; {
	case own != nil:
		return container.LogConfig{Type: own.Driver, Config: own.Options}
	case extension.Has(spec.Service, extension.RotateLogs), spec.Labels[engine.LabelHelper] != "":
		return container.LogConfig{Type: "json-file", Config: map[string]string{"max-size": "10m", "max-file": "2"}}
	}

	return container.LogConfig{}
}
