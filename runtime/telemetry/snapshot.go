// Package telemetry combines the data of a running lab from the engine, the wire, the components and the traffic client
// into one stream of Snapshots. Nothing else reads these sources: the dashboard draws Snapshots, `lab watch` prints
// them, and scenarios and exercises evaluate them.
package telemetry

import (
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
)

// Snapshot describes a running lab at one moment. Rates are per second, averaged over Window. Counts start when the lab
// starts. An unknown value is absent (nil pointer, missing key), never zero and never guessed.
type Snapshot struct {
	Time    time.Time     `json:"time"`
	Window  time.Duration `json:"window_ns"` // the period over which rates are averaged
	Lab     string        `json:"lab"`       // slug
	Project string        `json:"project"`   // name of the running project
	// Busy is the fraction of the machine's processor time, 0 to 1, that was in use, by this lab or anything else, or
	// was taken by the hypervisor.
	Busy *float64 `json:"busy,omitempty"`
	// Waited is the longest time in seconds, since the previous Snapshot, that the wire waited for a processor. It
	// stands for the nodes on its machine.
	Waited  float64   `json:"waited,omitempty"`
	Nodes   []Node    `json:"nodes"`   // sorted by Name; without the helpers, except for the traffic client
	Links   []Link    `json:"links"`   // sorted by From, To, Port
	Traffic []Traffic `json:"traffic"` // one per running workload, sorted by Workload
	Faults  []Fault   `json:"faults"`  // active faults, oldest first
	Events  []Event   `json:"events"`  // since the previous Snapshot, oldest first
	Sources []Source  `json:"sources"` // the sources of the figures, and what could not be read
	// Missing is what the lab declares, but has no container for. It is nil if nothing is missing.
	Missing *Missing `json:"missing,omitempty"`
	// Attached is set for a project that ddsctl did not start.
	Attached bool `json:"attached,omitempty"`
	// Concealed is set during an incident, whose faults are not in Faults.
	Concealed bool `json:"concealed,omitempty"`
	// FiguresOnly is set during an incident in which views must not point to a suspect.
	FiguresOnly bool `json:"figures_only,omitempty"`
	// Exchanges are the requests that ended since the previous Snapshot, if a Tap asks for them. ExchangesOmitted is the
	// number of those beyond its Limit.
	Exchanges        []Exchange `json:"exchanges,omitempty"`
	ExchangesOmitted uint64     `json:"exchanges_omitted,omitempty"`
}

// Missing contains the declared nodes that have no container, and their declared links.
type Missing struct {
	Nodes []Node `json:"nodes"`
	Links []Link `json:"links,omitempty"`
}

// Node is a container of the lab.
type Node struct {
	Name    string       `json:"name"`    // SERVICE-NUMBER, such as redis-2, or SERVICE if there is exactly one replica
	Service string       `json:"service"` // the Compose service
	Number  int          `json:"number"`
	ID      string       `json:"id"`
	Kind    string       `json:"kind"` // component: redis, twemproxy, nginx, client, ...; "" if unknown
	Phase   engine.Phase `json:"phase"`
	Health  Health       `json:"health"`
	Role    string       `json:"role,omitempty"` // role in the system: leader, follower, owner, shard, replica, ambassador, client, ...
	// RoleReported is true if the component itself reports its role, which can change: another member becomes the leader.
	RoleReported bool   `json:"role_reported,omitempty"`
	Address      string `json:"address,omitempty"`
	// NetworkOf is the node whose address this one shares, or "" if it has its own. Links to the address end at the node
	// that listens on their port, if that is known. Links from it, and link faults, belong to NetworkOf.
	NetworkOf string `json:"network_of,omitempty"`
	// Machine is the label in lab.yaml for services that share a machine in the pattern.
	Machine string `json:"machine,omitempty"`
	// ExitCode is set if the container has exited.
	ExitCode *int `json:"exit_code,omitempty"`
	// CPU is in cores (1.0 means one fully used core), Memory in bytes. A nil limit means that there is none.
	CPU         *float64 `json:"cpu,omitempty"`
	CPULimit    *float64 `json:"cpu_limit,omitempty"`
	Memory      *int64   `json:"memory,omitempty"`
	MemoryLimit *int64   `json:"memory_limit,omitempty"`
	// Received and Sent are in bytes per second, over all links of the node.
	Received *float64 `json:"received,omitempty"`
	Sent     *float64 `json:"sent,omitempty"`
	// Stats contains the component's own metrics under their usual names: keys, hit_rate (0 to 1), ops_per_second,
	// connected_clients, evictions_per_second, term, commit_index, lag, ...
	Stats map[string]float64 `json:"stats,omitempty"`
	// Series contains the metrics that have labels, and what the commands of views have printed. They are only
	// collected for a dashboard or a recording of a lab with views.
	Series []Series `json:"series,omitempty"`
}

// Series is one value of a metric, with the labels that distinguish it from the others.
type Series struct {
	Name   string            `json:"name"` // like the keys of Node.Stats
	Labels map[string]string `json:"labels,omitempty"`
	Value  float64           `json:"value"`
}

// Health is the state of a node according to its readiness probe.
type Health string

// The health states. A running node without a probe is HealthUnknown. A node that is meant to end and has exited with
// code 0 is HealthCompleted. Any other node that has ended is HealthDown.
const (
	HealthReady     Health = "ready"
	HealthStarting  Health = "starting"
	HealthFailing   Health = "failing"
	HealthDown      Health = "down"
	HealthCompleted Health = "completed"
	HealthUnknown   Health = "unknown"
	HealthOffline   Health = "offline" // it runs, but was disconnected from all its networks
	HealthMissing   Health = "missing" // only in Snapshot.Missing
)

// Link is a directed link: From opened the connections that To serves on Port. Forward counts what From sent to To,
// Backward the responses.
type Link struct {
	From     string   `json:"from"` // node name; "host" for traffic from outside the lab
	To       string   `json:"to"`
	Port     uint16   `json:"port,omitempty"`
	Protocol string   `json:"protocol,omitempty"` // tcp, udp, icmp
	Declared bool     `json:"declared"`           // declared in lab.yaml or implied by depends_on
	Observed bool     `json:"observed"`           // has carried traffic
	Forward  LinkFlow `json:"forward"`
	Backward LinkFlow `json:"backward"`
	// Faults contains the IDs of active faults on this link, in either direction.
	Faults []string `json:"faults,omitempty"`
	// Loopback is true for a link between nodes that share a network namespace. It has only Requests: its bytes are not
	// counted, and link faults cannot affect it.
	Loopback bool `json:"loopback,omitempty"`
	// Pull is true if From fetches work from To, according to lab.yaml. Pictures then draw the arrow from To to From.
	Pull bool `json:"pull,omitempty"`
	// Requests is nil if the link's packets are not read, or none has been seen yet.
	Requests *Requests `json:"requests,omitempty"`
}

// LinkFlow is the traffic in one direction, counted by the kernel before faults drop packets.
type LinkFlow struct {
	Packets          uint64  `json:"packets"`
	Bytes            uint64  `json:"bytes"` // of IP packets
	PacketsPerSecond float64 `json:"packets_per_second"`
	BytesPerSecond   float64 `json:"bytes_per_second"`
	Dropped          uint64  `json:"dropped"` // by ddsctl's faults
}

// Traffic describes the requests of one workload since Since, according to the traffic client's last report. It does
// not depend on the Snapshot's Window. Latencies are in seconds, measured from the intended send time.
type Traffic struct {
	// Since is the start of the period that the rates, latencies and errors cover. The period ends shortly before the
	// Snapshot's Time. Zero means unknown.
	Since     time.Time `json:"since,omitzero"`
	Workload  string    `json:"workload"`
	Client    string    `json:"client"` // node name
	Target    string    `json:"target"` // address as given, such as redis://twemproxy:22121
	Protocol  string    `json:"protocol"`
	Loop      string    `json:"loop"`     // open or closed
	Asked     float64   `json:"asked"`    // scheduled requests per second; 0 in a closed loop
	Achieved  float64   `json:"achieved"` // completed requests per second, successful or not
	Succeeded float64   `json:"succeeded"`
	InFlight  int       `json:"in_flight"`
	// OtherTargets is the number of further addresses that share the workload's requests with Target.
	OtherTargets int `json:"other_targets,omitempty"`
	// Dropped is the number of requests per second that were due but never sent, because too many were in flight.
	Dropped float64 `json:"dropped"`
	// Queued is the number of requests per second that had to wait because of the workload's limit of connections.
	Queued    float64            `json:"queued,omitempty"`
	Latency   Latency            `json:"latency"`           // from the intended send time
	Service   Latency            `json:"service"`           // from the actual send time
	Errors    map[string]float64 `json:"errors,omitempty"`  // per second, by kind: timeout, refused, reset, protocol, ...
	Targets   []TargetTraffic    `json:"targets,omitempty"` // by responding target, if known
	Histogram []Bucket           `json:"histogram,omitempty"`
	Stats     map[string]float64 `json:"stats,omitempty"` // specific to the protocol: hit_rate, ...
	// Completed and Failed are the numbers of requests behind Achieved and the errors, and Statuses the numbers of
	// responses by HTTP status. Older recordings do not have them.
	Completed uint64            `json:"completed,omitempty"`
	Failed    uint64            `json:"failed,omitempty"`
	Statuses  map[string]uint64 `json:"statuses,omitempty"`
	// Late is the longest time in seconds by which the client itself was late with a request of an open loop.
	Late float64 `json:"late,omitempty"`
	// Totals since the start of the workload.
	TotalSent      uint64 `json:"total_sent"`
	TotalSucceeded uint64 `json:"total_succeeded"`
	TotalFailed    uint64 `json:"total_failed"`
	// Interrupted is true if the workload was paused, or its rate set to zero, at any time since its first request.
	Interrupted bool `json:"interrupted,omitempty"`
	// Due groups the requests by the time at which they were due, while the other figures count them when they end.
	// Verdicts and charts use it. Older recordings do not have it.
	Due *due.Report `json:"due,omitempty"`
	// Steady covers a longer period than the other figures. Older recordings do not have it.
	Steady *Steady `json:"steady,omitempty"`
	// Setting is what the workload has been told to do. Older recordings do not have it.
	Setting *Setting `json:"setting,omitempty"`
}

// Setting contains the settings of a workload that can change while it runs.
type Setting struct {
	// Rate is in requests per second. It is nil for a closed loop, and for a rate that changes over time.
	Rate   *float64 `json:"rate,omitempty"`
	Paused bool     `json:"paused,omitempty"`
}

// ErrorRate returns the fraction of completed requests that failed, 0 to 1, or 0 if none completed.
func (t Traffic) ErrorRate() float64 {
	if t.Achieved <= 0 {
		return 0
	}
	return (t.Achieved - t.Succeeded) / t.Achieved
}

// Latency contains percentiles in seconds. All are zero if nothing was measured.
type Latency struct {
	Count uint64  `json:"count"`
	Mean  float64 `json:"mean"`
	Min   float64 `json:"min,omitempty"` // 0 in older recordings
	P50   float64 `json:"p50"`
	P90   float64 `json:"p90"`
	P95   float64 `json:"p95,omitempty"` // 0 in older recordings
	P99   float64 `json:"p99"`
	P999  float64 `json:"p999"`
	Max   float64 `json:"max"`
}

// Bucket is a bar of a latency histogram: Count requests took longer than the previous bucket's limit and at most UpTo
// seconds.
type Bucket struct {
	UpTo  float64 `json:"up_to"`
	Count uint64  `json:"count"`
}

// TargetTraffic is the part of a workload's traffic that one target answered.
type TargetTraffic struct {
	Target    string  `json:"target"`
	Rate      float64 `json:"rate"`
	ErrorRate float64 `json:"error_rate"`
	Completed uint64  `json:"completed,omitempty"`
	Failed    uint64  `json:"failed,omitempty"`
	P99       float64 `json:"p99"`
}

// Fault is an active fault in the lab.
type Fault struct {
	ID      string     `json:"id"`
	Kind    string     `json:"kind"`             // cut, delay, loss, rate, kill, pause, ...
	Target  string     `json:"target"`           // as a user would write it: redis-2, twemproxy->redis-2, a,b|c,d
	Nodes   []string   `json:"nodes,omitempty"`  // the affected nodes
	Detail  string     `json:"detail,omitempty"` // 100ms ±10ms, 10 %, 10 Mbit/s
	Brief   string     `json:"brief,omitempty"`  // 100ms: a shorter form of Detail, if there is one
	Start   time.Time  `json:"start"`
	Expires *time.Time `json:"expires,omitempty"` // nil means until it is healed
	// Delay and Jitter are the amounts of a fault that delays every packet. Read them with Delays.
	Delay  time.Duration `json:"delay_ns,omitempty"`
	Jitter time.Duration `json:"jitter_ns,omitempty"`
	// Backstop means that a step of a lesson, a check or a scenario will heal the fault. It only lasts until Expires if
	// that process is killed.
	Backstop bool `json:"backstop,omitempty"`
	// Verified is the result of measuring the fault's effect after its injection: yes, no or unknown.
	Verified string `json:"verified"`
	// A fault on requests has affected Hits requests, the last of which came from Caller, and holds Held of them now.
	// Refused is the reason why it cannot affect the traffic on its links.
	Hits    int    `json:"hits,omitempty"`
	Held    int    `json:"held,omitempty"`
	Caller  string `json:"caller,omitempty"`
	Refused string `json:"refused,omitempty"`
}

// Outcome describes what a fault on requests has done, such as "3 hits, 1 held", or why it can do nothing.
func (f Fault) Outcome() string {
	text := strconv.Itoa(f.Hits) + " hits"
	switch {
	case f.Refused != "":
		return f.Refused
	case f.Hits == 1:
		text = "1 hit"
	}
	if f.Held > 0 {
		text += ", " + strconv.Itoa(f.Held) + " held"
	}
	return text
}

// Event is something that happened in the lab: a container started or stopped, a fault started or ended, the leader
// changed.
type Event struct {
	Time     time.Time `json:"time"`
	Severity string    `json:"severity"` // info, warning, error
	Kind     string    `json:"kind"`     // container, fault, traffic, role, exercise, ddsctl
	Node     string    `json:"node,omitempty"`
	Text     string    `json:"text"`
	Fault    string    `json:"fault,omitempty"` // the fault's ID
	// ExitCode is set if the event is the exit of a container. Older recordings do not have it.
	ExitCode *int `json:"exit_code,omitempty"`
}

// Source describes where figures come from, so that a guess is never shown as a measurement.
type Source struct {
	Name  string `json:"name"` // engine, wire, cgroup, redis, twemproxy, traffic, ...
	Node  string `json:"node,omitempty"`
	State string `json:"state"`          // ok, degraded, absent
	Text  string `json:"text,omitempty"` // the reason, or the replacement that is used
}

// The names of the Sources that every lab has, and the state of an unavailable one.
const (
	SourceEngine = "engine"
	SourceAbsent = "absent"
)

// SourceView is the name of a Source that reports why the command of a view has failed.
const SourceView = "view"

// EngineLost returns the reason why the container engine could not be read recently, in which case the Snapshot's data
// about containers is outdated. It returns "" if the engine could be read.
func (s Snapshot) EngineLost() string {
	for _, source := range s.Sources {
		if source.Name == SourceEngine && source.State == SourceAbsent {
			return source.Text
		}
	}
	return ""
}
