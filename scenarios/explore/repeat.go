package explore

import (
	"cmp"
	"slices"
)

// confirmed returns the harm that two outcomes of the same trial have in common, and the crashes of either.
func confirmed(first, second Outcome) Outcome {
	if second.Error != "" || len(second.Effects) != len(first.Effects) || second.Worst() == Unknown && !second.harmful() {
		return first // the second one proves nothing
	}
	violations := commonViolations(first, second)
	first.Violations, second.Violations = violations, violations
	if first.Target != second.Target { // another node has the role now, so other workloads and nodes are affected
		first.Repeated, second.Repeated = true, true
		if second.harmful() {
			return first
		}
		return second
	}
	o := representative(first, second)
	o.Repeated, o.Idle, o.Effects = true, slices.Concat(first.Idle, second.Idle), make([]Effect, len(first.Effects))
	for i, a := range first.Effects {
		b := second.Effects[i]
		if b.Level != Unknown && cmp.Or(cmp.Compare(slices.Index(levels, b.Level), slices.Index(levels, a.Level)), cmp.Compare(b.Failed, a.Failed)) < 0 {
			a, b = b, a
		}
		if a.Level == Errors || a.Level == Outage {
			a.High = max(a.High, b.High)
		}
		o.Effects[i] = a
	}
	o.Damage = confirmedDamage(o.Damage, first.Damage, second.Damage)
	o.Causes = common(o.Causes, first.Causes, second.Causes, func(c Cause) string { return c.Node + " " + c.Peer })
	if !o.noticed() && !o.broken() && len(o.Damage) == 0 {
		o.Recovered, o.Recovery, o.Causes = nil, 0, nil
	}
	if !o.harmful() {
		o.Logs, o.PrivateLogs = nil, nil
	}
	return o
}

// representative returns the outcome whose recovery, causes and log lines are reported: the one with a crash, or else
// the milder one.
func representative(first, second Outcome) Outcome {
	noCrash := func(o Outcome) bool { return !slices.ContainsFunc(o.Damage, Damage.crash) }
	for _, against := range []func(Outcome) bool{noCrash, Outcome.broken, Outcome.noticed} {
		switch a, b := against(first), against(second); {
		case a && !b:
			return second
		case b && !a:
			return first
		}
	}
	return first
}

// confirmedDamage returns the damage that both tries have shown. A crash needs only one: it often depends on a race,
// and is no error of measurement.
func confirmedDamage(damage, first, second []Damage) []Damage {
	both := common(damage, first, second, func(d Damage) string { return d.Node + " " + d.Peer })
	for _, d := range damage {
		if d.crash() && !slices.Contains(both, d) {
			d.Sporadic = true
			both = append(both, d)
		}
	}
	return both
}

// commonViolations returns the violations of both outcomes, once each, except those that one of the tries refutes.
func commonViolations(first, second Outcome) []Violation {
	var kept []Violation
	for _, v := range slices.Concat(first.Violations, second.Violations) {
		refuted := first.changes[v.Invariant].Refutes() || second.changes[v.Invariant].Refutes()
		listed := slices.ContainsFunc(kept, func(other Violation) bool { return other.Invariant == v.Invariant })
		if !refuted && !listed {
			kept = append(kept, v)
		}
	}
	return kept
}

// common returns the items that are in both lists.
func common[T any](items, a, b []T, key func(T) string) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool {
		same := func(other T) bool { return key(other) == key(item) }
		return !slices.ContainsFunc(a, same) || !slices.ContainsFunc(b, same)
	})
}

// exceeds reports whether an outcome shows a kind of harm that the confirmed one does not.
func (o Outcome) exceeds(confirmed Outcome) bool {
	return o.noticed() && !confirmed.noticed() || o.broken() && !confirmed.broken() ||
		len(o.Damage) > len(confirmed.Damage) || len(o.Violations) > len(confirmed.Violations)
}
