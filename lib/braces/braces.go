// Package braces decides what the words in braces mean in the text of an HTTP request: which belong to another
// language, and which placeholders stand for a value of JSON. The check of a workload and the traffic generator both
// use it.
package braces

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Language is a language that has words in braces of its own.
type Language int

// The languages.
const (
	Template Language = iota + 1 // {{user}}
	GraphQL                      // the inner braces of {user{name}}
)

var (
	word    = lazyre.New(`\{[A-Za-z_]\w*\}`)
	doubled = lazyre.New(`\{\{[A-Za-z_]\w*\}\}`)
	// document matches the start of GraphQL: in a body of its own, in JSON, or in a form or URL. The first group is
	// what precedes it, and the second is its first word.
	document = lazyre.New(`(^|"query"\s*:\s*"|\bquery=)` + space +
		`(?:(query|mutation|subscription|fragment)(?:[\s{(+%\\])|\{` + space + `[A-Za-z_.])`)
)

const space = `(?:\s|\\[nrt]|\+|%20)*`

// Literals returns the words in braces that are not placeholders, even if a placeholder has the same name. The keys are
// the offsets of their opening braces.
func Literals(text string) map[int]Language {
	found := map[int]Language{}
	if !word.MatchString(text) {
		return found
	}
	done := 0
	for _, at := range document.FindAllStringSubmatchIndex(text, -1) {
		if start := at[3]; start >= done {
			done = endOfDocument(text, start)
			for _, offset := range selections(text[start:done], at[4] >= 0) {
				found[start+offset] = GraphQL
			}
		}
	}
	for _, at := range doubled.FindAllStringIndex(text, -1) {
		found[at[0]+1] = Template
	}
	return found
}

// endOfDocument returns the end of the string, the parameter or the body that begins at start.
func endOfDocument(text string, start int) int {
	if start == 0 {
		return len(text)
	}
	end := byte('&')
	if text[start-1] == '"' {
		end = '"'
	}
	for i := start; i < len(text); i++ {
		if text[i] == end {
			return i
		}
		if text[i] == '\\' {
			i++
		}
	}
	return len(text)
}

// selections returns the offsets of the braces that select fields in a document of GraphQL. They follow a name or its
// arguments. named reports whether the document starts with a word such as query, and not with a brace.
func selections(text string, named bool) (offsets []int) {
	var depth, parentheses int
	var quoted, afterName bool
	for i := 0; i < len(text); i++ {
		c := text[i]
		switch {
		case c == '"':
			quoted = !quoted
		case quoted, strings.IndexByte(" \t\r\n+", c) >= 0:
			continue
		case strings.HasPrefix(text[i:], "%20"):
			i += 2
			continue
		case c == '\\' && !strings.HasPrefix(text[i:], `\"`): // a line break in JSON
			i++
			continue
		case c == '(':
			parentheses++
		case c == ')':
			parentheses--
		case c == '{':
			if afterName && parentheses == 0 && (named || depth > 0) {
				offsets = append(offsets, i)
			}
			depth++
		case c == '}':
			depth--
		}
		afterName = c == ')' || inName(c)
	}
	return offsets
}

func inName(c byte) bool {
	return c == '_' || '0' <= c && c <= '9' || 'a' <= c && c <= 'z' || 'A' <= c && c <= 'Z'
}
