package kube

// ConfigMap contains text and binary data by name.
type ConfigMap struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Data       map[string]string `json:"data,omitempty"`
	BinaryData map[string][]byte `json:"binaryData,omitempty"`
}

// Secret contains confidential data by name.
type Secret struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Data       map[string][]byte `json:"data,omitempty"`
	Type       string            `json:"type,omitempty"`
}

// SecretTypeOpaque is the type of a generic Secret.
const SecretTypeOpaque = "Opaque"

// Volume is a volume of a Pod.
type Volume struct {
	Name         string `json:"name"`
	VolumeSource `json:",inline"`
}

// VolumeSource is the source of a volume. Exactly one field is set.
type VolumeSource struct {
	EmptyDir              *EmptyDirVolumeSource              `json:"emptyDir,omitempty"`
	Secret                *SecretVolumeSource                `json:"secret,omitempty"`
	PersistentVolumeClaim *PersistentVolumeClaimVolumeSource `json:"persistentVolumeClaim,omitempty"`
	ConfigMap             *ConfigMapVolumeSource             `json:"configMap,omitempty"`
	HostPath              *HostPathVolumeSource              `json:"hostPath,omitempty"`
}

// HostPathVolumeSource is a folder of the node.
type HostPathVolumeSource struct {
	Path string `json:"path"`
}

// EmptyDirVolumeSource is a folder that is deleted with the Pod.
type EmptyDirVolumeSource struct {
	Medium    string    `json:"medium,omitempty"`
	SizeLimit *Quantity `json:"sizeLimit,omitempty"`
}

// StorageMediumMemory stores a folder in memory.
const StorageMediumMemory = "Memory"

// SecretVolumeSource provides a Secret as files.
type SecretVolumeSource struct {
	SecretName  string      `json:"secretName,omitempty"`
	DefaultMode *int32      `json:"defaultMode,omitempty"`
	Items       []KeyToPath `json:"items,omitempty"`
}

// ConfigMapVolumeSource provides a ConfigMap as files.
type ConfigMapVolumeSource struct {
	Name        string      `json:"name,omitempty"`
	DefaultMode *int32      `json:"defaultMode,omitempty"`
	Items       []KeyToPath `json:"items,omitempty"`
}

// KeyToPath maps a key of a ConfigMap or Secret to a file.
type KeyToPath struct {
	Key  string `json:"key"`
	Path string `json:"path"`
	Mode *int32 `json:"mode,omitempty"`
}

// PersistentVolumeClaimVolumeSource is the storage that a claim received.
type PersistentVolumeClaimVolumeSource struct {
	ClaimName string `json:"claimName"`
}

// PersistentVolumeClaim requests storage that outlives Pods.
type PersistentVolumeClaim struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Spec       PersistentVolumeClaimSpec `json:"spec"`
}

// PersistentVolumeClaimSpec is the specification of a PersistentVolumeClaim.
type PersistentVolumeClaimSpec struct {
	AccessModes []string                   `json:"accessModes,omitempty"`
	Resources   VolumeResourceRequirements `json:"resources,omitzero"`
}

// Access modes of storage.
const (
	ReadWriteOnce = "ReadWriteOnce"
	ReadWriteMany = "ReadWriteMany"
)

// VolumeResourceRequirements are the requested amounts.
type VolumeResourceRequirements struct {
	Requests ResourceList `json:"requests,omitempty"`
}
