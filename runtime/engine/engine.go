// Package engine defines the types shared by all container engines: the objects of a running lab (containers, networks,
// volumes), the specifications to create them, and the errors that an engine returns.
//
// There is deliberately no Engine interface. Each package that uses an engine declares the few methods it needs. The
// engines (engine/docker, engine/fake) return concrete clients, and the tests in engine/contract ensure that they
// behave the same way.
package engine

import (
	"io"
	"maps"
	"net/netip"
	"slices"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
)

// Labels that Docker Compose uses. They make `docker compose ls`, `docker compose ps` and all other tools that know
// Compose recognize a lab as a project.
const (
	LabelProject     = "com.docker.compose.project"
	LabelService     = "com.docker.compose.service"
	LabelNumber      = "com.docker.compose.container-number"
	LabelOneOff      = "com.docker.compose.oneoff"
	LabelConfigHash  = "com.docker.compose.config-hash"
	LabelConfigFiles = "com.docker.compose.project.config_files"
	LabelWorkingDir  = "com.docker.compose.project.working_dir"
	LabelNetwork     = "com.docker.compose.network"
	LabelVolume      = "com.docker.compose.volume"
	LabelDependsOn   = "com.docker.compose.depends_on"
	LabelVersion     = "com.docker.compose.version"
)

// Labels of ddsctl. An object has LabelLab if and only if ddsctl created it. ddsctl never changes objects without it.
const (
	// LabelLab is the lab's slug, or the project's name for a plain Compose project.
	LabelLab = "ddsctl.lab"
	// LabelSource is the folder from which the lab was read, or "catalogue".
	LabelSource = "ddsctl.source"
	// LabelOptions contains the options with which the lab was started when the object was created.
	LabelOptions = "ddsctl.options"
	// LabelAsked is set on one of ddsctl's helpers. It is a hash of the lab and its source. If only these change, only
	// that helper is recreated, so there is always one container whose labels are current. For options, see RevisionOf.
	LabelAsked = "ddsctl.asked"
	// LabelRestart is set on a container that ddsctl restarts in place of the engine. It has the restart policy.
	LabelRestart = "ddsctl.restart"
	// LabelAttached is set on objects that ddsctl added to a project that it did not start. Everything else in that
	// project does not belong to ddsctl.
	LabelAttached = "ddsctl.attached"
	// LabelAttachedNetwork is set on the same objects if ddsctl attached to a network. It is the network's name. The
	// containers on that network then belong to the project, whatever their labels are.
	LabelAttachedNetwork = "ddsctl.attached.network"
	// LabelHelper marks ddsctl's own containers in a lab, such as HelperWire and HelperClient.
	LabelHelper = "ddsctl.helper"
	// LabelSharedStreams is set by an engine on a wire whose standard input and output several clients can use.
	LabelSharedStreams = "ddsctl.shared-streams"
	// LabelMachine is the machine of a cluster on which a wire must run.
	LabelMachine = "ddsctl.machine"
)

// The helpers that ddsctl adds to a lab.
const (
	HelperWire   = "wire"   // counts and breaks the lab's links
	HelperClient = "client" // the traffic client, a node of the topology
)

// Phase is the state of a container, as named by the engine.
type Phase string

// The phases that engines report.
const (
	PhaseCreated    Phase = "created"
	PhaseRunning    Phase = "running"
	PhasePaused     Phase = "paused"
	PhaseRestarting Phase = "restarting"
	PhaseRemoving   Phase = "removing"
	PhaseExited     Phase = "exited"
	PhaseDead       Phase = "dead"
)

// Container is a container as reported by the engine.
type Container struct {
	ID         string                `json:"id"`
	Name       string                `json:"name"`
	Project    string                `json:"project"`
	Service    string                `json:"service"`
	Number     int                   `json:"number"` // replica, from 1
	Image      string                `json:"image"`
	ImageID    string                `json:"image_id"`
	ConfigHash string                `json:"config_hash"`
	Phase      Phase                 `json:"phase"`
	ExitCode   int                   `json:"exit_code"`
	Health     Health                `json:"health,omitempty"`
	Created    time.Time             `json:"created"`
	Addresses  map[string]netip.Addr `json:"addresses"` // by the engine's network name
	// IPv6 contains the IPv6 addresses on networks where Addresses has an IPv4 one.
	IPv6   map[string]netip.Addr `json:"ipv6,omitempty"`
	Ports  []Port                `json:"ports,omitempty"`
	Labels map[string]string     `json:"labels"`
	// Volumes contains the names of the volumes that it mounts, by path. A cluster reports none.
	Volumes map[string]string `json:"volumes,omitempty"`
	// NetworkOf is the ID of the container whose network namespace this one uses, or "" if it has its own.
	NetworkOf string `json:"network_of,omitempty"`
	// Machine is the machine of a cluster that runs the container, and RuntimeID the container's current ID there.
	Machine   string `json:"machine,omitempty"`
	RuntimeID string `json:"runtime_id,omitempty"`
}

// AllAddresses returns the container's addresses on all its networks, sorted by network, IPv4 before IPv6.
func (c Container) AllAddresses() []netip.Addr {
	var all []netip.Addr
	for _, network := range slices.Sorted(maps.Keys(c.Addresses)) {
		for _, address := range []netip.Addr{c.Addresses[network], c.IPv6[network]} {
			if address.IsValid() {
				all = append(all, address)
			}
		}
	}
	return all
}

// Helper is the kind of helper that the container is, or "" for a node of the lab.
func (c Container) Helper() string { return c.Labels[LabelHelper] }

// Attached reports whether the container was added to a project that ddsctl did not start.
func (c Container) Attached() bool { return c.Labels[LabelAttached] != "" }

// OneOff reports whether the container was created for a single command, for example by `docker compose run`, and is
// not a replica of its service.
func (c Container) OneOff() bool { return c.Labels[LabelOneOff] == "True" }

// Running reports whether the container has processes and a network: it is running, paused or restarting.
func (c Container) Running() bool {
	return c.Phase == PhaseRunning || c.Phase == PhasePaused || c.Phase == PhaseRestarting
}

// Health is the latest result of the engine's healthcheck, or "" if there is none.
type Health string

// The health states that engines report.
const (
	HealthStarting  Health = "starting"
	HealthHealthy   Health = "healthy"
	HealthUnhealthy Health = "unhealthy"
)

// Port is a container's port that is published on the host.
type Port struct {
	HostIP    netip.Addr `json:"host_ip"`
	Host      uint16     `json:"host"`
	Container uint16     `json:"container"`
	Protocol  string     `json:"protocol"` // tcp or udp
	// Forwarded means that ddsctl listens on the port, not the engine (runtime/forward).
	Forwarded bool `json:"forwarded,omitempty"`
}

// Network is a network as reported by the engine.
type Network struct {
	ID       string            `json:"id"`
	Name     string            `json:"name"`
	Key      string            `json:"key"` // its name in the Compose file
	Project  string            `json:"project"`
	Bridge   string            `json:"bridge"` // the bridge interface on the engine's host, or "" if there is none
	Subnets  []netip.Prefix    `json:"subnets"`
	Gateways []netip.Addr      `json:"gateways"`
	Labels   map[string]string `json:"labels"`
}

// Volume is a volume as reported by the engine.
type Volume struct {
	Name    string            `json:"name"`
	Key     string            `json:"key"` // its name in the Compose file; "" for an anonymous volume whose container has been removed
	Project string            `json:"project"`
	Labels  map[string]string `json:"labels"`
}

// State contains all objects of a project in the engine. A plan compares it with the desired state.
type State struct {
	Containers []Container `json:"containers"`
	Networks   []Network   `json:"networks"`
	Volumes    []Volume    `json:"volumes"`
	// Outer contains networks of other projects that the project's containers are connected to.
	Outer []Network `json:"outer,omitempty"`

	// Namespace is where a cluster keeps the project. Several users may each have a project with the same name there.
	Namespace string `json:"-"`
}

// UniqueName returns a name for the project that no other project in its engine has.
func (s State) UniqueName(project string) string {
	if s.Namespace == "" {
		return project
	}
	return s.Namespace
}

// Replicas returns the number of nodes of each service that has any. Helpers are no nodes.
func (s State) Replicas() map[string]int {
	counts := map[string]int{}
	for _, c := range s.Containers {
		if c.Helper() == "" {
			counts[c.Service]++
		}
	}
	return counts
}

// Ours reports whether ddsctl has started the project, or has added helpers to it. The containers decide, because
// another tool may have taken over the volumes. Networks and volumes only count if there is no container.
func (s State) Ours() bool {
	ours := func(labels map[string]string) bool { return labels[LabelLab] != "" }
	if len(s.Containers) > 0 {
		return slices.ContainsFunc(s.Containers, func(c Container) bool { return ours(c.Labels) })
	}

	return slices.ContainsFunc(s.Networks, func(n Network) bool { return ours(n.Labels) }) ||
		slices.ContainsFunc(s.Volumes, func(v Volume) bool { return ours(v.Labels) })
}

// Attached reports whether ddsctl is attached to the project instead of having started it. The journal of faults only
// counts if ddsctl has no container in the project.
func (s State) Attached() bool {
	if len(s.Containers) > 0 && s.Ours() {
		return slices.ContainsFunc(s.Containers, Container.Attached)
	}

	return slices.ContainsFunc(s.Volumes, func(v Volume) bool { return v.Labels[LabelAttached] != "" })
}

// AttachedNetwork returns the name of the network whose containers are the project, or "" for a Compose project.
func (s State) AttachedNetwork() string {
	for _, c := range s.Containers {
		if name := c.Labels[LabelAttachedNetwork]; name != "" {
			return name
		}
	}
	for _, v := range s.Volumes {
		if name := v.Labels[LabelAttachedNetwork]; name != "" {
			return name
		}
	}
	return ""
}

// Missing returns the sorted names of networks that containers are connected to but that the state does not contain
// yet.
func (s State) Missing() []string {
	var names []string
	for _, c := range s.Containers {
		for name := range c.Addresses {
			if !slices.ContainsFunc(slices.Concat(s.Networks, s.Outer), func(n Network) bool { return n.Name == name }) {
				names = append(names, name)
			}
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ByProject splits the state of several projects by their names.
func (s State) ByProject() map[string]State {
	projects := map[string]State{}
	for _, x := range s.Containers {
		p := projects[x.Project]
		p.Containers = append(p.Containers, x)
		projects[x.Project] = p
	}
	for _, x := range s.Networks {
		p := projects[x.Project]
		p.Networks = append(p.Networks, x)
		projects[x.Project] = p
	}
	for _, x := range s.Volumes {
		p := projects[x.Project]
		p.Volumes = append(p.Volumes, x)
		projects[x.Project] = p
	}
	return projects
}

// Empty reports whether the project has no objects left.
func (s State) Empty() bool {
	return len(s.Containers)+len(s.Networks)+len(s.Volumes) == 0
}

// ContainerSpec describes a container to create. Service is its definition in the Compose file. The other fields
// contain what the definition does not: names in the engine, and contents read from the lab's folder.
type ContainerSpec struct {
	Name     string
	Project  string
	Number   int
	Service  types.ServiceConfig
	Labels   map[string]string
	Networks []Attachment
	// NetworkMode and PidMode are the values of `network_mode` and `pid`, with `service:NAME` replaced by
	// `container:ID`.
	NetworkMode string
	PidMode     string
	// KeepsAddress asks a cluster to keep the container's Pod while the container is stopped.
	KeepsAddress bool `json:",omitempty"`
	// VolumesFrom contains the containers whose volumes this one also mounts, as NAME or NAME:ro.
	VolumesFrom []string
	Mounts      []Mount
	Files       []File // configs and secrets
}

// Attachment connects a container to a network, which is identified by its name in the engine.
type Attachment struct {
	Network     string
	Aliases     []string
	IPv4Address string
	IPv6Address string
	Links       []string // NAME:ALIAS: more names for other nodes, which only this container uses
	// MACAddress is the address of the interface, and Interface its name. "" lets the engine choose.
	MACAddress, Interface string
	LinkLocalIPs          []string
	// GatewayPriority chooses the network with the container's default gateway: the one with the highest value.
	GatewayPriority int
	DriverOpts      map[string]string
}

// MountKind is the kind of storage behind a mount.
type MountKind string

// The kinds of mounts.
const (
	MountVolume MountKind = "volume"
	MountBind   MountKind = "bind"
	MountTmpfs  MountKind = "tmpfs"
)

// Mount makes a volume (identified by its name in the engine), a host path or a tmpfs available at Target.
type Mount struct {
	Kind      MountKind
	Source    string
	Target    string
	ReadOnly  bool
	SizeBytes int64  // tmpfs only; 0 means the engine's default
	Mode      uint32 // tmpfs only: permission bits, with 0o1000 for sticky; 0 means the engine's default
}

// File is a file that a container has when it starts. It hides a file of a mount at its path, and never replaces it.
type File struct {
	Path    string // absolute, in the container
	Content []byte
	Mode    uint32 // permission bits
	UID     int
	GID     int
}

// NetworkSpec describes a network to create.
type NetworkSpec struct {
	Name   string
	Config types.NetworkConfig
	Labels map[string]string
}

// VolumeSpec describes a volume to create.
type VolumeSpec struct {
	Name   string
	Config types.VolumeConfig
	Labels map[string]string
}

// ExecSpec describes a command to run in a running container. Stdin, Stdout and Stderr may be nil. With TTY, Stdout
// receives both streams, and Resize, if not nil, receives the sizes of the terminal.
type ExecSpec struct {
	Command []string
	Env     []string
	User    string
	WorkDir string
	TTY     bool
	Stdin   io.Reader
	Stdout  io.Writer
	Stderr  io.Writer
	Resize  <-chan TerminalSize
}

// TerminalSize is a terminal's size in character cells.
type TerminalSize struct{ Rows, Columns uint }

// LogSpec selects the part of a container's log to read.
type LogSpec struct {
	Follow     bool
	Tail       int       // number of lines from the end; negative means all
	Since      time.Time // zero means from the beginning
	Timestamps bool
}

// Event is a change in the engine.
type Event struct {
	Time     time.Time         `json:"time"`
	Project  string            `json:"project"`
	Kind     string            `json:"kind"`   // container, network, volume
	Action   string            `json:"action"` // create, start, die, kill, oom, pause, unpause, stop, destroy, ...
	ID       string            `json:"id"`
	Name     string            `json:"name"`
	Service  string            `json:"service"`
	ExitCode int               `json:"exit_code,omitempty"`
	Labels   map[string]string `json:"labels,omitempty"`
}

// Resources are limits that can be changed while a container is running. nil leaves a limit unchanged; zero removes it.
type Resources struct {
	NanoCPUs    *int64
	MemoryBytes *int64
	PidsLimit   *int64
	// SwapBytes is the swap that may be used in addition to MemoryBytes, and is set together with it. Zero allows
	// none; nil or -1 allows any amount. A cluster ignores it.
	SwapBytes *int64
}

// Info describes an engine and its capabilities.
type Info struct {
	Name          string `json:"name"` // docker, podman
	Version       string `json:"version"`
	APIVersion    string `json:"api_version"`
	OS            string `json:"os"`
	Arch          string `json:"arch"`
	KernelVersion string `json:"kernel_version"`
	CgroupVersion string `json:"cgroup_version"` // "1" or "2"
	CPUs          int    `json:"cpus"`
	MemoryBytes   int64  `json:"memory_bytes"`
	Rootless      bool   `json:"rootless"`
	Address       string `json:"address"` // the address at which it was reached
	// ConfinedSnap means that the engine is Docker's snap, on a machine on which AppArmor confines snaps.
	ConfinedSnap bool `json:"confined_snap,omitempty"`
	// RemapsUsers means that Docker runs with the setting userns-remap.
	RemapsUsers bool `json:"remaps_users,omitempty"`
}

// Life describes the current run of a container, or its last one if it is not running.
type Life struct {
	Started  time.Time `json:"started"`  // zero if it was never started
	Finished time.Time `json:"finished"` // zero while it is running
	Restarts int       `json:"restarts"` // by the engine itself
	// Health is the result of the engine's healthcheck: healthy, unhealthy, starting, or "" without one.
	Health string `json:"health,omitempty"`
	// Passed is when the latest healthcheck began, if it succeeded. It is zero if the engine does not report that.
	// Until the engine's first check, a client's run of the same command counts too.
	Passed time.Time `json:"passed,omitzero"`
}
