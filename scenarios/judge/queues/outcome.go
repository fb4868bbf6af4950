// Package queues finds the result of a lab whose requests only submit work or ask for a status: the backlog of its
// queues and its age, the owners of its lock, or the updates that it loses. It reads the statistics of the nodes.
package queues

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Figure is one number of a lab's outcome.
type Figure struct {
	Label string
	// Value has its unit. It is "?" if a node that has it does not report any more.
	Value    string
	Alarming bool
}

// Tracker follows consecutive Snapshots. The zero value is ready to use.
type Tracker struct{ reports map[string]report }

// report is a node with the last statistics that it has had.
type report struct {
	telemetry.Node
	stale bool
}

// Add processes the next Snapshot.
func (t *Tracker) Add(s telemetry.Snapshot) {
	nodes := s.Nodes
	if s.Missing != nil {
		nodes = slices.Concat(nodes, s.Missing.Nodes)
	}

	reports := map[string]report{}
	for _, n := range nodes {
		r := report{Node: n, stale: len(n.Stats) == 0}
		if r.stale {
			r.Stats = t.reports[n.Name].Stats
		}
		reports[n.Name] = r
	}
	t.reports = reports
}

// Figures returns the outcome at the last Snapshot. It is empty for a lab whose requests tell all.
func (t *Tracker) Figures() []Figure {
	return slices.Concat(t.backlog(), t.lag(), t.lock(), t.lostUpdates())
}

// QueueBacklog is the statistic with the unfinished items of a work queue.
const QueueBacklog = "workqueue_backlog"

// backlogs are the statistics that count unfinished work.
var backlogs = []string{QueueBacklog, "join_waiting", "event_pending"}

// Backlog returns the number of unfinished items in a node.
func Backlog(n telemetry.Node) (items float64) {
	for _, name := range backlogs {
		items += n.Stats[name]
	}
	return items
}

// Batch is the number of waiting items that a burst or a batch explains.
const Batch = 20

// longWait is the number of seconds from which work has waited too long.
const longWait = 10

// PilesUp reports whether a node is a work queue in which more items wait than a burst or a batch explains.
func PilesUp(n telemetry.Node) bool {
	return n.Stats["workqueue_waiting"] >= max(Batch, longWait*n.Stats["workqueue_arrival_rate"])
}

// having returns the nodes that have had one of the statistics.
func (t *Tracker) having(stats ...string) []report {
	return slices.DeleteFunc(slices.Collect(maps.Values(t.reports)), func(r report) bool {
		return !slices.ContainsFunc(stats, func(name string) bool {
			_, has := r.Stats[name]
			return has
		})
	})
}

func unknown(label string) []Figure { return []Figure{{label, "?", true}} }

func (t *Tracker) backlog() []Figure {
	queues := t.having(backlogs...)
	if len(queues) == 0 {
		return nil
	}

	var items, oldest float64
	var pilesUp bool
	for _, q := range queues {
		if q.stale {
			return unknown("backlog")
		}
		items += Backlog(q.Node)
		oldest = max(oldest, q.Stats["workqueue_oldest_seconds"], q.Stats["join_oldest_seconds"])
		pilesUp = pilesUp || PilesUp(q.Node)
	}

	all := []Figure{{"backlog", numfmt.Count(items), pilesUp || oldest >= longWait}}
	if oldest >= 1 {
		all = append(all, Figure{"oldest", numfmt.Seconds(oldest), oldest >= longWait})
	}
	return all
}

// lag adds up the unread messages of all topics. Each broker knows those of the whole cluster.
func (t *Tracker) lag() []Figure {
	var hasTopics bool
	lags := map[string]float64{}
	for _, r := range t.reports {
		for name, lag := range r.Stats {
			if !strings.HasPrefix(name, "lag:") {
				continue
			}
			hasTopics = true
			if !r.stale {
				lags[name] = max(lags[name], lag)
			}
		}
	}

	switch {
	case !hasTopics:
		return nil
	case len(lags) == 0:
		return unknown("lag")
	}

	sum := 0.0
	for _, lag := range lags {
		sum += lag
	}
	return []Figure{{Label: "lag", Value: numfmt.Count(sum)}}
}

// lock counts the nodes that believe that they hold the lock. A paused one cannot have changed its mind.
func (t *Tracker) lock() []Figure {
	const holds = "contender_holds"
	contenders := t.having(holds)
	if len(contenders) == 0 {
		return nil
	}

	owners := 0.0
	for _, c := range contenders {
		switch {
		case !c.stale || c.Phase == engine.PhasePaused:
			owners += c.Stats[holds]
		case c.Phase == engine.PhaseRunning:
			return unknown("owners")
		}
	}
	return []Figure{{"owners", numfmt.Count(owners), owners != 1}}
}

// lostUpdates returns the rate of the writes that replace a newer value than they have read.
func (t *Tracker) lostUpdates() []Figure {
	var lost float64
	var measured bool
	for _, r := range t.reports {
		for _, s := range r.Series {
			if s.Name == "tally_replaced_total_per_second" && s.Labels["version"] == "newer" {
				lost += s.Value
				measured = true
			}
		}
	}

	if !measured {
		return nil
	}
	return []Figure{{"lost updates", numfmt.Rate(lost), lost > 0}}
}
