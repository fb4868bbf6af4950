package assemble

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/internal/requests"
)

// maxTopics limits the names that are remembered.
const maxTopics = 10_000

// topicNames contains the names of Kafka's topics by their IDs. The wire sees only the IDs in newer requests.
type topicNames map[string]string

// learnTopics remembers the names that the brokers report, so that they are also known while a broker is down.
func (a *Assembler) learnTopics(readings map[string]Reading) {
	if a.topics == nil || len(a.topics) > maxTopics {
		a.topics = topicNames{}
	}
	for _, r := range readings {
		for id, name := range r.Topics {
			if a.topics[id] != "" || strings.ContainsFunc(name, func(c rune) bool { return c <= ' ' || c > '~' }) {
				continue
			}
			a.topics[id] = name
			for _, l := range a.requests {
				delete(l.topics, id)
			}
		}
	}
}

// named returns a copy of a report with names in place of the IDs.
func (n topicNames) named(r requests.Report) requests.Report {
	if len(n) == 0 {
		return r
	}
	r.Links, r.Exchanges = slices.Clone(r.Links), slices.Clone(r.Exchanges)
	for i, e := range r.Exchanges {
		r.Exchanges[i].Operation = n.operation(e.Operation)
	}
	for i, l := range r.Links {
		operations, topics := map[string]requests.Operation{}, map[string]requests.Topic{}
		for name, o := range l.Operations {
			name = n.operation(name)
			sum := operations[name]
			operations[name] = requests.Operation{Ended: sum.Ended + o.Ended, Failed: sum.Failed + o.Failed}
		}
		for name, t := range l.Topics {
			name = cmp.Or(n[name], name)
			sum := topics[name]
			topics[name] = requests.Topic{Publishes: sum.Publishes || t.Publishes, Subscribes: sum.Subscribes || t.Subscribes,
				Published: sum.Published + t.Published, Received: sum.Received + t.Received, Lag: cmp.Or(sum.Lag, t.Lag)}
		}
		r.Links[i].Operations, r.Links[i].Topics = operations, topics
	}
	return r
}

func (n topicNames) operation(name string) string {
	if request, id, _ := strings.Cut(name, " "); n[id] != "" {
		return request + " " + n[id]
	}
	return name
}
