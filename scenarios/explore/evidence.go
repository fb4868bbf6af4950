package explore

// Damage is a node that has exited, restarted or stopped working because of a fault.
type Damage struct {
	Node string     `json:"node"`
	Kind DamageKind `json:"kind"`
	// ExitCode is that of a node that has exited or restarted, or nil if it is unknown.
	ExitCode *int `json:"exit_code,omitempty"`
	// Peer is the node that a Silent node no longer calls.
	Peer string `json:"peer,omitempty"`
	// Sporadic is true if the node has crashed in only one of two tries.
	Sporadic bool `json:"sporadic,omitempty"`
}

// DamageKind is what has happened to a node.
type DamageKind string

// The kinds of damage. The lab has not recovered after any of them but Restarted.
const (
	Exited    DamageKind = "exited"    // it stays down
	Restarted DamageKind = "restarted" // it has exited, and runs again
	Unhealthy DamageKind = "unhealthy" // it runs, but is not ready again
	Silent    DamageKind = "silent"    // it runs, but no longer calls Peer
)

// Cause is the place at which requests fail or wait, according to the requests on links. It has either a Status or a Peer.
type Cause struct {
	Node string `json:"node"`
	// Status is the error with which the node answers, such as 500.
	Status string `json:"status,omitempty"`
	// Peer is the node for which it has waited for Seconds.
	Peer    string  `json:"peer,omitempty"`
	Seconds float64 `json:"seconds,omitempty"`
	// Lasting is true if this was seen after the fault was healed, and false if it was seen during the fault.
	Lasting bool `json:"lasting,omitempty"`
}

// Violation is an invariant that does not hold again after the recovery from a fault.
type Violation struct {
	Invariant string `json:"invariant"` // its name
	Measured  string `json:"measured"`
}

// LogLine is a line that a node logged during or after a fault, and not in the healthy lab.
type LogLine struct {
	Node string `json:"node"`
	Text string `json:"text"`
}
