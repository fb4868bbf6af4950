// Package guidetext reads the parts of a lab's guide: its sections, code excerpts, samples of output, command lines and
// technical terms.
package guidetext
