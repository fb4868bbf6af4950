package lesson

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Measurement follows a figure that the learner has predicted.
type Measurement struct {
	*lessonport.Prediction // nil before the first answer

	Begun  bool
	Live   bool
	Points []Point

	recent []telemetry.Snapshot
}

// Point is the figure at one time, and the fault that was active.
type Point struct {
	Time  time.Time
	Value float64 // NaN if there was none
	Fault string
}

// longestWindow is the longest period that a figure covers.
const longestWindow = 2 * time.Minute

// begin starts to follow the figure. If Snapshots do not contain it, there is no chart, and the lab stays in view.
func (c *Measurement) begin(past []telemetry.Snapshot) {
	if c.Prediction == nil || c.Value == nil {
		return
	}
	*c = Measurement{Prediction: c.Prediction, Begun: true, Live: true}
	for _, s := range past {
		c.Add(s)
	}
}

// Add measures the figure at the next Snapshot.
func (c *Measurement) Add(s telemetry.Snapshot) {
	if !c.Live {
		return
	}
	s.Exchanges = nil
	c.recent = slices.DeleteFunc(append(c.recent, s), func(old telemetry.Snapshot) bool {
		return s.Time.Sub(old.Time) > longestWindow
	})

	p := Point{Time: s.Time, Value: math.NaN()}
	if v, ok := c.Value(c.recent); ok {
		p.Value = v
	}
	if len(s.Faults) > 0 {
		f := s.Faults[0]
		p.Fault = string(topology.FaultSymbol(f.Kind)) + " " + f.Kind + " " + f.Target
	}
	c.Points = append(c.Points, p)
}
