//go:build unix

package acceptance

import (
	"context"
	"fmt"
	"maps"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

const (
	warmingUp   = 2 * time.Second // is left out of the usual figures
	usualFor    = 5 * time.Second
	moveLasts   = 3 * time.Second  // longer than most of the labs' timeouts
	recoverIn   = 90 * time.Second // a balancer without a probe keeps a removed replica for a minute
	startWithin = time.Minute
	draining    = 15 * time.Second // the queue in retry-storm holds ten seconds of work whose callers have left
)

// TestEveryLabSurvivesTheObviousMoves doubles each lab's rate, adds and removes a replica of each service that has
// several, and freezes a node of each service. `make moves-test` runs it.
func TestEveryLabSurvivesTheObviousMoves(t *testing.T) {
	if os.Getenv("DDSCTL_MOVES_TEST") == "" {
		t.Skip("takes long: make moves-test")
	}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	wanted := wantedLabs(t)
	for _, e := range slices.DeleteFunc(slices.Clone(catalogue), func(e labs.Entry) bool { return !wanted(e) }) {
		t.Run(e.Slug, func(t *testing.T) {
			t.Parallel()
			slots := atOnce(t)
			t.Cleanup(turn(t, turnsOf(t, e.Slug, slots), slots))
			p := startFreePlay(t, e.Slug)
			services := p.services()

			p.play("twice the rate", (*freePlay).doubleTheRate)
			for _, service := range slices.Sorted(maps.Keys(services)) {
				nodes := services[service]
				if len(nodes) > 1 || p.lab.Service(service).MaxReplicas > 1 {
					p.play("one more "+service, func(p *freePlay) { p.addReplica(service, len(nodes)) })
					p.play("one fewer "+service, func(p *freePlay) { p.removeReplica(service, len(nodes)) })
				}
				p.play(nodes[0]+" frozen", func(p *freePlay) { p.freeze(nodes[0]) })
			}
		})
	}
}

// freePlay is a running lab that is being watched, and whose usual figures are known.
type freePlay struct {
	*user
	lab   *labs.Lab
	seen  *observe.Buffer
	usual recovery.Goal
}

func startFreePlay(t *testing.T, slug string) *freePlay {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	p := &freePlay{user: newUser(t, slug), lab: lab, seen: observe.New(observe.RealTime{})}
	t.Cleanup(func() { _ = p.command(context.Background(), "lab", "down", p.name).Run() })
	p.up(slug)

	var stopped atomic.Bool
	var watcher sync.WaitGroup
	watcher.Go(func() {
		_, _ = p.watch(func(all []telemetry.Snapshot) bool { // if it ends early, the next wait fails
			p.seen.Add(all[len(all)-1])
			return stopped.Load()
		})
	})
	t.Cleanup(func() {
		stopped.Store(true)
		watcher.Wait()
	})

	p.await("all nodes work", func(s telemetry.Snapshot) bool { return observe.Unready(s) == "" })
	from := time.Now().Add(warmingUp)
	healthy, err := p.seen.Settled(t.Context(), from, from.Add(usualFor))
	require.NoError(t, err)
	p.usual = recovery.Goal{Users: impact.Measure(healthy), Work: period.Until(healthy.Snapshots, healthy.End),
		Within: recoverIn, StartWithin: startWithin}
	return p
}

// services returns the names of the running nodes by service.
func (p *freePlay) services() map[string][]string {
	services := map[string][]string{}
	for _, n := range p.seen.Last().Nodes {
		if n.Phase == engine.PhaseRunning && n.Service != helper.ClientService {
			services[n.Service] = append(services[n.Service], n.Name)
		}
	}
	return services
}

// play makes a move, which also takes itself back. The load generator must not have limited the figures, and the lab
// must recover. After a failure, the lab is in an unknown state, so its other moves are left out.
func (p *freePlay) play(name string, move func(*freePlay)) {
	passed := p.t.Run(name, func(t *testing.T) {
		own := *p
		own.user = p.on(t)
		began := time.Now()
		move(&own)
		if slices.Contains(p.lab.Format.Terms, metastable) {
			own.relieve()
		}
		t.Logf("recovered after %s", own.requireRecovery(p.usual))

		limited := slices.DeleteFunc(telemetry.AtClientLimit(p.seen.Since(began)), p.declaresPool)
		assert.Empty(t, limited, "the load generator's own limit has delayed these workloads")
	})
	if !passed {
		p.t.FailNow()
	}
}

// metastable is the term of the labs which teach that an overload can outlast its cause.
const metastable = "metastable failure"

// relieve pauses the traffic until no request is open any more, which ends such an overload.
func (p *freePlay) relieve() {
	p.run("traffic", "set", p.name, "--pause")
	p.holdUntil("no request is open", func(s telemetry.Snapshot) bool {
		return !slices.ContainsFunc(s.Links, func(l telemetry.Link) bool {
			return l.Requests != nil && l.Requests.Waiting > 0
		})
	})
	require.NoError(p.t, p.seen.SleepUntil(p.t.Context(), time.Now().Add(draining)))
	p.run("traffic", "set", p.name, "--resume")
}

func (p *freePlay) declaresPool(name string) bool {
	return slices.ContainsFunc(p.lab.Format.Workloads, func(w workload.Spec) bool {
		return w.WithDefaults().Name == name && w.MaxConnections > 0
	})
}

func (p *freePlay) requireRecovery(goal recovery.Goal) recovery.Result {
	result, err := recovery.Await(p.t.Context(), p.seen, time.Now(), goal)
	require.NoError(p.t, err)
	if result.Never() {
		figures, _ := p.run("lab", "watch", p.name, "--once")
		logs, _ := p.run("lab", "logs", p.name, "--tail", "8")
		require.Failf(p.t, "the lab has not recovered", "%s\n%s\n%s", result.Broken, figures, logs)
	}
	return result
}

func (p *freePlay) await(what string, shown func(telemetry.Snapshot) bool) {
	now := time.Now()
	require.NoError(p.t, p.seen.Await(p.t.Context(), now, now.Add(startWithin), shown), "waiting until %s", what)
}

// holdUntil lets a move last for its time, and until a Snapshot shows it.
func (p *freePlay) holdUntil(what string, shown func(telemetry.Snapshot) bool) {
	end := time.Now().Add(moveLasts)
	p.await(what, shown)
	require.NoError(p.t, p.seen.SleepUntil(p.t.Context(), end))
}

func (p *freePlay) doubleTheRate() {
	rates := map[string]float64{}
	for _, t := range p.seen.Last().Traffic {
		if t.Setting != nil && t.Setting.Rate != nil && *t.Setting.Rate > 0 {
			rates[t.Workload] = *t.Setting.Rate
		}
	}
	if len(rates) == 0 {
		p.t.Skip("no workload has a fixed rate")
	}
	multiply := func(factor float64) {
		for name, rate := range rates {
			p.run("traffic", "set", p.name, name, "--rate", fmt.Sprint(factor*rate))
		}
	}

	multiply(2)
	p.holdUntil("the rates are shown", func(s telemetry.Snapshot) bool {
		return !slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool {
			return rates[t.Workload] > 0 && *t.Setting.Rate != 2*rates[t.Workload]
		})
	})
	multiply(1)
}

// addReplica expects users to be served as before, or a refusal if the lab declares that it supports no more.
func (p *freePlay) addReplica(service string, usual int) {
	if usual == p.lab.Service(service).MaxReplicas {
		_, refusal, code := p.try("lab", "scale", p.name, fmt.Sprintf("%s=%d", service, usual+1))
		require.NotZero(p.t, code)
		require.Contains(p.t, refusal, "supports at most")
		return
	}

	p.scale(service, usual+1)
	p.requireRecovery(recovery.Goal{Users: p.usual.Users, Within: recoverIn, StartWithin: startWithin})
	p.run("lab", "scale", p.name, fmt.Sprintf("%s=%d", service, usual))
}

func (p *freePlay) removeReplica(service string, usual int) {
	p.scale(service, usual-1)
	p.run("lab", "scale", p.name, fmt.Sprintf("%s=%d", service, usual))
}

func (p *freePlay) scale(service string, count int) {
	p.run("lab", "scale", p.name, fmt.Sprintf("%s=%d", service, count))
	p.holdUntil(fmt.Sprintf("%d nodes of %s work", count, service), func(s telemetry.Snapshot) bool {
		working := slices.DeleteFunc(slices.Clone(s.Nodes), func(n telemetry.Node) bool {
			return n.Service != service || !observe.Working(n)
		})
		return len(working) == count
	})
}

func (p *freePlay) freeze(node string) {
	p.run("fault", "inject", "pause", node, "--lab", p.name)
	p.holdUntil(node+" is shown as frozen", func(s telemetry.Snapshot) bool {
		return slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool {
			return n.Name == node && n.Phase == engine.PhasePaused
		})
	})
	p.run("fault", "heal", p.name, "--all")
}
