package check

import (
	"cmp"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// This file words results for a learner, who has not written the check, and so knows neither its exit code nor its
// pattern, its script or its metric.

// Figure is what a lab calls the number of a check. Both parts can be "".
type Figure struct{ Name, Unit string }

// JudgeCommand is like Judge, but words the result for a learner. It has an Expected only if the command has printed
// the number that it should. Otherwise, Measured is the beginning of its output.
func (f Figure) JudgeCommand(c format.Command, out Output) Result {
	r := Judge(c, out)
	switch {
	case out.Err != nil, r.Verdict == expect.Unknown:
		return r
	case r.Value != nil:
		r.Expected, r.Measured, r.Why = f.Describe(r.Expected), f.WithUnit(r.Measured), ""
		return r
	}

	finding, _ := SplitReport(out.Text)
	r.Expected, r.Measured, r.Why = "", strings.TrimPrefix(FirstLine(finding), "error: "), ""
	if r.Verdict == expect.Fails {
		r.Measured = cmp.Or(r.Measured, "nothing")
	}
	return r
}

var operatorWords = map[string]string{
	"<": "less than", "<=": "at most", "==": "exactly", "!=": "anything but", ">=": "at least", ">": "more than",
}

// JudgeExpectation judges an expectation, and words the result for a learner.
func (f Figure) JudgeExpectation(e expect.Expectation, run expect.Run) Result {
	r := e.Judge(run)
	r.Expected = f.ExpectedBy(e)
	if r.Value != nil {
		r.Measured = f.WithUnit(r.Measured)
	}
	return r
}

// ExpectedBy returns what an expectation asks for, such as "cached pages: more than 500".
func (f Figure) ExpectedBy(e expect.Expectation) string {
	operator, bound := e.Bound()
	return f.Describe(operatorWords[operator] + " " + bound)
}

// Describe adds the figure's name and unit to an amount, such as "at least 3001".
func (f Figure) Describe(amount string) string {
	if f.Name == "" {
		return f.WithUnit(amount)
	}
	return f.Name + ": " + f.WithUnit(amount)
}

// WithUnit adds the figure's unit to a text that ends with a number.
func (f Figure) WithUnit(number string) string {
	if f.Unit == "" || strings.HasPrefix(f.Unit, "/") {
		return number + f.Unit
	}
	return number + " " + f.Unit
}

// Contrast returns the Expected and the Measured of such a result as one phrase, or "" if it has neither.
func Contrast(expected, measured string) string {
	switch {
	case expected != "":
		return "expected " + expected + ", measured " + cmp.Or(measured, "nothing")
	case measured != "":
		return "found: " + measured
	}
	return ""
}
