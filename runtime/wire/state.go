package wire

import (
	"encoding/json"
	"time"
)

// Verdict is the result of measuring whether a fault has an effect.
type Verdict string

// The verdicts. Without traffic on the link, nothing can be measured, so the verdict is Unknown and never Yes.
const (
	Yes     Verdict = "yes"
	No      Verdict = "no"
	Unknown Verdict = "unknown"
)

// State describes an active link fault.
type State struct {
	Fault
	Start   time.Time  `json:"start"`             // by the helper's clock, like Expires
	Expires *time.Time `json:"expires,omitempty"` // nil means until it is healed
	// Verified and Figure are the results of measurements since the injection, taken behind the point where the fault
	// is applied.
	Verified Verdict  `json:"verified"`
	Figure   string   `json:"figure"`          // "1204 packets dropped, none passed", "100.3 ms over 512 packets"
	Nodes    []string `json:"nodes,omitempty"` // the affected nodes, sorted
	// Hits is set for the kind Request.
	Hits Hits `json:"hits,omitzero"`
}

// Record is a fault in the lab's journal, on links or on nodes. It is written before the fault is applied and stays
// until the fault is undone.
type Record struct {
	// ID is assigned by the journal if it is empty.
	ID     string   `json:"id"`
	Kind   string   `json:"kind"`
	Target string   `json:"target"`
	Nodes  []string `json:"nodes,omitempty"`
	Detail string   `json:"detail,omitempty"`
	// Start and Expires use the helper's clock. Put sets Start if it is zero, and calculates Expires from For.
	Start   time.Time     `json:"start"`
	Expires *time.Time    `json:"expires,omitempty"`
	For     time.Duration `json:"for_ns,omitempty"`
	// Undo contains what is needed to undo a node fault. The helper stores it without interpreting it.
	Undo json.RawMessage `json:"undo,omitempty"`
	// Link is set for link faults, which the helper itself applies, expires and heals.
	Link *Fault `json:"link,omitempty"`
	// Overdue is set by Records if the fault should have ended according to the helper's clock.
	Overdue bool `json:"overdue,omitempty"`
}
