// Package plural chooses the English words that fit a number.
package plural

import "strconv"

// Form returns one if n is 1, and many otherwise.
func Form(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

// Noun returns the form of a noun whose plural adds an s.
func Noun(n int, noun string) string { return Form(n, noun, noun+"s") }

// Count returns a number with such a noun: "1 fault", "2 faults".
func Count(n int, noun string) string { return strconv.Itoa(n) + " " + Noun(n, noun) }
