package simulate

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/mean"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Comparison compares one simulated figure of one phase with the measured one.
type Comparison struct {
	Phase     string  `json:"phase"`
	Figure    string  `json:"figure"` // succeeded, in requests per second; p50 or p99, in seconds
	Measured  float64 `json:"measured"`
	Simulated float64 `json:"simulated"`
	// Off is the difference between the simulated and the measured value, as a fraction of the measured one. Agrees
	// reports whether it is within the requested tolerance.
	Off    float64 `json:"off"`
	Agrees bool    `json:"agrees"`
}

// Slack is the difference between latencies that is always accepted, in seconds. Measured latencies vary this much on a
// machine that does other work.
const Slack = 0.005

// settling is the start of a phase, which is not compared because its windows still include the previous phase.
const settling = time.Second

// Compare compares a simulated run with a measured run of the same scenario, phase by phase. within is the accepted
// difference as a fraction of the measured value. A latency is the median over the half-second windows of a phase, so a
// machine that stalls once or twice affects only a few windows and not the comparison.
func Compare(simulated, measured record.Record, within float64) ([]Comparison, error) {
	figures := []struct {
		name string
		sum  func([]float64) float64
		of   func(telemetry.Traffic) float64
	}{
		{"succeeded", mean.Of[float64], func(t telemetry.Traffic) float64 { return t.Succeeded }},
		{"p50", median, func(t telemetry.Traffic) float64 { return t.Latency.P50 }},
		{"p99", median, func(t telemetry.Traffic) float64 { return t.Latency.P99 }},
	}
	var all []Comparison
	for _, phase := range measured.Phases {
		for _, f := range figures {
			lived, known := over(measured, phase.Name, f.of)
			played, also := over(simulated, phase.Name, f.of)
			if !known || !also {
				return nil, fmt.Errorf("compare %s during %s: one of the two runs did not measure it", f.name, phase.Name)
			}
			c := Comparison{Phase: phase.Name, Figure: f.name, Measured: f.sum(lived), Simulated: f.sum(played)}
			off := c.Simulated - c.Measured
			if c.Measured > 0 {
				c.Off = off / c.Measured
			}
			c.Agrees = math.Abs(off) <= within*c.Measured || f.name != "succeeded" && math.Abs(off) <= Slack
			all = append(all, c)
		}
	}
	return all, nil
}

// over returns the values of a figure in the windows of a phase, for all workloads together.
func over(r record.Record, name string, figure func(telemetry.Traffic) float64) ([]float64, bool) {
	i := slices.IndexFunc(r.Phases, func(p record.Phase) bool { return p.Name == name })
	if i < 0 {
		return nil, false
	}
	var all []float64
	for _, s := range r.Snapshots {
		if at := s.Time.Sub(r.Start); at < r.Phases[i].Start+settling || at > r.Phases[i].End {
			continue
		}
		for _, t := range s.Traffic {
			if t.Achieved > 0 {
				all = append(all, figure(t))
			}
		}
	}
	return all, len(all) > 0
}

func median(values []float64) float64 {
	slices.Sort(values)
	return (values[(len(values)-1)/2] + values[len(values)/2]) / 2
}
