package quote

import "regexp"

// A word may have parts in quotes, with spaces in them.
var (
	quotedPart = regexp.MustCompile(`"[^"]*"|'[^']*'`)
	wholeWord  = regexp.MustCompile(`(?:` + quotedPart.String() + `|\S)+`)
)

// Split returns the words of a text such as delay web->db. It accepts the quotes of a command line, but needs them only
// around spaces.
func Split(text string) []string {
	words := wholeWord.FindAllString(text, -1)
	for i := range words {
		words[i] = quotedPart.ReplaceAllStringFunc(words[i], func(part string) string { return part[1 : len(part)-1] })
	}
	return words
}
