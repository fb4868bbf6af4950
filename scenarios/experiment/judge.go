package experiment

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// deviations is the number of standard deviations of a count that are put down to chance.
	deviations = 3
	// latencyNoise is the number of seconds by which latencies vary on an idle machine.
	latencyNoise = 0.003
	// fractionNoise is the noise of a fraction whose number of cases is unknown.
	fractionNoise = 0.03
	// minMeasured is the number of responses from which a percentile means something. A median needs minForMedian.
	minMeasured  = 10
	minForMedian = 3
)

// Judge returns the result of a trial that has run to its end. It only reads the trial, so it works on recordings.
func Judge(e format.Experiment, t Trial) Result {
	first := t
	if t.hadSecondPhase() {
		first.Seen = period.Until(t.Seen, t.Pricing.Began)
	}

	r := judgePhase(e, first)
	if r.Service == nil {
		return r
	}

	r.Checks = checksOf(e.Must, first)
	if hasOnset(e, first) {
		r.Onset = serviceIn(first.between(t.Began, t.From))
	}
	if e.Price != nil && t.Pricing != nil {
		r.Price = new(judgePrice(e, t))
		if r.Price.Service != nil {
			r.Checks = append(r.Checks, checksOf(e.Price.Must, t.pricing())...)
		}
	}
	return r
}

// hadSecondPhase asks the trial instead of its experiment, which may have dropped the price since it was recorded.
func (t Trial) hadSecondPhase() bool { return t.Pricing != nil && t.Pricing.Began.After(t.Began) }

// hasOnset reports whether a trial has seen its failure begin, some time before the window.
func hasOnset(e format.Experiment, t Trial) bool {
	stateAt := func(at time.Time) string {
		until := period.Until(t.Seen, at)
		return stateOf(until[len(until)-1])
	}
	return t.From.Sub(t.Began) >= period.Step &&
		(slices.ContainsFunc(e.Steps, isEvent) || stateAt(t.Began) != stateAt(t.To))
}

func judgePrice(e format.Experiment, t Trial) Result {
	if t.Pricing.Problem != "" {
		return Result{Problem: t.Pricing.Problem}
	}

	r := judgePhase(PriceOf(e), t.pricing())
	if !hasSecondPhase(e) {
		r.Service = nil
	}
	return r
}

// pricing returns the measurement of the price as a trial of its own.
func (t Trial) pricing() Trial {
	p := t.Pricing
	return Trial{
		Began: p.Began, From: p.From, To: p.To, Faults: p.Faults, Printed: p.Printed, Growing: p.Growing, Seen: t.Seen,
		Paired: t.Paired,
	}
}

// judgePhase returns the figure of an experiment, and what users have got in its window.
func judgePhase(e format.Experiment, t Trial) Result {
	window := t.between(t.From, t.To)
	requests := window.Requests(subjectOf(e).Workload)
	r := Result{Requests: requests.Due, Failed: requests.Failed}

	if r.Problem = disturbance(t); r.Problem != "" {
		return r
	}
	r.Service = serviceIn(window)
	r.ClientLimit = isOfRequests(e) && window.AtClientLimit(subjectOf(e).Workload)

	value, err := expect.CompileValue(e.Value)
	measured := t.Printed != nil
	if measured {
		r.Value, r.AtLeast = *t.Printed, t.Growing
	} else if err == nil {
		r.Value, measured = value.Measure(window)
		r.AtLeast = subjectOf(e).Peak && isRising(value, window)
	}
	r.Total = totalIn(e, window)

	switch {
	case !measured && e.Value != "":
		r.Problem = "nothing was measured for " + e.Value
	case !measured:
		r.Problem = "nothing was measured"
	case r.Requests == 0 && isOfRequests(e):
		r.Problem = "no requests were sent"
	case hasFewResponses(subjectOf(e), window):
		r.Problem = "too few responses for " + e.Value
	default:
		r.Noise = noise(e, r, hostload.Of(period.Until(window.Snapshots, t.To)).Delay(hostload.Latency))
		if e.Noise == 0 {
			r.Noise += spreadOfFew(subjectOf(e), window)
		}
	}
	return r
}

// isRising reports whether a value has risen in each of the last two seconds of a period.
func isRising(value expect.Value, run expect.Run) bool {
	var last [3]float64
	for i := range last {
		var measured bool
		if last[i], measured = value.Measure(run); !measured {
			return false
		}
		run.End = run.End.Add(-time.Second)
	}
	return last[0] > last[1] && last[1] > last[2]
}

// hasFewResponses reports whether a figure is a percentile of so few latencies that it means nothing.
func hasFewResponses(figure expect.Subject, run expect.Run) bool {
	if figure.Percentile == 0 {
		return false
	}

	timed := timedIn(run, figure.Workload)
	var responses uint64
	for _, t := range timed {
		responses += t.Latency.Count
	}
	if figure.Percentile == 0.5 {
		return timed != nil && responses < minForMedian
	}
	return timed != nil && responses < minMeasured
}

// spreadOfFew returns how far chance can move a median of fewer than minMeasured latencies: by half their range. It
// returns 0 for any other figure.
func spreadOfFew(figure expect.Subject, run expect.Run) (seconds float64) {
	if figure.Percentile == 0 {
		return 0
	}

	for _, t := range timedIn(run, figure.Workload) {
		if t.Latency.Count >= minMeasured {
			return 0
		}
		seconds = max(seconds, (t.Latency.Max-t.Latency.Min)/2)
	}
	return seconds
}

// noise returns how far chance can move a value. Counts are of random arrivals, unless they are declared as regular.
// delay is the number of seconds that a busy machine can have added to a latency.
func noise(e format.Experiment, r Result, delay float64) float64 {
	ofCount := func(perUnit float64) float64 {
		if e.Regular { // one event may fall on either side of the window's edge
			return 1 / perUnit
		}
		return deviations * math.Sqrt(math.Abs(r.Value)*perUnit) / perUnit
	}

	switch unit := UnitOf(e); {
	case e.Noise > 0:
		return e.Noise / math.Sqrt2 // it is declared for a difference
	case unit == "":
		return ofCount(1)
	case unit == "/s":
		return ofCount(Window(e).Seconds())
	case unit == "%" && isOfRequests(e):
		return ofCount(float64(r.Requests))
	case unit == "%":
		return fractionNoise
	case unit == "s":
		return latencyNoise + delay
	}
	return 0
}

// Basis returns the Snapshots of a trial without most of what Judge does not read.
func Basis(e format.Experiment, t Trial) (basis []telemetry.Snapshot) {
	figures := []string{e.Value, e.Total}
	if e.Price != nil {
		figures = append(figures, e.Price.Value, e.Price.Total)
	}

	for _, s := range t.Seen[max(len(period.Until(t.Seen, t.Began))-1, 0):] {
		var read []telemetry.Link
		for _, text := range figures {
			if value, err := expect.CompileValue(text); err == nil {
				read = append(read, value.Reduce(s).Links...)
			}
		}
		for _, r := range requirementsOf(e) {
			if expectation, err := expect.Compile(r.Expect); err == nil {
				read = append(read, expectation.Reduce(s).Links...)
			}
		}

		less := telemetry.Snapshot{Time: s.Time, Window: s.Window, Waited: s.Waited, Faults: s.Faults}
		less.Sources, less.Nodes, less.Traffic = s.Sources, slices.Clone(s.Nodes), slices.Clone(s.Traffic)
		for i := range less.Nodes {
			less.Nodes[i].Series = nil
		}
		for i := range less.Traffic {
			less.Traffic[i].Steady = nil
		}
		for _, l := range s.Links {
			isRead := func(other telemetry.Link) bool { return other.From == l.From && other.To == l.To }
			if !slices.ContainsFunc(read, isRead) {
				l = countsOf(l)
			}
			less.Links = append(less.Links, l)
		}
		basis = append(basis, less)
	}
	return basis
}

// countsOf returns a link with only what shows that work is done.
func countsOf(l telemetry.Link) telemetry.Link {
	less := telemetry.Link{From: l.From, To: l.To, Port: l.Port, Declared: l.Declared, Observed: l.Observed}
	less.Forward.Packets = l.Forward.Packets
	if l.Requests != nil {
		latest := l.Requests.Latest
		less.Requests = &telemetry.Requests{Latest: telemetry.Counts{Ended: latest.Ended, Failed: latest.Failed}}
	}
	return less
}
