package spelling

import (
	"fmt"
)

// This file completes a message about an unknown word.

// DidYouMean returns `; did you mean "WORD"?` with the known word that is nearest to a misspelt one, or "" if none is
// near.
func DidYouMean(word string, known []string) string {
	if near := Nearest(word, known); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}
