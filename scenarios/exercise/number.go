package exercise

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/answer"
	"github.com/ddsctl/ddsctl/labs/format"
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
	c = predictionCheck(strings.TrimSpace(strconv.FormatFloat(guess, 'f', -1, 64) + " " + n.Unit))
	if c.Why = spoiled(*e.Measure); c.Why != "" {
		return c
	}
	measured, why := measuredOf(n.Measure, *e.Measure)
	if why != "" {
		c.Why = why
		return c
	}
	c.Measured = withUnit(numfmt.Rounded(measured), n.Unit)
	control, _ := answer.ControlOf(ex) // the linter reports one that cannot be read
	if control != nil && !control.Confirms(n.Tolerance, measured) {
		c.Expected, c.Why = "about "+withUnit(control.Right, n.Unit), whyUnlike
		return c
	}
	accepted := answer.Right(*n, control, measured)
	low, high := max(accepted.Low, *cmp.Or(n.Min, &accepted.Low)), min(accepted.High, *cmp.Or(n.Max, &accepted.High))
	c.Expected = fmt.Sprintf("%s to %s", withUnit(low, n.Unit), withUnit(high, n.Unit))
	switch {
	case control == nil && predictionInDoubt(*n, e.Measure.Disturbance, guess, measured):
		c.weigh(hostload.Excused)
	case accepted.Contains(guess), withUnit(guess, n.Unit) == c.Measured: // the screen shows it rounded
		c.Verdict, c.Points = expect.Holds, float64(ex.Worth())
		c.Accurate = answer.Accurate(*n, control, numfmt.Rounded(measured)).Contains(guess)
	case guess < accepted.Low:
		c.Verdict, c.Why, c.mistake = expect.Fails, "too low", format.TooLow
	default:
		c.Verdict, c.Why, c.mistake = expect.Fails, "too high", format.TooHigh
	}
	return c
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
