package bar

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// This file has the words for one fault.

func isInstant(f telemetry.Fault) bool { return fault.TraitsOf(f.Kind).Instant }

// describeFault returns what an active fault does, and since when.
func describeFault(f telemetry.Fault, now time.Time) sentence {
	traits, lasted := fault.TraitsOf(f.Kind), " for "+numfmt.Duration(max(now.Sub(f.Start), 0))
	inState := func(names []string, state, details string) sentence {
		hasBeen := plural.Form(len(names), " has been ", " have been ") + state
		is := plural.Form(len(names), " is ", " are ") + state
		return sentence{cell.Warn, [...]string{
			listed(names) + hasBeen + details + lasted, listed(names) + hasBeen + lasted, counted(names) + is,
		}}
	}

	switch delay, _ := f.Delays(); {
	case traits.Instant:
		return describeEnd(f, f.Start, now)
	case traits.KeepsDown() && traits.Graceful:
		return inState(nodesOf(f), "stopped", "")
	case traits.KeepsDown():
		return inState(nodesOf(f), "dead", "")
	case traits.Freezes:
		return inState(nodesOf(f), "frozen", "")
	case traits.Cuts && traits.Scope == fault.ScopeAllLinks:
		return inState(strings.Split(f.Target, ","), "cut off", " from the network")
	case traits.Cuts && traits.Scope == fault.ScopeGroups:
		few, others := sides(f.Target)
		return inState(few, "cut off", " from "+listed(others))
	case traits.Cuts:
		cut := "The link" + where(f)
		return sentence{cell.Warn, [...]string{cut + " has been cut" + lasted, cut + " is cut", f.Target + " is cut"}}
	case traits.Delays && delay > 0:
		amount := numfmt.Seconds(delay.Seconds())
		brief := amount + " delay" + where(f)
		whole := "Packets" + where(f) + " have been delayed by " + amount + lasted
		return sentence{cell.Warn, [...]string{whole, brief + "," + lasted, shortDelay(f, amount)}}
	}

	size := ""
	if amount := cmp.Or(f.Brief, f.Detail); amount != "" {
		size = " (" + amount + ")"
	}
	effect := effectOn(f.Kind, f.Target)
	place, _ := oneEnd(f.Target)
	return sentence{cell.Warn, [...]string{
		effect + size + ", since" + ago(now, f.Start), effect, effectOn(f.Kind, place),
	}}
}

// effectOn returns a sentence about what a kind of fault does to a target.
func effectOn(kind, target string) string {
	effect := diagram.NarrateFault(kind, target)
	if strings.HasPrefix(effect, target) { // a name keeps its case
		return effect
	}
	return capitalized(effect)
}

// oneEnd shortens a one-way link to the end that the packets go to or, if they go everywhere, to the other end. It
// returns any other target as it is, and false.
func oneEnd(target string) (place string, isOneWay bool) {
	_, to, isLink := strings.Cut(target, "->")
	isOneWay = isLink && !strings.ContainsAny(target, "<,")
	if isOneWay && to != "*" {
		return "*->" + to, true
	}
	return target, isOneWay
}

func shortDelay(f telemetry.Fault, amount string) string {
	place, isOneWay := oneEnd(f.Target)
	if isOneWay {
		return amount + " delay " + diagram.LinkWords(place)
	}
	return amount + " delay"
}

// describeEnd returns that a fault has ended. It does not suggest that the lab has recovered.
func describeEnd(f telemetry.Fault, at, now time.Time) sentence {
	traits := fault.TraitsOf(f.Kind)
	what, place, verb := "The "+f.Kind+" fault", where(f), " ended"
	switch delay, _ := f.Delays(); {
	case traits.Instant:
		what, place, verb, at = listed(nodesOf(f)), "", " was "+cmp.Or(traits.Participle, "hit"), f.Start
		if len(nodesOf(f)) > 1 {
			verb = strings.Replace(verb, "was", "were", 1)
		}
	case traits.KeepsDown():
		what, place = "The downtime of "+listed(nodesOf(f)), ""
	case traits.Freezes:
		what, place = "The freeze of "+listed(nodesOf(f)), ""
	case traits.Cuts && traits.Scope == fault.ScopeGroups:
		what, place = "The partition", ""
	case traits.Cuts:
		what = "The cut"
	case traits.Delays && delay > 0:
		what = "The " + numfmt.Seconds(delay.Seconds()) + " delay"
	}

	brief := what + verb
	if traits.Halts() {
		brief = "The fault ended" + ago(now, at)
	}
	return sentence{cell.Title, [...]string{what + place + verb + ago(now, at), what + verb + ago(now, at), brief}}
}

func nodesOf(f telemetry.Fault) []string {
	if len(f.Nodes) > 0 {
		return f.Nodes
	}
	return strings.Split(f.Target, ",")
}

// where returns words such as " from a to b" for a fault on links, and " on a" for one on nodes.
func where(f telemetry.Fault) string {
	if fault.TraitsOf(f.Kind).Scope == fault.ScopeNodes {
		return " on " + listed(nodesOf(f))
	}
	return " " + diagram.LinkWords(f.Target)
}

// sides returns the smallest group of a partition, and the nodes of all the others.
func sides(target string) (few, others []string) {
	var groups [][]string
	for group := range strings.SplitSeq(target, "|") {
		groups = append(groups, strings.Split(group, ","))
	}
	slices.SortStableFunc(groups, func(a, b []string) int { return cmp.Compare(len(a), len(b)) })
	return groups[0], slices.Concat(groups[1:]...)
}
