// Package helper adds ddsctl's two helpers to a lab and connects to them while it runs.
//
// The wire is a container in the host's network namespace with only the capabilities NET_ADMIN, NET_RAW and
// NET_BIND_SERVICE. It counts, reads and breaks the lab's links and keeps the journal of faults.
// The client is a node on the lab's networks without
// any capability. It sends the lab's traffic. Add writes both into the project before it is planned, so that up, apply and down treat them
// like any other container. They are optional: if a helper cannot be created, there is a warning, and the lab runs
// without it.
//
//	spec, err := helper.Add(spec, helper.Options{Workloads: workloads})
//	result, err := lifecycle.Up(ctx, spec, ...)
//	err = helper.Configure(ctx, engine, project) // tells the wire the addresses of the nodes
//	wire, err := helper.Dial(ctx, engine, project, engine.HelperWire)
package helper

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"maps"
	"net/url"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// The services of the helpers, and the paths in them.
const (
	WireService   = "ddsctl-wire"
	ClientService = "ddsctl-client"
	// DefaultImage is the image that contains the running ddsctl.
	DefaultImage = "ddsctl/node"
	// WorkloadsFile contains the lab's workloads for the client, as a JSON list.
	WorkloadsFile = "/etc/ddsctl/workloads.json"
	// StateFolder is where the wire stores its journal, on a volume that is removed with the lab.
	StateFolder = "/var/lib/ddsctl"
	// VolumesFolder is where those volumes of the lab are mounted in the client whose files its workloads need.
	VolumesFolder = "/volumes"

	// JournalVolume is the key of the volume with the wire's journal.
	JournalVolume = "ddsctl-journal"

	configKey = "ddsctl-workloads"
)

// attached is the value of engine.LabelAttached.
const attached = "true"

// runSize is the size of the helpers' /run, which contains a socket.
const runSize = 1 << 20

// runMode lets the client, which runs as nobody, create its socket there.
const runMode = 0o1777

// Options configure the helpers. The zero value adds both.
type Options struct {
	Image string // "" means DefaultImage
	// Workloads is what the client starts with: any value that is encoded as a JSON list of workloads. nil is an empty
	// list.
	Workloads any
	// Targets are the URLs that the workloads use. The client starts when the services in them are ready.
	Targets []string
	// Files are the paths that the workloads refer to, such as the certificate of an authority. If one of them is below
	// VolumesFolder/NAME, the lab's volume NAME is mounted there, read-only.
	Files []string
	// Networks are the keys of additional networks for the client, besides those of the services.
	Networks []string
	// Attached means that ddsctl did not start the project. The helpers' objects are labelled accordingly
	// (engine.LabelAttached).
	Attached bool
	// Temporary means that the lab belongs to one command, without which the client ends.
	Temporary bool
	// NoWire and NoClient leave one out.
	NoWire, NoClient bool
	// Machines are the machines of a cluster. Each gets a wire.
	Machines []string
	// NoVolume means that the cluster has no storage, so the journal of faults ends with the wire.
	NoVolume bool
	// Own are the kinds of further helpers, by the name of their service. The caller has added them to the project.
	Own map[string]string
}

// Add returns a copy of spec with the helpers in its project. The lab's own services do not change, so none of them is
// recreated. Add returns an error if a service of the project has the name or the label of a helper.
func Add(spec plan.Spec, options Options) (plan.Spec, error) {
	if spec.Project == nil {
		return spec, fmt.Errorf("add the helpers: no project")
	}
	for name, service := range spec.Project.Services {
		if name == WireService || name == ClientService || service.Labels[engine.LabelHelper] != "" {
			return spec, hint.Wrap(fmt.Errorf("the name or label of service %q is reserved for ddsctl's helpers", name), "rename the service and remove its label %s", engine.LabelHelper)
		}
	}
	project := *spec.Project
	project.Services, project.Volumes, project.Configs = maps.Clone(project.Services), maps.Clone(project.Volumes), maps.Clone(project.Configs)
	spec.Project = &project
	options.Image = cmp.Or(options.Image, DefaultImage)
	for name, kind := range options.Own {
		if service, ok := project.Services[name]; ok {
			service.Labels = types.Labels{engine.LabelHelper: kind}
			project.Services[name] = service
		}
	}
	if !options.NoWire {
		for i := range max(len(options.Machines), 1) {
			addWire(&project, options, i)
		}
	}
	if !options.NoClient {
		if err := addClient(spec, options); err != nil {
			return spec, err
		}
	}
	sign(spec, options)
	return spec, nil
}

// sign makes sure that one helper is recreated if only the source of the lab changed and no service has a reason to be
// recreated, for example when a copy of the lab replaces it. This helper is the wire, if there is one, because it loses
// nothing: the faults are in its journal. It also stores the variables of the lab's start.
//
// New options go into a revision (engine.State.RevisionOf). They recreate the helper only in a cluster, where a volume
// takes storage, and in an attached project, which has no designs to switch between.
func sign(spec plan.Spec, options Options) {
	signed := spec.Lab + "\n" + spec.Source
	if spec.Pods || options.Attached {
		signed += "\n" + spec.Options
	}

	for _, name := range []string{WireService, ClientService} {
		service, ok := spec.Project.Services[name]
		if !ok {
			continue
		}
		sum := sha256.Sum256([]byte(signed))
		service.Labels = maps.Clone(service.Labels)
		service.Labels[engine.LabelAsked] = hex.EncodeToString(sum[:8])
		spec.Project.Services[name] = service
		storeStartVariables(spec.Project, name)
		return
	}
}

// service returns what both helpers have in common: no access to the host beyond what they need, and no port.
func service(name, kind string, options Options) types.ServiceConfig {
	s := types.ServiceConfig{Name: name}
	s.Image, s.Command = options.Image, types.ShellCommand{"node", kind}
	s.CapDrop, s.SecurityOpt, s.ReadOnly = []string{"ALL"}, []string{"no-new-privileges:true"}, true
	s.Volumes = []types.ServiceVolumeConfig{{Type: types.VolumeTypeTmpfs, Target: "/run", Tmpfs: &types.ServiceVolumeTmpfs{Size: runSize, Mode: runMode}}}
	s.Labels = types.Labels{engine.LabelHelper: kind}
	if options.Attached {
		s.Labels[engine.LabelAttached] = attached
	}
	return s
}

// addWire adds the wire of the machine with the given index.
func addWire(project *types.Project, options Options, machine int) {
	name, volume := WireService, JournalVolume
	if machine > 0 {
		name, volume = engine.ReplicaName(name, machine+1), engine.ReplicaName(volume, machine+1)
	}
	refuse, refuseVariable := os.Getenv(wire.RefuseVariable), wire.RefuseVariable // for tests
	wire := service(name, engine.HelperWire, options)
	wire.NetworkMode = "host"
	wire.Cgroup = "host" // to read the resource usage of the lab's containers
	wire.CapAdd = []string{"NET_ADMIN", "NET_RAW"}
	wire.User = "0:0" // only root can use a capability, and the image's default user is nobody
	if len(options.Machines) > 0 {
		wire.Labels[engine.LabelMachine] = options.Machines[machine]
		wire.Command = append(wire.Command, "--machine", options.Machines[machine])
		wire.CapAdd = append(wire.CapAdd, "KILL") // a cluster itself can neither pause a container nor kill it at once
	} else {
		// A fault on requests binds a socket to the server's port, which may be below 1024. Clusters lack that fault.
		wire.CapAdd = append(wire.CapAdd, "NET_BIND_SERVICE")
	}
	state := types.ServiceVolumeConfig{Type: types.VolumeTypeVolume, Source: volume, Target: StateFolder}
	if options.NoVolume {
		state = types.ServiceVolumeConfig{Type: types.VolumeTypeTmpfs, Target: StateFolder}
	}
	wire.Volumes = append(wire.Volumes, state)
	journal := types.VolumeConfig{}
	if options.Attached {
		journal.Labels = types.Labels{engine.LabelAttached: attached}
	}
	if refuse != "" {
		wire.Environment = types.MappingWithEquals{refuseVariable: &refuse}
	}
	set(&project.Volumes, volume, journal)
	set(&project.Services, name, wire)
}

func addClient(spec plan.Spec, options Options) error {
	project := spec.Project
	networks := slices.Concat(networks(project), options.Networks)
	slices.Sort(networks)
	networks = slices.Compact(networks)
	if len(networks) == 0 {
		return nil // every service uses the network of another one or of the host, so the client has no network to join
	}
	content := []byte("[]")
	if options.Workloads != nil {
		var err error
		if content, err = json.MarshalIndent(options.Workloads, "", "  "); err != nil {
			return fmt.Errorf("encode the workloads: %w", err)
		}
	}
	client := service(ClientService, engine.HelperClient, options)
	if options.Temporary {
		client.Command = append(client.Command, "--temporary")
	}
	// The client keeps the names of stopped nodes inside the lab, also in a project whose own services do not.
	client.DNSOpts, client.DNSSearch = []string{"ndots:1"}, []string{"."}
	client.Networks = map[string]*types.ServiceNetworkConfig{}
	for _, key := range networks {
		client.Networks[key] = nil
	}
	client.Configs = []types.ServiceConfigObjConfig{{Source: configKey, Target: WorkloadsFile}}
	set(&project.Configs, configKey, types.ConfigObjConfig{Content: string(content)})
	mounts, err := volumes(project, options.Files)
	if err != nil {
		return err
	}
	client.Volumes = append(client.Volumes, mounts...)
	for _, target := range targets(project, options.Targets) {
		condition := types.ServiceConditionStarted
		check := project.Services[target].HealthCheck
		if len(spec.Probes[target]) > 0 || check != nil && !check.Disable && len(check.Test) > 1 {
			condition = types.ServiceConditionHealthy
		}
		if client.DependsOn == nil {
			client.DependsOn = types.DependsOnConfig{}
		}
		client.DependsOn[target] = types.ServiceDependency{Condition: condition, Required: true}
	}
	set(&project.Services, ClientService, client)
	return nil
}

// volumes mounts the lab's volumes that contain the files.
func volumes(project *types.Project, files []string) ([]types.ServiceVolumeConfig, error) {
	needed := map[string]bool{}
	for _, file := range files {
		below, ok := strings.CutPrefix(path.Clean(file), VolumesFolder+"/")
		if !ok {
			continue
		}
		name, _, _ := strings.Cut(below, "/")
		if _, ok := project.Volumes[name]; !ok {
			return nil, hint.Wrap(fmt.Errorf("a workload needs the file %s, but the lab has no volume %q", file, name), "add it under `volumes` in compose.yaml")
		}
		needed[name] = true
	}
	var mounts []types.ServiceVolumeConfig
	for _, name := range slices.Sorted(maps.Keys(needed)) {
		mounts = append(mounts, types.ServiceVolumeConfig{Type: types.VolumeTypeVolume, Source: name, Target: VolumesFolder + "/" + name, ReadOnly: true})
	}
	return mounts, nil
}

func set[M ~map[string]V, V any](m *M, key string, value V) {
	if *m == nil {
		*m = M{}
	}
	(*m)[key] = value
}

// networks returns the sorted keys of the networks that the lab's services use.
func networks(project *types.Project) []string {
	used := map[string]bool{}
	for name, service := range project.Services {
		if name == WireService || service.NetworkMode != "" {
			continue
		}
		for _, key := range service.NetworksByPriority() {
			used[key] = true
		}
	}
	return slices.Sorted(maps.Keys(used))
}

// targets returns the sorted services that are the hosts of the URLs, by name, alias or container name.
func targets(project *types.Project, urls []string) []string {
	byHost := map[string]string{}
	for name, service := range project.Services {
		for _, network := range service.Networks {
			if network != nil {
				for _, alias := range network.Aliases {
					byHost[alias] = name
				}
			}
		}
		if service.ContainerName != "" {
			byHost[service.ContainerName] = name
		}
		for number := range service.GetScale() {
			byHost[fmt.Sprintf("%s-%s-%d", project.Name, name, number+1)] = name
		}
	}
	for name := range project.Services {
		byHost[name] = name // a service's name takes precedence over another service's alias
	}
	found := map[string]bool{}
	for _, text := range urls {
		u, err := url.Parse(text)
		if err != nil {
			continue // the code that reads the workloads reports this better
		}
		host := strings.TrimSuffix(u.Hostname(), ".")
		if name, ok := byHost[host]; ok && name != WireService {
			found[name] = true
		}
	}
	return slices.Sorted(maps.Keys(found))
}
