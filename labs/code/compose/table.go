package compose

import "slices"

// Support is whether a key is supported.
type Support string

// The states of a key.
const (
	// Supported keys work as the Compose specification describes.
	Supported Support = "supported"
	// Trusted keys, or some of their values, reach beyond the lab. They are refused unless the lab is trusted
	// (--trust).
	Trusted Support = "needs trust"
	// Ignored keys are accepted and have no effect. A note names their lines.
	Ignored Support = "ignored"
	// Refused keys cause an error with their name and line.
	Refused Support = "refused"
)

// Key is one key of the Compose specification.
type Key struct {
	// Path is the full path of the key. * stands for a name that the author chooses.
	Path    string
	Support Support
	// Note describes the differences from Docker Compose, or the reason if the key is ignored or refused.
	Note string
}

// Texts that several keys share.
const (
	swarmOnly   = "only Swarm uses it"
	windowsOnly = "only for Windows containers"
	hostOnly    = "`host`"
	hostOrOther = "`host`, and `container:NAME` for a container outside the lab"
	devices     = "devices of the machine"
	external    = "something outside the lab"
	inFolder    = "outside the lab's folder"
	loopback    = "addresses other than 127.0.0.1"
)

// Keys returns every key of the Compose specification with its state. The loader uses this table,
// docs/compose-support.md is generated from it, and a test compares it with the specification's own schema. If a key
// has no entries below it, its whole value is treated the same.
func Keys() []Key {
	var keys []Key
	for _, part := range [][]Key{topKeys(), serviceKeys(), resourceKeys(), buildKeys(), mountKeys(), relationKeys(), networkKeys(), storageKeys()} {
		keys = append(keys, part...)
	}
	return keys
}

func yes(paths ...string) []Key {
	keys := make([]Key, len(paths))
	for i, path := range paths {
		keys[i] = Key{Path: path, Support: Supported}
	}
	return keys
}

func noted(path, note string) Key   { return Key{path, Supported, note} }
func trusted(path, note string) Key { return Key{path, Trusted, note} }

func refused(note string, paths ...string) []Key { return all(Refused, note, paths) }
func ignored(note string, paths ...string) []Key { return all(Ignored, note, paths) }

func all(support Support, note string, paths []string) []Key {
	keys := make([]Key, len(paths))
	for i, path := range paths {
		keys[i] = Key{path, support, note}
	}
	return keys
}

func join(parts ...[]Key) []Key { return slices.Concat(parts...) }

func topKeys() []Key {
	return join(
		yes("name", "services", "networks", "volumes", "configs", "secrets", "version"),
		[]Key{
			noted("include", "not in the catalogue"),
			trusted("include.path", inFolder),
			trusted("include.project_directory", inFolder),
			trusted("include.env_file", inFolder),
		},
		refused("labs do not run language models", "models", "services.*.models"),
		refused("scheduled jobs are not supported; give a service `deploy.mode: replicated-job`, or let another service depend on it with service_completed_successfully", "jobs"),
	)
}

func serviceKeys() []Key {
	return join(
		yes("services.*.image", "services.*.command", "services.*.entrypoint", "services.*.working_dir", "services.*.user",
			"services.*.hostname", "services.*.domainname", "services.*.environment", "services.*.labels", "services.*.annotations",
			"services.*.profiles", "services.*.scale", "services.*.restart", "services.*.init", "services.*.tty",
			"services.*.stdin_open", "services.*.read_only", "services.*.cap_drop", "services.*.group_add", "services.*.stop_signal",
			"services.*.stop_grace_period", "services.*.platform", "services.*.dns", "services.*.dns_opt", "services.*.dns_search",
			"services.*.extra_hosts", "services.*.expose", "services.*.healthcheck", "services.*.healthcheck.disable",
			"services.*.healthcheck.interval", "services.*.healthcheck.retries", "services.*.healthcheck.test",
			"services.*.healthcheck.timeout", "services.*.healthcheck.start_period", "services.*.logging", "services.*.logging.driver",
			"services.*.logging.options", "services.*.healthcheck.start_interval", "services.*.develop", "services.*.links",
			"services.*.container_name", "services.*.sysctls", "services.*.ports.name", "services.*.ports.app_protocol",
			"services.*.ports.mode"),
		[]Key{
			noted("services.*.attach", "`up` does not print logs; `ddsctl lab logs` prints the logs of every service"),
			noted("services.*.pull_policy", "daily, weekly and every_DURATION are treated as missing"),
			noted("services.*.mac_address", "needs Docker 25"), noted("services.*.umask", "needs Docker 29.8"),
			trusted("services.*.gpus", devices),
			trusted("services.*.volumes_from", "`container:NAME` mounts the volumes of a container outside the lab"),
			trusted("services.*.external_links", external),
			trusted("services.*.env_file", inFolder),
			trusted("services.*.env_file.path", inFolder),
			noted("services.*.env_file.format", ""), noted("services.*.env_file.required", ""),
			trusted("services.*.label_file", inFolder),
			trusted("services.*.privileged", "gives the container full control of the machine"),
			trusted("services.*.cap_add", "every added capability"),
			trusted("services.*.security_opt", "everything except no-new-privileges:true"),
			trusted("services.*.devices", devices),
			trusted("services.*.devices.source", devices),
			noted("services.*.devices.target", ""), noted("services.*.devices.permissions", ""),
			trusted("services.*.device_cgroup_rules", devices),
			trusted("services.*.network_mode", "everything except none, bridge and `service:NAME`"),
			trusted("services.*.pid", hostOrOther),
			trusted("services.*.ipc", hostOrOther),
			trusted("services.*.uts", hostOnly),
			trusted("services.*.userns_mode", hostOnly),
			trusted("services.*.cgroup", hostOnly),
			trusted("services.*.cgroup_parent", external),
			trusted("services.*.runtime", "any runtime other than the default"),
			trusted("services.*.ports", loopback),
			trusted("services.*.ports.host_ip", loopback),
			noted("services.*.ports.target", ""), noted("services.*.ports.published", ""), noted("services.*.ports.protocol", ""),
		},
		refused("it would give the container the engine's socket, and with it full control of the machine", "services.*.use_api_socket"),
		refused("lifecycle hooks are not supported; put the commands into the image or into a separate service",
			"services.*.pre_start", "services.*.post_start", "services.*.pre_stop"),
		refused("ddsctl runs only containers", "services.*.provider"),
		ignored(windowsOnly, "services.*.credential_spec", "services.*.isolation"),
		ignored("images are not refreshed by age", "services.*.pull_refresh_after"),
	)
}

func resourceKeys() []Key {
	return join(
		yes("services.*.cpus", "services.*.cpuset", "services.*.cpu_shares", "services.*.cpu_quota", "services.*.cpu_period",
			"services.*.mem_limit", "services.*.mem_reservation", "services.*.mem_swappiness", "services.*.memswap_limit",
			"services.*.pids_limit", "services.*.shm_size", "services.*.storage_opt", "services.*.ulimits",
			"services.*.ulimits.*.soft", "services.*.ulimits.*.hard",
			"services.*.deploy", "services.*.deploy.replicas", "services.*.deploy.resources", "services.*.deploy.resources.limits",
			"services.*.deploy.resources.limits.cpus", "services.*.deploy.resources.limits.memory",
			"services.*.deploy.resources.limits.pids", "services.*.deploy.resources.reservations",
			"services.*.deploy.resources.reservations.memory", "services.*.deploy.restart_policy",
			"services.*.deploy.restart_policy.condition", "services.*.deploy.restart_policy.max_attempts", "services.*.blkio_config"),
		[]Key{
			noted("services.*.deploy.mode", "a service with replicated-job is finished when it exits with code 0; global means replicated"),
			trusted("services.*.deploy.resources.reservations.devices", devices),
			trusted("services.*.cpu_rt_period", "realtime scheduling can starve the machine"),
			trusted("services.*.cpu_rt_runtime", "realtime scheduling can starve the machine"),
			trusted("services.*.oom_kill_disable", "the machine can run out of memory"),
			trusted("services.*.oom_score_adj", "values below 0, because the machine's own processes would be killed first"),
		},
		ignored(windowsOnly, "services.*.cpu_count", "services.*.cpu_percent"),
		ignored(swarmOnly, "services.*.deploy.endpoint_mode", "services.*.deploy.labels", "services.*.deploy.placement",
			"services.*.deploy.rollback_config", "services.*.deploy.update_config",
			"services.*.deploy.resources.reservations.generic_resources", "services.*.deploy.resources.reservations.cpus"),
		ignored("the engine determines the delay before a restart", "services.*.deploy.restart_policy.delay",
			"services.*.deploy.restart_policy.window"),
	)
}

func buildKeys() []Key {
	return join(
		yes("services.*.build.dockerfile", "services.*.build.args", "services.*.build.target", "services.*.build.labels",
			"services.*.build.dockerfile_inline", "services.*.build.no_cache", "services.*.build.tags", "services.*.build.extra_hosts",
			"services.*.build.shm_size", "services.*.build.pull", "services.*.build.ulimits", "services.*.build.platforms"),
		[]Key{
			noted("services.*.build", "the context must be a folder on this machine"),
			trusted("services.*.build.context", inFolder),
			trusted("services.*.build.network", hostOnly),
			trusted("services.*.build.additional_contexts", inFolder+"; a Dockerfile that starts from or copies from a context must write its name without variables"),
			trusted("services.*.build.ssh", "your SSH keys"),
			noted("services.*.build.secrets", "needs BuildKit"),
			noted("services.*.build.cache_from", "only images; other caches have no effect"),
		},
		ignored("ddsctl does not write build caches", "services.*.build.cache_to"),
		ignored("ddsctl uses only the engine's own build cache", "services.*.build.no_cache_filter"),
		ignored("images stay on this machine", "services.*.build.provenance", "services.*.build.sbom"),
		ignored(windowsOnly, "services.*.build.isolation"),
		refused("the engine's API has no such option; build the image with `docker buildx build`, and set `image` to its name",
			"services.*.build.entitlements", "services.*.build.privileged"),
	)
}

func mountKeys() []Key {
	var files []Key
	for _, kind := range []string{"configs", "secrets"} {
		prefix := "services.*." + kind
		files = append(files, yes(prefix, prefix+".source", prefix+".target", prefix+".uid", prefix+".gid", prefix+".mode")...)
	}
	return join(files,
		yes("services.*.volumes.target", "services.*.volumes.read_only", "services.*.volumes.bind",
			"services.*.volumes.bind.propagation", "services.*.volumes.bind.create_host_path", "services.*.volumes.tmpfs",
			"services.*.volumes.tmpfs.size", "services.*.volumes.tmpfs.mode", "services.*.tmpfs", "services.*.volumes.bind.selinux",
			"services.*.volumes.bind.recursive", "services.*.volumes.volume", "services.*.volumes.volume.nocopy",
			"services.*.volumes.volume.subpath", "services.*.volumes.volume.labels", "services.*.volumes.consistency"),
		[]Key{
			noted("services.*.volumes.type", "only volume, bind and tmpfs"),
			trusted("services.*.volumes", inFolder+" after symbolic links are resolved, and the engine's socket"),
			trusted("services.*.volumes.source", inFolder+" after symbolic links are resolved, and the engine's socket"),
		},
		refused("images cannot be mounted", "services.*.volumes.image"),
	)
}

func relationKeys() []Key {
	return join(
		yes("services.*.depends_on", "services.*.depends_on.*.condition", "services.*.depends_on.*.restart",
			"services.*.depends_on.*.required", "services.*.extends", "services.*.extends.service"),
		[]Key{trusted("services.*.extends.file", inFolder+"; not in the catalogue")},
		yes("services.*.networks", "services.*.networks.*.aliases", "services.*.networks.*.ipv4_address",
			"services.*.networks.*.ipv6_address", "services.*.networks.*.priority", "services.*.networks.*.use_service_name_alias",
			"services.*.networks.*.link_local_ips"),
		[]Key{
			noted("services.*.networks.*.mac_address", "needs Docker 25"), noted("services.*.networks.*.gw_priority", "needs Docker 28"),
			noted("services.*.networks.*.interface_name", "needs Docker 28.1"),
			trusted("services.*.networks.*.driver_opts", "options of the network's driver"),
		},
	)
}

func networkKeys() []Key {
	return join(
		yes("networks.*.name", "networks.*.internal", "networks.*.enable_ipv6", "networks.*.attachable", "networks.*.labels",
			"networks.*.ipam", "networks.*.ipam.driver", "networks.*.ipam.options", "networks.*.ipam.config",
			"networks.*.ipam.config.subnet", "networks.*.ipam.config.ip_range", "networks.*.ipam.config.gateway",
			"networks.*.ipam.config.aux_addresses"),
		[]Key{
			trusted("networks.*.driver", "everything except bridge"),
			trusted("networks.*.driver_opts", "everything except com.docker.network.driver.mtu"),
			trusted("networks.*.external", external),
			noted("networks.*.external.name", ""),
			noted("networks.*.enable_ipv4", "only `true`: ddsctl needs IPv4"),
		},
	)
}

func storageKeys() []Key {
	return join(
		yes("volumes.*.name", "volumes.*.labels"),
		[]Key{
			trusted("volumes.*.driver", "everything except local"),
			trusted("volumes.*.driver_opts", "everything except a tmpfs: other devices are folders or disks of the machine"),
			trusted("volumes.*.external", external),
			noted("volumes.*.external.name", ""),
		},
		yes("configs.*.name", "configs.*.content", "configs.*.environment", "secrets.*.name", "secrets.*.environment"),
		[]Key{trusted("configs.*.file", inFolder), trusted("secrets.*.file", inFolder)},
		refused("a lab must contain its own configs and secrets", "configs.*.external", "secrets.*.external"),
		ignored(swarmOnly, "configs.*.labels", "secrets.*.labels", "secrets.*.driver_opts"),
		refused(swarmOnly, "configs.*.template_driver", "secrets.*.driver", "secrets.*.template_driver"),
	)
}

//go:generate go test -run ^TestTheDocumentIsMadeFromTheTable$ . -update
