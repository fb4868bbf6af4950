package redact

import (
	"encoding/binary"
	"slices"
	"sort"
	"strings"
)

// This file finds secrets as they are written. A workload can have millions of them, so the index is only their sorted
// list and a Bloom filter of a fixed size.

const (
	// minSize is the length of the shortest secret that is searched for.
	minSize = 4
	// hashBits is the size of a hash of minSize bytes.
	hashBits = 20
)

// index rules out most places of a text by their first bytes, and compares the others with the list. It never changes.
type index struct {
	sorted   []string
	starts   [1 << hashBits / 8]byte // has a bit for the start of each secret
	hasSpace bool                    // some secret has one

	public        map[string]bool // as in Filter
	longestPublic int
}

// newIndex sorts secrets, which must have at least minSize bytes each.
func newIndex(secrets []string, public map[string]bool) *index {
	slices.Sort(secrets)
	x := &index{sorted: secrets, public: public}
	for name := range public {
		x.longestPublic = max(x.longestPublic, len(name))
	}

	for _, secret := range secrets {
		at, bit := bitOf([]byte(secret[:minSize]))
		x.starts[at] |= bit
		x.hasSpace = x.hasSpace || strings.Contains(secret, " ")
	}
	return x
}

// bitOf returns the place in index.starts for the first minSize bytes of some data.
func bitOf(data []byte) (at uint32, bit byte) {
	const goldenRatio = 0x9e3779b1 // as in Fibonacci hashing
	hash := binary.LittleEndian.Uint32(data) * goldenRatio >> (32 - hashBits)
	return hash / 8, 1 << (hash % 8)
}

// wordRule determines in which places a secret is hidden if it is also an ordinary word.
type wordRule int

const (
	wholeWords wordRule = iota // not inside a longer word
	anywhere
)

// search returns the places of the secrets in some bytes.
func (x *index) search(data []byte, rule wordRule) (found []span) {
	text := ""
	for i := 0; i+minSize <= len(data); i++ {
		if at, bit := bitOf(data[i:]); x.starts[at]&bit == 0 {
			continue
		}
		if text == "" {
			text = string(data)
		}
		if size := x.sizeAt(text, i, x.sorted, rule); size > 0 {
			found = append(found, span{i, i + size})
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
