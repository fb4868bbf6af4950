package track

import (
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

const (
	maxPartitions = 16_384
	// reassignedAfter is how long a subscriber may send requests without fetching a partition that it still has.
	reassignedAfter = 15 * time.Second
)

// topic is what a link's node does with a topic.
type topic struct {
	publishes, subscribes bool
	lag                   *int64
}

// partition is a partition of a topic, as one node sees it.
type partition struct {
	node, topic string
	number      int32
}

// offsets are the positions in the partitions. They belong to nodes and not to links, because a subscriber may commit
// to another broker than it fetches from, and because publishers see a partition's end while a subscriber does not fetch.
type offsets struct {
	ends        map[partition]end       // by broker
	subscribers map[partition]*position // by subscriber
}

type end struct {
	offset int64
	seen   time.Time
}

type position struct {
	link               *link // on which it fetches; nil if only commits were seen
	fetched, committed *int64
	seen               time.Time
}

func newOffsets() offsets {
	return offsets{ends: map[partition]end{}, subscribers: map[partition]*position{}}
}

// Messages implements protocol.Observer.
func (c *connection) Messages(m protocol.Messages) {
	m.Topic = printable(m.Topic)
	commit := m.Committed != nil && m.Fetched == nil && m.End == nil && m.Count == 0
	if commit || c.link.countMessages(m) {
		c.tracker.offsets.record(c.link, m, commit, c.tracker.now)
	}
}

// countMessages returns false if the link has too many topics.
func (l *link) countMessages(m protocol.Messages) bool {
	t := l.topics[m.Topic]
	if t == nil {
		if len(l.topics) >= linkreport.MaxNames {
			return false
		}
		if l.topics == nil {
			l.topics = map[string]*topic{}
		}
		t = &topic{}
		l.topics[m.Topic] = t
	}
	if l.counts.Topics == nil {
		l.counts.Topics = map[string]linkreport.Topic{}
	}
	counts := l.counts.Topics[m.Topic]
	if m.Publishes {
		t.publishes, counts.Published = true, counts.Published+uint64(max(0, m.Count))
	} else {
		t.subscribes, counts.Received = true, counts.Received+uint64(max(0, m.Count))
	}
	l.counts.Topics[m.Topic] = counts
	return true
}

// reportTopics returns all topics of the link, with the given counts.
func (l *link) reportTopics(counts map[string]linkreport.Topic) map[string]linkreport.Topic {
	if len(l.topics) == 0 {
		return nil
	}
	all := make(map[string]linkreport.Topic, len(l.topics))
	for name, t := range l.topics {
		r := counts[name]
		r.Publishes, r.Subscribes, r.Lag, t.lag = t.publishes, t.subscribes, t.lag, nil
		all[name] = r
	}
	return all
}

func (o offsets) record(l *link, m protocol.Messages, commit bool, now time.Time) {
	if key := (partition{l.name.To, m.Topic, m.Partition}); m.End != nil && *m.End >= 0 {
		// A delayed response has an old end. One that stays lower belongs to a topic that was recreated.
		last, known := o.ends[key]
		if known && (*m.End >= last.offset || now.Sub(last.seen) > reassignedAfter) || !known && len(o.ends) < maxPartitions {
			o.ends[key] = end{*m.End, now}
		}
	}
	if m.Publishes {
		return
	}
	key := partition{l.name.From, m.Topic, m.Partition}
	p := o.subscribers[key]
	if p == nil {
		if len(o.subscribers) >= maxPartitions {
			return
		}
		p = &position{}
		o.subscribers[key] = p
	}
	p.seen = now
	if !commit {
		p.link = l
	}
	if m.Fetched != nil && *m.Fetched >= 0 {
		p.fetched = new(*m.Fetched)
	}
	if m.Committed != nil && *m.Committed >= 0 {
		p.committed = new(*m.Committed)
	}
}

// addLags adds the lag of each partition to the topic on its subscriber's link.
func (o offsets) addLags() {
	for key, p := range o.subscribers {
		done := p.committed
		if done == nil {
			done = p.fetched
		}
		if p.link == nil || done == nil || !p.link.active() {
			continue
		}
		if end, known := o.ends[partition{p.link.name.To, key.topic, key.number}]; known {
			t := p.link.topics[key.topic]
			if t.lag == nil {
				t.lag = new(int64)
			}
			*t.lag = max(*t.lag, *t.lag+max(0, end.offset-*done)) // it does not overflow
		}
	}
}

// expire forgets partitions that a subscriber no longer has. An idle one has no lag, and is kept.
func (o offsets) expire(now time.Time) {
	for key, p := range o.subscribers {
		if p.link == nil {
			if now.Sub(p.seen) > linkTimeout {
				delete(o.subscribers, key)
			}
			continue
		}
		moved := o.ends[partition{p.link.name.To, key.topic, key.number}].seen.After(p.seen)
		if now.Sub(p.link.used) > linkTimeout || moved && p.link.asked.Sub(p.seen) > reassignedAfter {
			delete(o.subscribers, key)
		}
	}
	if len(o.ends) >= maxPartitions {
		for key, end := range o.ends {
			if now.Sub(end.seen) > linkTimeout {
				delete(o.ends, key)
			}
		}
	}
}
