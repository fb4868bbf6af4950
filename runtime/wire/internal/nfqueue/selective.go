//go:build linux

package nfqueue

import (
	"hash/maphash"
	"math/rand/v2"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Selected contains the counters of one fault that examines each packet.
type Selected struct {
	Packets   uint64 // packets that the fault selected
	Dropped   uint64
	Reset     uint64 // packets replaced by a reset of their connection
	Corrupted uint64
	Waited    Stat // what only the selected packets waited for
}

// selective is a fault that examines each packet of its links.
type selective struct {
	fault wire.Fault
	seed  maphash.Seed
	connections
	counts Selected
}

// selects reports whether the fault affects a packet.
func (s *selective) selects(a arrival, t transport) bool {
	f := &s.fault
	if len(f.Ports) > 0 && !slices.Contains(f.Ports, t.from) && !slices.Contains(f.Ports, t.to) {
		return false
	}
	if f.Connections > 0 || f.First > 0 || f.After > 0 {
		id := identify(a.pair, t)
		if f.Connections > 0 && !id.within(f.Connections, s.seed) {
			return false
		}
		c := s.find(id, t.opening())
		before := c.bytes
		c.bytes += int64(a.bytes) - int64(t.data)
		if f.First > 0 && (c.number == 0 || c.number > f.First) || f.After > 0 && before < f.After {
			return false
		}
	}
	return f.Kind != wire.SlowClose || t.flags&flagFin != 0
}

// branch is a selective fault on one directed link.
type branch struct {
	*selective
	line     line // of the selected packets, which the others overtake
	bursting bool
}

// newBranch returns the branch of a fault. Its line has the part of the fault that makes packets wait.
func newBranch(s *selective) *branch {
	plain := s.fault
	plain.Selection, plain.Burst = wire.Selection{}, 0
	if plain.Kind == wire.SlowClose {
		plain.Kind = wire.Delay
	}
	b := &branch{selective: s}
	if plain.Queued() && !plain.Selective() && plain.Kind != wire.Reset {
		b.line.set(plain.Effect())
	}
	return b
}

// loses reports whether the next packet is lost. Bursts follow the model of Gilbert: a chain with two states, in one of
// which every packet is lost.
func (b *branch) loses(random *rand.Rand) bool {
	p, length := b.fault.Probability, b.fault.Burst
	if length <= 1 || p == 1 {
		return random.Float64() < p
	}
	if b.bursting {
		b.bursting = random.Float64() >= 1/length
	} else {
		b.bursting = random.Float64() < p/(length*(1-p))
	}
	return b.bursting
}

// outcome is what selective faults do with a packet.
type outcome struct {
	drop    bool
	instead []byte // replaces the packet; nil if it stays as it is
	reset   bool   // instead does not wait
	waits   []*branch
}

// examine applies the selective faults of a line to a packet.
func (q *Queue) examine(l *line, a arrival) (o outcome) {
	t := transportOf(a.header)
	for _, b := range l.branches {
		if !b.selects(a, t) {
			continue
		}
		b.counts.Packets++
		switch b.fault.Kind {
		case wire.Cut:
			o.drop = true
		case wire.Loss:
			o.drop = b.loses(q.random)
		case wire.Reset:
			if packet := q.resets.replace(a.header); packet != nil {
				b.counts.Reset++
				return outcome{instead: packet, reset: true}
			}
		case wire.Corrupt:
			if q.random.Float64() < b.fault.Probability {
				if packet := corrupted(a, t, b.fault.Unnoticed, q.random); packet != nil {
					b.counts.Corrupted++
					o.instead = packet
				}
			}
		default:
			o.waits = append(o.waits, b)
		}
		if o.drop {
			b.counts.Dropped++
			return o
		}
	}
	return o
}

// Selected returns the counters of a fault that examines each packet. They start when the fault is injected.
func (q *Queue) Selected(id string) (counts Selected, err error) {
	err = q.do(func() {
		s := q.selective[id]
		if s == nil {
			return
		}
		counts = s.counts
		for _, line := range q.lines {
			for _, b := range line.branches {
				if b.selective == s {
					counts.Waited = counts.Waited.Plus(b.line.stat)
				}
			}
		}
	})
	return counts, err
}

// branch updates the branches of a line. Those that stay keep their state.
func (q *Queue) branch(l *line, faults []wire.Fault) {
	branches := make([]*branch, len(faults))
	for i, f := range faults {
		if at := slices.IndexFunc(l.branches, func(b *branch) bool { return b.fault.ID == f.ID }); at >= 0 {
			branches[i] = l.branches[at]
			continue
		}
		if q.selective[f.ID] == nil {
			q.selective[f.ID] = &selective{fault: f, seed: maphash.MakeSeed()}
		}
		branches[i] = newBranch(q.selective[f.ID])
	}
	l.branches = branches
}

// forget removes selective faults that no line has any more, and adjusts how much of each packet the kernel sends.
func (q *Queue) forget() {
	used, corrupts := map[string]bool{}, false
	for _, l := range q.lines {
		for _, b := range l.branches {
			used[b.fault.ID] = true
			corrupts = corrupts || b.fault.Kind == wire.Corrupt
		}
	}
	for id := range q.selective {
		if !used[id] {
			delete(q.selective, id)
		}
	}
	q.socket.copyAll(corrupts)
}
