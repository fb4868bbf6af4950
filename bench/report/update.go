package main

import (
	"fmt"
	"slices"
	"strings"
)

// heading starts a section of the document.
const heading = "\n## "

// update returns the document with the sections of r in place of those with the same titles. A new section follows the
// previous one of r, or else precedes the instructions at the end. Each of them states how it was measured.
func (r results) update(document string) string {
	var facts []string
	for _, f := range r.facts {
		facts = append(facts, f.Name+": "+f.Text)
	}
	parts := strings.Split(document, heading)
	next := max(len(parts)-1, 1)
	for _, s := range r.sections {
		var b strings.Builder
		s.write(&b)
		fmt.Fprintf(&b, "\nThis section is from a separate run (%s).\n", strings.Join(facts, "; "))
		text := strings.TrimPrefix(b.String(), heading)
		if i := slices.IndexFunc(parts, func(part string) bool { return strings.HasPrefix(part, s.title+"\n") }); i >= 0 {
			parts[i], next = text, i+1
		} else {
			parts, next = slices.Insert(parts, next, text), next+1
		}
	}
	return strings.Join(parts, heading)
}
