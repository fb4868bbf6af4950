package answer

import (
	"cmp"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// This file decides which numbers answer a question. Lectures, lessons, homework and the web site all use it.

const (
	// margin is the part of a question's tolerance that is right on both sides of a result, even beyond a limit.
	margin = 0.25
	// accuracy is the fraction of a number by which a guess can differ from it, and still be called right.
	accuracy = 0.1
	// minAccuracy is the part of a question's tolerance that is always called right, because the number may be zero.
	minAccuracy = 0.2
)

// Span is a range of numbers, with its bounds.
type Span struct{ Low, High float64 }

// Contains reports whether a number is in the span.
func (s Span) Contains(v float64) bool { return s.Low <= v && v <= s.High }

// Within returns the part of the span that a question allows as an answer.
func (s Span) Within(n format.Number) Span {
	return Span{max(s.Low, *cmp.Or(n.Min, &s.Low)), min(s.High, *cmp.Or(n.Max, &s.High))}
}

// join returns the smallest span that contains both.
func (s Span) join(other Span) Span { return Span{min(s.Low, other.Low), max(s.High, other.High)} }

// Around returns the numbers that a tolerance allows for a value.
func Around(t format.Tolerance, v float64) Span {
	allowed := Allowed(t, v)
	return Span{v - allowed, v + allowed}
}

// Allowed returns how far a right answer may be from a value.
func Allowed(t format.Tolerance, v float64) float64 { return max(t.Absolute, t.Relative*math.Abs(v)) }

// Right returns the numbers that answer a question after a measurement that the control Confirms. The measurement,
// as the screen rounds it, is well inside them. control may be nil.
func Right(n format.Number, control *Control, measured float64) Span {
	shown := numfmt.Rounded(measured)
	right := Around(n.Tolerance, measured).join(Control{}.beside(n.Tolerance, shown))
	if c := control; c != nil {
		right = c.tolerated(n.Tolerance, measured).join(c.Accepted(n.Tolerance)).join(c.beside(n.Tolerance, shown))
	}

	exact := func(v float64) float64 { return math.Round(v*1e9) / 1e9 } // 0.1 + 0.2 is not 0.3
	return right.join(Span{exact(right.Low), exact(right.High)})
}

// Accurate returns the guesses that are called right. The others that Right accepts are only within the tolerance for
// noisy machines: they are called close, and earn the same points. control may be nil.
func Accurate(n format.Number, control *Control, measured float64) Span {
	narrow := format.Tolerance{Relative: accuracy, Absolute: minAccuracy * Allowed(n.Tolerance, measured)}
	near, accepted := Around(narrow, measured), Right(n, control, measured)
	if control != nil {
		near = near.join(Around(narrow, control.Right))
	}
	return Span{max(near.Low, accepted.Low), min(near.High, accepted.High)}
}

// Confirms reports whether a lab has measured what it measures for its author. A measurement that would be a wrong
// answer confirms nothing. Neither does one that the screen rounds to a typical mistake, or one that is so far beyond
// a limit that such a mistake would be right.
func (c Control) Confirms(t format.Tolerance, measured float64) bool {
	tolerated := c.tolerated(t, measured)
	isNear := Around(t, c.Right).Contains(measured) || Around(t, measured).Contains(c.Right)
	looksWrong := slices.ContainsFunc(c.Wrong, func(wrong float64) bool {
		return wrong == numfmt.Rounded(measured) || (tolerated.Contains(wrong) && !c.allows(wrong))
	})
	return isNear && tolerated.Contains(measured) && !looksWrong
}

// Accepted returns the numbers that are right after every measurement that the control Confirms.
func (c Control) Accepted(t format.Tolerance) Span {
	return c.tolerated(t, c.Right).join(c.beside(t, c.Right))
}

// tolerated returns the numbers near the author's number, and those near the measurement unless they are nearer to a
// typical mistake. They end at the limits, or at the measurement if that is beyond one.
func (c Control) tolerated(t format.Tolerance, measured float64) Span {
	tolerated := Around(t, c.Right).join(c.shortOfMistakes(Around(t, measured), c.Right))
	if c.Min != nil {
		tolerated.Low = max(tolerated.Low, min(*c.Min, measured))
	}
	if c.Max != nil {
		tolerated.High = min(tolerated.High, max(*c.Max, measured))
	}
	return tolerated
}

// beside returns the numbers that are so near to a result that no limit makes them wrong.
func (c Control) beside(t format.Tolerance, result float64) Span {
	distance := margin * Allowed(t, result)
	return c.shortOfMistakes(Span{result - distance, result + distance}, result)
}

// shortOfMistakes cuts a span halfway between a right number and each typical mistake.
func (c Control) shortOfMistakes(s Span, right float64) Span {
	for _, wrong := range c.Wrong {
		if halfway := (wrong + right) / 2; wrong < right {
			s.Low = max(s.Low, halfway)
		} else {
			s.High = min(s.High, halfway)
		}
	}
	return s
}
