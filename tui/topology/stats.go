package topology

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// Stat is a statistic of a component.
type Stat struct {
	Name  string
	Value float64
}

// Text formats the value with its unit, which follows from the name.
func (s Stat) Text() string {
	n := s.Name
	switch {
	case strings.HasSuffix(n, "hit_rate"), strings.HasSuffix(n, "miss_rate"), strings.HasSuffix(n, "error_rate"),
		strings.HasSuffix(n, "_ratio"), strings.HasSuffix(n, "utilization"), n == capacityUsed:
		return numfmt.Percent(s.Value)
	case strings.HasSuffix(n, "_rate"): // such as an arrival rate
		return numfmt.Rate(s.Value)
	case strings.HasSuffix(n, "_bytes_per_second"):
		return numfmt.ByteRate(s.Value)
	case strings.HasSuffix(n, "_per_second"):
		return numfmt.Rate(s.Value)
	case strings.Contains(n, "bytes"), strings.HasSuffix(n, "memory"):
		return numfmt.Bytes(s.Value)
	case strings.HasSuffix(n, "_seconds"):
		return numfmt.Seconds(s.Value)
	}
	return numfmt.Count(s.Value)
}

// Label returns the name of the statistic for display.
func (s Stat) Label() string {
	n := strings.TrimSuffix(s.Name, "_per_second")
	for _, end := range []string{"_bytes", "_seconds"} {
		n = strings.TrimSuffix(n, end)
	}
	return strings.ReplaceAll(n, "_", " ")
}

// Short formats the value with a short name, for use in a box.
func (s Stat) Short() string {
	if noun, ok := singulars[s.Name]; ok && s.Value == 1 {
		return "1 " + noun
	}
	if form, ok := shortForms[s.Name]; ok {
		return s.in(form)
	}
	return s.Text() + " " + s.Label()
}

// in returns a text in which # is replaced with the value. A text that ends with /s has the unit itself.
func (s Stat) in(form string) string {
	value := s.Text()
	if strings.HasSuffix(form, "/s") {
		value = numfmt.Count(s.Value)
	}
	return strings.Replace(form, "#", value, 1)
}

// singulars contains the singular nouns of the statistics that are counts.
var singulars = map[string]string{
	"keys": "key", "connected_clients": "client", "function_processes": "process", "ledger_records": "record",
	"ledger_duplicates": "duplicate", "reduce_parts_there": "part", "scaler_slots": "slot", "source_items": "item",
	"pager_alerts": "alert", "pager_false_alarms": "false alarm", "vault_stale": "stale use", "log_records": "record",
	"dictionary_sessions": "session",
}

// shortForms contains the texts for statistics whose names are too long for a box. # is replaced with the value.
var shortForms = map[string]string{
	"ops_per_second": "# op/s", "requests_per_second": "# req/s", "queries_per_second": "# query/s", "messages_in_per_second": "# msg/s",
	"hit_rate": "hit #", "version": "version #", "term": "term #", "connected_clients": "# clients",
	"function_processes": "# processes", "function_cold_start_seconds": "starts in #", "function_cold_calls_total_per_second": "# cold",
	"event_pending": "# pending", "ledger_records": "# records", "ledger_duplicates": "# duplicates",
	"join_waiting": "# waiting", "join_whole": "# joined", "reduce_parts_there": "# parts",
	"workqueue_backlog": "backlog #", "workqueue_done": "# done", "workqueue_dead": "# given up", "worker_busy": "# busy",
	"scaler_slots": "# slots", "stage_busy": "# busy", "source_items": "# items",
	"pager_alerts": "# alerts", "pager_false_alarms": "# false alarms", "pager_missed_incidents": "# missed",
	"contender_holds": "◆ holds the lock", "vault_token": "token #", "vault_stale": "# stale uses", "vault_refused": "# refused",
	"tally_conflicts_total_per_second": "# conflicts", "log_records": "# records", "log_malformed": "# malformed",
	capacityUsed: "# of capacity", "dictionary_sessions": "# sessions", "spans_per_second": "# spans/s",
}

// holdsLock is the statistic of a node that holds a lock.
const holdsLock = "contender_holds"

// capacityUsed is the fraction of its capacity that a part of a design uses: seconds of work per second.
const capacityUsed = "capacity_used_per_second"

// notableStats come before all others, but only while they are above 0.
var notableStats = []string{
	"contender_holds", "vault_stale", "vault_refused", "tally_conflicts_total_per_second", "in_vain_per_second", "failed_per_second",
	"ledger_duplicates", "function_cold_calls_total_per_second", "log_malformed",
}

// mainStats are the most useful statistics of components, in order of priority.
var mainStats = []string{
	capacityUsed, "version", "batch_size", "correct_percent", "ops_per_second", "requests_per_second",
	"queries_per_second", "messages_in_per_second", "spans_per_second", "request_seconds", "hit_rate", "lag",
	"replication_lag", "under_replicated_partitions", "queue_length", "backlog", "term", "keys", "items",
	"commit_index", "sessions", "active_connections", "connected_clients", "function_processes", "event_pending",
	"function_cold_start_seconds", "ledger_records", "join_waiting", "join_whole", "reduce_parts_there",
	"workqueue_backlog", "workqueue_done", "workqueue_dead", "worker_busy", "scaler_slots", "stage_busy",
	"source_items", "pager_alerts", "pager_false_alarms", "pager_missed_incidents", "vault_token", "log_records",
	"dictionary_sessions",
}

func rank(name string) int {
	if i := slices.Index(mainStats, name); i >= 0 {
		return i
	}
	return len(mainStats)
}

// Stats returns the statistics of a node, the most useful first.
func Stats(n telemetry.Node) []Stat {
	out := make([]Stat, 0, len(n.Stats))
	for name, value := range n.Stats {
		if base, ok := strings.CutSuffix(name, symptom.SecondsSum); ok { // of a histogram, of which the mean is useful
			if count := n.Stats[base+symptom.SecondsCount]; count > 0 {
				out = append(out, Stat{base + "_seconds", value / count})
			}
			continue
		}
		out = append(out, Stat{name, value})
	}
	slices.SortFunc(out, func(a, b Stat) int {
		return cmp.Or(cmp.Compare(rank(a.Name), rank(b.Name)), cmp.Compare(a.Name, b.Name))
	})
	return out
}

// Telling returns up to count of a node's most useful statistics. It leaves out statistics that mean little on their
// own.
func Telling(n telemetry.Node, count int) []Stat {
	var out []Stat
	for _, name := range notableStats {
		if value := n.Stats[name]; value > 0 {
			out = append(out, Stat{name, value})
		}
	}
	for _, s := range Stats(n) {
		_, hasRequests := n.Stats["requests_per_second"]
		repeats := hasRequests && s.Name == "ops_per_second" && s.Value == n.Stats["requests_per_second"]
		if rank(s.Name) < len(mainStats) && !repeats {
			out = append(out, s)
		}
	}
	return out[:min(len(out), count)]
}
