// Package probe reads a lab's nodes from inside the wire helper, which runs in the network namespace of the engine's
// host: the containers' resource usage (cgroups), the components' metrics, and the readiness probes. It uses source
// ports that the wire ignores. Observing a lab is therefore not counted as its traffic, and still works if a fault has
// cut off a node.
//
// Package watcher runs in the helper. This package has the messages, and the host's side:
//
//	for sample, err := range probe.Watch(ctx, client, probe.Ask{Interval: 500 * time.Millisecond, Nodes: nodes}) { ... }
package probe

import (
	"context"
	"encoding/json"
	"fmt"
	"iter"
	"net/netip"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// MethodWatch is the method that streams Samples. Its argument is an Ask.
const MethodWatch = "probe.watch"

// Ask describes what to read, and how often.
type Ask struct {
	// Interval is the time between Samples. 0 means half a second, and the minimum is 50 ms.
	Interval time.Duration `json:"interval_ns,omitempty"`
	Nodes    []Node        `json:"nodes"`
}

// Node is a container to read.
type Node struct {
	ID string `json:"id"` // the container's ID
	// Machine and RuntimeID are those of engine.Container.
	Machine   string `json:"machine,omitempty"`
	RuntimeID string `json:"runtime_id,omitempty"`
	// Address is the container's address. The zero address means that it cannot be reached, so only its cgroup is read.
	Address netip.Addr `json:"address,omitzero"`
	// Names contains the names under which other nodes reach it.
	Names []string `json:"names,omitempty"`
	// Component describes how to read its metrics. nil means that it has none.
	Component *Component `json:"component,omitempty"`
	// Probes contains its readiness probes that use a connection (ready.TCP, ready.HTTP).
	Probes []ready.Probe `json:"probes,omitempty"`
}

// Component describes how to read a node's metrics.
type Component struct {
	Kind     string `json:"kind"` // one of component.Kinds
	Port     uint16 `json:"port,omitempty"`
	Path     string `json:"path,omitempty"`
	User     string `json:"user,omitempty"`
	Password string `json:"password,omitempty"`
}

// Sample contains the results at one moment.
type Sample struct {
	Time time.Time `json:"time"` // by the helper's clock
	// Cgroup is the version of the control groups, or "" with a reason if they cannot be read.
	Cgroup    string            `json:"cgroup"`
	CgroupWhy string            `json:"cgroup_why,omitempty"`
	Nodes     map[string]Result `json:"nodes"` // by container ID
	// Busy and Waited are the values for telemetry.Snapshot, since the previous Sample.
	Busy   *float64 `json:"busy,omitempty"`
	Waited float64  `json:"waited,omitempty"`
}

// Result contains what is known about a node. Unknown values are nil.
type Result struct {
	Usage   *engine.Usage `json:"usage,omitempty"`
	Reading *Reading      `json:"reading,omitempty"` // the last successful one
	// ReadError is the error of the last reading, or "" if it succeeded.
	ReadError string `json:"read_error,omitempty"`
	// Ready reports whether the last probes succeeded. NotReady names the one that failed.
	Ready    *bool  `json:"ready,omitempty"`
	NotReady string `json:"not_ready,omitempty"`
}

// Reading contains a component's metrics and the time at which they were read.
type Reading struct {
	Time time.Time `json:"time"`
	component.Reading
}

// Streamer contains the methods of control.Client that Watch needs.
type Streamer interface {
	Stream(ctx context.Context, method string, args any) iter.Seq2[json.RawMessage, error]
}

// Watch yields Samples until the loop ends or the connection to the helper is lost.
func Watch(ctx context.Context, to Streamer, ask Ask) iter.Seq2[Sample, error] {
	return func(yield func(Sample, error) bool) {
		for item, err := range to.Stream(ctx, MethodWatch, ask) {
			var sample Sample
			if err == nil {
				if err = json.Unmarshal(item, &sample); err != nil {
					err = fmt.Errorf("sample: %w", err)
				}
			}
			if !yield(sample, err) || err != nil {
				return
			}
		}
	}
}
