package simulate

import (
	"math"
	"net/url"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/internal/generate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

const never = time.Duration(math.MaxInt64)

// source is a workload in simulated time. Its arrivals, keys and counts are those of ddsctl's traffic client.
type source struct {
	spec      workload.Spec
	index     int
	client    int   // node of the client
	asks      []int // target nodes
	addresses []int // index of the target address of each node
	http      bool
	path      string // of its HTTP requests
	keys      *generate.Keys
	ledger    *traffic.Ledger
	inFlight  int

	schedule *generate.Schedule // nil in a closed loop, and while no requests become due
	base     time.Duration      // start of the schedule
	due      time.Duration      // time of the next request; never if there is none
	paused   bool               // send no requests, even if they are due
	since    time.Duration      // start of the pause
	resting  int                // connections of a closed loop that send again when the next request is due
}

// restAfter is how long a connection of a closed loop waits after its target was gone.
const restAfter = 100 * time.Millisecond

// source creates a workload and its client's requests.
func (w *world) source(index int, spec workload.Spec, seed uint64) (*source, queueing.Service, error) {
	nodes, addresses, err := w.targets(spec)
	if err != nil {
		return nil, queueing.Service{}, err
	}
	if spec.Seed == 0 {
		spec.Seed = seed
	}
	parsed, err := workload.ParseTarget(spec.Target[0])
	if err != nil {
		return nil, queueing.Service{}, err
	}
	s := &source{spec: spec, index: index, client: len(w.nodes), asks: nodes, addresses: addresses, http: strings.HasPrefix(string(parsed.Protocol), "h"),
		keys: generate.NewKeys(spec.Keys, spec.Seed, 0, new(generate.Walk)), ledger: traffic.NewLedger(spec, "client"), due: never}
	if address, err := url.Parse(spec.Target[0]); err == nil {
		s.path = address.Path
	}
	if len(spec.Mix) == 1 && spec.Mix[0].Path != "" {
		s.path = spec.Mix[0].Path
	}
	connections := spec.ConnectionLimit() * spec.Streams
	if spec.Loop == workload.LoopOpen {
		s.schedule = generate.NewSchedule(spec.Arrival, spec.Seed)
		s.advance()
	} else {
		s.due, s.resting = 0, connections*len(spec.Target)
	}
	// The nodes behind one address share its connections.
	each := (connections*len(spec.Target) + len(nodes) - 1) / len(nodes)
	return s, queueing.Service{Calls: []queueing.Call{{To: nodes, Choose: queueing.Dealt, Connections: each,
		Wait: spec.Timeout.Std(), Timeout: spec.Timeout.Std()}}}, nil
}

// advance finds the time of the next request.
func (s *source) advance() {
	s.due = never
	if s.schedule == nil {
		return
	}
	if at, ok := s.schedule.Next(); ok && (s.spec.Duration == 0 || s.base+at < s.spec.Duration.Std()) {
		s.due = s.base + at
	}
}

// arrive sends the requests that are due.
func (w *world) arrive(s *source) {
	due := s.due
	if s.schedule == nil { // a closed loop
		resting := s.resting
		s.due, s.resting = never, 0
		for range resting {
			w.ask(s, w.Now())
		}
		return
	}
	s.advance()
	if s.inFlight >= s.spec.MaxInFlight {
		s.ledger.DueAt(due, true)
	} else {
		w.ask(s, due)
	}
}

func (w *world) ask(s *source, due time.Duration) {
	s.inFlight++
	s.ledger.DueAt(due, false)
	w.Ask(s.client, queueing.Request{Source: s.index, Key: s.keys.Next(), Due: due})
}

// done counts a request that has ended.
func (w *world) done(o queueing.Outcome) {
	s := w.sources[o.Source]
	s.inFlight--
	ended := traffic.Result{Due: o.Due, Sent: o.Sent, End: o.End, Kind: s.kind(o.Failure)}
	if o.Target >= 0 {
		ended.Target = s.addresses[o.Target]
	}
	if o.By >= 0 && s.spec.AnsweredBy != "" {
		ended.By = w.nodes[o.By].name
	}
	s.ledger.End(ended)
	switch {
	case s.spec.Loop == workload.LoopOpen:
	case s.paused || o.End <= o.Due: // wait, because responses that take no time would stop the virtual time
		s.resting++
		s.due = min(s.due, o.End+restAfter)
	default:
		w.ask(s, o.End)
	}
}

// kind returns the traffic client's name for a failure.
func (s *source) kind(f queueing.Failure) string {
	answered := func(status string) string {
		if s.http {
			return status
		}
		return protocol.KindServer
	}
	switch f {
	case queueing.Timeout:
		return protocol.KindTimeout
	case queueing.Refused:
		return protocol.KindRefused
	case queueing.Reset:
		return protocol.KindReset
	case queueing.Waited:
		return traffic.KindWaited
	case queueing.Unavailable:
		return answered("status_503")
	case queueing.Late:
		return answered("status_504")
	}
	return ""
}

// change changes the workload now, like the traffic client.
func (s *source) change(now time.Duration, c workload.Change) {
	if c.Keys != nil {
		s.spec.Keys = c.Keys.WithDefaults()
		s.keys = generate.NewKeys(s.spec.Keys, s.spec.Seed, 0, new(generate.Walk))
	}
	arrival, silent := traffic.ArrivalAfter(s.spec.Arrival, c)
	switch open := s.spec.Loop == workload.LoopOpen; {
	case !open:
	case silent:
		s.schedule, s.due, s.spec.Arrival.Rate = nil, never, 0
	case arrival != nil:
		s.spec.Arrival, s.schedule, s.base, s.since = *arrival, generate.NewSchedule(*arrival, s.spec.Seed), now, now
		s.advance()
	}
	if c.Pause == nil || *c.Pause == s.paused {
		return
	}
	s.paused = *c.Pause
	switch {
	case s.paused:
		s.since = now
	case s.schedule == nil:
		s.due = now // for the waiting connections
	case s.due != never: // the schedule continues where it stopped
		s.base += now - s.since
		s.due += now - s.since
	}
}
