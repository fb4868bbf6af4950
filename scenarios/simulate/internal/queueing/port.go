package queueing

import (
	"math"
	"time"
)

// port holds the state of one of a node's calls.
type port struct {
	call    *Call
	caller  int32
	turn    int32
	busy    []int32 // requests that hold a connection, by target
	waiting []line  // requests that wait for a connection: one queue for all targets, or one per target if the target is chosen first
	wires   []wire  // shared connections, by target
	bad     []bad   // by target, if nodes can be ejected
	ejected []bool  // by target
	tokens  float64 // further attempts that the budget still allows
}

// mayRepeat reports whether a failed call is made again after a number of attempts, and takes that from the budget.
func (p *port) mayRepeat(made int16) bool {
	if int(made) >= p.call.Attempts || p.call.Budget > 0 && p.tokens < 1 {
		return false
	}
	if p.call.Budget > 0 {
		p.tokens--
	}
	return true
}

// bad records the failures of a target.
type bad struct {
	row   int           // failures since the last response
	until time.Duration // time at which the target is used again
}

// failed records that a target refused a request or responded too late.
func (p *port) failed(target int32, now time.Duration) {
	if p.bad == nil {
		return
	}
	b := &p.bad[target]
	b.row++
	if b.row >= p.call.Eject {
		*b, p.ejected[target] = bad{until: now + p.call.Ejected}, true
	}
}

// readmit includes the targets again whose time is over.
func (p *port) readmit(now time.Duration) {
	for target, out := range p.ejected {
		if out && now >= p.bad[target].until {
			p.ejected[target] = false
			if p.call.Choose == InTurn {
				p.bad[target].row = p.call.Eject - 1
			}
		}
	}
}

// place returns the target that currently owns a request's key.
func (p *port) place(r Request, now time.Duration) int32 {
	p.readmit(now)
	return int32(p.call.Place(r, p.ejected))
}

// wire is a shared connection.
type wire struct {
	first          int32         // first and last job on it
	opens          time.Duration // time at which it can be used; never if there is no connection
	forward, backs time.Duration // arrival times of the last request and response, which later ones do not overtake
}

const never = time.Duration(math.MaxInt64)

func newPort(c *Call, caller int32) port {
	p := port{call: c, caller: caller, tokens: maxTokens}
	if c.Connections > 0 && !c.Shared {
		p.busy = make([]int32, len(c.To))
		p.waiting = make([]line, 1)
		if p.chosenFirst() {
			p.waiting = make([]line, len(c.To))
		}
	}
	if c.Eject > 0 {
		p.bad, p.ejected = make([]bad, len(c.To)), make([]bool, len(c.To))
	}
	if c.Shared {
		p.wires = make([]wire, len(c.To))
		for i := range p.wires {
			p.wires[i].first = -1 // open: nodes are connected when the simulation starts
		}
	}
	return p
}

// chosenFirst reports whether a request waits for one particular target, instead of any target with a free connection.
func (p *port) chosenFirst() bool { return p.call.Choose != InTurn && p.call.Choose != Random }

func (p *port) full(target int32) bool {
	return p.busy != nil && int(p.busy[target]) >= p.call.Connections
}

// leg sends a request of job i to a target. If target is negative, the call chooses one. It returns the target, or -1
// if none is available now.
func (n *Network) leg(i, target int32) int32 {
	j := &n.jobs[i]
	index := n.nodes[j.node].ports + int32(j.stage)
	p := &n.ports[index]
	free := target >= 0 && !p.full(target)
	if target < 0 {
		target, free = n.choose(p, j.request, j.last)
	}
	j.last = target
	request, caller, round := j.request, n.name(i), j.stage
	l := n.newJob() // j may have moved
	leg := &n.jobs[l]
	leg.request, leg.caller, leg.round, leg.port, leg.target, leg.by = request, caller, round, index, target, -1
	switch {
	case free && target < 0: // all targets are excluded
		leg.node = p.caller
		n.after(0, refuses, l, 0)
	case free:
		n.send(l)
	default:
		leg.state = waiting
		p.line(target).push(n.name(l))
		if p.call.Wait > 0 && !p.call.Patient {
			n.after(p.call.Wait, wearies, l, 0)
		}
	}
	return target
}

func (p *port) line(target int32) *line {
	if len(p.waiting) == 1 {
		return &p.waiting[0]
	}
	return &p.waiting[target]
}

// choose picks a target, and avoids last if there is another one. It returns -1 and true if there is no target to call
// at all, and -1 and false if all connections are in use.
func (n *Network) choose(p *port, r Request, last int32) (target int32, free bool) {
	count := int32(len(p.call.To))
	switch p.call.Choose {
	case ByKey:
		target = p.place(r, n.now)
		return target, !p.full(target)
	case Random:
		p.turn = n.random.Int32N(count)
	}
	p.readmit(n.now)
	none := true
	for range count {
		target = p.turn
		p.turn = (p.turn + 1) % count
		if target == last && count > 1 || p.ejected != nil && p.ejected[target] || !n.nodes[p.call.To[target]].in(n.now, p.call.Checked) {
			continue
		}
		none = false
		if p.call.Choose == Dealt || !p.full(target) {
			return target, !p.full(target)
		}
	}
	return -1, none
}

// send sends a request over a free connection.
func (n *Network) send(i int32) {
	j := &n.jobs[i]
	p := &n.ports[j.port]
	j.state, j.node, j.sent, j.holds = asked, int32(p.call.To[j.target]), n.now, true
	if caller := n.find(j.caller); caller != nil && caller.port < 0 && caller.sent < 0 {
		caller.sent, caller.target = n.now, j.target
	}
	if p.busy != nil {
		p.busy[j.target]++
	}
	if p.wires != nil {
		w := &p.wires[j.target]
		j.next = w.first
		if j.next >= 0 {
			n.jobs[j.next].prev = i
		}
		w.first = i
	}
	if !n.nodes[j.node].up {
		n.after(p.call.Connect, refuses, i, 0)
		return
	}
	if timeout := p.call.Timeout; timeout > 0 {
		if p.call.Deadline {
			if caller := n.find(j.caller); caller != nil && caller.until > 0 {
				timeout = max(0, min(timeout, caller.until-n.now))
			}
			j.until = n.now + timeout
		}
		n.after(timeout, expires, i, 0)
	}
	n.depart(i, 0)
}

// release releases a job's connection, and gives it to the next waiting request.
func (n *Network) release(i int32) {
	j := &n.jobs[i]
	if !j.holds {
		return
	}
	j.holds = false
	p := &n.ports[j.port]
	if p.wires != nil {
		if j.prev >= 0 {
			n.jobs[j.prev].next = j.next
		} else {
			p.wires[j.target].first = j.next
		}
		if j.next >= 0 {
			n.jobs[j.next].prev = j.prev
		}
		j.next, j.prev = -1, -1
	}
	if p.busy == nil {
		return
	}
	target := j.target
	p.busy[target]--
	if !n.nodes[p.call.To[target]].in(n.now, p.call.Checked) {
		return
	}
	for line := p.line(target); ; {
		r, ok := line.pop()
		if !ok {
			return
		}
		waits := n.find(r)
		if waits == nil || waits.state != waiting {
			continue
		}
		if p.call.Patient && p.call.Wait > 0 && n.now-waits.request.Due > p.call.Wait {
			n.giveUp(r.index, Waited)
			n.drop(r.index)
			continue
		}
		waits.target = target
		n.send(r.index)
		return
	}
}

// expire handles a caller's timeout. A shared connection is closed with all requests on it.
func (n *Network) expire(i int32) {
	j := &n.jobs[i]
	if !j.holds {
		return
	}
	port, target := j.port, j.target
	n.ports[port].failed(target, n.now)
	n.giveUp(i, Timeout)
	if n.ports[port].wires != nil {
		n.hangUp(&n.ports[port], target)
	}
}

// hangUp closes a shared connection.
func (n *Network) hangUp(p *port, target int32) {
	w := &p.wires[target]
	i := w.first
	*w = wire{first: -1, opens: never}
	for i >= 0 {
		j := &n.jobs[i]
		next := j.next
		j.next, j.prev, j.holds = -1, -1, false
		n.giveUp(i, Reset)
		i = next
	}
}
