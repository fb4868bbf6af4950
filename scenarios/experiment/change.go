package experiment

import (
	"math"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// Each trial is a single run, and what a failure hits depends on its instant. So two figures must differ by a part of
// the larger one: by minChange for a clear change, and by half as much for a small one.
const minChange = 0.3

// Change is how one figure of a trial differs from that of another trial.
type Change int

// The changes. Even a small one is more than chance explains.
const (
	Worse Change = iota - 2
	SlightlyWorse
	Same
	SlightlyBetter
	Better
)

func (c Change) String() string {
	return [...]string{"worse", "slightly worse", "no clear difference", "slightly better", "better"}[c-Worse]
}

// Effect returns the effect that a design with this change in its gain has.
func (c Change) Effect() format.Effect {
	switch c {
	case Better:
		return format.EffectHelp
	case Worse:
		return format.EffectHarm
	}
	return format.EffectNone
}

// Cost returns what a design with this change in its price costs.
func (c Change) Cost() format.Cost {
	switch c {
	case Better:
		return format.CostLess
	case Worse:
		return format.CostMore
	}
	return format.CostSame
}

// Compare compares two results for an experiment's figure. If they are a part of a whole, it does not matter which
// part an author has named: either one can show that the change is no chance, and the bad one gives its size.
func Compare(e format.Experiment, from, to Result) Change {
	fromRest, toRest, isPart := restsOf(e, from, to)
	switch {
	case !isPart:
		return plainChange(e, from, to)
	case !differ(from, to) && !differ(fromRest, toRest):
		return Same
	case e.Better == "higher":
		return -rise(fromRest.Value, toRest.Value)
	}
	return -rise(from.Value, to.Value)
}

// plainChange compares two results as they are.
func plainChange(e format.Experiment, from, to Result) Change {
	switch {
	case !differ(from, to):
		return Same
	case e.Better == "higher":
		return rise(from.Value, to.Value)
	}
	return -rise(from.Value, to.Value)
}

func differ(a, b Result) bool { return math.Abs(a.Value-b.Value) > math.Hypot(a.Noise, b.Noise) }

// rise returns the size of the change from one number to another, if higher ones are better.
func rise(from, to float64) Change {
	c := Better
	switch difference, larger := math.Abs(to-from), max(math.Abs(from), math.Abs(to)); {
	case difference <= minChange/2*larger:
		return Same
	case difference <= minChange*larger:
		c = SlightlyBetter
	}

	if to < from {
		return -c
	}
	return c
}

// restsOf returns what two results leave of the whole that they are a part of: the successes for failures, and the
// misses for a hit rate.
func restsOf(e format.Experiment, a, b Result) (restA, restB Result, isPart bool) {
	aspect := subjectOf(e).Aspect
	countsOutcomes := aspect == expect.AboutFailures || aspect == expect.AboutSuccesses
	sameRequests := !impact.CountsDiffer(float64(a.Requests), float64(b.Requests), 1)

	var whole float64
	switch unit, requests := UnitOf(e), float64(a.Requests+b.Requests)/2; {
	case unit == "%":
		whole = 1
	case countsOutcomes && sameRequests && unit == "/s":
		whole = requests / Window(e).Seconds()
	case countsOutcomes && sameRequests:
		whole = requests
	default:
		return a, b, false
	}

	rest := func(r Result) Result {
		own := whole
		if UnitOf(e) != "%" { // chance gives each trial another number of requests
			own *= 2 * float64(r.Requests) / float64(max(a.Requests+b.Requests, 1))
		}
		r.Value = whole * max(1-r.Value/own, 0)
		r.Noise = noise(e, r, 0)
		return r
	}
	return rest(a), rest(b), a.Requests*b.Requests > 0 || !isOfRequests(e)
}
