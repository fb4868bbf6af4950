package queueing

import (
	"math/rand/v2"
	"time"
)

// Link is a fault on the links between nodes.
type Link struct {
	// Between reports whether the fault affects messages from one node to another.
	Between func(from, to int) bool
	// Delay is the added delay of a message, and Deviation its standard deviation.
	Delay, Deviation time.Duration
	// Loss is the fraction of messages that are lost, 0 to 1.
	Loss float64
}

// SetLinks replaces the active faults on links.
func (n *Network) SetLinks(links []Link) { n.links = links }

// TCP's initial retransmission timeouts: the minimum for an open connection, and the one for a connection that is being
// opened. Each retransmission doubles the timeout.
const (
	resendAfter  = 200 * time.Millisecond
	reopenAfter  = time.Second
	maxDoublings = 9
)

func patience(least time.Duration, lost uint8) time.Duration { return least << min(lost, maxDoublings) }

// way returns how long a message takes from one node to another, and whether it is lost.
func (n *Network) way(from, to int32) (took time.Duration, lost bool) {
	for i := range n.links {
		l := &n.links[i]
		if !l.Between(int(from), int(to)) {
			continue
		}
		if l.Loss > 0 && (l.Loss >= 1 || n.random.Float64() < l.Loss) {
			lost = true
		}
		took += spread(n.random, l.Delay, l.Deviation)
	}
	return took, lost
}

func spread(random *rand.Rand, mean, deviation time.Duration) time.Duration {
	if deviation == 0 {
		return mean
	}
	return normal(random, mean, deviation)
}

// depart sends a request. lost is how often it, or the opening of its connection, was lost before.
func (n *Network) depart(i int32, lost uint8) {
	j := &n.jobs[i]
	if !j.holds { // cancelled before it could leave
		n.drop(i)
		return
	}
	p := &n.ports[j.port]
	var w *wire
	if p.wires != nil {
		w = &p.wires[j.target]
		if w.opens == never {
			there, lostThere := n.way(p.caller, j.node)
			back, lostBack := n.way(j.node, p.caller)
			if lostThere || lostBack {
				n.after(patience(reopenAfter, lost), departs, i, lost+1)
				return
			}
			w.opens = n.now + there + back
		}
		if w.opens > n.now {
			n.after(w.opens-n.now, departs, i, 0)
			return
		}
	}
	took, missed := n.way(p.caller, j.node)
	if missed {
		n.after(patience(resendAfter, lost), departs, i, lost+1)
		return
	}
	if took == 0 && (w == nil || w.forward <= n.now) {
		n.reach(i)
		return
	}
	at := n.now + took
	if w != nil {
		at = max(at, w.forward)
		w.forward = at
	}
	n.after(at-n.now, reaches, i, 0)
}

// reply sends a response.
func (n *Network) reply(i int32, lost uint8) {
	j := &n.jobs[i]
	if !j.holds { // the caller no longer waits for it
		n.drop(i)
		return
	}
	p := &n.ports[j.port]
	took, missed := n.way(j.node, p.caller)
	if missed {
		n.after(patience(resendAfter, lost), replies, i, lost+1)
		return
	}
	at := n.now + took
	if p.wires != nil {
		w := &p.wires[j.target]
		at = max(at, w.backs)
		w.backs = at
	}
	if at == n.now {
		n.back(i)
		return
	}
	n.after(at-n.now, returns, i, 0)
}
