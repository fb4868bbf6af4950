package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// This file determines the titles and the sizes of boxes. They depend on no figure and no fault.

// title returns the name of a node or a topic.
func (n *node) title() string {
	if n.topic != nil {
		return n.topic.name
	}
	return n.Name
}

// The columns of a box besides its name: its corners, its symbol and a space, and spaces next to the corners.
const aroundName, namePadding = 4, 2

// name returns the name of a box's node, or of its family if it is folded.
func (it *item) name() string {
	if it.folded() {
		return it.members[0].family
	}
	return it.members[0].Name
}

// role returns the role of a box's node, unless it can change or the name already contains it.
func (it *item) role() string {
	n := it.members[0]
	switch {
	case it.broker:
		return brokerWord
	case strings.HasPrefix(n.Name, n.label):
		return ""
	}
	return n.label
}

// times returns the number of nodes in a folded box, for its title.
func (it *item) times() string { return fmt.Sprintf("×%d", len(it.members)) }

// width returns the width of a box.
func (z size) width(it *item) int {
	n := it.members[0]
	name := 0
	for _, member := range it.members {
		name = max(name, min(cell.Width(member.title()), z.name))
	}
	if it.folded() {
		name = max(name, min(cell.Width(n.family), z.name)+1+cell.Width(it.times()))
	}
	bare, least := name+aroundName, z.box
	if n.outsider || n.topic != nil {
		least = min(least, minFullBox)
	}

	extra := 0 // for what is left out if there is too little room
	if role := it.role(); role != "" && !it.folded() {
		extra = cell.Width(role) + 1
	}
	if z.height == 1 || it.folded() { // its figures are next to names
		extra = max(extra, len(" ★ leader"))
		least = max(least, bare+min(2*(z.box-minFullBox), len(" killed")))
	}
	if z.height == 1 && n.topic != nil && z.box > minFullBox {
		least = bare + len("lag 99")
	}

	if z.padded == 0 {
		return max(bare, least)
	}
	return max(bare+namePadding, least, min(bare+namePadding+extra, z.padded))
}

// maxListed is the maximum number of nodes that a folded box lists one by one.
const maxListed = 8

// rows returns the height of a box.
func (z size) rows(it *item, width int) int {
	if z.ownRows && it.topic() == nil {
		return max(z.contentRows(it, width), it.entries+2)
	}
	return z.contentRows(it, width)
}

// contentRows returns the height that a box needs for its content.
func (z size) contentRows(it *item, width int) int {
	switch {
	case it.topic() != nil, it.members[0].outsider:
		return min(z.height, 3)
	case it.folded() && it.lists(z):
		return len(it.members) + 2
	case !it.folded():
		return z.height
	case z.height <= 3 && z.lists:
		return 4 // for the node that needs the most attention
	case z.height <= 3:
		return z.height
	}
	dots := (len(it.members) + width - 5) / max(width-4, 1)
	return z.height + min(dots, z.height-3) - 1
}

// lists reports whether a folded box lists its nodes instead of summarizing them.
func (it *item) lists(z size) bool { return len(it.members) <= maxListed && z.lists }

// worst returns the members of a folded family, those that need attention first.
func (it *item) worst() []*node {
	if !slices.ContainsFunc(it.members, func(n *node) bool { return n.severity > 0 }) {
		return it.members
	}
	out := slices.Clone(it.members)
	slices.SortStableFunc(out, func(a, b *node) int { return cmp.Compare(b.severity, a.severity) })
	return out
}
