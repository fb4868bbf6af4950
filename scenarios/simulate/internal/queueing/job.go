package queueing

import "time"

// state is the state of a job.
type state uint8

const (
	gone    state = iota // the job has ended
	waiting              // waits for a connection
	asked                // on its way to the node, at the node, or on its way back
)

// job is one request at one node: either a client's request, or a call that a node makes for it.
type job struct {
	request Request
	sent    time.Duration // time when it left the caller
	until   time.Duration // time when the caller gives up, if it passed on its deadline; 0 otherwise
	caller  ref           // nobody for a client's own request
	life    uint32
	port    int32 // port that the caller used
	target  int32 // index in the targets of the port
	node    int32
	by      int32 // node of the last response
	last    int32 // last target of the current call, -1 if there is none
	next    int32 // next job on the same shared connection, -1 at the end
	prev    int32
	open    int16 // responses that may still arrive in the current call, and successes that it still needs
	need    int16
	retries int16
	made    int16 // attempts of the current call
	stage   uint8 // index of the current call
	round   uint8 // index of the caller's call that made this job
	state   state
	holds   bool // holds a connection
	blocks  bool // blocks a worker while it waits for its calls
	failure Failure
}

func (n *Network) newJob() int32 {
	if last := len(n.free) - 1; last >= 0 {
		i := n.free[last]
		n.free = n.free[:last]
		n.jobs[i] = job{life: n.jobs[i].life, next: -1, prev: -1, state: asked}
		return i
	}
	n.jobs = append(n.jobs, job{next: -1, prev: -1, state: asked})
	return int32(len(n.jobs) - 1)
}

// drop removes a job and invalidates references to it.
func (n *Network) drop(i int32) {
	j := &n.jobs[i]
	j.life++
	j.state = gone
	n.free = append(n.free, i)
}

func (n *Network) name(i int32) ref { return ref{i, n.jobs[i].life} }

// find returns the job of a reference, or nil if it has ended.
func (n *Network) find(r ref) *job {
	if r.index < 0 || n.jobs[r.index].life != r.life || n.jobs[r.index].state == gone {
		return nil
	}
	return &n.jobs[r.index]
}

func (n *Network) after(d time.Duration, k kind, i int32, count uint8) {
	n.events.push(event{at: n.now + d, kind: k, job: n.name(i), count: count})
}

// reach handles the arrival of a request at its node.
func (n *Network) reach(i int32) {
	node := &n.nodes[n.jobs[i].node]
	switch {
	case !node.up: // the node went down in the meantime
		n.giveUp(i, Reset)
		n.drop(i)
	case n.now < node.ready:
		n.answer(i, Unavailable)
	case node.paused || node.service.Workers > 0 && node.busy >= node.service.Workers:
		if node.service.Queue > 0 && node.waiting.count >= node.service.Queue && !node.paused {
			n.answer(i, Unavailable)
			return
		}
		node.waiting.push(n.name(i))
	default:
		n.work(i)
	}
}

// work starts the node's own work.
func (n *Network) work(i int32) {
	node := &n.nodes[n.jobs[i].node]
	if until := n.jobs[i].until; node.service.MinRemaining > 0 && until > 0 && until-n.now < node.service.MinRemaining {
		n.answer(i, Late)
		return
	}
	node.busy++
	switch {
	case node.service.Work != nil:
		n.after(node.service.Work.Draw(n.random), finishes, i, 0)
	case n.jobs[i].port < 0: // a client
		n.finish(i)
	default: // an event even without work: a long queue must not cause a deep recursion
		n.after(0, finishes, i, 0)
	}
}

// finish ends the node's own work, and gives the worker to the next request.
func (n *Network) finish(i int32) {
	node := &n.nodes[n.jobs[i].node]
	if node.paused {
		node.frozen = append(node.frozen, n.name(i))
		return
	}
	node.served++
	if node.service.Blocking {
		n.jobs[i].blocks = true
	} else {
		node.busy--
		n.next(node)
	}
	n.call(i)
}

// next gives free workers to waiting requests.
func (n *Network) next(node *node) {
	for !node.paused && node.waiting.count > 0 && (node.service.Workers == 0 || node.busy < node.service.Workers) {
		r, _ := node.waiting.pop()
		if n.find(r) != nil {
			n.work(r.index)
		}
	}
}

// call makes the next call of the job's node, or responds if there are no more calls.
func (n *Network) call(i int32) {
	j := &n.jobs[i]
	service := n.nodes[j.node].service
	for int(j.stage) < len(service.Calls) && service.Calls[j.stage].Needed != nil && !service.Calls[j.stage].Needed(j.request) {
		j.stage++
	}
	if int(j.stage) == len(service.Calls) || j.port >= 0 && n.ports[j.port].call.Peers {
		n.answer(i, None)
		return
	}
	j.made = 0
	p := n.port(j)
	p.tokens = min(maxTokens, p.tokens+p.call.Budget)
	n.begin(i)
}

// maxTokens is how many further attempts a budget allows in a row.
const maxTokens = 10

// port returns the port of the job's current call.
func (n *Network) port(j *job) *port { return &n.ports[n.nodes[j.node].ports+int32(j.stage)] }

// begin makes the next attempt of the job's current call.
func (n *Network) begin(i int32) {
	j := &n.jobs[i]
	j.made++
	n.nodes[j.node].called++
	c := n.port(j).call
	legs := max(1, c.Copies)
	if c.Choose == All {
		legs = len(c.To)
	}
	legs = min(legs, len(c.To))
	j.open, j.need, j.retries, j.last = int16(legs), int16(legs), int16(c.Retries), -1
	if c.Enough > 0 {
		j.need = int16(min(c.Enough, legs))
	}
	if c.Hedge > 0 {
		n.after(c.Hedge, hedges, i, j.stage)
	}
	me, round, target := n.name(i), j.stage, int32(-1)
	for leg := range legs {
		if j := n.find(me); j == nil || j.stage != round { // the call ended before all targets were called
			return
		}
		switch {
		case c.Choose == All:
			target = int32(leg)
		case target >= 0:
			target = (target + 1) % int32(len(c.To))
		}
		target = n.leg(i, target)
	}
}

// told handles the result of a request that a caller made.
func (n *Network) told(caller ref, round uint8, failure Failure, by int32) {
	j := n.find(caller)
	if j == nil || j.stage != round { // the caller no longer waits for this response
		return
	}
	i := caller.index
	j.open--
	if failure == None {
		j.by = by
		j.need--
		if j.need == 0 {
			j.stage++
			n.call(i)
		}
		return
	}
	if (failure == Refused || failure == Reset) && j.retries > 0 {
		j.retries--
		j.open++
		n.leg(i, -1)
		return
	}
	if j.open >= j.need {
		return
	}
	p := n.port(j)
	switch {
	case p.mayRepeat(j.made):
		if longest := p.call.Backoff << (j.made - 1); longest > 0 {
			n.after(time.Duration(n.random.Int64N(int64(longest))), repeats, i, 0)
		} else {
			n.begin(i)
		}
	case p.call.Optional:
		j.stage++
		n.call(i)
	default:
		n.answer(i, failure)
	}
}

// answer ends a job at its node and sends the response.
func (n *Network) answer(i int32, failure Failure) {
	if n.jobs[i].blocks {
		node := &n.nodes[n.jobs[i].node]
		node.busy--
		n.next(node)
	}
	j := &n.jobs[i]
	j.blocks = false
	j.stage = over
	if j.port < 0 {
		outcome := Outcome{Request: j.request, Node: int(j.node), Target: int(j.target), Sent: j.sent, End: n.now, Failure: failure, By: int(j.by)}
		n.drop(i)
		n.Done(outcome)
		return
	}
	switch failure { // the caller sees an error response, whatever caused it at this node
	case None:
		if j.by < 0 {
			j.by = j.node
		}
	case Timeout, Late:
		failure = Late
	default:
		failure = Unavailable
	}
	j.failure = failure
	n.reply(i, 0)
}

// over is the stage of a job that makes no more calls.
const over = 255

// back handles the arrival of the response at the caller.
func (n *Network) back(i int32) {
	j := n.jobs[i]
	if bad := n.ports[j.port].bad; bad != nil {
		bad[j.target].row = 0
	}
	n.release(i)
	n.drop(i)
	n.told(j.caller, j.round, j.failure, j.by)
}

// giveUp tells the caller that no response will come. If the request is at a node, the node continues to work on it in
// vain.
func (n *Network) giveUp(i int32, failure Failure) {
	j := &n.jobs[i]
	caller, round := j.caller, j.round
	j.caller = nobody
	n.release(i)
	n.told(caller, round, failure, -1)
}
