// Package printable prepares a line that a node has printed for a report.
package printable

import (
	"regexp"
	"strings"
	"unicode"
)

// MaxLength is the number of characters that are kept.
const MaxLength = 200

var (
	colours = regexp.MustCompile(`\x1b\[[0-9;]*m`)
	// credential matches a secret after the text in its first group, and userinfo the password in a URL.
	credential = regexp.MustCompile(
		`(?i)(\b(?:bearer|basic) |[?&][\w.-]+=|(?:password|passwd|secret|token|key)["']?\s*[=:]\s*["']?)[^\s&"']+`)
	userinfo = regexp.MustCompile(`(://[^\s:/@]*:)[^\s/]+@`)
)

// Line returns the beginning of a line, without credentials and control characters.
func Line(line string) string { return Cut(line, MaxLength) }

// Cut is like Line, but keeps the given number of characters.
func Cut(line string, length int) string {
	line = credential.ReplaceAllString(colours.ReplaceAllString(line, ""), "${1}***")
	line = userinfo.ReplaceAllString(line, "${1}***@")
	runes := []rune(strings.TrimSpace(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, line)))
	if len(runes) > length {
		return string(runes[:length]) + "..."
	}
	return string(runes)
}
