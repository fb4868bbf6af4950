package calls

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Call is a request between two services, or several that are sent at once.
type Call struct {
	From string `json:"from"`
	To   string `json:"to"`
	// Operation joins the commands of a pipeline with +, such as MULTI+SET+EXEC.
	Operation string `json:"operation"`
	// Name is the Operation with its tables or the shapes of its keys, such as SELECT orders, or "" if there are none.
	Name string `json:"name,omitempty"`
	// Number is the call's place among those of its action with the same name, starting at 1.
	Number   int    `json:"number"`
	Protocol string `json:"protocol"`
	// Poll is true if the call waits for work, and returns the action's job.
	Poll bool `json:"poll,omitempty"`
	// Cold is true if only the first user after a start of the caller causes the call.
	Cold bool `json:"cold,omitempty"`

	startup     time.Duration // of the caller of a cold call
	after       time.Duration // since the start of the action; for a poll, until its response
	took        time.Duration
	ordinal     int  // its place among the calls with the same Operation
	replicas    bool // the calling service has several nodes
	writes      bool
	pipeline    bool
	first, last command // the same unless it is a pipeline
}

// command is a request as a fault selects it: by its operation, and its place among the requests with that operation.
type command struct {
	operation string
	number    int
}

const pipelineJoint = "+"

// Link returns the call's link as the target of a fault.
func (c Call) Link() string { return c.From + "->" + c.To }

// Words describes the call, such as "api → payments POST /charge".
func (c Call) Words() string { return c.From + " → " + c.request() }

func (c Call) request() string {
	if c.Number > 1 {
		return fmt.Sprintf("%s %s #%d", c.To, c.name(), c.Number)
	}
	return c.To + " " + c.name()
}

func (c Call) name() string { return cmp.Or(c.Name, c.Operation) }

func (c Call) isSQL() bool { return c.Protocol == "postgresql" || c.Protocol == "mysql" }

// toStore reports whether the server is a database or a cache, and not another service.
func (c Call) toStore() bool { return c.isSQL() || c.Protocol == "redis" || c.Protocol == "memcached" }

// signature is what equal calls have in common. It names services.
type signature struct{ from, to, operation string }

func (c Call) signature() signature { return signature{c.From, c.To, c.name()} }

func (c Call) is(other Call) bool { return c.isLike(other) && c.Number == other.Number }

func (c Call) isLike(other Call) bool { return c.signature() == other.signature() }

// countLike returns how many of some calls are like this one.
func (c Call) countLike(calls []Call) (n int) {
	for _, other := range calls {
		if c.isLike(other) {
			n++
		}
	}
	return n
}

// What the wire reports.
const (
	// refusedStream ends a request of HTTP/2 that the server has not seen, and that the client repeats by itself. Each
	// fault on requests causes one when it makes a channel reconnect.
	refusedStream = "REFUSED_STREAM"
	emptyPoll     = "miss"
	// failedConnection is the operation of a connection that could not be opened, and resetConnection a status.
	failedConnection = "connect"
	resetConnection  = "reset"
)

func end(e telemetry.Exchange) time.Time { return e.Time.Add(e.Duration) }

// exchangesSince returns the requests that have ended since a time, in the order in which they were sent.
func (s *sweeper) exchangesSince(start time.Time) (all []telemetry.Exchange, err error) {
	for _, now := range s.seen.Since(start) {
		all = append(all, now.Exchanges...)
		if why := now.RequestsMissing(); why != "" {
			err = cmp.Or(err, errors.New(why))
		} else if now.ExchangesOmitted > 0 {
			err = cmp.Or(err, errors.New("the lab makes too many calls to read them all"))
		}
	}
	slices.SortStableFunc(all, func(a, b telemetry.Exchange) int { return a.Time.Compare(b.Time) })
	return all, err
}

// collect adds its calls to a run.
func (s *sweeper) collect(r *run) {
	all, err := s.exchangesSince(r.start)
	r.err = cmp.Or(r.err, err)
	all = slices.DeleteFunc(all, func(e telemetry.Exchange) bool { return e.Status == refusedStream })
	first := slices.IndexFunc(all, func(e telemetry.Exchange) bool { return !e.Blocking && !s.baseline.background(e) })
	if first < 0 {
		return
	}
	origin := all[first].Time // by the clock of the wire, which can differ from ours
	commands := map[signature]int{}
	for i, e := range all {
		sent, early := s.baseline.signatureOf(e), i < first || s.baseline.background(e)
		if bare := (signature{sent.from, sent.to, e.Operation}); s.unnamed[bare] && !early {
			sent, e.Name = bare, ""
		}
		waits := e.Blocking && e.Protocol == "redis"
		poll := waits && (early || s.polls[sent])
		fetched := e.Status == "ok" && !slices.Contains(s.baseline.calls[sent], e.Status)
		if e.Fault == "" && (waits && e.Status == emptyPoll || poll && !fetched || early && !poll) {
			continue
		}
		commands[sent]++
		own := command{sent.operation, commands[sent]}
		c := Call{
			From: sent.from, To: sent.to, Operation: e.Operation, Name: e.Name, Protocol: e.Protocol, Poll: poll,
			after: e.Time.Sub(origin), replicas: s.baseline.hasReplicas(e.From), first: own, last: own,
			writes: reqkind.Writes(e.Protocol, e.Operation),
		}
		e.Time = r.start.Add(c.after)
		if poll {
			c.after += e.Duration
		} else {
			c.took = e.Duration
		}
		r.add(c, e)
	}
	for i, c := range r.calls {
		r.calls[i].Number = c.countLike(r.calls[:i+1])
		for _, other := range r.calls[:i+1] {
			if other.Link() == c.Link() && other.Operation == c.Operation {
				r.calls[i].ordinal++
			}
		}
	}
}

// add adds a request to a run, as a call or as a part of the latest one.
func (r *run) add(c Call, e telemetry.Exchange) {
	last := len(r.calls) - 1
	if last < 0 || !sentAtOnce(r.exchanges[last], e) {
		r.calls = append(r.calls, c)
		r.exchanges = append(r.exchanges, e)
		r.batches = append(r.batches, []request{{c, e}})
		return
	}
	r.batches[last] = append(r.batches[last], request{c, e})
	whole, exchange := &r.calls[last], &r.exchanges[last]
	name := joined(whole.name(), c.name())
	whole.Operation, whole.Name = joined(whole.Operation, c.Operation), ""
	if name != whole.Operation {
		whole.Name = name
	}
	whole.took = max(whole.took, c.took)
	whole.pipeline = true
	whole.last = c.last
	whole.writes = whole.writes || c.writes
	exchange.Operation, exchange.Name = whole.Operation, whole.Name
	exchange.Duration = max(exchange.Duration, e.Duration)
	exchange.Fault = cmp.Or(exchange.Fault, e.Fault)
	if !exchange.Failed {
		exchange.Status, exchange.Failed = e.Status, e.Failed
	}
}

// joined adds a command to the name of a pipeline, unless it is there already.
func joined(pipeline, command string) string {
	if slices.Contains(strings.Split(pipeline, pipelineJoint), command) {
		return pipeline
	}
	return pipeline + pipelineJoint + command
}

// sentAtOnce reports whether two requests are parts of a pipeline. Requests in one packet have the same time. In
// HTTP/2, they are still independent.
func sentAtOnce(a, b telemetry.Exchange) bool {
	pipelines := a.Protocol == "redis" || a.Protocol == "postgresql"
	return pipelines && a.Time.Equal(b.Time) && a.From == b.From && a.To == b.To && a.Port == b.Port
}

// hit returns the index of the call that the fault of a try has hit, or -1.
func (r run) hit(t Try) int {
	for i, e := range r.exchanges {
		if e.Fault != "" && r.calls[i].isLike(t.Call) {
			return i
		}
	}
	return slices.IndexFunc(r.calls, t.Call.is)
}

func (c Call) commits() bool { return c.isSQL() && (c.Operation == "COMMIT" || c.Operation == "END") }

func (c Call) hasCommit() bool { return slices.ContainsFunc(c.statements(), Call.commits) }

func (c Call) begins() bool { return c.isSQL() && (c.Operation == "BEGIN" || c.Operation == "START") }

// statements returns the parts of a pipeline, or else the call itself. They have no number.
func (c Call) statements() (all []Call) {
	c.Number = 0
	if !c.pipeline {
		return []Call{c}
	}
	for name := range strings.SplitSeq(c.name(), pipelineJoint) {
		c.Name, c.Operation, c.writes = name, verb(name), reqkind.Writes(c.Protocol, name)
		all = append(all, c)
	}
	return all
}
