package kube

// Deployment runs interchangeable Pods.
type Deployment struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Spec       DeploymentSpec `json:"spec"`
}

// DeploymentSpec is the specification of a Deployment.
type DeploymentSpec struct {
	Replicas *int32          `json:"replicas,omitempty"`
	Selector *LabelSelector  `json:"selector"`
	Template PodTemplateSpec `json:"template"`
}

// StatefulSet runs Pods with stable names and their own storage.
type StatefulSet struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Spec       StatefulSetSpec `json:"spec"`
}

// StatefulSetSpec is the specification of a StatefulSet.
type StatefulSetSpec struct {
	Replicas             *int32                  `json:"replicas,omitempty"`
	Selector             *LabelSelector          `json:"selector"`
	Template             PodTemplateSpec         `json:"template"`
	VolumeClaimTemplates []PersistentVolumeClaim `json:"volumeClaimTemplates,omitempty"`
	ServiceName          string                  `json:"serviceName"`
	PodManagementPolicy  string                  `json:"podManagementPolicy,omitempty"`
}

// ParallelPodManagement starts all Pods of a StatefulSet at once.
const ParallelPodManagement = "Parallel"

// Job runs Pods until they have succeeded.
type Job struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Spec       JobSpec `json:"spec"`
}

// JobSpec is the specification of a Job.
type JobSpec struct {
	Parallelism *int32          `json:"parallelism,omitempty"`
	Completions *int32          `json:"completions,omitempty"`
	Template    PodTemplateSpec `json:"template"`
}

// PodTemplateSpec describes the Pods that a workload creates.
type PodTemplateSpec struct {
	ObjectMeta `json:"metadata"`
	Spec       PodSpec `json:"spec"`
}

// PodSpec is the specification of a Pod.
type PodSpec struct {
	Volumes                       []Volume            `json:"volumes,omitempty"`
	Containers                    []Container         `json:"containers"`
	RestartPolicy                 string              `json:"restartPolicy,omitempty"`
	TerminationGracePeriodSeconds *int64              `json:"terminationGracePeriodSeconds,omitempty"`
	DNSPolicy                     string              `json:"dnsPolicy,omitempty"`
	AutomountServiceAccountToken  *bool               `json:"automountServiceAccountToken,omitempty"`
	HostNetwork                   bool                `json:"hostNetwork,omitempty"`
	HostPID                       bool                `json:"hostPID,omitempty"`
	HostIPC                       bool                `json:"hostIPC,omitempty"`
	ShareProcessNamespace         *bool               `json:"shareProcessNamespace,omitempty"`
	SecurityContext               *PodSecurityContext `json:"securityContext,omitempty"`
	Hostname                      string              `json:"hostname,omitempty"`
	HostAliases                   []HostAlias         `json:"hostAliases,omitempty"`
	DNSConfig                     *PodDNSConfig       `json:"dnsConfig,omitempty"`
	EnableServiceLinks            *bool               `json:"enableServiceLinks,omitempty"`
	NodeName                      string              `json:"nodeName,omitempty"`
	Subdomain                     string              `json:"subdomain,omitempty"`
	Affinity                      map[string]any      `json:"affinity,omitempty"`
	SchedulingGates               []PodSchedulingGate `json:"schedulingGates,omitempty"`
}

// PodSchedulingGate prevents a Pod from being scheduled until the gate is removed.
type PodSchedulingGate struct {
	Name string `json:"name"`
}

// Values in a PodSpec.
const (
	RestartPolicyAlways        = "Always"
	RestartPolicyOnFailure     = "OnFailure"
	RestartPolicyNever         = "Never"
	DNSClusterFirstWithHostNet = "ClusterFirstWithHostNet"
)

// PodSecurityContext applies to every container of a Pod.
type PodSecurityContext struct {
	SupplementalGroups []int64  `json:"supplementalGroups,omitempty"`
	Sysctls            []Sysctl `json:"sysctls,omitempty"`
}

// Sysctl is a kernel parameter.
type Sysctl struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// HostAlias is a line of /etc/hosts.
type HostAlias struct {
	IP        string   `json:"ip"`
	Hostnames []string `json:"hostnames,omitempty"`
}

// PodDNSConfig changes how names are looked up.
type PodDNSConfig struct {
	Nameservers []string             `json:"nameservers,omitempty"`
	Searches    []string             `json:"searches,omitempty"`
	Options     []PodDNSConfigOption `json:"options,omitempty"`
}

// PodDNSConfigOption is an option of the resolver.
type PodDNSConfigOption struct {
	Name  string  `json:"name,omitempty"`
	Value *string `json:"value,omitempty"`
}

// OnNode returns the affinity of a Pod that must run on the node with the given name.
func OnNode(name string) map[string]any {
	term := map[string]any{"matchFields": []LabelRequirement{{Key: "metadata.name", Operator: "In", Values: []string{name}}}}
	return map[string]any{"nodeAffinity": map[string]any{"requiredDuringSchedulingIgnoredDuringExecution": map[string]any{"nodeSelectorTerms": []any{term}}}}
}
