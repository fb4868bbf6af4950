// Package nearest finds the word that a user probably meant.
package nearest

import "github.com/ddsctl/ddsctl/internal/base/text/spelling"

// Word returns the candidate that is closest to word, or "" if none is close. At most a third of the letters may be
// wrong, missing, added or swapped with a neighbour. If several candidates are equally close, it returns the first in
// alphabetical order.
func Word(word string, candidates []string) string { return spelling.Nearest(word, candidates) }

// Distance returns how many letters must be inserted, deleted, replaced or swapped with a neighbour to turn a into b
// (optimal string alignment).
func Distance(a, b string) int { return spelling.Distance(a, b) }
