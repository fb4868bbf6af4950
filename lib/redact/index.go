package redact

import (
	"slices"
	"sort"
	"strings"

	"github.com/coregx/ahocorasick"
)

// This file finds secrets as they are written, in a time that does not depend on their number.

const (
	// minSize is the length of the shortest secret that is searched for.
	minSize = 4
	// startSize is how many bytes of each secret the automaton has. It needs about 500 bytes of memory for each of
	// them, so 10,000 whole tokens would take gigabytes.
	startSize = 6
)

// index finds the starts of all secrets with one Aho-Corasick automaton, and then compares the rest. It never changes.
type index struct {
	starts   *ahocorasick.Automaton
	groups   [][]string // the sorted secrets with each start, in the order of the automaton's patterns
	hasSpace bool       // some secret has one

	public        map[string]bool // as in Filter
	longestPublic int
}

// newIndex sorts secrets, which must not be empty.
func newIndex(secrets []string, public map[string]bool) *index {
	slices.Sort(secrets)
	x := &index{public: public}
	for name := range public {
		x.longestPublic = max(x.longestPublic, len(name))
	}

	var starts []string
	for _, secret := range secrets {
		if start := secret[:min(len(secret), startSize)]; len(starts) == 0 || start != starts[len(starts)-1] {
			starts, x.groups = append(starts, start), append(x.groups, nil)
		}
		x.groups[len(starts)-1] = append(x.groups[len(starts)-1], secret)
		x.hasSpace = x.hasSpace || strings.Contains(secret, " ")
	}
	x.starts = automatonOf(starts)
	return x
}

// automatonOf panics without patterns, or if one is empty.
func automatonOf(patterns []string) *ahocorasick.Automaton {
	automaton, err := ahocorasick.NewBuilder().AddStrings(patterns).Build()
	if err != nil {
		panic(err)
	}
	return automaton
}

// wordRule determines in which places a secret is hidden if it is also an ordinary word.
type wordRule int

const (
	wholeWords wordRule = iota // not inside a longer word
	anywhere
)

// search returns the places of the secrets in some bytes.
func (x *index) search(data []byte, rule wordRule) (found []span) {
	starts := x.starts.FindAllOverlapping(data)
	if len(starts) == 0 {
		return nil
	}

	text := string(data)
	for _, start := range starts {
		if size := x.sizeAt(text, start.Start, x.groups[start.PatternID], rule); size > 0 {
			found = append(found, span{start.Start, start.Start + size})
		}
	}
	return found
}

// sizeAt returns the length of the longest secret of a sorted group, whole or cut off, that begins at an offset, or 0.
// It narrows the group at each byte where some of its secrets end or differ from the text.
func (x *index) sizeAt(text string, offset int, group []string, rule wordRule) (longest int) {
	rest, size := text[offset:], 0
	for len(group) > 0 {
		size += min(commonSize(group[0][size:], rest[size:]), commonSize(group[len(group)-1][size:], rest[size:]))
		at := span{offset, offset + size}

		counts := false
		if len(group[0]) == size {
			counts = rule == anywhere || !isInsideWord(text, at)
			group = group[1:]
		}
		continuing := continuingWith(group, rest, size)
		if len(continuing) < len(group) {
			counts = counts || isCutOff(text, at)
		}

		if counts && !x.isPublic(at.of(text)) {
			longest = size
		}
		group = continuing
	}
	return longest
}

func (x *index) isPublic(text string) bool {
	return len(text) <= x.longestPublic && x.public[strings.ToLower(text)]
}

func commonSize(a, b string) (size int) {
	const block = 8 // is compared with one instruction
	for size+block <= min(len(a), len(b)) && a[size:size+block] == b[size:size+block] {
		size += block
	}
	for size < len(a) && size < len(b) && a[size] == b[size] {
		size++
	}
	return size
}

// continuingWith returns the secrets that have the same byte as a text at an offset, up to which they are all equal.
func continuingWith(sorted []string, text string, offset int) []string {
	if offset == len(text) {
		return nil
	}

	sorted = sorted[sort.Search(len(sorted), func(i int) bool { return sorted[i][offset] >= text[offset] }):]
	return sorted[:sort.Search(len(sorted), func(i int) bool { return sorted[i][offset] > text[offset] })]
}

// isInsideWord reports whether a part of a text is a plain word that a longer word contains.
func isInsideWord(text string, at span) bool {
	continuesLeft := alphanumeric.hasAt(text, at.start-1) && !endsWithColour(text[:at.start])
	return (continuesLeft || alphanumeric.hasAt(text, at.end)) && isWord(at.of(text))
}

// isCutOff reports whether the start of a secret is what a length limit has left of it.
func isCutOff(text string, at span) bool {
	const beforeEllipsis, beforeEnd = 6, 8 // the shortest starts that count
	start, rest := at.of(text), text[at.end:]
	withDots := text[at.start+len(strings.TrimRight(start, ".")):] // the secret may go on with a dot, as a JWT does
	if strings.HasPrefix(withDots, "...") || strings.HasPrefix(rest, "…") {
		return len(start) >= beforeEllipsis
	}

	ends := rest == "" || strings.IndexByte("\r\n\"'`", rest[0]) >= 0
	return ends && len(start) >= beforeEnd && strings.ContainsAny(start, digits)
}
