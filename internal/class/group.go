package class

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Groups returns the groups in a text that separates them by commas or semicolons, as Student.Group does.
func Groups(text string) (list []string) {
	for group := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == ';' }) {
		if group = strings.TrimSpace(group); group != "" {
			list = append(list, group)
		}
	}
	return list
}

var conjunction = lazyre.New(`(?i)\sand\s`)

// EachGroup is like Groups, but also divides at the word "and", as InGroup does.
func EachGroup(text string) []string { return Groups(conjunction.ReplaceAllString(text, ",")) }

// InGroup reports whether a group is one of a student's groups. Its own name may contain a comma, as in "Mon, 10:00".
// Canvas joins the last two sections of a student with "and".
func InGroup(groups, group string) bool {
	enclosed := func(text string) string {
		return "," + FoldGroup(strings.Join(EachGroup(text), ",")) + ","
	}
	return len(Groups(group)) > 0 && strings.Contains(enclosed(groups), enclosed(group))
}

// Records returns the ID of a student, and those of the records that were merged into it.
func (s Student) Records() []string { return append([]string{s.ID}, strings.Fields(s.Merged)...) }

// isMeant reports whether a decision about a student (ID) or about a group applies to s.
func (s Student) isMeant(student, group string) bool {
	if student != "" {
		return student == s.ID || s.Merged != "" && slices.Contains(s.Records(), student)
	}
	return InGroup(s.Group, group)
}
