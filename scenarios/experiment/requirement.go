package experiment

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Check is the result for something that an experiment says must remain true.
type Check struct {
	Verdict expect.Verdict `json:"verdict"`
	// Text is the measured value with its unit.
	Text string `json:"text,omitempty"`
}

// requirementsOf returns the requirements of both phases.
func requirementsOf(e format.Experiment) []format.Requirement {
	if e.Price == nil {
		return e.Must
	}
	return slices.Concat(e.Must, e.Price.Must)
}

// checksOf judges the requirements of one phase.
func checksOf(must []format.Requirement, phase Trial) (checks []Check) {
	for _, r := range must {
		run := phase.between(phase.From, phase.To)
		if r.During == "steps" {
			run = phase.between(phase.Began, phase.From)
		}

		c := Check{Verdict: expect.Unknown}
		if expectation, err := expect.Compile(r.Expect); err == nil {
			if result := expectation.Judge(run); result.Value != nil {
				c = Check{result.Verdict, numfmt.WithUnit(*result.Value, units[expectation.Dimension()])}
			}
		}
		checks = append(checks, c)
	}
	return checks
}

// check returns the result for one of requirementsOf.
func (r Result) check(i int) Check {
	if i >= len(r.Checks) {
		return Check{Verdict: expect.Unknown}
	}
	return r.Checks[i]
}

// unchecked names the first requirement that was not measured.
func (r Result) unchecked(e format.Experiment) (string, bool) {
	for i, requirement := range requirementsOf(e) {
		if r.check(i).Verdict == expect.Unknown {
			return "whether " + requirement.Otherwise, true
		}
	}
	return "", false
}
