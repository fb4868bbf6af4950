package experiment

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/copies"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// writingTime is how long the revision gets requests after it has begun to serve them.
	writingTime = 3 * time.Second
	// drainTime is how long the open requests get to end after the traffic has paused.
	drainTime = time.Second
	// invariantPatience is how long the work that follows a request may take, unless an invariant has its own limit.
	invariantPatience = 20 * time.Second

	// nodesTimeout is how long the nodes of a new copy may take until all of them have worked for restLength.
	nodesTimeout = time.Minute
	restLength   = 2 * time.Second
	// crashLength is how long a node must stay down after a crash for that to be final.
	crashLength = 15 * time.Second
)

func (s *sideCopy) tryStart(ctx context.Context, prefix string, tell func(string)) (f startFailure, err error) {
	if err := s.finish(ctx, rounds.Round{}, tell); err != nil {
		return f, err
	}

	err = s.connect(ctx, prefix, tell)
	if launch.IsOwnFailure(err) && ctx.Err() == nil {
		why := strings.TrimPrefix(err.Error(), "start "+s.label+": ")
		return startFailure{why: s.ws.Sandbox.Original(why), err: err}, nil
	}
	if err != nil {
		return f, err
	}

	f = s.awaitWork(ctx, tell)
	if f.why != "" && hostload.ExcusesLateness(hostload.Of(s.now.seen.Since(time.Time{}))) {
		f.why = hostload.Mark
	}
	s.now.isUnused = f.why == ""
	return f, context.Cause(ctx)
}

// awaitWork waits until the copy serves requests and all its nodes work. Otherwise it returns why they do not.
func (s *sideCopy) awaitWork(ctx context.Context, tell func(string)) startFailure {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()

	var failure string
	var watching sync.WaitGroup
	watching.Go(func() {
		if failure = awaitNodes(ctx, s.now.seen); failure != "" {
			cancel()
		}
	})
	served, _ := s.player(tell).Serve(ctx) // the caller looks at its own context
	watching.Wait()

	if failure != "" || served.Problem() == "" {
		return startFailure{why: failure}
	}

	why := served.Problem()
	if kinds := period.ErrorKinds(served.Trial.Seen); len(kinds) > 0 {
		why = "all nodes start, but the requests fail (" + strings.Join(kinds, ", ") + ")"
	}
	return startFailure{why: why, hasStarted: true}
}

// awaitNodes waits until all nodes work. It returns why they do not if one has crashed for good, or the time is over.
func awaitNodes(ctx context.Context, seen *observe.Buffer) (failure string) {
	working := observe.Steady(restLength, func(s telemetry.Snapshot) string {
		if len(s.Nodes) == 0 {
			return "it has no nodes"
		}
		return observe.Unready(s)
	})
	down := observe.Steady(crashLength, func(s telemetry.Snapshot) string {
		if failure = crashIn(s); failure == "" {
			return "no node has crashed"
		}
		return ""
	})

	isDecided := func(s telemetry.Snapshot) bool { return down.Reached(s) || working.Reached(s) }
	if err := seen.Await(ctx, time.Time{}, seen.Now().Add(nodesTimeout), isDecided); err != nil && failure == "" {
		return working.Why()
	}
	return failure
}

// crashIn describes a node that has exited with an error, or returns "".
func crashIn(s telemetry.Snapshot) string {
	for _, n := range s.Nodes {
		if n.Health == telemetry.HealthDown && n.ExitCode != nil && crashlog.Crashed(*n.ExitCode) {
			return fmt.Sprintf("node %s has exited with code %d", n.Name, *n.ExitCode)
		}
	}
	return ""
}

func (s *sideCopy) writeData(ctx context.Context, tell func(string)) (_ *storedData, err error) {
	client, err := s.ws.Engine(ctx)
	if err != nil {
		return nil, err
	}
	up := s.now.up
	if stores, err := copies.Stores(ctx, client, up.Files.Project); !stores || err != nil {
		return nil, err
	}

	tell("writing data")
	if err := errors.Join(stoppable.Sleep(ctx, writingTime), s.pause(ctx)); err != nil {
		return nil, err
	}
	data := &storedData{readings: s.readInvariants(ctx, tell)}
	err = s.disconnect(ctx, tell)
	s.save(rounds.Round{})
	if err != nil {
		return nil, err
	}

	tell("stopping, and saving its data")
	if data.seed, err = copies.TakeSeed(ctx, client, s.ws.Sandbox, up.Files.Project, s.version); err != nil {
		return nil, fmt.Errorf("save the data of %s: %w", s.label, err)
	}
	return data, up.Discard(ctx)
}

func (s *sideCopy) useData(ctx context.Context, data *storedData) (leftBehind []string) {
	if data == nil {
		s.data = nil
		return nil
	}

	s.data = data.seed.For(s.version)
	return data.seed.LeftBehind(ctx, s.version)
}

func (s *sideCopy) readData(ctx context.Context, tell func(string)) (readings dataReadings, err error) {
	if err := s.pause(ctx); err != nil {
		return nil, err
	}
	if s.label != workingTree { // the rounds judge the readings of the change
		readings = s.readInvariants(ctx, tell)
	}
	return readings, s.now.lab.SetTraffic(ctx, "", workload.Change{Pause: new(false)})
}

// pause pauses the workloads, and waits for their last requests.
func (s *sideCopy) pause(ctx context.Context) error {
	if err := s.now.lab.SetTraffic(ctx, "", workload.Change{Pause: new(true)}); err != nil {
		return fmt.Errorf("pause the traffic of %s: %w", s.label, err)
	}
	return stoppable.Sleep(ctx, drainTime)
}

func (s *sideCopy) readInvariants(ctx context.Context, tell func(string)) (readings dataReadings) {
	lab, from := invariant.Lab{Seen: s.now.seen, Nodes: s.now.lab, DefaultWithin: invariantPatience}, s.now.seen.Now()
	for _, i := range s.Invariants {
		if i.Command == nil {
			continue
		}

		reading := dataReading{invariant: i.Name}
		if i.Command.PrintsNumber() {
			tell("checking that " + i.Name)
			if r := lab.Baseline(ctx, i, from); r.Err == nil && r.Counted {
				reading.number = &r.Number
			}
		}
		readings = append(readings, reading)
	}
	return readings
}

// workloads returns the traffic of the next start. On stored data, it has another seed, so that its random keys are not
// those that have been written already.
func (s *sideCopy) workloads() []workload.Spec {
	all := origin.MoveTargets(s.Workloads, s.ws.Sandbox.Moved())
	if s.data != nil {
		for i := range all {
			all[i].Seed = all[i].WithDefaults().Seed + 1
		}
	}
	return all
}
