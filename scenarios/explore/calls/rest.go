package calls

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

const (
	// minQuiet is how long no call must happen until an action counts as finished.
	minQuiet = time.Second
	// briefQuiet takes its place if the user waits for all calls of the action, and no invariant can break late.
	briefQuiet = 200 * time.Millisecond
	// restLength is how long the lab is watched for the calls that happen without an action.
	restLength = 3 * time.Second
	// startTimeout is how long the measurements may take to start, and resumeTimeout the traffic.
	startTimeout  = time.Minute
	resumeTimeout = 30 * time.Second
	keptSnapshots = 10 * time.Minute
)

// sweeper is a Run in progress.
type sweeper struct {
	lab     Lab
	guard   *trial.Trial // nil until the lab is open
	seen    *observe.Buffer
	options Options
	result  Result
	paused  []string // workloads

	earlier earlierSweep
	// comparing is true until the tries of the earlier sweep have been made. The budget does not apply to them, or a
	// slower machine would fail the comparison.
	comparing bool

	baseline   baseline
	quiet      time.Duration
	invariants []format.Invariant  // those that can be measured
	before     []invariant.Reading // of each, after the latest run
	slowest    []time.Duration     // of each, the longest time that it has needed to come true
	ledger     invariant.Ledger

	controls map[Action]*control
	// watched is the time up to which the exits of nodes have been read. ownExits are those that ddsctl has caused
	// and not seen yet, by node, and exitsAnyway the nodes that also exit without a fault.
	watched     time.Time
	ownExits    []string
	exitsAnyway map[string]bool

	unnamed     map[signature]bool // operations whose names change from one user to the next
	polls       map[signature]bool // those that return the job of an action
	firstCalls  map[Action][]Call  // those of the first user after each restart
	reconnected []string           // links
	misses      map[aim]int        // how often in a row a call has passed its fault
	strays      []stray
}

// baseline is what the lab does without an action.
type baseline struct {
	nodes map[string]telemetry.Node
	// calls contains the statuses of each call.
	calls map[signature][]string
	// waiting contains the links, by their nodes, on which requests wait for a response.
	waiting map[[2]string]bool
}

// service returns the service of a node. The traffic client goes by the name of its node, as in the targets of faults.
func (b baseline) service(node string) string {
	if isClient(b.nodes[node]) {
		return node
	}
	return cmp.Or(b.nodes[node].Service, node)
}

func isClient(n telemetry.Node) bool { return n.Kind == engine.HelperClient }

func (b baseline) signatureOf(e telemetry.Exchange) signature {
	return signature{b.service(e.From), b.service(e.To), nameOfCall(e)}
}

func nameOfCall(e telemetry.Exchange) string { return cmp.Or(e.Name, e.Operation) }

func (b baseline) background(e telemetry.Exchange) bool { return b.calls[b.signatureOf(e)] != nil }

func (b baseline) hasReplicas(node string) bool { return b.service(node) != node }

// words describes the calls, except some.
func (b baseline) words(except map[signature]bool) []string {
	all := []string{}
	for call := range b.calls {
		if !except[call] {
			all = append(all, Call{From: call.from, To: call.to, Operation: call.operation}.Words())
		}
	}
	slices.Sort(all)
	return all
}

// open pauses the traffic, and learns what the lab does without it.
func (s *sweeper) open(ctx context.Context) error {
	tap := func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
		return s.lab.Tap(ctx, telemetry.Tap{Names: true})
	}
	s.seen = observe.Watch(ctx, observe.SourceFunc(tap), observe.Options{Keep: keptSnapshots})
	guard, err := trial.Begin(ctx, s.lab, s.seen, trial.Options{})
	if err != nil {
		return err
	}
	s.guard = guard

	if err := s.awaitMeasurements(ctx); err != nil {
		return err
	}
	workloads := slices.Clone(s.options.Others)
	for _, a := range s.options.Actions {
		workloads = append(workloads, a.Workload)
	}
	for _, name := range workloads {
		if slices.Contains(s.paused, name) {
			continue
		}
		s.paused = append(s.paused, name)
		if err := s.lab.SetTraffic(ctx, name, workload.Change{Pause: new(true)}); err != nil {
			return fmt.Errorf("pause the workload %s: %w", name, err)
		}
	}
	s.guard.Open(ctx)
	if err := s.drain(ctx); err != nil {
		return err
	}
	paused := s.seen.Now()
	if err := s.watchAtRest(ctx); err != nil {
		return err
	}
	return s.chooseFigures(ctx, paused)
}

func (s *sweeper) watchAtRest(ctx context.Context) error {
	from := s.seen.Now()
	over := func(now telemetry.Snapshot) bool { return now.Time.Sub(from) >= restLength }
	if err := s.seen.Await(ctx, from, from.Add(startTimeout), over); err != nil {
		return fmt.Errorf("watch the lab at rest: %w", err)
	}
	s.learnBaseline(s.seen.Since(from))
	return nil
}

// close resumes the traffic, even if ctx has ended.
func (s *sweeper) close(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), resumeTimeout)
	defer cancel()
	if s.seen != nil {
		s.seen.Close()
	}
	for _, name := range s.paused {
		if failed := s.lab.SetTraffic(ctx, name, workload.Change{Pause: new(false)}); failed != nil {
			err = hint.Wrap(fmt.Errorf("resume the workload %s: %w", name, failed), "ddsctl traffic set --resume")
		}
	}
	s.paused = nil
	if s.guard != nil {
		s.guard.End()
	}
	return err
}

// discardIfSpoilt gives a run the error that it proves nothing, and reports whether it has done so. The sweep stops if
// the lab may no longer be the one that was recorded.
func (s *sweeper) discardIfSpoilt(ctx context.Context, r *run) bool {
	if ctx.Err() != nil {
		return false
	}
	spoilt := s.guard.Check(ctx)
	if spoilt.Cause == "" || (spoilt.Cause == trial.NoEffect && r.err != nil) {
		return false
	}

	if spoilt.Cause.Lasts() {
		s.result.Stopped = spoilt.Why
	}
	r.err, r.missed, r.violations, r.crashes = spoilt.Err(), false, nil, nil
	return true
}

// awaitMeasurements waits until the requests of the lab are read, and refuses a lab that is disturbed already.
func (s *sweeper) awaitMeasurements(ctx context.Context) error {
	err := s.seen.Await(ctx, time.Time{}, s.seen.Now().Add(startTimeout), func(now telemetry.Snapshot) bool {
		return now.RequestsMissing() != "" || slices.ContainsFunc(now.Sources, readsRequests)
	})
	last := s.seen.Last()
	s.result.Lab = last.Lab
	s.result.Project = last.Project
	if client := slices.IndexFunc(last.Nodes, isClient); client >= 0 {
		s.options.User = cmp.Or(s.options.User, last.Nodes[client].Name)
	}
	switch {
	case err != nil:
		return fmt.Errorf("read the requests of the lab: %w", err)
	case last.RequestsMissing() != "":
		return fmt.Errorf("%w: %s", ErrUnfit, last.RequestsMissing())
	case len(last.Faults) > 0 || last.Concealed:
		return hint.Wrap(fmt.Errorf("%w: it has an active fault", ErrUnfit), "ddsctl fault heal --all")
	}
	return nil
}

func readsRequests(s telemetry.Source) bool {
	return s.Name == telemetry.SourceRequests && s.Node == "" && s.State != telemetry.SourceAbsent
}

// drain waits until the work of the paused traffic is done: its requests have ended, and the commands of the
// invariants have their baseline.
func (s *sweeper) drain(ctx context.Context) error {
	from := s.seen.Now()
	calm := observe.Quiet(from, minQuiet, func(now telemetry.Snapshot) string {
		sent := slices.ContainsFunc(now.Exchanges, func(e telemetry.Exchange) bool { return e.From == s.options.User })
		open := slices.ContainsFunc(now.Links, func(l telemetry.Link) bool {
			return l.From == s.options.User && awaitsResponse(l)
		})
		if sent || open {
			return "the requests of users go on"
		}
		return ""
	})
	err := s.seen.Await(ctx, from, from.Add(s.options.Recovery), calm.Reached)
	if err != nil && !errors.Is(err, observe.ErrTimeout) { // other workloads may go on
		return err
	}
	commands := slices.DeleteFunc(slices.Clone(s.options.Invariants), func(i format.Invariant) bool {
		return i.Command == nil
	})
	s.invariants, s.before, s.slowest = nil, nil, nil
	s.result.BrokenBefore, s.result.Uncounted = nil, nil
	return s.require(ctx, commands)
}

func awaitsResponse(l telemetry.Link) bool { return l.Requests != nil && l.Requests.LongestWait > 0 }

func (s *sweeper) invariantLab() invariant.Lab {
	return invariant.Lab{Seen: s.seen, Nodes: s.lab, DefaultWithin: s.options.Recovery}
}

// require adds invariants to those that are checked, with their baselines. It leaves out those that
// are broken and have no number, because no fault can make them worse.
func (s *sweeper) require(ctx context.Context, invariants []format.Invariant) error {
	readings, err := s.invariantLab().Require(ctx, invariants)
	if err != nil {
		return cmp.Or(context.Cause(ctx), fmt.Errorf("%w: %w", ErrUnfit, err))
	}
	for k, r := range readings {
		if !r.Usable() {
			s.result.Uncounted = append(s.result.Uncounted, violationOf(invariants[k].Name, r.Measured))
			continue
		}
		s.invariants = append(s.invariants, invariants[k])
		s.before = append(s.before, r)
		s.slowest = append(s.slowest, 0)
		if r.Excess > 0 {
			s.result.BrokenBefore = append(s.result.BrokenBefore, violationOf(invariants[k].Name, r.Measured))
		}
	}
	return nil
}

// learnBaseline notes what the lab does at rest.
func (s *sweeper) learnBaseline(snapshots []telemetry.Snapshot) {
	s.baseline = baseline{
		nodes: map[string]telemetry.Node{}, calls: map[signature][]string{}, waiting: map[[2]string]bool{},
	}
	for _, n := range s.seen.Last().Nodes {
		s.baseline.nodes[n.Name] = n
	}
	for _, now := range snapshots {
		for _, e := range now.Exchanges {
			call := s.baseline.signatureOf(e)
			if !slices.Contains(s.baseline.calls[call], e.Status) {
				s.baseline.calls[call] = append(s.baseline.calls[call], e.Status)
			}
		}
		for _, l := range now.Links {
			if awaitsResponse(l) {
				s.baseline.waiting[[2]string{l.From, l.To}] = true
			}
		}
	}
}

// chooseFigures adds the invariants about figures, except those that do not exist while the traffic is paused.
func (s *sweeper) chooseFigures(ctx context.Context, paused time.Time) error {
	s.result.Unchecked = nil
	var figures []format.Invariant
	for _, i := range s.options.Invariants {
		switch {
		case i.Command != nil:
		case s.invariantLab().Read(ctx, i, paused).Err == nil:
			figures = append(figures, i)
		default:
			s.result.Unchecked = append(s.result.Unchecked, i.Name)
		}
	}
	return s.require(ctx, figures)
}
