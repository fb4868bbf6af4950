package assemble

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/steady"
)

// maxTopics limits the names that are remembered.
const maxTopics = 10_000

// topicNames contains the names of Kafka's topics by their IDs. The wire sees only the IDs in newer requests.
type topicNames map[string]string

// isPlainName reports whether a name from a broker is safe to display.
func isPlainName(name string) bool {
	return !strings.ContainsFunc(name, func(c rune) bool { return c <= ' ' || c > '~' })
}

// learnTopics remembers the names that the brokers report, so that they are also known while a broker is down.
func (a *Assembler) learnTopics(readings map[string]Reading) {
	if a.topics == nil || len(a.topics) > maxTopics {
		a.topics = topicNames{}
	}
	for _, r := range readings {
		for id, name := range r.Topics {
			if a.topics[id] != "" || !isPlainName(name) {
				continue
			}
			a.topics[id] = name
			for _, l := range a.requests {
				delete(l.topics, id)
			}
		}
	}
}

// addLags adds the figure lag:TOPIC to the brokers. Unlike the wire, they also know the lag of a subscriber that is down.
// It also adds the series and the events of the consumer groups.
func (a *Assembler) addLags(s *telemetry.Snapshot, readings map[string]Reading) {
	nodes := s.Nodes
	var brokers []telemetry.Node
	var offsets []component.Offset
	for _, n := range nodes {
		if r := readings[n.ID]; n.Stats != nil && len(r.Topics) > 0 { // a node without Stats has an outdated reading
			brokers, offsets = append(brokers, n), append(offsets, r.Offsets...)
		}
	}
	lags := lagsOf(offsets)
	for _, id := range bounded(lags) {
		for _, n := range brokers {
			if name := a.topics[id]; name != "" && readings[n.ID].Topics[id] == name {
				n.Stats["lag:"+name] = lags[id]
			}
		}
	}

	described := groupsOf(brokers, readings)
	s.Events = append(s.Events, a.rebalanceEvents(described, s)...)
	if a.about.Series && len(brokers) > 0 {
		first := &nodes[slices.IndexFunc(nodes, func(n telemetry.Node) bool { return n.ID == brokers[0].ID })]
		first.Series = slices.Concat(first.Series, a.partitionLags(offsets, described), described.states())
	}
}

// partitionLags returns the series partition_lag and partition_status. Only one broker gets them, so that views can add
// up their values.
func (a *Assembler) partitionLags(offsets []component.Offset, described groups) (all []telemetry.Series) {
	var statuses []telemetry.Series
	latest := latestOf(offsets)
	for _, o := range slices.SortedFunc(maps.Keys(latest), func(x, y component.Offset) int {
		return cmp.Or(cmp.Compare(x.Topic, y.Topic), cmp.Compare(x.Group, y.Group), int(x.Partition-y.Partition))
	}) {
		end, known := latest[component.Offset{Topic: o.Topic, Partition: o.Partition}]
		if topic := a.topics[o.Topic]; o.Group != "" && known && topic != "" && len(all) < maxFigures {
			labels := map[string]string{"topic": topic, "group": o.Group, "partition": fmt.Sprint(o.Partition)}
			o.At = latest[o]
			lag := telemetry.Series{Name: "partition_lag", Labels: labels, Value: float64(max(0, end-o.At))}
			all, statuses = append(all, lag), append(statuses, a.partitionStatus(described, o, lag))
		}
	}
	return append(all, statuses...)
}

// latestOf returns the highest position of each partition and group: while one moves, two brokers report it.
func latestOf(offsets []component.Offset) map[component.Offset]int64 {
	latest := map[component.Offset]int64{}
	for _, o := range offsets {
		key := component.Offset{Topic: o.Topic, Partition: o.Partition, Group: o.Group}
		latest[key] = max(latest[key], o.At)
	}
	return latest
}

// lagsOf returns, for each topic, the messages that its slowest group has not committed. It leaves out a topic if the
// end of a partition with commits is unknown.
func lagsOf(offsets []component.Offset) map[string]float64 {
	latest := latestOf(offsets)
	groups, unknown := map[component.Offset]int64{}, map[string]bool{}
	for o, at := range latest {
		if o.Group == "" {
			continue
		}
		end, known := latest[component.Offset{Topic: o.Topic, Partition: o.Partition}]
		unknown[o.Topic] = unknown[o.Topic] || !known
		groups[component.Offset{Topic: o.Topic, Group: o.Group}] += max(0, end-at) // brokers are read at different times
	}
	lags := map[string]float64{}
	for g, lag := range groups {
		if !unknown[g.Topic] {
			lags[g.Topic] = max(lags[g.Topic], float64(lag))
		}
	}
	return lags
}

// named returns a copy of a report with names in place of the IDs.
func (n topicNames) named(r linkreport.Report) linkreport.Report {
	if len(n) == 0 {
		return r
	}
	r.Links, r.Exchanges = slices.Clone(r.Links), slices.Clone(r.Exchanges)
	for i, e := range r.Exchanges {
		r.Exchanges[i].Operation = n.operation(e.Operation)
	}
	for i, l := range r.Links {
		operations, topics := map[string]linkreport.Operation{}, map[string]linkreport.Topic{}
		for name, o := range l.Operations {
			name = n.operation(name)
			operations[name] = operations[name].Plus(o)
		}
		for name, t := range l.Topics {
			name = cmp.Or(n[name], name)
			sum := topics[name]
			topics[name] = linkreport.Topic{Publishes: sum.Publishes || t.Publishes, Subscribes: sum.Subscribes || t.Subscribes,
				Published: sum.Published + t.Published, Received: sum.Received + t.Received, Lag: cmp.Or(sum.Lag, t.Lag)}
		}
		r.Links[i].Operations, r.Links[i].Topics = operations, topics
	}
	return r
}

// counts returns a link's counts with names in place of the IDs that were counted before their names were known.
func (n topicNames) counts(counts map[steady.Key]float64) map[steady.Key]float64 {
	if len(n) == 0 {
		return counts
	}
	named := make(map[steady.Key]float64, len(counts))
	for key, count := range counts {
		key.Name = cmp.Or(n[key.Name], n.operation(key.Name))
		named[key] += count
	}
	return named
}

func (n topicNames) operation(name string) string {
	if request, id, _ := strings.Cut(name, " "); n[id] != "" {
		return request + " " + n[id]
	}
	return name
}
