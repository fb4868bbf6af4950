// Package yamlsize measures how large a YAML document becomes when its aliases are expanded, without expanding them. It
// serves both YAML parsers: goccy/go-yaml for ddsctl's own formats, and go.yaml.in for Compose.
package yamlsize

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Symbols returns the number of characters that can start a token, also inside text. The time and memory that a parser
// needs grow with this number, and counting it takes almost none.
func Symbols(data []byte) int64 {
	count := func(set string) (n int64) {
		for i := range len(set) {
			n += int64(bytes.Count(data, []byte{set[i]}))
		}
		return n
	}
	return max(count("[]{},:-?&*!#|>%"), count(`"'`)/2) // a quoted value normally comes with another symbol
}

// Parts describes a node of a parser's tree.
type Parts[N any] struct {
	// Text is the size of a scalar in bytes, and Added what variables add to it.
	Text, Added int64
	// Keys are the keys of a mapping, and Values its values or the items of a list.
	Keys, Values []N
	// Means contains the nodes that an alias, an anchor or a tag stands for.
	Means []N
	// Alias and MergeKey report whether the node is an alias, or the key <<.
	Alias, MergeKey bool
}

// Meter adds up the size of documents. Its work is bounded by the limits.
type Meter[N any] struct {
	// Parts describes a node. Its error refuses the node.
	Parts func(N) (Parts[N], error)
	// Limit is the limit for entries, and Entries their number so far.
	Limit   userfile.Limit
	Entries int64

	text int64
}

// Add adds entries and bytes of text, and returns an error if a sum is past its limit.
func (m *Meter[N]) Add(entries, text int64) error {
	m.Entries += entries
	m.text += text
	return cmp.Or(m.Limit.Check(m.Entries), userfile.Expansion.Check(m.text))
}

// Measure adds a node with everything in it. If that exceeds a limit, it returns the error and the node at which it
// happened, which is the outermost alias if there is one.
func (m *Meter[N]) Measure(node N) (N, error) { return m.walk(node, position{}) }

// position is where a node is in the expanded document.
type position struct {
	depth, path, aliases int64
	merged               bool // below a merge key
}

func (m *Meter[N]) walk(node N, at position) (N, error) {
	parts, err := m.Parts(node)
	if err != nil {
		return node, err
	}
	if len(parts.Means) > 0 {
		return m.follow(node, parts, at)
	}
	if len(parts.Values) > 0 {
		at.depth++
	}
	if err := m.Add(1, parts.Text+parts.Added); err != nil {
		if at.merged && m.Entries > m.Limit.Max() {
			err = fmt.Errorf("has more than %s entries after aliases are expanded, because each merge key (<<) repeats "+
				"all that it merges: merge each mapping once, and fewer mappings that have merge keys themselves", m.Limit)
		}
		return node, err
	}
	err = cmp.Or(userfile.Depth.Check(at.depth), userfile.Path.Check(at.path), userfile.Keys.Check(int64(len(parts.Keys))))
	if err != nil {
		return node, err
	}
	for i, value := range parts.Values {
		inner := at
		if i < len(parts.Keys) {
			if inner, err = m.key(parts.Keys[i], at); err != nil {
				return parts.Keys[i], err
			}
		}
		if where, err := m.walk(value, inner); err != nil {
			return where, err
		}
	}
	return node, nil
}

// key adds a key, and returns the position of its value.
func (m *Meter[N]) key(key N, at position) (position, error) {
	parts, err := m.Parts(key)
	if err != nil {
		return at, err
	}
	before := m.text
	m.Entries-- // a key and its value are one entry
	_, err = m.walk(key, at)
	if !parts.MergeKey {
		at.path += m.text - before - parts.Added
	}
	at.merged = at.merged || parts.MergeKey
	return at, err
}

func (m *Meter[N]) follow(node N, parts Parts[N], at position) (N, error) {
	if parts.Alias {
		at.aliases++
	}
	if err := userfile.Depth.Check(at.aliases); err != nil {
		return node, err
	}
	for _, meant := range parts.Means {
		if where, err := m.walk(meant, at); err != nil {
			if parts.Alias {
				where = node
			}
			return where, err
		}
	}
	return node, nil
}
