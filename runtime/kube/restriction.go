package kube

import (
	"maps"
	"net/netip"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"
)

// AllAddresses reports whether a port that is published on hostIP is open on every address of the machine. Only such a
// port may become a NodePort, which everyone who reaches a machine of the cluster can use.
func AllAddresses(hostIP string) bool {
	address, err := netip.ParseAddr(hostIP)
	return hostIP == "" || (err == nil && address.IsUnspecified())
}

// Losses contains the restrictions of a Compose project that do not hold in Kubernetes. Each key describes a
// restriction and what applies instead, and its value lists the services that have it.
type Losses map[string][]string

// Add records that a service loses a restriction.
func (l Losses) Add(service, text string) { l[text] = append(l[text], service) }

// Lines returns one line for each restriction, sorted.
func (l Losses) Lines() []string {
	var lines []string
	for _, text := range slices.Sorted(maps.Keys(l)) {
		services := slices.Compact(slices.Sorted(slices.Values(l[text])))
		lines = append(lines, text+" ("+strings.Join(services, ", ")+")")
	}
	return lines
}

// LossesOf returns the restrictions of a project that Kubernetes cannot express. It leaves out those that Security
// returns.
func LossesOf(project *types.Project) Losses {
	losses := Losses{}
	for name, s := range project.Services {
		for _, rule := range slices.Concat(limitRules(s), isolationRules(s), storageRules(project, s)) {
			if rule.applies {
				losses.Add(name, rule.text)
			}
		}

		for network := range s.Networks {
			for option := range project.Networks[network].DriverOpts {
				losses.Add(name, "driver_opts of the network "+network+": "+option+" has no effect")
			}
		}
	}
	return losses
}

// lossRule is a restriction that Kubernetes cannot express, and whether a service has it.
type lossRule struct {
	applies bool
	text    string
}

func limitRules(s types.ServiceConfig) []lossRule {
	limitsProcesses := s.PidsLimit > 0
	limitsRestarts := strings.HasPrefix(s.Restart, types.RestartPolicyOnFailure+":")
	if d := s.Deploy; d != nil {
		limitsProcesses = limitsProcesses || (d.Resources.Limits != nil && d.Resources.Limits.Pids > 0)
		limitsRestarts = limitsRestarts || (d.RestartPolicy != nil && d.RestartPolicy.MaxAttempts != nil)
	}

	return []lossRule{
		{limitsProcesses, "pids_limit: only the kubelet's limit for all Pods applies"},
		{limitsRestarts, "restart: Kubernetes does not keep the maximum number of attempts"},
		{len(s.Ulimits) > 0, "ulimits: the limits of the machine's container runtime apply"},
		{s.CPUSet != "", "cpuset: the kubelet assigns CPUs"},
		{s.CPUShares != 0, "cpu_shares: the shares follow from the CPU requests"},
		{s.CPUCount != 0 || s.CPUPercent != 0, "cpu_count and cpu_percent: only cpus and cpu_quota limit the CPU"},
		{s.CPURTRuntime != 0 || s.CPURTPeriod != 0, "cpu_rt_runtime: real-time scheduling is not limited"},
		{s.MemSwapLimit != 0 || s.MemSwappiness != 0, "memswap_limit and mem_swappiness: each machine configures swap"},
		{s.OomScoreAdj != 0 || s.OomKillDisable, "oom_score_adj: the score follows from the requests and limits"},
		{s.BlkioConfig != nil, "blkio_config: disk throughput is not limited"},
		{len(s.StorageOpt) > 0, "storage_opt: the container's file system is not limited"},
		{s.Logging != nil, "logging: the machine keeps the log, with its own limits"},
		{s.CgroupParent != "", "cgroup_parent: the limits of that control group do not apply"},
	}
}

func isolationRules(s types.ServiceConfig) []lossRule {
	sharesNetwork := strings.HasPrefix(s.NetworkMode, types.ServicePrefix)
	sharesProcesses := strings.HasPrefix(s.Pid, types.ServicePrefix)
	sharesIPC := strings.HasPrefix(s.Ipc, types.ServicePrefix)
	joinsPod := sharesNetwork || sharesProcesses || sharesIPC

	return []lossRule{
		{s.Runtime != "", "runtime: the cluster's default runtime is used, unless you add a RuntimeClass"},
		{s.Isolation != "", "isolation: the cluster's default isolation is used"},
		{s.UserNSMode != "", "userns_mode: the container has no user namespace of its own"},
		{s.Cgroup != "", "cgroup: the machine's container runtime chooses the cgroup namespace"},
		{len(s.DeviceCgroupRules) > 0, "device_cgroup_rules: the machine's default rules apply"},
		{s.Umask != nil, "umask: the image's own umask applies"},
		{s.Ipc == "none", "ipc none: the container has /dev/shm"},
		{len(s.DNS) > 0, "dns: the cluster's name server is used"},
		{slices.ContainsFunc(s.SecurityOpt, forbidsNewPrivileges) && escalates(s),
			"no-new-privileges: Kubernetes does not allow it together with privileged or SYS_ADMIN"},
		{joinsPod && !sharesNetwork, "a network of its own: the containers of a Pod share one network"},
		{joinsPod && !sharesIPC, "an IPC namespace of its own: the containers of a Pod share IPC and /dev/shm"},
		{sharesProcesses, "pid: every container of the Pod sees the processes of all the others"},
	}
}

func storageRules(project *types.Project, s types.ServiceConfig) []lossRule {
	const tmpfs = "tmpfs: mode, uid, gid, noexec, nosuid and nodev do not apply"
	const owner = "uid and gid of configs and secrets: the files belong to root"
	rules := []lossRule{{len(s.Tmpfs) > 0, tmpfs}}

	for _, v := range s.Volumes {
		hasOptions := v.Type == types.VolumeTypeVolume && len(project.Volumes[v.Source].DriverOpts) > 0
		rules = append(rules, lossRule{v.Type == types.VolumeTypeTmpfs, tmpfs},
			lossRule{hasOptions, "driver_opts of volumes: only the size is used, and a claim may not enforce it"})
	}
	for _, ref := range s.Configs {
		rules = append(rules, lossRule{ref.UID != "" || ref.GID != "", owner})
	}
	for _, ref := range s.Secrets {
		rules = append(rules, lossRule{ref.UID != "" || ref.GID != "", owner})
	}
	return rules
}
