package topology

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// drawGroup draws the content of a folded box: a list of its nodes or, if there are too many, how many are in which
// state, those that need attention, and a symbol for each.
func (v *View) drawGroup(box cell.Region, it *item, dimmed bool) {
	b := box.Sub(2, 1, box.W-3, box.H-2)
	if box.W < it.listWidth()+namePadding {
		b = box.Sub(1, 1, box.W-2, box.H-2)
	}
	if it.lists(v.scene.size) {
		for y, n := range it.members[:min(len(it.members), b.H)] {
			v.drawMember(b.Sub(0, y, b.W, 1), it, n, dimmed)
		}
	} else {
		v.drawSummary(b, it, dimmed)
	}

	for _, n := range it.worst() { // the lower edge names a fault for which the rows had no room
		if len(n.faults) == 0 && len(v.lettering.faults[n.Name]) == 0 {
			continue
		}
		for _, f := range v.factsOf(it, n) {
			if f.faults != nil && !v.lettering.inBoxes[f.faults[0]] {
				v.drawOnEdge(box, f.about(n))
				return
			}
		}
	}
}

// about returns a fact with the name of its node in front, if there is room for that.
func (f fact) about(n *node) fact {
	var named []string
	for _, text := range f.texts {
		named = append(named, n.Name+": "+text)
	}
	f.texts = append(named, f.texts...)
	return f
}

func (v *View) drawSummary(b cell.Region, it *item, dimmed bool) {
	counts := it.counts()
	b.Text(0, 0, fitting(b.W, counts.texts...), counts.style, b.W)

	dots := min((len(it.members)+b.W-1)/max(b.W, 1), max(b.H-1, 0))
	y := 1
	for _, n := range it.worst() {
		if n.severity == 0 || y >= max(b.H-dots, min(b.H, 2)) {
			break
		}
		v.drawMember(b.Sub(0, y, b.W, 1), it, n, dimmed)
		y++
	}
	if (b.H-y)*b.W >= len(it.members) {
		for i, n := range it.members {
			b.Set(i%b.W, y+i/b.W, n.symbol(), ink(n, dimmed))
			v.members[b.Sub(i%b.W, y+i/b.W, 1, 1).Place()] = n.Name
		}
	}
}

// ink returns the colour of a node's symbol. That of a healthy node is quiet.
func ink(n *node, dimmed bool) cell.Style {
	switch {
	case n.severity == 3 && !dimmed:
		return cell.In(cell.Bad).With(cell.Bold)
	case n.severity > 0 && !dimmed:
		return cell.In(cell.Warn).With(cell.Bold)
	}
	return cell.In(cell.Faint)
}

// drawMember draws a node of a folded box in one line: its name, and its first fact.
func (v *View) drawMember(b cell.Region, it *item, n *node, dimmed bool) {
	v.members[b.Place()] = n.Name
	title := cell.In(cell.Title)
	switch {
	case n.Name == v.selected:
		b.Fill(0, 0, b.W, 1, cell.Chosen)
		title = title.With(cell.Bold)
	case dimmed:
		title = cell.In(cell.Faint)
	}

	x := 0
	if n.flagged() {
		x = b.Text(0, 0, string(n.symbol())+" ", ink(n, dimmed), 2)
	}
	x += b.Text(x, 0, cell.Middle(n.Name, b.W-x), title, b.W-x) + 1
	v.drawFirst(b.Sub(x, 0, b.W-x, 1), v.factsOf(it, n))
}

// counts returns how many nodes of a folded box are in which state, such as "1 down, 49 running".
func (it *item) counts() fact {
	var words []string
	count, worst := map[string]int{}, it.worst()
	for _, n := range worst {
		words = union(words, n.word())
		count[n.word()]++
	}
	for i, word := range words {
		words[i] = fmt.Sprint(count[word], " ", word)
	}

	f := say(cell.Dim, strings.Join(words, ", "), words[0])
	if worst[0].severity > 0 {
		f.style = ink(worst[0], false)
	}
	return f
}

// word returns the state of a node in a word or two.
func (n *node) word() string {
	switch {
	case n.out() || n.mark().Ink == cell.Dim:
	case len(n.strains) > 0:
		return n.strains[0].Word
	case len(n.faults) > 0:
		return faultWords(n.faults[0])
	case n.severity == 0:
		return "running"
	}
	return n.mark().Word
}

// count returns how many nodes have at least the given severity.
func (it *item) count(severity int) int {
	return len(slices.DeleteFunc(slices.Clone(it.members), func(n *node) bool { return n.severity < severity }))
}

// listWidth returns the width of a folded box that just fits the names of its nodes.
func (it *item) listWidth() (width int) {
	for _, n := range it.members {
		width = max(width, cell.Width(n.Name)+aroundName)
	}
	return width
}
