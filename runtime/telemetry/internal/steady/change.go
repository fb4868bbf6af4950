package steady

import (
	"math"
	"slices"
)

// A change is found with a likelihood-ratio test between the slots before and after each point. Its result is about the
// square of the difference in standard deviations. It is divided by the noise that the slots show among themselves,
// because real requests arrive and fail in bursts.
const (
	// significant is high because some hundred points are tested every second.
	significant = 30
	// significantIfAnnounced applies to the one point at which a change was announced.
	significantIfAnnounced = 6
	// enoughRequests is the number of requests, or of bursts, that are shown alone after an announced change.
	enoughRequests = 8
	// Smaller changes of the latency happen on every busy machine: of its geometric mean, and of the share of slow requests.
	minLatencyRatio = 1.5
	minSlowShare    = 0.03
)

// sample is a sum and what it is divided by: requests and seconds, or failed and ended requests.
type sample struct{ sum, weight float64 }

func (s sample) mean() float64 { return s.sum / s.weight }

// signal is one figure in each slot.
type signal struct {
	totals []sample                  // totals[i] is the sum of the slots before i
	test   func(a, b sample) float64 // for independent requests
	least  float64                   // the smallest difference of the means that matters
	noise  float64                   // how many times the variance exceeds that of independent requests
}

// lastChange returns the index of the first slot after the last change, or 0.
func lastChange(slots []Slot) int {
	all := signals(slots)
	start := 0
	for i := 1; i < len(slots); i++ {
		if slots[i].announced && standsAlone(slots, all, start, i) {
			start = i
		}
	}
	for {
		best, at := float64(significant), start
		for i := start + 1; i < len(slots); i++ {
			if d := difference(all, start, i); d > best {
				best, at = d, i
			}
		}
		if at == start {
			return start + stopped(slots[start:])
		}
		start = at
	}
}

// standsAlone reports whether the period starts over at an announced change. If it always did so at once, a workload
// with a request every two seconds would read 0.
func standsAlone(slots []Slot, all []signal, start, at int) bool {
	before, after := all[0].split(start, at)
	return length(slots[at:]) >= settleTime || max(after.sum, before.mean()*after.weight) >= enoughRequests*all[0].noise ||
		difference(all, start, at) > significantIfAnnounced
}

// difference compares the slots from start to at with those after them.
func difference(all []signal, start, at int) (most float64) {
	for i := range all {
		s := &all[i]
		if a, b := s.split(start, at); a.weight > 0 && b.weight > 0 && math.Abs(a.mean()-b.mean()) > s.least {
			most = max(most, s.test(a, b)/s.noise)
		}
	}
	return most
}

func (s *signal) split(start, at int) (before, after sample) {
	first, middle, last := s.totals[start], s.totals[at], s.totals[len(s.totals)-1]
	return sample{middle.sum - first.sum, middle.weight - first.weight}, sample{last.sum - middle.sum, last.weight - middle.weight}
}

// signals returns the figures that are watched. The first one is the rate.
func signals(slots []Slot) []signal {
	of := func(figure func(*Slot) sample) []sample {
		samples := make([]sample, len(slots))
		for i := range slots {
			samples[i] = figure(&slots[i])
		}
		return samples
	}
	build := func(samples []sample, test func(a, b sample) float64, least float64) signal {
		s := signal{test: test, least: least, noise: noise(slots, samples, test), totals: make([]sample, len(samples)+1)}
		for i, one := range samples {
			s.totals[i+1] = sample{s.totals[i].sum + one.sum, s.totals[i].weight + one.weight}
		}
		return s
	}
	all := []signal{
		build(of(func(s *Slot) sample { return sample{s.Requests, s.Period.Seconds()} }), rates, 0),
		build(of(func(s *Slot) sample { return sample{s.Failed, s.Ended} }), shares, 0),
		build(withoutSpikes(of(func(s *Slot) sample { return sample{s.Latency.logs, s.Latency.count} })), means, math.Log(minLatencyRatio)),
	}
	for i := range slowSeconds {
		slow := of(func(s *Slot) sample { return sample{s.Latency.slow[i], s.Latency.count} })
		all = append(all, build(withoutSpikes(slow), shares, minSlowShare))
	}
	return all
}

// withoutSpikes gives each sample the median of its mean and those of its neighbours, so that one slow slot is no change.
func withoutSpikes(samples []sample) []sample {
	var at []int
	var values []float64
	for i, s := range samples {
		if s.weight > 0 {
			at, values = append(at, i), append(values, s.mean())
		}
	}
	if len(at) < 3 {
		return samples
	}
	for n, i := range at {
		v := values[min(max(n-1, 0), len(at)-3):]
		samples[i].sum = samples[i].weight * max(min(v[0], v[1]), min(max(v[0], v[1]), v[2]))
	}
	return samples
}

// noise measures how much neighbouring slots differ. The result is 1 for independent requests. The largest differences
// are left out, because they may be the start and the end of a change, which can each fall into the middle of a slot.
func noise(slots []Slot, samples []sample, test func(a, b sample) float64) float64 {
	const changes, makeUp = 4, 1.5 // without the largest ones, the mean is too low by about this factor
	differences := make([]float64, 0, len(samples))
	var before sample
	for i, s := range samples {
		if slots[i].announced {
			before = sample{}
		}
		if s.weight > 0 {
			if before.weight > 0 {
				differences = append(differences, test(before, s))
			}
			before = s
		}
	}
	slices.Sort(differences)
	differences = differences[:len(differences)-min(changes, (len(differences)+2)/4)]
	total := 0.0
	for _, d := range differences {
		total += d
	}
	return max(1, makeUp*total/float64(max(1, len(differences))))
}

// rates tests two counts of a Poisson process.
func rates(a, b sample) float64 {
	term := func(s sample) float64 {
		if s.sum <= 0 {
			return 0
		}
		return s.sum * math.Log(s.mean())
	}
	return 2 * (term(a) + term(b) - term(sample{a.sum + b.sum, a.weight + b.weight}))
}

// shares tests two binomial shares.
func shares(a, b sample) float64 {
	return rates(a, b) + rates(sample{a.weight - a.sum, a.weight}, sample{b.weight - b.sum, b.weight})
}

// means tests the means of two normal distributions with a variance of 1.
func means(a, b sample) float64 {
	d := a.mean() - b.mean()
	return d * d / (1/a.weight + 1/b.weight)
}
