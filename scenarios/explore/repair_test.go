package explore

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// stopping is an application that records faults, and keeps their nodes down until they are healed.
type stopping struct {
	*application
	afterFault func()
}

func (s stopping) Inject(_ context.Context, spec fault.Spec) (faults []telemetry.Fault, _ error) {
	defer s.afterFault()
	for _, node := range spec.Targets {
		faults = append(faults, telemetry.Fault{ID: node})
	}
	s.change(spec.Kind, spec.Targets, true)
	return faults, nil
}

func (s stopping) Heal(ctx context.Context, nodes ...string) error {
	if ctx.Err() == nil {
		s.change("start", nodes, false)
	}
	return ctx.Err()
}

func (s stopping) change(verb string, nodes []string, exited bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.ContainsFunc(nodes, func(node string) bool { return s.exited[node] != exited }) {
		return // healing twice does nothing
	}
	s.restarts = append(s.restarts, verb+" "+strings.Join(nodes, " "))
	for _, node := range nodes {
		s.exited[node] = exited
	}
}

// afterAStorm returns an application whose storm was repaired, and the error of that.
func afterAStorm(t *testing.T, interrupt bool, crashed ...string) (a *application, err error) {
	a = new(application)
	a.explore(t, Options{})
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		lab := stopping{a, func() {}}
		if interrupt {
			lab.afterFault = cancel
		}
		e := explorer{lab: lab, watcher: observe.Watch(ctx, a, observe.Options{}), options: Options{}.withDefaults()}
		defer e.watcher.Close()
		e.guard, err = trial.Begin(ctx, faultsOnly{step.FaultsOnly(lab), lab, lab}, e.watcher, trial.Options{})
		require.NoError(t, err)
		defer e.guard.End()
		require.NoError(t, e.rest(ctx))
		for _, node := range crashed {
			lab.change("crash", []string{node}, true)
		}
		time.Sleep(2 * time.Second)
		err = e.repair(ctx, Outcome{Storm: &Storm{Node: "api-1", Factor: 9}})
	})
	return a, err
}

func TestAfterAStormNoCallerRunsWithoutItsServer(t *testing.T) {
	a, err := afterAStorm(t, false)
	require.NoError(t, err)
	require.Equal(t, []string{
		"stop nginx", "stop api-1 api-2 worker", "stop db queue",
		"start db queue", "start api-1 api-2 worker", "start nginx",
	}, a.restarts)
}

func TestANodeThatAStormHasEndedStartsInItsWave(t *testing.T) {
	a, err := afterAStorm(t, false, "nginx", "db")
	require.NoError(t, err)
	require.Equal(t, []string{
		"crash nginx", "crash db", "stop api-1 api-2 worker", "stop queue",
		"db", "start queue", "start api-1 api-2 worker", "nginx",
	}, a.restarts)
}

func TestAnInterruptedRepairLeavesNoNodeStopped(t *testing.T) {
	a, err := afterAStorm(t, true)
	require.ErrorIs(t, err, context.Canceled)
	require.Contains(t, a.restarts, "stop nginx")
	for node, exited := range a.exited {
		require.False(t, exited, node)
	}
}
