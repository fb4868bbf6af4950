//go:build linux

package nfqueue

// packet is a packet that the kernel holds for the queue.
type packet struct {
	leaves int64  // when it leaves
	number uint64 // the order of arrival, for packets that leave at the same time
	came   int64
	line   *line
	id     uint32 // the kernel's packet ID
	bytes  uint32 // size of the IP packet in bytes
	behind bool   // arrived while the packet before it was still being sent

	detour *detour // nil if no selective fault affects the packet
}

// detour is what selective faults do with a packet.
type detour struct {
	instead []byte  // replaces the packet, unless it is nil
	first   int64   // when it leaves the link's own line
	stages  []stage // in the lines of selective faults
}

// stage is the time that a packet spends in the line of one selective fault.
type stage struct {
	line         *line
	came, leaves int64
	behind       bool
}

// leave updates the counters of all lines that the packet has passed. All of them count how late it is.
func (p *packet) leave(now int64) {
	if p.detour == nil {
		p.line.countDeparture(p, p.leaves, now)
		return
	}
	late := now - p.leaves
	p.line.countDeparture(p, p.detour.first, p.detour.first+late)
	for _, s := range p.detour.stages {
		staged := packet{number: p.number, came: s.came, bytes: p.bytes, behind: s.behind}
		s.line.countDeparture(&staged, s.leaves, s.leaves+late)
	}
}

func (p *packet) before(q *packet) bool {
	return p.leaves < q.leaves || p.leaves == q.leaves && p.number < q.number
}

// heap contains packets, ordered by the time at which they leave. It does not use container/heap, which would allocate
// memory for each packet.
type heap []packet

func (h *heap) push(p packet) {
	*h = append(*h, p)
	all := *h
	for i := len(all) - 1; i > 0; {
		parent := (i - 1) / 2
		if !all[i].before(&all[parent]) {
			return
		}
		all[i], all[parent] = all[parent], all[i]
		i = parent
	}
}

func (h *heap) pop() packet {
	all := *h
	first := all[0]
	last := len(all) - 1
	all[0] = all[last]
	all[last] = packet{} // so that the slice does not keep the line in memory
	*h = all[:last]
	h.down(0)
	return first
}

func (h *heap) down(i int) {
	all := *h
	for {
		least := i
		for child := 2*i + 1; child <= 2*i+2 && child < len(all); child++ {
			if all[child].before(&all[least]) {
				least = child
			}
		}
		if least == i {
			return
		}
		all[i], all[least] = all[least], all[i]
		i = least
	}
}

// take removes the packets that match, and calls f with each of them in the order in which they would have left.
func (h *heap) take(match func(*packet) bool, f func(*packet)) {
	var stay heap
	for len(*h) > 0 {
		p := h.pop()
		if match(&p) {
			f(&p)
		} else {
			stay = append(stay, p) // a sorted slice is a heap
		}
	}
	*h = stay
}
