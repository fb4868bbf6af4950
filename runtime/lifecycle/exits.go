package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// restartGap is how long a container with a restart policy must stay exited until that is final. Podman shows it as
// exited for a moment before each restart.
const restartGap = time.Second

// supervisedGap is like restartGap, for a container that ddsctl restarts itself.
const supervisedGap = 15 * time.Second

// exitWatch notices containers that exit while a run waits for other ones. A container is described by the WaitReady
// step that it has, or would have.
type exitWatch struct {
	run      *run
	stopRun  func()
	end      chan struct{}
	watchers sync.WaitGroup

	mu sync.Mutex
	// tolerated has the last exit of each container that was no failure by itself, by the container's name.
	tolerated map[string]error
}

// unprobed returns steps for the running nodes that a plan neither changes nor waits for.
func unprobed(desired plan.Desired, actual engine.State, p plan.Plan) []plan.Step {
	var steps []plan.Step
	for _, c := range actual.Containers {
		i := slices.IndexFunc(desired.Services, func(s plan.Service) bool { return s.Name == c.Service })
		planned := slices.ContainsFunc(p.Steps, func(s plan.Step) bool { return s.Object == c.Name })
		if i < 0 || planned || !c.Running() || c.Helper() != "" || c.OneOff() {
			continue
		}
		s := desired.Services[i]
		steps = append(steps, plan.Step{Index: noStep, Kind: plan.WaitReady, Object: c.Name, ID: c.ID,
			Service: s.Name, Number: c.Number, Ends: s.Ends, Restarts: s.Restarts, Optional: s.Optional})
	}
	return steps
}

// add watches a container until close is called.
func (w *exitWatch) add(ctx context.Context, step plan.Step) {
	if w.run.mayCrash != nil && w.run.mayCrash(step.Service) {
		return
	}
	id, err := w.run.id(step.Object, step.ID)
	if err != nil {
		return // its own step reports that
	}
	watching, cancel := context.WithCancel(ctx)
	w.watchers.Go(func() {
		<-w.end
		cancel()
	})
	w.watchers.Go(func() {
		for watching.Err() == nil {
			code, err := w.run.l.engine.WaitContainer(watching, id)
			if err != nil {
				return // the steps report an engine that fails
			}
			target := ready.Target{ID: id, Name: step.Object, Service: step.Service, Since: w.run.startedAt(id),
				Secrets: w.run.secrets}
			exit := w.run.l.waiter.Exited(ctx, target, "", code)
			if !step.Restarts || w.staysDown(watching, id) {
				w.exited(step, id, code, exit)
				return
			}
			w.tolerate(step, exit, "the engine has restarted")
		}
	})
}

// staysDown reports whether the engine has given up restarting a container.
func (w *exitWatch) staysDown(ctx context.Context, id string) bool {
	const interval = restartGap / 2
	for gap, waited := restartGap, time.Duration(0); waited < gap; waited += interval {
		if err := w.run.l.pause(ctx, interval); err != nil {
			return false
		}
		c, err := w.run.l.engine.InspectContainer(ctx, id)
		if err != nil || c.Phase != engine.PhaseExited {
			return false
		}
		if c.Labels[engine.LabelRestart] != "" {
			gap = supervisedGap
		}
	}
	return true
}

// exited handles a container's final exit.
func (w *exitWatch) exited(step plan.Step, id string, code int, exit error) {
	ranBefore := step.ID != "" && w.run.startedAt(id).IsZero()
	// Many projects have a job without saying so, and a fault may end a node of a running lab at any time.
	maybeJob := code == 0 && len(step.Probes) == 0
	maybeFault := ranBefore && !crashlog.Crashed(code)
	switch {
	case code == 0 && step.Ends:
	case maybeJob || maybeFault:
		w.run.warn(fmt.Sprintf("service %q: container %s exited with code %d", step.Service, step.Object, code))
		w.tolerate(step, exit, "meanwhile,")
	case step.Optional:
		w.run.warn(exit.Error())
		w.run.report.exited(step, exit)
	default:
		w.run.fail(exit)
		w.run.report.exited(step, exit)
		w.stopRun()
	}
}

// tolerate keeps an exit as text, so that no caller takes it for the failure of the run.
func (w *exitWatch) tolerate(step plan.Step, exit error, introduction string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.tolerated[step.Object] = errors.New(introduction + " " + exit.Error())
}

// close ends the watching, and returns the exits that may explain why another container did not become ready.
func (w *exitWatch) close() []error {
	close(w.end)
	w.watchers.Wait()
	var exits []error
	for _, name := range slices.Sorted(maps.Keys(w.tolerated)) {
		exits = append(exits, w.tolerated[name])
	}
	return exits
}
