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
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// fact is one line of a box.
type fact struct {
	texts  []string // from long to short
	style  cell.Style
	faults []string // the IDs of those that it names
}

func say(ink cell.Ink, texts ...string) fact { return fact{texts: texts, style: cell.In(ink)} }

func stress(ink cell.Ink, texts ...string) fact {
	return fact{texts: texts, style: cell.In(ink).With(cell.Bold)}
}

func (f fact) isTrouble() bool { return f.urgency() > 0 }

func (f fact) urgency() int { return slices.Index([]cell.Ink{cell.Warn, cell.Bad}, f.style.FG) + 1 }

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
func whole(width int, texts ...string) string {
	if text := fitting(width, texts...); cell.Width(text) <= width {
		return text
	}
	return ""
}

// tight removes the space before a percent sign.
func tight(text string) string { return strings.ReplaceAll(text, " %", "%") }

// factsOf returns the lines for a node of a box: its trouble first, and then what it does for the pattern.
func (v *View) factsOf(it *item, n *node) []fact {
	l := &v.lettering
	if known, ok := l.facts[n.Name]; ok {
		return known
	}

	facts := slices.Clone(l.faults[n.Name])
	if n.serves() {
		labelled := v.scene.size.label > 0 && !it.folded() // its lines have its rates
		state, hasState := l.states[n.Name]
		if !n.out() {
			facts = append(facts, n.marked()...)
		}
		facts = append(facts, n.results(labelled)...)
		if hasState {
			facts = append(facts, state)
		}
		facts = append(facts, n.election()...)
		facts = append(facts, n.figures(hasState, it.broker && n != v.memory.speaker(n.family))...)
		facts = append(facts, n.remarks(it)...)
		if !l.key.withheld {
			facts = slices.Concat(facts, n.share(), n.calls())
		}
		if !labelled && !it.broker {
			facts = append(facts, n.requests()...)
		}
	}
	slices.SortStableFunc(facts, func(a, b fact) int { return cmp.Compare(b.urgency(), a.urgency()) })

	facts = append(n.condition(), facts...)
	if len(facts) == 0 && !l.key.bare {
		facts = n.fallback()
	}
	l.facts[n.Name] = facts
	return facts
}

// condition returns the state of a node, unless it is running normally, and its faults.
func (n *node) condition() (facts []fact) {
	mark := n.mark()
	state := stress(mark.Ink, mark.Word)
	switch {
	case mark == ghost:
		state = say(mark.Ink, mark.Word)
	case mark.Word == "down" && n.ExitCode != nil:
		code := fmt.Sprint(*n.ExitCode)
		state.texts = []string{"down, exit code " + code, "down, exit " + code, "down"}
	case mark.Word == "completed":
		state = say(mark.Ink, mark.Word, "done")
	case !state.isTrouble():
		state.texts = nil
	}

	for _, f := range n.faults {
		if !state.isTrouble() || !fault.TraitsOf(f.Kind).Halts() {
			facts = append(facts, faultFact(f, "", cell.Warn))
			continue
		}
		state.faults = append(state.faults, f.ID)
		if traits := fault.TraitsOf(f.Kind); traits.EndsProcess && !traits.Instant {
			state.texts = []string{mark.Word + ", " + traits.Participle, traits.Participle}
		}
	}
	if state.texts == nil {
		return facts
	}
	return append([]fact{state}, facts...)
}

// marked returns the marks of a node. Red means that others suffer from it.
func (n *node) marked() (facts []fact) {
	for _, reason := range n.strains {
		short := cmp.Or(reason.Short, reason.Text)
		f := say(cell.Warn, reason.Text, short, tight(short), reason.Word)
		if queued := numfmt.Count(n.Stats["in_queue"]); reason.Word == string(symptom.Queue) {
			f.texts = []string{reason.Text, queued + " queued", reason.Word}
		}
		if reason.Cause {
			f.style = cell.In(cell.Bad).With(cell.Bold)
		}
		facts = append(facts, f)
	}
	return facts
}

// failing returns the ways to write a fraction of failed requests.
func failing(share float64) []string {
	if share >= 1 {
		return []string{"all fail", "fails"}
	}
	percent := numfmt.Percent(share)
	return []string{percent + " fail", tight(percent) + " fail", "✗" + tight(percent)}
}

// results returns what the users get whom a client stands for. labelled reports whether its lines have rates.
func (n *node) results(labelled bool) (facts []fact) {
	if n.workloads == 0 {
		return nil
	}
	if share := (telemetry.Traffic{Achieved: n.achieved, Succeeded: n.succeeded}).ErrorRate(); share > 0 {
		ink := cell.Bad
		if share < minErrors {
			ink = cell.Warn
		}
		facts = append(facts, stress(ink, failing(share)...))
	}
	if n.stalled > 0 {
		count := numfmt.Count(float64(n.stalled))
		facts = append(facts, stress(cell.Warn, count+" waiting", count+" wait"))
	}

	if !labelled || n.achieved > clearFactor*n.work.calls { // no line has this rate
		facts = append(facts, sends(n.achieved))
	}
	if p99 := numfmt.Seconds(n.p99); n.p99 > 0 {
		if n.workloads > 1 {
			p99 = "≤" + p99
		}
		facts = append(facts, say(cell.Plain, "p99 "+p99))
	}
	return facts
}

func sends(rate float64) fact { return say(cell.Plain, "sends "+numfmt.Rate(rate), numfmt.Rate(rate)) }

// share returns a node's part of the requests of its pool.
func (n *node) share() []fact {
	if n.work.share == 0 {
		return nil
	}
	share := numfmt.Percent(n.work.share)
	return []fact{say(cell.Plain, share+" of the load", share+" of load", "share "+tight(share))}
}

// election returns the role that a member of a cluster reports.
func (n *node) election() (facts []fact) {
	if !n.RoleReported || n.alone || n.Role == brokerWord {
		return nil
	}
	role := say(cell.Plain, n.Role)
	switch {
	case RoleSymbol(n.Role) == '★':
		role = stress(cell.Role, "★ "+n.Role)
	case n.Role == "candidate":
		role = stress(cell.Warn, n.Role)
	}
	if term, ok := n.Stats["term"]; ok {
		role.texts = slices.Insert(role.texts, 0, role.texts[0]+", "+Stat{"term", term}.Short())
	}

	facts = append(facts, role)
	if leader, ok := n.Stats["has_leader"]; ok && leader == 0 {
		facts = append(facts, say(cell.Warn, "has no leader", "no leader"))
	}
	return facts
}

// calls returns how a node passes its requests on: multiplied, or spread over a pool.
func (n *node) calls() []fact {
	const nearlyAll = 0.9
	factor, w := n.factor(), n.work
	if factor == 0 {
		return nil
	}

	times := fmt.Sprintf("calls ×%.1f", factor)
	if factor >= 10 {
		times = fmt.Sprintf("calls ×%.0f", factor)
	}
	switch {
	case factor >= clearFactor*float64(w.nodes) && w.fails && !n.inbound.neutral:
		return []fact{stress(cell.Warn, times)}
	case w.pooled > 0 && (!n.multiplies() || w.reached < w.pooled):
		long, short := fmt.Sprintf("%d of %d", w.reached, w.pooled), fmt.Sprintf("%d/%d", w.reached, w.pooled)
		return []fact{say(cell.Plain, "reaches "+long, "reaches "+short, short+" reply")}
	case factor >= nearlyAll:
		return []fact{say(cell.Plain, times)}
	}
	return nil
}

// requests returns what a node gets, for a picture whose lines have no room for that.
func (n *node) requests() (facts []fact) {
	l := n.inbound
	if l.neutral && l.errors() > 0 {
		facts = append(facts, say(cell.Plain, failing(l.errors())...))
	} else if n.work.origin {
		facts = append(facts, say(cell.Warn, failing(l.errors())...))
	}
	if l.working() > 0 {
		facts = append(facts, say(cell.Plain, "gets "+numfmt.Rate(l.working()), numfmt.Rate(l.working())))
	}
	return facts
}

// remarks returns the relations of a node that the picture does not draw.
func (n *node) remarks(it *item) (facts []fact) {
	if it.callers > 0 {
		callers := fmt.Sprint(it.callers)
		facts = append(facts, say(cell.Dim, "called by "+callers+" services", callers+" callers"))
	}
	if n.NetworkOf != "" && it.machine == "" {
		facts = append(facts, say(cell.Dim, "in "+n.NetworkOf+"'s network", "in "+n.NetworkOf))
	}
	return facts
}

// fallback returns a line for a box that has no other: its median response time, what it sends, or its state.
func (n *node) fallback() []fact {
	switch l := n.inbound; {
	case n.outsider:
		return nil
	case l.p50 > 0 && l.working() > 0:
		median := numfmt.Seconds(l.p50)
		if l.merged {
			median = "≤" + median
		}
		return []fact{say(cell.Dim, "replies in "+median, "p50 "+median)}
	case n.work.calls > 0:
		return []fact{sends(n.work.calls)}
	}
	return []fact{say(cell.Faint, "running")}
}
