package engine

import "time"

// Usage is a container's resource usage at one moment.
type Usage struct {
	Time time.Time `json:"time"`
	// CPU is the processor time used since the container was started.
	CPU time.Duration `json:"cpu_ns"`
	// Memory is in bytes and excludes memory that the kernel can reclaim immediately (inactive file pages).
	Memory int64 `json:"memory"`
	// CPULimit is in cores, MemoryLimit in bytes. nil means no limit or unknown.
	CPULimit    *float64 `json:"cpu_limit,omitempty"`
	MemoryLimit *int64   `json:"memory_limit,omitempty"`
	// Throttled is how often the CPU limit has stopped the container since it was started. Only an engine reports it.
	Throttled int64 `json:"throttled,omitempty"`
	// AtTaskLimit is true if the container has all the processes and threads that it may have, or was refused one.
	AtTaskLimit bool `json:"at_task_limit,omitempty"`
}

// Detail contains properties that only inspecting a container returns.
type Detail struct {
	Container
	// Started is the time of its last start. It changes when the container is restarted.
	Started time.Time
	// NanoCPUs and MemoryBytes are its limits; 0 means none.
	NanoCPUs    int64
	MemoryBytes int64
	// SwapBytes is the swap that it may use in addition to MemoryBytes, or -1 for any amount.
	SwapBytes int64
	// OOMKilled reports whether the kernel has killed one of its processes for lack of memory since its last start.
	// Some engines only report that after the container has ended.
	OOMKilled bool
	Mounts    []BoundedMount
	// PidMode is "host" or "container:ID" if it shares the process namespace of the host or of another container, or "".
	PidMode string
}

// BoundedMount is a mount of a container with its capacity.
type BoundedMount struct {
	Mount
	// Bound is the capacity in bytes, or 0 if only the size of the host's disk limits it.
	Bound int64
}
