package explore

import (
	"slices"
	"strings"
)

// pairKind is the kind of the trials in which two nodes are killed at the same time.
const pairKind = "pair"

// IsPair reports whether the trial kills two nodes. The number of such trials grows with the square of the nodes.
func (t Trial) IsPair() bool { return t.Kind == pairKind }

// and separates the two nodes of a pair in a target.
const and = " and "

// pairs returns the trials in which two nodes are killed: first two with the same place, which could replace each other,
// and then those with different places.
func pairs(groups [][]string) []Trial {
	var same []Trial
	different := make([]Trial, 0, len(groups)*(len(groups)-1)/2)
	pair := func(a, b string) Trial {
		return Trial{Kind: pairKind, Target: a + and + b, Fault: []string{"kill", a, b}}
	}
	for i, group := range groups {
		if len(group) > 1 {
			t := pair(group[0], group[1])
			t.Like = group[2:]
			same = append(same, t)
		}
		for _, other := range groups[i+1:] {
			different = append(different, pair(group[0], other[0]))
		}
	}
	return append(same, different...)
}

// singleKills returns the outcomes of killing each node of a pair alone, as far as this was tried.
func (r Result) singleKills(pair Trial) []Outcome {
	var found []Outcome
	for name := range strings.SplitSeq(pair.Target, and) {
		i := slices.IndexFunc(r.Outcomes, func(o Outcome) bool {
			return o.killsOne() && (o.Target == name || slices.Contains(o.Like, name))
		})
		if i >= 0 {
			found = append(found, r.Outcomes[i])
		}
	}
	return found
}

// informative reports whether a trial can show anything new. A pair cannot if one of its nodes alone causes an outage.
// A pair that the user has named is always tried, and so is one that a comparison needs.
func (r Result) informative(t Trial) bool {
	if !t.IsPair() || t.required || t.selection.names(t) {
		return true
	}
	return !slices.ContainsFunc(r.singleKills(t), func(o Outcome) bool {
		return !slices.ContainsFunc(o.Effects, func(e Effect) bool { return e.Level != Outage })
	})
}

// together reports whether users notice more of an outcome than of its nodes' failures alone. This holds for all
// outcomes that are not pairs.
func (r Result) together(o Outcome) bool {
	if o.Kind != pairKind {
		return true
	}
	singles := r.singleKills(o.Trial)
	return slices.ContainsFunc(o.Effects, func(e Effect) bool {
		sum, worst := 0.0, Unknown
		for _, single := range singles {
			for _, s := range single.Effects {
				if s.Workload == e.Workload {
					sum, worst = sum+s.Failed, worse(worst, s.Level)
				}
			}
		}
		// The nodes that a result also stands for may serve more users, such as the shard with the most popular keys.
		return e.Failed > 2*sum+minChange || e.Level == Slow && worse(worst, None) == None
	})
}
