package answer

import "github.com/ddsctl/ddsctl/labs/format"

const (
	// accuracy is the fraction of a number by which a guess can differ from it, and still be called right.
	accuracy = 0.1
	// minAccuracy is the part of a question's tolerance that is always called right, because the number may be zero.
	minAccuracy = 0.2
)

// Accurate returns the guesses that are called right. The others that Right accepts are only within the tolerance for
// noisy machines: they are called close, and earn the same points. control may be nil.
func Accurate(n format.Number, control *Control, measured float64) Span {
	narrow := format.Tolerance{Relative: accuracy, Absolute: minAccuracy * Allowed(n.Tolerance, measured)}
	near, accepted := Around(narrow, measured), Right(n, control, measured)
	if control != nil {
		known := Around(narrow, control.Right)
		near = Span{min(near.Low, known.Low), max(near.High, known.High)}
	}
	return Span{max(near.Low, accepted.Low), min(near.High, accepted.High)}
}
