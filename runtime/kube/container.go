package kube

// Container is a container of a Pod.
type Container struct {
	Name            string               `json:"name"`
	Image           string               `json:"image,omitempty"`
	Command         []string             `json:"command,omitempty"`
	Args            []string             `json:"args,omitempty"`
	WorkingDir      string               `json:"workingDir,omitempty"`
	Ports           []ContainerPort      `json:"ports,omitempty"`
	Env             []EnvVar             `json:"env,omitempty"`
	Resources       ResourceRequirements `json:"resources,omitzero"`
	VolumeMounts    []VolumeMount        `json:"volumeMounts,omitempty"`
	ReadinessProbe  *Probe               `json:"readinessProbe,omitempty"`
	StartupProbe    *Probe               `json:"startupProbe,omitempty"`
	ImagePullPolicy string               `json:"imagePullPolicy,omitempty"`
	SecurityContext *SecurityContext     `json:"securityContext,omitempty"`
	Stdin           bool                 `json:"stdin,omitempty"`
	TTY             bool                 `json:"tty,omitempty"`
}

// The policies for pulling an image.
const (
	PullIfNotPresent = "IfNotPresent"
	PullAlways       = "Always"
	PullNever        = "Never"
)

// Protocol is TCP or UDP.
type Protocol string

// ContainerPort is a port on which a container listens.
type ContainerPort struct {
	Name          string   `json:"name,omitempty"`
	ContainerPort int32    `json:"containerPort"`
	Protocol      Protocol `json:"protocol,omitempty"`
}

// EnvVar is an environment variable.
type EnvVar struct {
	Name      string        `json:"name"`
	Value     string        `json:"value,omitempty"`
	ValueFrom *EnvVarSource `json:"valueFrom,omitempty"`
}

// EnvVarSource takes the value of a variable from a field of the Pod.
type EnvVarSource struct {
	FieldRef ObjectFieldSelector `json:"fieldRef"`
}

// ObjectFieldSelector names a field.
type ObjectFieldSelector struct {
	FieldPath string `json:"fieldPath"`
}

// ResourceList maps resources to quantities.
type ResourceList map[string]Quantity

// The names of resources.
const (
	ResourceCPU     = "cpu"
	ResourceMemory  = "memory"
	ResourceStorage = "storage"
)

// ResourceRequirements are the limits and requests of a container.
type ResourceRequirements struct {
	Limits   ResourceList `json:"limits,omitempty"`
	Requests ResourceList `json:"requests,omitempty"`
}

// VolumeMount mounts a volume of the Pod, or a file in it, at a path.
type VolumeMount struct {
	Name        string `json:"name"`
	ReadOnly    bool   `json:"readOnly,omitempty"`
	MountPath   string `json:"mountPath"`
	SubPath     string `json:"subPath,omitempty"`
	SubPathExpr string `json:"subPathExpr,omitempty"`
	// RecursiveReadOnly extends ReadOnly to the file systems that are mounted below the volume.
	RecursiveReadOnly string `json:"recursiveReadOnly,omitempty"`
}

// Probe is a condition. Exactly one of its actions is set.
type Probe struct {
	Exec             *ExecAction      `json:"exec,omitempty"`
	HTTPGet          *HTTPGetAction   `json:"httpGet,omitempty"`
	TCPSocket        *TCPSocketAction `json:"tcpSocket,omitempty"`
	TimeoutSeconds   int32            `json:"timeoutSeconds,omitempty"`
	PeriodSeconds    int32            `json:"periodSeconds,omitempty"`
	FailureThreshold int32            `json:"failureThreshold,omitempty"`
}

// ExecAction is a command that must exit with 0.
type ExecAction struct {
	Command []string `json:"command,omitempty"`
}

// HTTPGetAction is a request that must return a status from 200 to 399.
type HTTPGetAction struct {
	Path        string       `json:"path,omitempty"`
	Port        int32        `json:"port"`
	HTTPHeaders []HTTPHeader `json:"httpHeaders,omitempty"`
}

// HTTPHeader is a request header.
type HTTPHeader struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// TCPSocketAction is a port that must accept connections.
type TCPSocketAction struct {
	Port int32 `json:"port"`
}

// SecurityContext restricts what a container may do.
type SecurityContext struct {
	Capabilities             *Capabilities   `json:"capabilities,omitempty"`
	Privileged               *bool           `json:"privileged,omitempty"`
	RunAsUser                *int64          `json:"runAsUser,omitempty"`
	RunAsGroup               *int64          `json:"runAsGroup,omitempty"`
	ReadOnlyRootFilesystem   *bool           `json:"readOnlyRootFilesystem,omitempty"`
	AllowPrivilegeEscalation *bool           `json:"allowPrivilegeEscalation,omitempty"`
	SeccompProfile           *SeccompProfile `json:"seccompProfile,omitempty"`
}

// SeccompProfile selects the system calls that a container may use.
type SeccompProfile struct {
	Type string `json:"type"`
}

// SeccompRuntimeDefault is the default profile of the machine's container runtime.
const SeccompRuntimeDefault = "RuntimeDefault"

// Capability is the name of a capability, without CAP_.
type Capability string

// Capabilities are added to and dropped from the container runtime's defaults.
type Capabilities struct {
	Add  []Capability `json:"add,omitempty"`
	Drop []Capability `json:"drop,omitempty"`
}
