// Package suggest completes a message about an unknown word.
package suggest

import (
	"fmt"

	"github.com/ddsctl/ddsctl/internal/base/text/spelling"
)

// Meant returns `; did you mean "WORD"?` with the known word that is nearest to a misspelt one, or "" if none is near.
func Meant(word string, known []string) string {
	if near := spelling.Nearest(word, known); near != "" {
		return fmt.Sprintf("; did you mean %q?", near)
	}
	return ""
}
