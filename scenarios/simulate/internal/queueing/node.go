package queueing

import "time"

// node is the state of one node.
type node struct {
	service *Service
	ports   int32 // one port for each of its calls
	busy    int   // requests in progress
	waiting line  // requests that wait for a worker
	frozen  []ref // requests whose work would be finished if the node were not paused
	up      bool
	paused  bool
	ready   time.Duration // time at which the node became ready, or will be
	lost    time.Duration // time at which the node stopped responding
	served  uint64
	called  uint64
}

// in reports whether a caller with this health check interval uses the node.
func (o *node) in(now, checked time.Duration) bool {
	if checked == 0 {
		return true
	}
	if o.up && !o.paused && now >= o.ready {
		return o.ready == 0 || now-o.ready >= checked
	}
	return now-o.lost < checked
}

// Health is the state of a node.
type Health uint8

// The states of a node.
const (
	Ready Health = iota
	Starting
	Paused
	Down
)

// Health returns the state of a node.
func (n *Network) Health(i int) Health {
	switch o := &n.nodes[i]; {
	case !o.up:
		return Down
	case o.paused:
		return Paused
	case n.now < o.ready:
		return Starting
	}
	return Ready
}

// Served returns how many requests a node has processed.
func (n *Network) Served(i int) uint64 { return n.nodes[i].served }

// Called returns how many calls to other nodes a node has made, with repeated ones.
func (n *Network) Called(i int) uint64 { return n.nodes[i].called }

// Kill stops a node. Its requests are lost, and their callers are notified immediately.
func (n *Network) Kill(i int) {
	o := &n.nodes[i]
	if !o.up {
		return
	}
	o.up, o.paused, o.busy, o.frozen, o.waiting, o.lost = false, false, 0, nil, line{}, n.now
	var there []ref
	for at := range n.jobs {
		if j := &n.jobs[at]; j.state == asked && j.port >= 0 && int(j.node) == i {
			there = append(there, n.name(int32(at)))
		}
	}
	for at := range n.ports {
		p := &n.ports[at]
		for target := range p.wires {
			if p.call.To[target] == i {
				p.wires[target].opens = never
			}
		}
	}
	for _, r := range there {
		if n.find(r) != nil {
			n.giveUp(r.index, Reset)
			n.drop(r.index)
		}
	}
}

// Start starts a stopped node.
func (n *Network) Start(i int) {
	if o := &n.nodes[i]; !o.up {
		o.up, o.ready = true, n.now+max(o.service.Start, 1)
	}
}

// Pause freezes a node. It keeps its requests but does not work on them.
func (n *Network) Pause(i int) {
	if o := &n.nodes[i]; o.up && !o.paused {
		o.paused, o.lost = true, n.now
	}
}

// Resume resumes a paused node.
func (n *Network) Resume(i int) {
	o := &n.nodes[i]
	if !o.paused {
		return
	}
	o.paused, o.ready = false, max(o.ready, n.now)
	frozen := o.frozen
	o.frozen = nil
	for _, r := range frozen {
		if n.find(r) != nil {
			n.finish(r.index)
		}
	}
	// The requests that arrived in the meantime are accepted now, all at once.
	arrived := o.waiting
	o.waiting = line{}
	for r, ok := arrived.pop(); ok; r, ok = arrived.pop() {
		if n.find(r) != nil {
			n.reach(r.index)
		}
	}
}
