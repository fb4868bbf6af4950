package reqkind

import (
	"regexp"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file matches the operations of requests, such as "POST /orders/{id}" or "GET", with patterns.

// Pattern selects operations. It is safe for concurrent use.
type Pattern struct{ expression *regexp.Regexp }

// The special parts of a pattern that regexp.QuoteMeta has quoted.
var (
	placeholders  = lazyre.New(`\\\*|\\\{[^/]*?\\\}|/\\\.\\\.\\\.$`)
	globWildcards = lazyre.New(`\\\?|\\\[[^/]*?\\\]|` + placeholders.String())
)

// CompilePattern returns the pattern for a text. An operation as `ddsctl tap` prints it matches itself. In addition, *
// stands for any characters, including slashes, {id} for one segment of a path, and /... at the end for the rest of a
// path. A path without a method has any method. Only a path is case-sensitive.
func CompilePattern(pattern string) *Pattern { return compile(pattern, placeholders) }

// CompileGlob is like Compile, for a text that may also be a pattern of node names. In it, ? matches one character,
// and [1-3] one of a range.
func CompileGlob(pattern string) *Pattern { return compile(pattern, globWildcards) }

func compile(pattern string, wildcards *lazyre.Regexp) *Pattern {
	pattern = strings.ToValidUTF8(pattern, "?")
	if strings.HasPrefix(pattern, "/") {
		pattern = "* " + pattern
	}
	if method, path, ok := strings.Cut(pattern, " /"); ok {
		pattern = strings.ToUpper(method) + " /" + path
	}
	expression := wildcards.ReplaceAllStringFunc(regexp.QuoteMeta(pattern), expand)
	if !strings.Contains(pattern, "/") {
		expression = "(?i)" + expression
	}
	return &Pattern{regexp.MustCompile("^(?:" + expression + ")$")}
}

// Matches reports whether the pattern selects an operation.
func (p *Pattern) Matches(operation string) bool { return p.expression.MatchString(operation) }

// expand returns the regular expression for a quoted wildcard.
func expand(wildcard string) string {
	switch wildcard[:2] {
	case `\*`:
		return ".*"
	case `\?`:
		return "."
	case `\[`:
		return expandRange(wildcard)
	case `\{`:
		return "[^/]*"
	}
	return "/.*"
}

// expandRange also matches the brackets themselves, because they can be part of a path.
func expandRange(quoted string) string {
	members := quoted[len(`\[`) : len(quoted)-len(`\]`)]
	if others, negated := strings.CutPrefix(members, `\^`); negated {
		members = "^" + others
	}
	class := "[" + members + "]"
	if _, err := regexp.Compile(class); err != nil {
		return quoted
	}
	return "(?:" + quoted + "|" + class + ")"
}
