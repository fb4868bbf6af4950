// Package queueing simulates nodes that work, wait and call each other. It processes events in virtual time. There is
// no clock, no goroutine, and only one random source, which the seed determines, so two runs are identical to the
// nanosecond.
//
//	network := queueing.New([]queueing.Service{
//		{Calls: []queueing.Call{{To: []int{1}}}},                         // a client
//		{Work: queueing.Exponential(time.Millisecond), Workers: 1}, // M/M/1
//	}, []int{0, 1}, seed)
//	network.Done = func(o queueing.Outcome) { ... }
//	network.Run(at)
//	network.Ask(0, queueing.Request{})
//
// A request arrives at a node, waits for a worker, is processed, and then the node makes its calls, one after another.
// Each call is a request at another node. Memory is reused, so a simulation in its steady state does not allocate.
package queueing

import (
	"math/rand/v2"
	"time"
)

// Service describes the nodes of a service.
type Service struct {
	// Work is how long a node works on one request before its calls. Nil means no time.
	Work Distribution
	// Workers is how many requests a node works on at a time. Other requests wait. 0 means no limit.
	Workers int
	// Blocking means that a worker also waits for the calls that its request needs.
	Blocking bool
	// Queue is how many requests may wait for a worker. Further ones get an error immediately. 0 means no limit.
	Queue int
	// Calls are made for each request, one after another.
	Calls []Call
	// MinRemaining rejects a request when its turn comes, if its caller waits for less than this time and has told so. 0
	// means that deadlines are ignored.
	MinRemaining time.Duration
	// Start is how long a restarted node returns errors.
	Start time.Duration
}

// Choice is how a caller chooses its targets.
type Choice uint8

// The choices.
const (
	InTurn Choice = iota // the next target with a free connection
	Random               // a random target, and then as InTurn
	Dealt                // the next target, even if the request has to wait for it
	ByKey                // the target that Call.Place returns
	All                  // all targets
)

// Call is a call from a node to others.
type Call struct {
	To     []int // target nodes
	Choose Choice
	// Needed reports whether a request needs the call. nil means that all requests do.
	Needed func(Request) bool
	// Place returns the index in To of the node that owns a key. Ejected nodes, given by the same index, own no keys.
	// ejected is nil if nodes are never ejected.
	Place func(r Request, ejected []bool) int
	// Copies is how many nodes are called at the same time: the chosen one and those after it. Enough is how many
	// responses are needed. 0 means one copy, or all responses.
	Copies, Enough int
	// Hedge is how long to wait for a response before calling one more node. 0 disables this.
	Hedge time.Duration
	// Timeout is the maximum time from sending a request to its response. 0 means no timeout.
	Timeout time.Duration
	// Deadline tells the called node when its caller leaves: after Timeout, or earlier if the caller has a deadline itself.
	Deadline bool
	// Connections limits the concurrent requests to each node. 0 means no limit, which is required with Shared. Wait is
	// the maximum time that a request waits for a free connection. 0 means no limit.
	Connections int
	Wait        time.Duration
	// Patient checks the waiting time of a request only when its turn comes.
	Patient bool
	// Shared sends all requests to a node over one connection, in order. If a request times out, the connection is
	// closed with all requests on it. The next request opens a new one, which takes a round trip.
	Shared bool
	// Connect is how long it takes to notice that a node is gone. 0 means no time.
	Connect time.Duration
	// Retries is how many other nodes are tried after a node was gone.
	Retries int
	// Checked is how long health checks take to exclude a failed node, and to include it again. 0 means that nodes are
	// never excluded.
	Checked time.Duration
	// Eject is the number of consecutive requests that a node must refuse or answer too late to be removed from the
	// ring, for the time in Ejected. 0 disables this. It requires ByKey or InTurn. With InTurn, a single failure after that
	// time is enough to remove it again, like the half-open state of a circuit breaker.
	Eject   int
	Ejected time.Duration
	// Attempts is how often the whole call is made at most, after any failure. 0 means once. Backoff is the maximum
	// random time before the second attempt, which doubles with each further one. Budget limits further attempts to a
	// fraction of the requests, after the first 10. 0 means no limit.
	Attempts int
	Backoff  time.Duration
	Budget   float64
	// Optional means that the node also succeeds if the call fails.
	Optional bool
	// Peers means that the called nodes only do their own work, and make no calls for it.
	Peers bool
}

// Failure is why a request failed.
type Failure uint8

// The failures.
const (
	None        Failure = iota // success
	Timeout                    // no response before the timeout
	Refused                    // the node is gone
	Reset                      // the connection ended
	Waited                     // no connection became free before the timeout
	Unavailable                // the node returned an error
	Late                       // the node returned an error because one of its own calls timed out
)

// Request is a client's request.
type Request struct {
	Source int    // index of the caller's workload
	Key    uint64 // number of the key
	Due    time.Duration
}

// Outcome is the result of a client's request.
type Outcome struct {
	Request
	Node    int           // the client
	Target  int           // index of the first target of its first call
	Sent    time.Duration // negative if the request was never sent
	End     time.Duration
	Failure Failure
	By      int // node of the last response, -1 if there was none
}

// Network is a running simulation. It is not safe for concurrent use.
type Network struct {
	// Done is called with the result of each client's request. It may call Ask.
	Done func(Outcome)

	now    time.Duration
	random *rand.Rand
	nodes  []node
	ports  []port
	events events
	jobs   []job
	free   []int32
	links  []Link
}

// stream is the second word of the generator's seed. It keeps the simulation independent of arrivals, keys and values.
const stream = 0x7175_6575

// New returns a network. nodes contains the index of each node's service.
func New(services []Service, nodes []int, seed uint64) *Network {
	n := &Network{random: rand.New(rand.NewPCG(seed, stream)), nodes: make([]node, len(nodes)), Done: func(Outcome) {}}
	for i, service := range nodes {
		s := &services[service]
		n.nodes[i] = node{service: s, ports: int32(len(n.ports)), up: true}
		for c := range s.Calls {
			n.ports = append(n.ports, newPort(&s.Calls[c], int32(i)))
		}
	}
	return n
}

// Now returns the virtual time.
func (n *Network) Now() time.Duration { return n.now }

// Run advances the simulation to the given time.
func (n *Network) Run(until time.Duration) {
	for len(n.events.heap) > 0 && n.events.heap[0].at <= until {
		e := n.events.pop()
		n.now = e.at
		n.happen(e)
	}
	n.now = max(n.now, until)
}

// Ask sends a request from a client now.
func (n *Network) Ask(client int, r Request) {
	i := n.newJob()
	j := &n.jobs[i]
	j.request, j.node, j.port, j.caller, j.sent, j.by = r, int32(client), -1, nobody, -1, -1
	n.work(i)
}

func (n *Network) happen(e event) {
	j := n.find(e.job)
	if j == nil {
		return
	}
	i := e.job.index
	switch e.kind {
	case departs:
		n.depart(i, e.count)
	case reaches:
		n.reach(i)
	case finishes:
		n.finish(i)
	case replies:
		n.reply(i, e.count)
	case returns:
		n.back(i)
	case expires:
		n.expire(i)
	case wearies:
		if j.state == waiting {
			n.giveUp(i, Waited)
			n.drop(i)
		}
	case refuses:
		if j.holds {
			n.ports[j.port].failed(j.target, n.now)
		}
		n.giveUp(i, Refused)
		n.drop(i)
	case repeats:
		n.begin(i)
	case hedges:
		if int(j.stage) == int(e.count) {
			j.open++
			n.leg(i, -1)
		}
	}
}
