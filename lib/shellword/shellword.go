// Package shellword splits a command line that a user has typed into words. It expands nothing and knows no operators,
// so that web->db needs no quotes.
package shellword

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/quote"
)

// Split returns the words of a line, with quotes and backslashes as in a shell. On Windows, the backslashes of a path
// need no quotes.
func Split(line string) ([]string, error) {
	var words []string
	var word strings.Builder
	in, started, escaped := rune(0), false, false
	for i, c := range line {
		switch {
		case escaped:
			word.WriteRune(c)
			escaped = false
		case c == '\\' && isEscape(line[i+1:], in):
			escaped, started = true, true
		case in != 0 && c == in:
			in = 0
		case in != 0:
			word.WriteRune(c)
		case c == '\'' || c == '"':
			in, started = c, true
		case strings.ContainsRune(" \t\r\n", c):
			if started {
				words = append(words, word.String())
				word.Reset()
				started = false
			}
		default:
			word.WriteRune(c)
			started = true
		}
	}

	if in != 0 {
		return nil, fmt.Errorf("missing closing quote %c", in)
	}
	if started {
		words = append(words, word.String())
	}
	return words, nil
}

// isEscape reports whether a backslash before rest is an escape. in is the open quotation mark, or 0.
func isEscape(rest string, in rune) bool {
	next, _ := utf8.DecodeRuneInString(rest)
	if in == '"' {
		return strings.ContainsRune("\"\\$`", next)
	}
	return in == 0 && quote.Escapes(next)
}
