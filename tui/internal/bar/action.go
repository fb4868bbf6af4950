package bar

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// This file chooses the first sentence of the top line: what was done to the lab.

// action returns the first of these that the lab has: active faults, nodes that are out, the latest change, or nodes
// that may explain its trouble.
func (b Bars) action() sentence {
	s := b.Lab.Feed.Snapshot
	out, unwell := brokenNodes(s)
	switch {
	case s.Concealed && len(out) > 0: // an incident names no suspect
		return plain(cell.Warn, plural.Count(len(out), "node")+plural.Form(len(out), " is", " are")+" out of action")
	case s.Concealed:
		return sentence{}
	case len(s.Faults) > 0:
		return b.withRecentEnd(activeFaults(s, out))
	case len(out) > 0:
		return describeNodes(out)
	case b.Status.NoFigures:
		return sentence{}
	}

	change := cmp.Or(b.deed(), b.change())
	if change == (sentence{}) && len(unwell) > 0 && b.troubled() {
		return describeNodes(unwell)
	}
	return change
}

// change returns the latest switch of the design, or the latest change that the Snapshots show.
func (b Bars) change() sentence {
	now, change, switched := b.Lab.Feed.Snapshot.Time, b.Lab.Feed.Outcome.Change(), b.Lab.Design.Switched()
	isPartOfSwitch := change.Kind != outcome.FaultEnded && change.At.Sub(switched) < outcome.Recent/2
	switch {
	case now.Sub(switched) < outcome.Recent && (isPartOfSwitch || switched.After(change.At)):
		const fact = "The design changed"
		return sentence{cell.Title, [...]string{fact + ago(now, switched), fact + ago(now, switched), fact}}
	case change.Kind == outcome.RateSet && change.To < change.From && b.troubled(): // it would look like the cause
		return sentence{}
	}
	return describeChange(change, now)
}

// troubled reports whether the header may tell of trouble, and there is some.
func (b Bars) troubled() bool { return b.statements()[0].State.Troubled() }

// brokenNodes returns the nodes that the topology marks, and that have no fault to explain it. Those that are unwell
// fail their probe, or have ended without an error.
func brokenNodes(s telemetry.Snapshot) (out, unwell []telemetry.Node) {
	for _, n := range diagram.WithMissing(s).Nodes {
		hasFault := slices.ContainsFunc(s.Faults, func(f telemetry.Fault) bool { return diagram.Carries(n, f) })
		isFailing := n.Phase == engine.PhaseRunning && n.Health == telemetry.HealthFailing
		isStarting := n.Phase != engine.PhaseRestarting && n.Health == telemetry.HealthStarting
		switch ink := topology.Of(n).Ink; {
		case hasFault || isStarting || (ink != cell.Bad && ink != cell.Warn):
		case isFailing || (n.ExitCode != nil && *n.ExitCode == 0):
			unwell = append(unwell, n)
		default:
			out = append(out, n)
		}
	}
	return out, unwell
}

func describeNodes(broken []telemetry.Node) sentence {
	state := func(n telemetry.Node) string {
		if word := topology.Of(n).Word; word != "exited" {
			return word
		}
		return "down"
	}

	var names []string
	common := state(broken[0])
	for _, n := range broken {
		names = append(names, n.Name)
		if state(n) != common {
			common = "in trouble"
		}
	}

	is := plural.Form(len(names), " is ", " are ") + common
	return sentence{cell.Warn, [...]string{listed(names) + is, listed(names) + is, counted(names) + is}}
}

// activeFaults describes the newest fault or both of two, and mentions what else is broken.
func activeFaults(s telemetry.Snapshot, broken []telemetry.Node) sentence {
	s.Faults = merged(s.Faults)
	newest := s.Faults[len(s.Faults)-1]
	out := describeFault(newest, s.Time)
	if isBeingRepaired(newest, s) {
		names := nodesOf(newest)
		out = plain(cell.Warn, counted(names)+plural.Form(len(names), " is", " are")+" starting again")
	} else if newest.Expires != nil && !newest.Backstop && !isInstant(newest) {
		left := " (" + numfmt.Duration(max(newest.Expires.Sub(s.Time), 0)) + " left)"
		out.forms[long] += left
		out.forms[usual] += left
	}

	if others := len(s.Faults) - 1; others == 1 { // the older one may matter more
		older := describeFault(s.Faults[0], s.Time)
		out.forms[long] = older.forms[usual] + ". " + out.forms[usual]
		out.forms[usual] = older.forms[short] + ". " + out.forms[short]
		out.forms[short] = "2 faults are active"
	} else if others > 0 {
		more := fmt.Sprintf(", with %d more %s", others, plural.Noun(others, "fault"))
		out.forms[long] += more
		out.forms[usual] = out.forms[short] + more
		out.forms[short] = plural.Count(len(s.Faults), "fault") + " are active"
	} else if len(broken) > 0 {
		out.forms[long] += ", and " + describeNodes(broken).forms[usual]
	}
	return out
}

// isBeingRepaired reports whether the nodes of a fault that keeps them down are starting again. The fault is listed
// until they are ready.
func isBeingRepaired(f telemetry.Fault, s telemetry.Snapshot) bool {
	starting := 0
	for _, n := range s.Nodes {
		if n.Health == telemetry.HealthStarting && slices.Contains(nodesOf(f), n.Name) {
			starting++
		}
	}
	return fault.TraitsOf(f.Kind).KeepsDown() && starting == len(nodesOf(f))
}

// merged returns a single fault in place of several of one kind that halt their nodes. It begins with the last one.
func merged(all []telemetry.Fault) []telemetry.Fault {
	one := all[len(all)-1]
	isOther := func(f telemetry.Fault) bool { return f.Kind != one.Kind }
	if len(all) == 1 || !fault.TraitsOf(one.Kind).Halts() || slices.ContainsFunc(all, isOther) {
		return all
	}

	one.Nodes, one.Expires = nil, nil
	for _, f := range all {
		one.Nodes = append(one.Nodes, nodesOf(f)...)
	}
	return []telemetry.Fault{one}
}

func describeChange(c outcome.Change, now time.Time) sentence {
	var fact, brief string
	switch c.Kind {
	case outcome.NoChange:
		return sentence{}
	case outcome.FaultEnded:
		return describeEnd(c.Fault, c.At, now)
	case outcome.Started:
		fact = c.Subject + " started"
	case outcome.Scaled:
		fact = fmt.Sprintf("%s went from %.0f to %s", c.Subject, c.From, plural.Count(int(c.To), "node"))
		brief = fmt.Sprintf("%s was scaled to %.0f", c.Subject, c.To)
	case outcome.RateSet:
		verb := " fell"
		if c.To > c.From {
			verb = " rose"
		}
		to := " to " + numfmt.Rate(c.To)
		fact, brief = "The rate of "+c.Subject+verb+" from "+numfmt.Count(c.From)+to, "Traffic"+verb+to
	}

	brief = cmp.Or(brief, fact)
	return sentence{cell.Title, [...]string{fact + ago(now, c.At), brief + ago(now, c.At), brief}}
}

func ago(now, then time.Time) string { return " " + numfmt.Duration(max(now.Sub(then), 0)) + " ago" }

// listed names up to three nodes, and counts more.
func listed(names []string) string {
	const most = 3
	if last := len(names) - 1; last > 0 && last < most {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return counted(names)
}

// counted names a single node, and counts several.
func counted(names []string) string {
	if len(names) == 1 {
		return names[0]
	}
	return plural.Count(len(names), "node")
}
