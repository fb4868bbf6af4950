package explore

import (
	"cmp"
	"slices"
	"strings"
)

// This file matches the trials of an exploration with those of an earlier one.

// First moves the trials that this earlier result has measured to the front, with its targets and in its order, because
// an outcome can depend on the faults before it. Run tries them even if that exceeds the budget.
func (r Result) First(trials []Trial) []Trial {
	var first []Trial
	used := map[int]bool{}
	for _, was := range r.Outcomes {
		at := slices.IndexFunc(trials, func(t Trial) bool { return t.includes(was.Trial) && t.Target == was.Target })
		if at < 0 {
			at = slices.IndexFunc(trials, func(t Trial) bool { return t.includes(was.Trial) })
		}
		if at >= 0 && was.measured() {
			t := trials[at].as(was.Trial, r)
			t.required, used[at] = true, true
			first = append(first, t)
		}
	}

	for i, t := range trials {
		if !used[i] {
			first = append(first, t)
		}
	}
	return first
}

// includes reports whether a planned trial stands for an earlier one.
func (t Trial) includes(was Trial) bool {
	switch {
	case t.Kind != was.Kind || t.Role != was.Role:
		return false
	case t.Role != "":
		return true
	}
	return slices.Contains(spellings(t.Target), was.Target) || slices.Contains(t.Like, was.Target)
}

// as returns a planned trial with the target of an earlier one that it includes. The load decides which of several
// similar targets stands for the others, and that differs from one exploration to the next.
func (t Trial) as(was Trial, earlier Result) Trial {
	if t.Role != "" {
		return t
	}
	if t.IsPair() {
		t.Target = was.Target
		return t
	}

	others := slices.DeleteFunc(append([]string{t.Target}, t.Like...), func(target string) bool {
		return slices.ContainsFunc(earlier.Outcomes, func(o Outcome) bool {
			return o.Kind == t.Kind && o.Target == target && o.measured()
		})
	})
	t.restricted = t.restricted || len(others) < len(t.Like)
	return t.on(append([]string{was.Target}, others...))
}

// measured reports whether an outcome shows anything about the lab.
func (o Outcome) measured() bool { return o.harmful() || o.Error == "" && o.Worst() != Unknown }

// counterpart returns the index of the outcome that stands for the same fault as o, or -1.
func (r Result) counterpart(o Outcome) int {
	isSame := func(was Outcome) bool { return was.subject() == o.subject() && was.Target == o.Target }
	if i := slices.IndexFunc(r.Outcomes, isSame); i >= 0 { // several named nodes can have one role
		return i
	}
	if i := slices.IndexFunc(r.Outcomes, func(was Outcome) bool { return was.subject() == o.subject() }); i >= 0 {
		return i
	}
	if o.IsPair() || slices.ContainsFunc(o.Effects, func(e Effect) bool { return slices.Contains(o.nodes(), e.Node) }) {
		return -1 // another node has other users
	}
	return slices.IndexFunc(r.Outcomes, func(was Outcome) bool {
		isAlike := slices.Contains(was.Like, o.Target) || slices.Contains(o.Like, was.Target)
		return was.Kind == o.Kind && was.Role == o.Role && isAlike
	})
}

// subject returns what was tried, in the same words in each result: kill redis-2, kill leader.
func (t Trial) subject() string { return t.Kind + " " + cmp.Or(t.Role, t.Target) }

// lacks reports whether the target of a trial is known not to have been part of the lab.
func (r Result) lacks(t Trial) bool {
	isMissing := func(target string) bool { return !slices.Contains(r.Targets, target) }
	return len(r.Targets) > 0 && slices.ContainsFunc(strings.Split(t.Target, and), isMissing)
}

// needsRepetition reports whether a fault of the earlier result has done no harm, but could not be judged completely.
// That fails a comparison, and a busy moment can be the cause. After an error, the lab may be unfit for another try.
func (o Outcome) needsRepetition() bool {
	isUnknown := func(e Effect) bool { return e.Level == Unknown }
	if !o.required || o.harmful() || o.Error != "" {
		return false
	}
	return len(o.Unchecked) > 0 || slices.ContainsFunc(o.Effects, isUnknown)
}

// deselects reports whether the user has left out the fault of an earlier trial.
func (r Result) deselects(was Trial) bool {
	var selection Selection // all trials have the same
	if len(r.Outcomes) > 0 {
		selection = r.Outcomes[0].selection
	}
	return !selection.selects(Trial{Kind: was.Kind, Target: was.Target})
}

// whyMissing returns the reason why the fault of an earlier trial was not tried.
func (r Result) whyMissing(was Trial) string {
	switch {
	case slices.ContainsFunc(r.Untried, func(t Trial) bool { return t.includes(was) }):
		return "not tried: " + cmp.Or(r.Stopped, "the budget was used up")
	case slices.Contains(r.Unused, was.Target):
		return "the link carries nothing"
	case r.lacks(was):
		return "its target was removed or renamed"
	}
	return "its target no longer has this place in the system"
}
