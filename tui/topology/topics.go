package topology

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// topic is a topic of a broker. The picture shows it in place of the broker, between its publishers and its
// subscribers. It is remembered with them, so that nothing moves while no messages flow.
type topic struct {
	node      *node // its box; the name starts with topicPrefix
	name      string
	broker    string           // family
	published float64          // messages per second
	lag       float64          // of the subscriber that is furthest behind; negative if unknown
	services  map[member]bool  // that publish or subscribe
	readers   map[string]usage // services that do not count as subscribers yet
	present   bool             // it is in the latest Snapshot
	reported  bool             // its brokers have reported its lag at some time
	neutral   bool             // its lag is drawn without a warning
}

type member struct {
	service    string
	subscribes bool
}

// topicPrefix starts the name of a topic's box. Container names cannot start with it.
const topicPrefix = "≡"

// seeTopics processes the topics on the links to brokers, and reports whether the structure has changed.
func (m *Memory) seeTopics(s telemetry.Snapshot) (changed bool) {
	for _, t := range m.topics {
		t.published, t.lag = 0, -1
		t.neutral, t.present = false, false
	}
	for _, l := range m.flows {
		l.reset()
	}
	for _, subscribes := range []bool{false, true} { // casualReader needs to know all publishers
		for _, seen := range s.Links {
			from, to := m.nodes[seen.From], m.nodes[seen.To]
			if seen.Requests == nil || from == nil || to == nil || from.outsider || from.family == to.family {
				continue
			}
			for _, flow := range seen.Requests.Topics {
				if !strings.HasPrefix(flow.Name, "__") { // the broker's own
					changed = m.seeFlow(from, to, flow, subscribes) || changed
				}
			}
		}
	}
	changed = m.dropTopicIDs() || changed
	for _, t := range m.topics {
		changed = m.joinTopic(t) || changed
	}
	return changed
}

// topicID matches the ID of a Kafka topic, which is used until a broker has reported the topic's name.
var topicID = lazyre.New(`^[\w-]{22}$`)

// dropTopicIDs forgets the topics that have been replaced by their names, and reports whether there were any.
func (m *Memory) dropTopicIDs() (dropped bool) {
	for id, t := range m.topics {
		if !t.present && topicID.MatchString(t.name) && t.name != strings.ToLower(t.name) {
			delete(m.topics, id)
			dropped = true
		}
	}
	if dropped {
		m.dropLooseEnds()
	}
	return dropped
}

func (m *Memory) seeFlow(from, broker *node, seen telemetry.Topic, subscribes bool) (fresh bool) {
	id := topicPrefix + broker.family + "/" + seen.Name
	t := m.topics[id]
	if t == nil {
		t, fresh = &topic{name: seen.Name, broker: broker.family, lag: -1, services: map[member]bool{}}, true
		t.node = &node{Name: id, family: id, present: true, topic: t}
		t.readers = map[string]usage{}
		m.topics[id] = t
	}
	t.present = true
	rate := seen.Published
	if subscribes {
		rate = seen.Received
	}
	if rate == nil || subscribes && m.casualReader(from, t, *rate) {
		return fresh
	}
	t.services[member{from.Service, subscribes}] = true
	l, added := m.flow(t, from, subscribes)
	l.load.rate += *rate
	if !subscribes {
		t.published += *rate
	} else if seen.Lag != nil {
		l.lag = max(l.lag, 0) + float64(*seen.Lag)
	}
	return fresh || added
}

// flow returns the link from a publisher to a topic, or from a topic to a subscriber.
func (m *Memory) flow(t *topic, n *node, subscribes bool) (l *link, fresh bool) {
	name := linkName{n.Name, t.node.Name}
	if subscribes {
		name = linkName{name.to, name.from}
	}
	if m.flows[name] == nil {
		m.flows[name], fresh = &link{from: name.from, to: name.to, declared: true, observed: true, lag: -1}, true
	}
	return m.flows[name], fresh
}

// joinTopic connects a topic with all replicas of its publishers and subscribers, also those without a partition. The
// lines get the faults and the errors of the links to the brokers.
func (m *Memory) joinTopic(t *topic) (changed bool) {
	var brokers []*node
	for _, n := range m.order {
		if n.family == t.broker {
			brokers = append(brokers, n)
		}
	}
	for who := range t.services {
		lag := -1.0
		for _, n := range m.order {
			if n.Service != who.service {
				continue
			}
			l, fresh := m.flow(t, n, who.subscribes)
			var all load
			for _, broker := range brokers {
				if under := m.links[linkName{n.Name, broker.Name}]; under != nil {
					all.add(under.load)
					l.faults = withFaults(l.faults, under.faults)
				}
			}
			l.load = load{known: true, messages: true, rate: l.load.rate, judged: all.judged, failed: all.failed, sampled: all.sampled,
				waiting: all.waiting, wait: all.wait}
			if !who.subscribes {
				l.load.p99 = all.p99
			}
			l.present, changed = n.present, changed || fresh
			if l.lag >= 0 {
				lag = max(lag, 0) + l.lag
			}
		}
		t.lag = max(t.lag, lag)
	}
	reported := -1.0 // by the brokers, which also know the lag of a subscriber that is down
	for _, n := range brokers {
		if lag, ok := n.Stats["lag:"+t.name]; ok {
			reported = max(reported, lag)
		}
	}
	// If the brokers no longer know the lag, the figure of the subscribers' links is outdated too.
	if reported >= 0 || t.reported {
		t.lag, t.reported = reported, true
	}
	return changed
}

func (t *topic) behind(lag float64) bool { return !t.neutral && symptom.IsBacklog(lag, t.published) }

// brokerWord is the role of a broker, unless it has a special one.
const brokerWord = "broker"

// speaker returns the first broker of a family that runs. Only its box has the figures of the whole cluster.
func (m *Memory) speaker(family string) *node {
	for _, n := range m.order {
		if n.family == family && !n.out() {
			return n
		}
	}
	return nil
}

// isBroker reports whether the picture shows topics in place of the links to a node.
func (m *Memory) isBroker(n *node) bool {
	for _, t := range m.topics {
		if t.broker == n.family {
			return true
		}
	}
	return false
}

// withTopics returns all nodes and links, with topics in place of the links to brokers.
func (m *Memory) withTopics() (nodes []*node, links []*link) {
	if len(m.topics) == 0 {
		return m.order, m.edges
	}
	for _, t := range m.topics {
		nodes = append(nodes, t.node)
	}
	slices.SortFunc(nodes, func(a, b *node) int { return natural(a.Name, b.Name) })
	for _, l := range m.flows {
		links = append(links, l)
	}
	slices.SortFunc(links, func(a, b *link) int { return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(a.to, b.to)) })
	for _, l := range m.edges {
		if !m.isBroker(m.nodes[l.to]) {
			links = append(links, l)
		}
	}
	return slices.Concat(m.order, nodes), links
}
