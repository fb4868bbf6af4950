package exercise

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// whyUnlike is the reason why a measurement that is far from the author's number grades no answer.
const whyUnlike = "this machine has measured something else than the lab usually shows, so no answer is graded"

// predictionCheck returns the check of a predicted number, without a verdict.
func predictionCheck(guess string) Check {
	return Check{Text: "your prediction: " + guess, Verdict: expect.Unknown, guess: guess}
}

func gradeNumber(ex format.Exercise, e Evidence) Check {
	n := ex.Predict.Number
	c := predictionCheck(e.Answer)
	guess, err := parseNumber(e.Answer, n.Unit)
	if err != nil || e.Measure == nil {
		c.Why = "nothing was measured"
		return c
	}
	c = predictionCheck(strings.TrimSpace(answer.Shown(guess) + " " + n.Unit))

	m, err := MeasurementOf(ex, e)
	switch {
	case errors.Is(err, errUnusual):
		c.Measured, c.Expected, c.Why = withUnit(m.Value, n.Unit), "about "+withUnit(m.control.Right, n.Unit), whyUnlike
		return c
	case err != nil:
		c.Why = err.Error()
		return c
	}

	c.Measured = withUnit(m.Value, n.Unit)
	c.Expected = fmt.Sprintf("%s to %s", withUnit(m.Right.Low, n.Unit), withUnit(m.Right.High, n.Unit))
	switch {
	case m.control == nil && predictionInDoubt(*n, e.Measure.Disturbance, guess, m.exact):
		c.weigh(hostload.Excused)
	case m.accepted.Contains(guess), withUnit(guess, n.Unit) == c.Measured: // the screen shows it rounded
		c.Verdict, c.Points = expect.Holds, float64(ex.Worth())
		c.Accurate = m.Accurate.Contains(guess)
	case guess < m.accepted.Low:
		c.Verdict, c.Why, c.mistake = expect.Fails, "too low", format.TooLow
	default:
		c.Verdict, c.Why, c.mistake = expect.Fails, "too high", format.TooHigh
	}
	return c
}

// Measurement is the result of a question about a number.
type Measurement struct {
	// Value is rounded as the screen shows it.
	Value float64
	// Right are the answers that Grade passes, as far as the question allows them. Accurate are the best of them.
	Right, Accurate answer.Span

	exact    float64
	accepted answer.Span // older evidence can have an answer that the question does not allow
	control  *answer.Control
}

// errUnusual means that a measurement is too far from the author's number to judge an answer.
var errUnusual = errors.New("this run has measured something other than what the lab usually shows")

// MeasurementOf returns the result in the evidence for a question about a number, whatever its answer is. It returns
// an error if that result cannot judge answers.
func MeasurementOf(ex format.Exercise, e Evidence) (Measurement, error) {
	if e.Measure == nil {
		return Measurement{}, errors.New("nothing was measured")
	}
	n := *ex.Predict.Number
	measured, why := measuredOf(n.Measure, *e.Measure)
	if why = cmp.Or(spoiled(*e.Measure), why); why != "" {
		return Measurement{}, errors.New(why)
	}

	control, _ := answer.ControlOf(ex) // the linter reports one that cannot be read
	m := Measurement{Value: numfmt.Rounded(measured), exact: measured, control: control}
	if control != nil && !control.Confirms(n.Tolerance, measured) {
		return m, errUnusual
	}

	m.accepted = answer.Right(n, control, measured)
	m.Right = m.accepted.Within(n)
	m.Accurate = answer.Accurate(n, control, m.Value)
	return m, nil
}

// secondsPer contains the units in which a command or a component may report a latency.
var secondsPer = map[string]float64{"s": 1, "ms": 1e-3}

// predictionInDoubt treats the prediction for a question without a control as a bound that the lab has to meet.
func predictionInDoubt(n format.Number, d hostload.Disturbance, predicted, measured float64) bool {
	quantity, scale := hostload.Other, cmp.Or(n.Measure.Scale, 1)
	if value, err := expect.CompileValue(n.Measure.Value); err == nil {
		quantity = value.Quantity()
	}
	if seconds, ok := secondsPer[n.Unit]; ok && quantity == hostload.Other {
		quantity, scale = hostload.Latency, 1/seconds
	}
	near := answer.Around(n.Tolerance, predicted)
	bound := min(max(measured, near.Low), near.High)
	return d.Explains(quantity, measured/scale, bound/scale, func(v float64) bool {
		return answer.Around(n.Tolerance, v*scale).Contains(predicted)
	})
}
