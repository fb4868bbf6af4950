package topology

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// figure is a statistic that shows what a component does for its pattern.
type figure struct {
	name string
	// forms are its texts from long to short, in which # is the value. Default: Stat.Short.
	forms  []string
	when   occasion
	above  float64 // the value that it must exceed, unless it is always shown
	shared bool    // all brokers report the same value
	kind   string  // the only kind of component that it is shown for, or ""
}

// occasion says when a figure is shown.
type occasion int

const (
	always   occasion = iota
	ifAny             // while it is above 0
	harmful           // while it is above 0, as a warning
	incident          // a count: while it is above 0, and as a warning while it grows
)

// boxFigures contains the statistics that boxes show, the most important first.
var boxFigures = []figure{
	{name: holdsLock, forms: []string{"◆ holds the lock", "◆ owner"}, when: ifAny},
	{name: "vault_stale", forms: []string{"stale uses: #", "# stale"}, when: incident},
	{name: "vault_refused", when: incident},
	{name: "counter_repeated", forms: []string{"duplicates: #", "# twice"}, when: incident},
	{name: "ledger_duplicates", forms: []string{"duplicates: #", "# twice"}, when: incident},
	{name: "log_malformed", forms: []string{"# malformed", "# bad"}, when: incident},
	{name: "event_dead", forms: []string{"# given up", "# dead"}, when: incident},
	{name: "workqueue_dead", forms: []string{"# given up", "# dead"}, when: incident},
	{name: "pager_missed_incidents", when: incident},
	{name: "pager_false_alarms", when: incident},
	{
		name: "partitions_leaderless", forms: []string{"leaderless partitions: #", "# leaderless"},
		when: harmful, shared: true,
	},
	{name: "producer_waiting_seconds", forms: []string{"stuck for #", "stuck #"}, when: harmful, above: 1},
	{name: "in_vain_per_second", forms: []string{"# work in vain", "# in vain", "# wasted", "in vain"}, when: harmful},
	{name: "incomplete_per_second", forms: []string{"# incomplete", "incomplete"}, when: harmful},
	{name: "tally_conflicts_total_per_second", when: ifAny},
	{name: "in_queue", forms: []string{"# in queue", "# queued"}, when: ifAny, above: 4},
	{name: capacityUsed, forms: []string{"# of capacity", "# used"}},
	{name: "version"},
	{name: "batch_size", forms: []string{"batches of #", "batch #"}},
	{name: "correct_percent", forms: []string{"# % correct"}},
	{name: "found_percent", forms: []string{"finds # %"}},
	{name: "documents", forms: []string{"# documents", "# docs"}},
	{name: "keys", kind: "redis"},
	{name: "hit_rate", forms: []string{"hit rate #", "hits #"}},
	{name: "keys", kind: "memcached"},
	{name: "keys", kind: "etcd"},
	{name: "partitions_led", forms: []string{"leads # partitions", "leads #"}},
	{name: "consumer_partitions", forms: []string{"owns # partitions", "partitions: #", "owns #"}},
	{name: "producer_acked", forms: []string{"# confirmed", "# acked"}},
	{name: "counter_distinct", forms: []string{"# counted"}},
	{name: "lag"},
	{name: "replication_lag"},
	{name: "queue_length"},
	{name: "backlog"},
	{name: "running_threads", forms: []string{"# queries open", "# queries"}},
	{name: "function_processes", forms: []string{"# processes", "# procs"}},
	{name: "function_cold_calls_total_per_second", forms: []string{"# cold starts", "# cold"}, when: ifAny},
	{name: "event_pending", when: ifAny},
	{name: "ledger_records"},
	{name: "join_waiting", forms: []string{"# wait for parts", "# incomplete", "# waiting"}},
	{name: "join_whole"},
	{name: "reduce_parts_there", forms: []string{"has # parts", "# parts"}},
	{name: "workqueue_backlog"},
	{name: "workqueue_done"},
	{name: "worker_jobs_total_per_second", forms: []string{"# jobs/s"}},
	{name: "producer_parts_total_per_second", forms: []string{"# parts/s"}},
	{name: "scaler_slots"},
	{name: "stage_redone_total_per_second", forms: []string{"# redone"}, when: ifAny},
	{name: "stage_dropped_total_per_second", forms: []string{"drops #"}, when: ifAny},
	{name: "stage_items_total_per_second", forms: []string{"# items/s"}},
	{name: "stage_out_total_per_second", forms: []string{"emits #"}},
	{name: "source_items"},
	{name: "pager_alerts"},
	{name: "vault_token"},
	{name: "log_records"},
	{name: "dictionary_sessions"},
	{name: "spans_per_second"},
}

// incidentCounts contains the names of the figures that count incidents.
var incidentCounts = func() (names []string) {
	for _, f := range boxFigures {
		if f.when == incident {
			names = append(names, f.name)
		}
	}
	return names
}()

// figures returns the statistics for a node's box, without those that its marks or its declared state show. If
// another broker speaks for it, it also leaves out those of the whole cluster.
func (n *node) figures(hasState, spokenFor bool) (facts []fact) {
	for _, f := range boxFigures {
		value, known := n.Stats[f.name]
		if !known || !f.applies(n, value) || slices.ContainsFunc(n.strains, f.repeats) {
			continue
		}
		if (f.name == holdsLock && hasState) || (f.shared && spokenFor) {
			continue
		}

		ink := cell.Plain
		growing := f.when == incident && n.seen.Sub(n.grown[f.name]) < recentTime
		if (f.when == harmful || growing) && !n.inbound.neutral {
			ink = cell.Warn
		}
		facts = append(facts, say(ink, f.texts(value)...))
	}
	return facts
}

func (f figure) applies(n *node, value float64) bool {
	return (f.when == always || value > f.above) && (f.kind == "" || f.kind == n.Kind)
}

// repeats reports whether a mark has the same figure.
func (f figure) repeats(mark Strain) bool {
	return strings.HasSuffix(f.name, "_"+mark.Word)
}

// singular changes the nouns of forms for the value 1.
var singular = strings.NewReplacer("# parts/s", "# parts/s", "# parts", "# part", "# partitions", "# partition",
	"# processes", "# process", "# queries", "# query", "# documents", "# document", "# wait ", "# waits ")

func (f figure) texts(value float64) (texts []string) {
	stat := Stat{f.name, value}
	for _, form := range f.forms {
		if value == 1 {
			form = singular.Replace(form)
		}
		texts = append(texts, stat.in(form))
	}
	if texts == nil {
		return []string{stat.Short()}
	}
	return texts
}
