package symptom

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Change is a symptom that a link has in a period, and did not have before.
type Change struct {
	// Symptom is the last one of its kind, or the longest wait.
	Symptom
	// First and Last are the times of the Snapshots that show it.
	First, Last time.Time
}

// Compare returns what is worse on the links in a period than in the healthy Snapshots, in the order of appearance. It
// is meant for a period in which users are harmed, so a single request that waits unusually long is a symptom.
func Compare(healthy, period []telemetry.Snapshot) []Change {
	var t Tracker
	for _, s := range healthy {
		l := t.read(s)
		for _, c := range l.links {
			c.learn(l.seconds)
		}
	}
	type id struct {
		from, to string
		kind     Kind
	}
	var changes []Change
	index := map[id]int{}
	failed := map[*linkState]uint64{} // within the period: the figures of a Snapshot also cover the time before it
	for _, s := range period {
		l := t.read(s)
		for _, c := range l.links {
			failed[c.linkState] += c.Latest.Failed
			found := []Symptom{l.slowerThanBefore(c)}
			if failed[c.linkState] >= minFailures {
				found = append(found, c.failsMore())
			}
			if c.overdue() > 0 {
				found = append(found, c.waiting())
			}
			for _, symptom := range found {
				if symptom.Kind == "" {
					continue
				}
				name := id{symptom.From, symptom.To, symptom.Kind}
				if _, seen := index[name]; !seen {
					index[name] = len(changes)
					changes = append(changes, Change{First: s.Time})
				}
				changes[index[name]].update(symptom, s.Time)
			}
		}
	}
	return slices.DeleteFunc(changes, func(c Change) bool { return c.First.Equal(c.Last) })
}

func (c *Change) update(s Symptom, now time.Time) {
	c.Last = now
	s.Status = cmp.Or(s.Status, c.Status)
	if s.Kind != NoAnswer || s.Seconds > c.Seconds {
		c.Symptom = s
	}
}
