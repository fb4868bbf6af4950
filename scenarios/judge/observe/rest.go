package observe

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// This file decides when a lab is at rest: no Snapshot has shown a disturbance for some time. The caller says what a
// disturbance is, because a scenario, an incident and an exploration each need something else to be over.
//
//	calm := observe.Steady(2*time.Second, observe.Unready)
//	err := seen.Await(ctx, from, deadline, calm.Reached)

// Disturbance describes what keeps the lab in a Snapshot from being at rest, or returns "".
type Disturbance func(telemetry.Snapshot) string

// TwoSnapshots is the length of a Steady rest that needs two undisturbed Snapshots in a row.
const TwoSnapshots = time.Nanosecond

// RestWatch follows the Snapshots of a lab until it is at rest.
type RestWatch struct {
	disturbance Disturbance
	length      time.Duration
	steady      bool
	since       time.Time
	why         string
}

// Steady returns a Watch that counts from the first undisturbed Snapshot. It suits a state, such as the health of a
// node, which may have lasted until just before that Snapshot.
func Steady(length time.Duration, d Disturbance) *RestWatch {
	return &RestWatch{disturbance: d, length: length, steady: true}
}

// Quiet returns a Watch that counts from the last disturbed Snapshot, or from start if that is later. It suits events,
// such as calls, which a Snapshot reports for the whole time since the previous one.
func Quiet(start time.Time, length time.Duration, d Disturbance) *RestWatch {
	return &RestWatch{disturbance: d, length: length, since: start}
}

// Reached takes the next Snapshot, and reports whether the lab is at rest.
func (w *RestWatch) Reached(s telemetry.Snapshot) bool {
	why := w.disturbance(s)
	if why == "" {
		if w.since.IsZero() {
			w.since = s.Time
		}
		return s.Time.Sub(w.since) >= w.length
	}
	w.why = why
	if w.steady {
		w.since = time.Time{}
	} else if s.Time.After(w.since) {
		w.since = s.Time
	}
	return false
}

// Since returns the time from which the rest is counted.
func (w *RestWatch) Since() time.Time { return w.since }

// Why returns the latest disturbance, or "" if there was none.
func (w *RestWatch) Why() string { return w.why }

// Working reports whether a node is running, and ready as far as anything shows that.
func Working(n telemetry.Node) bool {
	return n.Health == telemetry.HealthReady || n.Health == telemetry.HealthUnknown
}

// Unready is the Disturbance of a node that neither works nor has completed its job.
func Unready(s telemetry.Snapshot) string {
	for _, n := range s.Nodes {
		if !Working(n) && n.Health != telemetry.HealthCompleted {
			return fmt.Sprintf("node %s is %s", n.Name, n.Health)
		}
	}
	return ""
}
