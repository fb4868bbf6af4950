// Package status reports the state of a project's nodes at this moment: their phase, since when, and whether they are
// ready.
//
//	nodes, err := status.Of(ctx, client, state.Containers, status.Options{Probes: spec.Probes})
package status

import (
	"context"
	"errors"
	"net"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Engine contains the engine's methods that this package needs.
type Engine interface {
	ready.Engine
	Life(ctx context.Context, id string) (engine.Life, error)
}

// Options configure Of.
type Options struct {
	// Probes are the readiness conditions by service. If a service has none, its health is the result of the engine's
	// healthcheck, or unknown if it has no healthcheck either.
	Probes map[string][]ready.Probe
	// Healthchecks are the commands that the engine runs by itself, by service. A probe with the same command is skipped
	// if it has just passed there, because starting a process takes much longer than the rest of the check.
	Healthchecks map[string][]string
	// Ends contains the services for which an exit with code 0 is the expected end, not a failure.
	Ends map[string]bool
	// Providers maps a service to the service whose network it shares, if it has no network of its own.
	Providers map[string]string
	// Dialer connects to containers at their own addresses. It is nil if this machine cannot reach them.
	Dialer ready.Dialer
	// Bound is the timeout for all probes of a node together. 0 means DefaultBound.
	Bound time.Duration
	// Secrets filters what a Problem quotes from a node. If it is nil, nothing is quoted.
	Secrets *redact.Filter
}

// DefaultBound is how long a node's probes may take together. A node that answers at all answers sooner.
const DefaultBound = time.Second

// maxHealthAge is how long a successful healthcheck replaces a probe.
const maxHealthAge = 10 * time.Second

// Node is the state of one container at a moment.
type Node struct {
	Name      string // as returned by engine.NodeNames
	Container engine.Container
	Life      engine.Life
	Health    telemetry.Health
	Problem   string // the reason why it is not ready
}

// Of checks all containers concurrently. It leaves out containers that are removed in the meantime.
func Of(ctx context.Context, e Engine, containers []engine.Container, options Options) ([]Node, error) {
	if options.Bound <= 0 {
		options.Bound = DefaultBound
	}
	names := engine.NodeNames(containers)
	found := make([]*Node, len(containers))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(16)
	for i, c := range containers {
		group.Go(func() error {
			life, err := e.Life(ctx, c.ID)
			if errors.Is(err, engine.ErrNotFound) {
				return nil
			}
			if err != nil {
				return err
			}
			node := &Node{Name: names[c.ID], Container: c, Life: life}
			waiter := ready.New(&listed{Engine: e, containers: containers}, ready.Options{Dialer: options.Dialer})
			node.Health, node.Problem = health(ctx, waiter, node, target(c, containers, options), options)
			found[i] = node
			return ctx.Err()
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	nodes := make([]Node, 0, len(found))
	for _, n := range found {
		if n != nil {
			nodes = append(nodes, *n)
		}
	}
	return nodes, nil
}

// target returns how a container's probes reach it.
func target(c engine.Container, all []engine.Container, options Options) ready.Target {
	t := ready.Target{ID: c.ID, Name: c.Name, Service: c.Service, Secrets: options.Secrets}
	provider := options.Providers[c.Service]
	for _, other := range all {
		if provider != "" && other.Service == provider && t.AddressOf == "" {
			t.AddressOf = other.ID
		}
	}
	return t
}

func health(ctx context.Context, waiter *ready.Waiter, n *Node, target ready.Target, options Options) (telemetry.Health, string) {
	switch n.Container.Phase {
	case engine.PhaseRunning:
	case engine.PhaseRestarting:
		return telemetry.HealthFailing, "the engine keeps restarting it"
	default:
		return ended(n, options), ""
	}
	probes := options.Probes[n.Container.Service]
	if n.Life.Passed.After(n.Life.Started) && time.Since(n.Life.Passed).Abs() < maxHealthAge { // the engine's clock may be ahead
		probes = slices.DeleteFunc(slices.Clone(probes), func(p ready.Probe) bool {
			return p.Kind == ready.Command && slices.Equal(p.Command, options.Healthchecks[n.Container.Service])
		})
		if len(probes) == 0 && len(options.Probes[n.Container.Service]) > 0 {
			return telemetry.HealthReady, "" // also if the engine waits for its own first check
		}
	}
	if len(probes) == 0 {
		switch n.Life.Health {
		case "healthy":
			return telemetry.HealthReady, ""
		case "unhealthy":
			return telemetry.HealthFailing, "its healthcheck fails"
		case "starting":
			return telemetry.HealthStarting, ""
		}
		return telemetry.HealthUnknown, ""
	}
	bounded, cancel := context.WithTimeout(ctx, options.Bound+options.Bound/4) // a single probe ends by its own bound
	defer cancel()
	err := waiter.Wait(bounded, target, once(probes, options.Bound))
	var exited *ready.ExitError
	switch {
	case err == nil:
		return telemetry.HealthReady, ""
	case errors.As(err, &exited):
		return ended(n, options), ""
	case (errors.Is(err, ready.ErrNoResponse) || errors.Is(err, context.DeadlineExceeded)) && slow(probes, options.Bound):
		// The healthcheck takes longer than this check may. The engine waits for it.
		switch n.Life.Health {
		case "healthy":
			return telemetry.HealthReady, ""
		case "starting":
			return telemetry.HealthStarting, ""
		}
	}
	return telemetry.HealthFailing, problem(err, probes)
}

// slow reports whether a command may take longer than bound.
func slow(probes []ready.Probe, bound time.Duration) bool {
	return slices.ContainsFunc(probes, func(p ready.Probe) bool {
		return p.Kind == ready.Command && max(p.Attempt, ready.DefaultAttempt) > bound
	})
}

// ended returns the health of a node that is not running any more.
func ended(n *Node, options Options) telemetry.Health {
	if n.Container.Phase == engine.PhaseExited && n.Container.ExitCode == 0 && options.Ends[n.Container.Service] {
		return telemetry.HealthCompleted
	}
	return telemetry.HealthDown
}

// once limits the probes, so that a status check does not turn into a wait.
func once(probes []ready.Probe, bound time.Duration) []ready.Probe {
	list := make([]ready.Probe, len(probes))
	for i, p := range probes {
		p.Bound = bound
		list[i] = p
	}
	return list
}

// problem returns what the failed probe observed, without the surrounding text.
func problem(err error, probes []ready.Probe) string {
	if timeout, ok := errors.AsType[*ready.TimeoutError](err); ok {
		text := timeout.Waiting
		if timeout.Last != nil {
			text += ": " + innermost(timeout.Last).Error()
		}
		return text
	}
	if errors.Is(err, context.DeadlineExceeded) {
		return probes[0].String() + ": no response"
	}
	return err.Error()
}

func innermost(err error) error {
	var op *net.OpError
	if errors.As(err, &op) && op.Err != nil {
		return op.Err
	}
	return err
}
