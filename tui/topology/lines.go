package topology

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

type line struct {
	text  string
	style cell.Style
}

// fitting returns the first text that fits, or the last one if none does.
func fitting(width int, texts ...string) string {
	for _, text := range texts[:len(texts)-1] {
		if cell.Width(text) <= width {
			return text
		}
	}
	return texts[len(texts)-1]
}

// whole returns the first text that fits, or "" if none does. A figure is left out rather than cut off from its label.
func whole(width int, texts ...string) string { return fitting(width, append(texts, "")...) }

// tight removes the space before a percent sign.
func tight(text string) string { return strings.ReplaceAll(text, " %", "%") }

// cpuTexts returns the ways to write a processor usage, as a percentage of one core.
func cpuTexts(cores float64) []string {
	text := "cpu " + numfmt.Percent(cores)
	return []string{text, tight(text)}
}

// lines returns up to count lines of text for a box, the most important first.
func (v *View) lines(it *item, n *node, width, count int) []line {
	if !n.present {
		return []line{{ghost.Word, cell.In(cell.Faint)}}
	}
	out := n.stateLines(width)
	add := func(text string, ink cell.Ink) {
		if text != "" {
			out = append(out, line{text, cell.In(ink)})
		}
	}
	if it.callers > 0 {
		callers := fmt.Sprint(it.callers)
		add(fitting(width, "called by "+callers+" services", callers+" callers", "← "+callers), cell.Role)
	}
	if v.scene.size.label == 0 && !it.broker { // the lines have no room for figures
		out = append(out, n.inbound.lines(width, count-len(out))...)
	}
	if n.workloads > 0 {
		add(n.results(width))
		if p99 := numfmt.Seconds(n.p99); n.p99 > 0 {
			if n.workloads > 1 {
				p99 = "≤" + p99
			}
			add(whole(width, "p99 "+p99, p99), cell.Dim)
		}
	}
	if len(out) >= count {
		return out[:count]
	}
	if stats := n.telling(); len(stats) > 0 {
		first := stats[0].Short()
		texts := []string{first, tight(first)}
		if len(stats) > 1 {
			texts = slices.Insert(texts, 0, first+"  "+stats[1].Short())
		}
		if stats[0].Name == holdsLock {
			texts = append(texts, "◆ lock")
		}
		add(whole(width, texts...), cell.Plain)
	}
	if n.NetworkOf != "" && it.machine == "" {
		add(whole(width, "in "+n.NetworkOf+"'s network", "in "+n.NetworkOf), cell.Dim)
	}
	if n.CPU != nil && n.Memory != nil {
		cpu := cpuTexts(*n.CPU)
		add(whole(width, cpu[0]+"  "+numfmt.Bytes(float64(*n.Memory)), cpu[0], cpu[1]), cell.Dim)
	}
	if top := n.inbound.top.Name; top != "" && !n.out() {
		add(top, cell.Dim)
	} else if n.Received != nil && n.Sent != nil {
		in, sent := numfmt.ByteRate(*n.Received), numfmt.ByteRate(*n.Sent)
		add(whole(width, "↓"+in+" ↑"+sent, "↓"+in), cell.Dim)
	}
	if len(out) == 0 && !n.outsider {
		add(whole(width, n.mark().Word), cell.Dim)
	}
	return out[:min(len(out), count)]
}

// lines returns the figures of a load for the rows that a box has left. If its errors push the rate out, that gets the
// next row, ahead of the processor usage. In the last row, a cross is enough to say that everything fails.
func (l load) lines(width, rows int) []line {
	const everything = 0.995
	text, ink := l.brief(width)
	first, rate := line{text, cell.In(ink)}, numfmt.Rate(l.rate-l.chatter)
	switch {
	case text == "":
		return nil
	case l.errors() == 0 || strings.Contains(text, rate) || cell.Width(rate) > width:
	case rows > 1:
		return []line{first, {rate, cell.In(cell.Plain)}}
	case l.errors() >= everything && !l.neutral:
		first.text = fitting(width, rate+" ✗", text)
	}
	return []line{first}
}

// stateLines returns what is wrong with a node.
func (n *node) stateLines(width int) (out []line) {
	add := func(text string, ink cell.Ink) { out = append(out, line{text, cell.In(ink)}) }
	switch mark := n.mark(); {
	case mark.Word == "down" && n.ExitCode != nil:
		code := fmt.Sprint(*n.ExitCode)
		add(fitting(width, "down, exit code "+code, "down, exit "+code, "down"), cell.Bad)
	case mark.Word == "completed":
		add(fitting(width, mark.Word, "done"), mark.Ink)
	case mark.Ink == cell.Bad || mark.Ink == cell.Warn:
		add(mark.Word, mark.Ink)
	}
	for _, f := range n.faults {
		if len(out) == 0 || !fault.TraitsOf(f.Kind).Halts() {
			kind := fmt.Sprintf("%c %s", FaultSymbol(f.Kind), f.Kind)
			add(fitting(width, kind+" "+f.Detail, kind), cell.Warn)
		}
	}
	if n.out() {
		return out
	}
	for _, reason := range n.strains {
		short := cmp.Or(reason.Short, reason.Text)
		text := fitting(width, reason.Text, short, tight(short), reason.Word)
		if reason.Cause {
			out = slices.Insert(out, 0, line{text, cell.In(cell.Bad).With(cell.Bold)})
		} else {
			add(text, cell.Warn)
		}
	}
	return out
}

// results returns the rate and the errors of a client's workloads.
func (n *node) results(width int) (string, cell.Ink) {
	rate := numfmt.Rate(n.achieved)
	if n.errs <= 0 {
		return whole(width, rate), cell.Plain
	}
	share := numfmt.Percent(telemetry.Traffic{Achieved: n.achieved, Succeeded: n.achieved - n.errs}.ErrorRate())
	return whole(width, rate+" "+share+" fail", share+" fail", "✗ "+share, "✗"+tight(share)), cell.Warn
}
