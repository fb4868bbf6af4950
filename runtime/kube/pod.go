package kube

import "time"

// Pod is a group of containers that start and end together, with their status.
type Pod struct {
	TypeMeta   `json:",inline"`
	ObjectMeta `json:"metadata"`
	Spec       PodSpec   `json:"spec"`
	Status     PodStatus `json:"status,omitzero"`
}

// PodStatus is a Pod's status as reported by its node.
type PodStatus struct {
	Phase             string            `json:"phase,omitempty"`
	Conditions        []PodCondition    `json:"conditions,omitempty"`
	Message           string            `json:"message,omitempty"`
	Reason            string            `json:"reason,omitempty"`
	PodIP             string            `json:"podIP,omitempty"`
	StartTime         time.Time         `json:"startTime,omitzero"`
	ContainerStatuses []ContainerStatus `json:"containerStatuses,omitempty"`
}

// The phases of a Pod that has ended.
const (
	PodSucceeded = "Succeeded"
	PodFailed    = "Failed"
)

// PodCondition is a condition that a Pod meets or does not meet.
type PodCondition struct {
	Type    string `json:"type"`
	Status  string `json:"status"`
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
}

// Values in a PodCondition.
const (
	PodScheduled   = "PodScheduled"
	ConditionFalse = "False"
)

// ContainerStatus is the status of a container as reported by the node.
type ContainerStatus struct {
	Name         string                `json:"name"`
	State        ContainerState        `json:"state,omitzero"`
	LastState    ContainerState        `json:"lastState,omitzero"`
	Ready        bool                  `json:"ready"`
	RestartCount int                   `json:"restartCount"`
	Image        string                `json:"image"`
	ContainerID  string                `json:"containerID,omitempty"`
	ImageID      string                `json:"imageID"`
	Resources    *ResourceRequirements `json:"resources,omitempty"`
}

// ContainerState is the state of a container. Exactly one field is set.
type ContainerState struct {
	Waiting    *ContainerStateWaiting    `json:"waiting,omitempty"`
	Running    *ContainerStateRunning    `json:"running,omitempty"`
	Terminated *ContainerStateTerminated `json:"terminated,omitempty"`
}

// ContainerStateWaiting is a container that is not running yet, or is about to be restarted.
type ContainerStateWaiting struct {
	Reason  string `json:"reason,omitempty"`
	Message string `json:"message,omitempty"`
}

// ContainerStateRunning is a running container.
type ContainerStateRunning struct {
	StartedAt time.Time `json:"startedAt,omitzero"`
}

// ContainerStateTerminated is a container that has ended.
type ContainerStateTerminated struct {
	ExitCode   int       `json:"exitCode"`
	Reason     string    `json:"reason,omitempty"`
	StartedAt  time.Time `json:"startedAt,omitzero"`
	FinishedAt time.Time `json:"finishedAt,omitzero"`
}
