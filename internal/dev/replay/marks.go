package replay

import (
	"context"
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// TaughtMarks lists the marks that labs show without a fault, because they are about them: the node and the word of
// its mark, as patterns.
var TaughtMarks = map[string][]string{
	"hot-shard":              {"shard-c *"},
	"ten-percent-experiment": {"web-v2 fails"},                   // the experiment fails one request in five
	"rate-limiting":          {"limiter rejects"},                // it refuses the greedy client
	"faas-signup":            {"mail fails", "newsletter fails"}, // functions retry these unreliable services
}

// Mark is a warning on a node of the dashboard, from its appearance until it is gone.
type Mark struct {
	Node, Word string
	Text       string        // when it appeared
	From, To   time.Duration // since the first Snapshot
}

// Is reports whether the mark matches a pattern of TaughtMarks.
func (m Mark) Is(pattern string) bool {
	matches, _ := path.Match(pattern, m.Node+" "+m.Word)
	return matches
}

func (m Mark) String() string {
	return fmt.Sprintf("%.0f to %.0f s: %s %s: %s", m.From.Seconds(), m.To.Seconds(), m.Node, m.Word, m.Text)
}

// MarksIn returns all marks that the dashboard shows for the Snapshots, in the order of their appearance.
func MarksIn(snapshots []telemetry.Snapshot) []Mark {
	var marks []Mark
	dashboard, shown := topology.NewMemory(), map[string]int{} // the index of each node's current mark
	for _, s := range snapshots {
		dashboard.Update(s)
		now, strains := s.Time.Sub(snapshots[0].Time), dashboard.Strains()
		maps.DeleteFunc(shown, func(node string, i int) bool { return strains[node].Word != marks[i].Word })
		for _, node := range slices.Sorted(maps.Keys(strains)) {
			if _, continues := shown[node]; !continues {
				shown[node] = len(marks)
				marks = append(marks, Mark{Node: node, Word: strains[node].Word, Text: strains[node].Text, From: now})
			}
			marks[shown[node]].To = now
		}
	}
	return marks
}

// Untaught returns the marks that a healthy lab must not show.
func Untaught(lab string, marks []Mark) []Mark {
	return slices.DeleteFunc(slices.Clone(marks), func(m Mark) bool {
		return slices.ContainsFunc(TaughtMarks[lab], m.Is)
	})
}

// Misplaced returns the marks on nodes that a case does not affect: in a dashboard that has been open from the start,
// and in one that is opened for the last seconds and has no past. The Snapshots must end while the fault lasts.
func Misplaced(c cases.Case, snapshots []telemetry.Snapshot) []Mark {
	if c.Fault == nil { // a release restarts several nodes, and a change also harms those that its node calls
		return nil
	}
	snapshots = withVerdicts(snapshots)
	const investigation = 12 * time.Second
	last := snapshots[len(snapshots)-1]
	late := slices.IndexFunc(snapshots, func(s telemetry.Snapshot) bool {
		return last.Time.Sub(s.Time) < investigation
	})
	allowed := affected(c, last)
	for _, taught := range TaughtMarks[c.Lab] {
		allowed = append(allowed, strings.Fields(taught)[0])
	}
	marks := slices.Concat(MarksIn(snapshots), MarksIn(snapshots[late:]))
	return slices.DeleteFunc(marks, func(m Mark) bool { return slices.Contains(allowed, m.Node) })
}

// withVerdicts returns the Snapshots of an incident as they would be with the same fault outside of one.
func withVerdicts(snapshots []telemetry.Snapshot) []telemetry.Snapshot {
	snapshots = slices.Clone(snapshots)
	for i := range snapshots {
		snapshots[i].FiguresOnly = false
	}
	return snapshots
}

// affected returns the nodes at the places of a case's faults, and those that call them, directly or through others.
func affected(c cases.Case, last telemetry.Snapshot) []string {
	nodes := c.Nodes(last)
	if c.Decoy != nil {
		nodes = append(nodes, cases.Case{Fault: c.Decoy}.Nodes(last)...)
	}
	for i := 0; i < len(nodes); i++ {
		for _, l := range last.Links {
			if l.To == nodes[i] && !slices.Contains(nodes, l.From) {
				nodes = append(nodes, l.From)
			}
		}
	}
	return nodes
}

// WrongMarks returns the marks in a recording that are on healthy nodes: those of the lab at rest, and those that are
// Misplaced until the users feel an incident.
func (s Subject) WrongMarks(ctx context.Context, r recording.Recording) ([]Mark, error) {
	if s.Case == 0 {
		return Untaught(s.Lab, MarksIn(AtRest(r))), nil
	}
	c, err := s.incident(ctx)
	if err != nil {
		return nil, err
	}
	return Misplaced(c, untilFelt(r)), nil
}
