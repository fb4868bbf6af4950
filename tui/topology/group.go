package topology

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// drawGroup draws the content of a folded box: a list of its nodes or, if there are too many, how many are in which
// state, those that need attention, and a symbol for each.
func (v *View) drawGroup(b cell.Region, it *item, dimmed bool) {
	if it.lists(v.scene.size) {
		for y, n := range it.members[:min(len(it.members), b.H)] {
			v.drawMember(b.Sub(0, y, b.W, 1), n, dimmed)
		}
		return
	}
	used := drawCounts(b, 0, it, b.W)
	worst := it.worst()
	if b.H == 1 {
		b.Text(used, 0, it.usage(b.W-used), cell.In(cell.Dim), b.W-used)
		return
	}
	dots := min((len(worst)+b.W-1)/max(b.W, 1), max(b.H-2, 0))
	y := 1
	for _, n := range worst {
		if rest := b.H - dots - y; n.severity == 0 || rest <= 0 {
			break
		}
		v.drawMember(b.Sub(0, y, b.W, 1), n, dimmed)
		y++
	}
	if dots*b.W >= len(worst) {
		for i, n := range it.members {
			b.Set(i%b.W, y+i/b.W, n.symbol(), ink(n, dimmed))
			v.members[b.Sub(i%b.W, y+i/b.W, 1, 1).Place()] = n.Name
		}
		y += dots
	}
	if y < b.H {
		b.Text(0, y, it.usage(b.W), cell.In(cell.Dim), b.W)
	}
}

// ink returns the colour of a node's symbol.
func ink(n *node, dimmed bool) cell.Style {
	switch {
	case dimmed:
		return cell.In(cell.Faint)
	case n.severity == 3:
		return cell.In(cell.Bad).With(cell.Bold)
	case n.severity > 0:
		return cell.In(cell.Warn).With(cell.Bold)
	}
	return cell.In(n.mark().Ink)
}

// drawMember draws a node of a folded box in one line: its symbol, its name, and its problem or its most useful figure.
func (v *View) drawMember(b cell.Region, n *node, dimmed bool) {
	v.members[b.Place()] = n.Name
	title := cell.In(cell.Title)
	if n.Name == v.selected {
		b.Fill(0, 0, b.W, 1, cell.Chosen)
		title = title.On(cell.Chosen).With(cell.Bold)
	}
	style := ink(n, dimmed)
	style.BG = title.BG
	b.Set(0, 0, n.symbol(), style)
	texts := []string{}
	if text := n.problem(); text != "" {
		short := n.mark().Word
		if reasons := n.strains; len(reasons) > 0 && !n.out() {
			short = reasons[0].Word
		}
		texts = append(texts, text, short)
	} else {
		if symbol := RoleSymbol(n.Role); symbol == '★' {
			texts = append(texts, "★ "+n.Role, "★")
		} else if !n.present {
			texts = append(texts, ghost.Word)
		} else if n.Stats[holdsLock] > 0 {
			texts = append(texts, "◆ lock", "◆")
		} else if text, _ := n.inbound.brief(b.W - 3 - cell.Width(n.Name)); text != "" {
			texts = append(texts, text)
		} else if stats := Telling(n.Node, 1); len(stats) > 0 {
			texts = append(texts, stats[0].Short())
		}
		if n.CPU != nil && n.present {
			texts = append(texts, cpuTexts(*n.CPU)...)
		}
		style = cell.In(cell.Dim).On(title.BG)
	}
	room := b.W - 2
	for _, text := range texts {
		if w := cell.Width(text); w+1+cell.Width(n.Name) <= room {
			b.Right(b.W, 0, text, style, w)
			room -= w + 1
			break
		}
	}
	b.Text(2, 0, cell.Middle(n.Name, room), title, room)
}

// problem returns what is wrong with a node in a few words, or "".
func (n *node) problem() string {
	mark := n.mark()
	switch {
	case n.severity == 0:
		return ""
	case mark.Word == "down" && n.ExitCode != nil:
		return fmt.Sprintf("down, exit %d", *n.ExitCode)
	case mark.Ink == cell.Bad || mark.Ink == cell.Warn:
		return mark.Word
	case len(n.faults) > 0:
		f := n.faults[0]
		return strings.TrimSpace(string(FaultSymbol(f.Kind)) + " " + f.Kind + " " + f.Detail)
	}
	return n.strains[0].Text
}

// drawCounts writes how many nodes of a folded box are in which state, such as "✗ 1  ● 49", and returns the columns used.
func drawCounts(b cell.Region, x int, it *item, limit int) int {
	type state struct {
		symbol rune
		ink    cell.Ink
	}
	count := map[state]int{}
	var order []state
	for _, n := range it.worst() {
		s := state{n.symbol(), ink(n, false).FG}
		count[s]++
		if count[s] == 1 {
			order = append(order, s)
		}
	}
	start := x
	for _, s := range order {
		text := fmt.Sprintf("%c %d", s.symbol, count[s])
		if x-start+cell.Width(text) > limit {
			break
		}
		x += b.Text(x, 0, text, cell.In(s.ink).With(cell.Bold), limit) + 2
	}
	return x - start
}

// usage returns the mean processor and memory usage of the nodes in a folded box.
func (it *item) usage(width int) string {
	cpu, memory, known := 0.0, 0.0, 0.0
	for _, n := range it.members {
		if n.CPU != nil && n.Memory != nil {
			cpu, memory, known = cpu+*n.CPU, memory+float64(*n.Memory), known+1
		}
	}
	if known == 0 {
		return ""
	}
	texts := cpuTexts(cpu / known)
	return whole(width, "mean "+texts[0]+"  "+numfmt.Bytes(memory/known), "mean "+texts[0])
}

// listWidth returns the width of a folded box that just fits the names of its nodes.
func (it *item) listWidth() (width int) {
	for _, n := range it.members {
		width = max(width, cell.Width(n.Name)+aroundName)
	}
	return width
}
