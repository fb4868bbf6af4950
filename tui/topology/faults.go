package topology

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// Every fault is named in the picture: on its line or its node if there is room, otherwise in the box at an end of its
// links, and otherwise at the side of the picture.

// faultWords returns the symbol and the kind of a fault, such as "↯ delay".
func faultWords(f telemetry.Fault) string { return string(FaultSymbol(f.Kind)) + " " + f.Kind }

// amountOf returns the size of a fault in a few columns, or "".
func amountOf(f telemetry.Fault) string {
	return strings.ReplaceAll(cmp.Or(f.Brief, f.Detail), " ", "")
}

// faultFact names a fault in a box. where follows its amount if there is room.
func faultFact(f telemetry.Fault, where string, ink cell.Ink) fact {
	words, word := faultWords(f), f.Kind
	if traits := fault.TraitsOf(f.Kind); traits.Halts() && !traits.Instant {
		word = cmp.Or(traits.Participle, word)
		words = string(FaultSymbol(f.Kind)) + " " + word
	}
	brief := strings.TrimSpace(words + " " + amountOf(f))
	texts := []string{strings.TrimSpace(words+" "+f.Detail) + where, brief + where, brief, words, word}
	return fact{texts: texts, style: cell.In(ink).With(cell.Bold), faults: []string{f.ID}}
}

// activeFaults returns the faults of the latest Snapshot.
func (v *View) activeFaults(p Picture) []telemetry.Fault {
	if p.Bare {
		return kinds(v.memory.latest.Faults)
	}
	return v.memory.latest.Faults
}

// faultsForBoxes returns the faults on links that no line or cut names, by the node whose box is to name them.
func (v *View) faultsForBoxes(p Picture, named map[string]bool) map[string][]fact {
	placed := map[string][]fact{}
	for _, f := range v.activeFaults(p) {
		carries := func(n *node) bool { return diagram.Carries(n.Node, f) }
		if named[f.ID] || slices.ContainsFunc(v.memory.order, carries) {
			continue
		}
		if name, where := v.endOf(f); name != "" {
			placed[name] = append(placed[name], faultFact(f, where, cell.Bad))
		}
	}
	return placed
}

// endOf returns the drawn node that most links of a fault have in common. If all of them connect
// it with one other node, where names that.
func (v *View) endOf(f telemetry.Fault) (name, where string) {
	var hit []*link
	score := map[string]int{}
	for _, l := range v.memory.links {
		if slices.ContainsFunc(l.faults, func(o telemetry.Fault) bool { return o.ID == f.ID }) {
			hit = append(hit, l)
			score[l.from] += v.memory.nodes[l.from].weight(false)
			score[l.to] += v.memory.nodes[l.to].weight(true)
		}
	}

	for _, n := range v.memory.order {
		if _, drawn := v.scene.of[n.Name]; drawn && score[n.Name] > score[name] {
			name = n.Name
		}
	}
	var others []string
	for _, l := range hit {
		others = union(others, l.from, l.to)
	}
	others = slices.DeleteFunc(others, func(other string) bool { return other == name })
	if len(others) == 1 {
		where = " from " + others[0]
		if slices.ContainsFunc(hit, func(l *link) bool { return l.from == name }) {
			where = " to " + others[0]
		}
	}
	return name, where
}

// weight decides between the two ends of a link: a replica is more specific than a single node, and a server more than
// its caller.
func (n *node) weight(serves bool) int {
	weight := 4
	if !n.alone {
		weight += 2
	}
	if serves {
		weight++
	}
	return weight
}

// drawOtherFaults names the faults for which no line and no box had room. It returns the row that it has used, or -1.
func (v *View) drawOtherFaults(r cell.Region, p Picture) (row int) {
	var long, short []string
	for _, f := range v.activeFaults(p) {
		if !v.lettering.onLines[f.ID] && !v.lettering.inBoxes[f.ID] {
			long = append(long, strings.TrimSpace(faultWords(f)+" "+f.Target))
			short = union(short, faultWords(f))
		}
	}
	if len(long) == 0 {
		return -1
	}

	texts, style := []string{strings.Join(long, "  "), strings.Join(short, "  ")}, cell.In(cell.Bad).With(cell.Bold)
	rows := []int{r.H - 1}
	for y := range r.H - 1 {
		rows = append(rows, y)
	}
	row = v.drawAtSide(r, texts, style, rows)
	if row < 0 {
		row = r.H - 1
		r.Text(0, row, texts[1]+" ", style, r.W)
	}
	return row
}
