package expect

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/mean"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// Run contains the data for evaluating expectations.
type Run struct {
	Start     time.Time
	End       time.Time
	Snapshots []telemetry.Snapshot // sorted by time; those after End show how the last requests ended
	// Phases and Steps are the named parts and times of the run. The time of a step is its Start.
	Phases map[string]Span
	Steps  map[string]time.Time
	// Totals is the traffic of the whole run, if it was also measured as one. Expectations for the whole run then use
	// its figures, so that they agree with a report that prints them.
	Totals []telemetry.Traffic
}

// AtClientLimit reports whether a workload, or any if the name is "", was at the limit of ddsctl's client in the run.
func (r Run) AtClientLimit(workload string) bool {
	during := slices.DeleteFunc(slices.Clone(r.Snapshots), func(s telemetry.Snapshot) bool {
		return s.Time.Before(r.Start) || s.Time.After(r.End)
	})
	return slices.ContainsFunc(telemetry.AtClientLimit(during), func(name string) bool {
		return workload == "" || name == workload
	})
}

// Judge evaluates the expectation over the run. A request belongs to the window in which it was due. The verdict is
// Unknown if it depends on open requests (see Settled), or if it would hold for too few requests.
func (e Expectation) Judge(run Run) Result {
	result := Result{Text: e.text, Verdict: Unknown, Expected: e.op + " " + e.Dimension().format(e.bound)}
	from, to, err := e.window.bounds(run)
	if err != nil {
		result.Why = err.Error()
		return result
	}
	result.From, result.To = from.Sub(run.Start), to.Sub(run.Start)
	if p, ok := e.call.period(run, e.window); ok {
		return e.judgePeriod(result, run, p)
	}
	return e.judgeSamples(result, run, e.call.samples(run, from, to), from)
}

func (e Expectation) judgeSamples(result Result, run Run, samples []telemetry.Snapshot, from time.Time) Result {
	if e.window.kind == after && e.window.within > 0 {
		return e.judgeRecovery(result, run, samples, from)
	}
	value, at, ok := e.call.total(run, e.window)
	if !ok {
		value, at, ok = e.call.sumUp(samples)
	}
	if !ok {
		result.Why = e.call.unmeasured()
		return result
	}
	return e.decide(result, run, value, at)
}

func (e Expectation) decide(result Result, run Run, value float64, at time.Time) Result {
	result.Verdict = Fails
	if compare(value, e.op, e.bound) {
		result.Verdict = Holds
	}
	result.Value, result.Measured = &value, e.Dimension().format(value)
	if !at.IsZero() {
		when := at.Sub(run.Start)
		result.When = &when
	}
	return result
}

// judgeRecovery finds the time from which all samples meet the expectation, and checks whether it is early enough.
func (e Expectation) judgeRecovery(result Result, run Run, samples []telemetry.Snapshot, from time.Time) Result {
	var recovered time.Time
	var last float64
	var lastAt time.Time
	seen := false
	for _, s := range samples {
		v, ok := e.call.metric.read(s, e.call.labels)
		if !ok {
			continue
		}
		seen, last, lastAt = true, v, s.Time
		switch complies := compare(v, e.op, e.bound); {
		case !complies:
			recovered = time.Time{}
		case recovered.IsZero():
			recovered = s.Time
		}
	}
	deadline := from.Add(e.window.within)
	switch {
	case !seen:
		result.Why = e.call.unmeasured()
		return result
	case lastAt.Before(deadline) && recovered.IsZero():
		result.Why = fmt.Sprintf("the run ended before the %v had passed", e.window.within)
		return result
	}
	result = e.decide(result, run, last, lastAt)
	if recovered.IsZero() {
		result.Verdict, result.Why = Fails, "never became and stayed true"
		return result
	}
	took := recovered.Sub(from)
	when := recovered.Sub(run.Start)
	result.When = &when
	result.Why = fmt.Sprintf("stayed true from %v after %s", took.Round(10*time.Millisecond), e.window.from)
	result.Verdict = Holds
	if took > e.window.within {
		result.Verdict = Fails
		result.Why = fmt.Sprintf("stayed true only from %v after %s, not within %v", took.Round(10*time.Millisecond), e.window.from, e.window.within)
	}
	return result
}

// bounds returns the start and end of the window.
func (w window) bounds(run Run) (from, to time.Time, err error) {
	step := func(name string) (time.Time, error) {
		at, ok := run.Steps[name]
		if !ok {
			return time.Time{}, fmt.Errorf("step %q did not happen", name)
		}
		return at, nil
	}
	from, to = run.Start, run.End
	switch w.kind {
	case during:
		phase, ok := run.Phases[w.from]
		if !ok {
			return from, to, fmt.Errorf("phase %q did not happen", w.from)
		}
		from = phase.Start
		if !phase.End.IsZero() {
			to = phase.End
		}
	case after:
		from, err = step(w.from)
	case between:
		if from, err = step(w.from); err != nil {
			return from, to, err
		}
		to, err = step(w.to)
	case sustained:
		if w.within > 0 {
			from = to.Add(-w.within)
		}
	case wholeRun:
	}
	return from, to, err
}

// samples returns the Snapshots between two times from which the metric is read. A total does not belong to a
// particular time, so all Snapshots count.
func (c call) samples(run Run, from, to time.Time) []telemetry.Snapshot {
	samples := within(run.Snapshots, from, to)
	if c.metric.counter {
		return samples
	}
	if c.metric.ofLinks {
		return countedSince(samples, c.labels, from)
	}
	return measuredSince(samples, from)
}

// within returns the Snapshots in (from, to]. A Snapshot describes the time before it.
func within(snapshots []telemetry.Snapshot, from, to time.Time) []telemetry.Snapshot {
	first, _ := slices.BinarySearchFunc(snapshots, from, func(s telemetry.Snapshot, t time.Time) int {
		if s.Time.After(t) {
			return 1
		}
		return -1
	})
	end := first
	for end < len(snapshots) && !snapshots[end].Time.After(to) {
		end++
	}
	return snapshots[first:end]
}

// measuredSince returns the samples without traffic that was partly measured before from. A Snapshot contains the last
// report of the traffic client. The first Snapshots after a change may therefore include requests from before it, up to
// a whole second on a busy machine.
func measuredSince(samples []telemetry.Snapshot, from time.Time) []telemetry.Snapshot {
	early := func(t telemetry.Traffic) bool { return !t.Since.IsZero() && t.Since.Before(from) }
	samples = slices.Clone(samples)
	for i := range samples {
		if slices.ContainsFunc(samples[i].Traffic, early) {
			samples[i].Traffic = slices.DeleteFunc(slices.Clone(samples[i].Traffic), early)
		}
	}
	return samples
}

// total returns the value over the whole run from its totals. It returns false if there are none, or if the text asks for
// a part of the run or for another function.
func (c call) total(run Run, w window) (value float64, at time.Time, ok bool) {
	if w.kind != wholeRun || c.metric.sampled || len(run.Totals) == 0 || c.function != "" && c.function != string(c.metric.fold) {
		return 0, time.Time{}, false
	}
	value, ok = c.metric.read(telemetry.Snapshot{Time: run.End, Traffic: run.Totals}, c.labels)
	return value, time.Time{}, ok
}

// sumUp reduces the samples to one value. at is the time of the decisive sample, if there is one.
func (c call) sumUp(samples []telemetry.Snapshot) (value float64, at time.Time, ok bool) {
	if c.function == "" {
		switch c.metric.fold {
		case foldRequests:
			return c.metric.of.overWindow(samples, c.labels)
		case foldHistogram:
			if v, ok := c.mergedPercentile(samples); ok {
				return v, time.Time{}, true
			}
			return c.fold("max", samples)
		default:
			return c.fold(string(c.metric.fold), samples)
		}
	}
	return c.fold(c.function, samples)
}

func (c call) fold(function string, samples []telemetry.Snapshot) (value float64, at time.Time, ok bool) {
	var values []float64
	var times []time.Time
	for _, s := range samples {
		if v, ok := c.metric.read(s, c.labels); ok {
			values, times = append(values, v), append(times, s.Time)
		}
	}
	if function == "count" {
		return float64(len(values)), time.Time{}, true
	}
	if len(values) == 0 {
		return 0, time.Time{}, false
	}
	switch function {
	case "max", "min":
		best := 0
		for i, v := range values {
			if (function == "max" && v > values[best]) || (function == "min" && v < values[best]) {
				best = i
			}
		}
		return values[best], times[best], true
	case "first":
		return values[0], times[0], true
	case "last":
		return values[len(values)-1], times[len(times)-1], true
	case "increase":
		// A counter that decreased was reset. Its value since the reset counts.
		sum := 0.0
		for i := 1; i < len(values); i++ {
			if d := values[i] - values[i-1]; d >= 0 {
				sum += d
			} else {
				sum += values[i]
			}
		}
		return sum, time.Time{}, true
	default: // avg
		return mean.Of(values), time.Time{}, true
	}
}

// mergedPercentile merges the histograms of the window. It returns false if there are none.
func (c call) mergedPercentile(samples []telemetry.Snapshot) (float64, bool) {
	q, ok := percentiles[c.metric.name]
	if !ok {
		return 0, false
	}
	var all []telemetry.Bucket
	highest := 0.0
	for _, s := range samples {
		if c.metric.ofLinks {
			all = append(all, linkLatencies(s, c.labels)...)
			continue
		}
		for _, t := range selected(s, c.labels) {
			all, highest = append(all, t.Histogram...), max(highest, t.Latency.Max)
		}
	}
	v, ok := period.Percentile(all, q)
	if highest > 0 { // the bound of a bucket can be above it
		v = min(v, highest)
	}
	return v, ok
}

// Met reports whether a condition is true now. It must hold in every sample of its duration, and the samples must cover
// that duration. Requests that are overdue count against it.
func (e Expectation) Met(snapshots []telemetry.Snapshot, now time.Time) bool {
	if len(snapshots) == 0 {
		return false
	}
	start := now.Add(-e.window.within)
	samples := within(snapshots, start, now)
	if e.window.within == 0 {
		samples = snapshots[len(snapshots)-1:]
	} else if first := snapshots[0]; first.Time.Add(-first.Window).After(start) {
		return false
	}
	met := false
	for _, s := range samples {
		v, ok := e.call.metric.read(s, e.call.labels)
		if !ok || !compare(v, e.op, e.bound) {
			return false
		}
		met = true
	}
	return met && !e.overdue(snapshots, now)
}
