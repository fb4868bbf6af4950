package calls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// This file restarts the services of the actions before they are recorded. They then open new connections, which the
// wire reads from their beginning: HTTP/2 and prepared statements send their names only once. And their first user
// shows the calls that fill a cache.

// startPause is the time between two users of a service that is starting.
const startPause = 250 * time.Millisecond

// Sparing returns an Options.Spares for the services that the patterns of --skip keep from being killed.
func Sparing(skip []string) func(service string) bool {
	return func(service string) bool {
		return slices.ContainsFunc(skip, Try{Kind: "kill-after", Call: Call{From: service}}.matches)
	}
}

// restartServices restarts one service after another, each before its callers, and notes the first calls of each.
func (s *sweeper) restartServices(ctx context.Context) error {
	var services []string
	actions := map[string][]Action{}
	for _, a := range s.options.Actions {
		own, err := s.servicesOf(ctx, a)
		if err != nil {
			return err
		}
		for _, service := range own {
			if actions[service] == nil {
				services = append(services, service)
			}
			actions[service] = append(actions[service], a)
		}
	}
	defer clear(s.controls)
	if len(services) == 0 {
		return nil
	}
	s.options.Restarting(services)
	for _, service := range slices.Backward(services) {
		if err := s.startCold(ctx, service, actions[service]); err != nil {
			return cmp.Or(context.Cause(ctx), hint.Wrap(err, "with --skip 'kill-*', a sweep begins without restarts"))
		}
	}
	s.remeasure(ctx) // what a restart does to an invariant is no finding
	return s.watchAtRest(ctx)
}

// servicesOf runs an action once, and returns the services that may be restarted for it. Those that only answer other
// services are not among them, because they have the data.
func (s *sweeper) servicesOf(ctx context.Context, a Action) (services []string, _ error) {
	if s.overBudget() {
		return nil, nil
	}
	r := s.play(ctx, plan{steps: a.prepared(a.steps(firstTimeout)), quiet: s.quiet})
	recording := Recording{Action: a}
	if err := s.requireHealth(ctx, &recording, r); err != nil || recording.Error != "" {
		return nil, err
	}
	c := &control{usual: response.Usual{}.With(r.replies...), calls: r.calls, writes: true}
	c.awaited, c.workers = backgroundWork(r, r.calls, s.options.User)
	s.controls[a] = c
	for _, call := range r.calls {
		service := call.From
		if service == s.options.User {
			c.requests++
			service = call.To
		}
		isStore := service == call.To && call.toStore()
		if !isStore && !s.options.Spares(service) && !slices.Contains(services, service) {
			services = append(services, service)
		}
	}
	if len(services) > 0 { // more users show whether the page grows
		c.usual = c.usual.With(slices.DeleteFunc(s.playRound(ctx, a, *c).replies, response.Reply.Failed)...)
	}
	return services, nil
}

// startCold restarts a service, and waits until its actions work again.
func (s *sweeper) startCold(ctx context.Context, service string, actions []Action) error {
	nodes := s.restart(ctx, []string{service})
	begin := s.seen.Now()
	for _, a := range actions {
		first := s.firstSuccess(ctx, a, begin.Add(restartTimeout))
		for _, c := range first.awaitedCalls(s.options.User) {
			if c.From == service && c.asksForData() {
				// A server may accept the request while it is still starting, so only the response shows that it is up.
				c.Cold, c.startup = true, first.stepsEnd.Sub(begin)
				s.firstCalls[a] = append(s.firstCalls[a], c)
			}
		}
		if why := s.troubleAfterStart(ctx, a, nodes, first); why != "" {
			return fmt.Errorf("%w: %s does not work after a restart of %s: %s", ErrUnfit, a.Name, service, why)
		}
	}
	s.ownExits = nil
	return nil
}

// troubleAfterStart waits until an action works after a restart of some nodes, and otherwise returns what is wrong.
func (s *sweeper) troubleAfterStart(ctx context.Context, a Action, nodes []string, first run) string {
	want, usual := recovery{within: s.options.Recovery, started: nodes, repairs: true}, s.controls[a].usual
	if len(first.replies) > 0 && usual.Compare(first.replies[0]).Outcome == response.Empty && !usual.Accumulates() {
		want.wrong = &first.replies[0]
	}
	next := s.awaitRecovery(ctx, a, want)
	if next.recovered || next.idle != "" { // what seemed to be a worker may be a timer, which the recording leaves out
		return ""
	}
	return cmp.Or(next.trouble, fmt.Sprint(next.err))
}

// firstSuccess sends users until one is served, and returns that run. It has no calls if none is served in time.
func (s *sweeper) firstSuccess(ctx context.Context, a Action, deadline time.Time) run {
	p := plan{steps: a.prepared(a.steps(firstTimeout)), quiet: briefQuiet, requests: s.controls[a].requests}
	for ctx.Err() == nil && s.seen.Now().Before(deadline) {
		r := s.carryOut(ctx, p)
		if r.err == nil && !r.replies[0].Failed() {
			s.settle(ctx, &r, r.start, p)
			s.collect(&r)
			return r
		}
		_ = s.seen.SleepUntil(ctx, s.seen.Now().Add(startPause)) // the loop notices an interruption
	}
	return run{}
}

// awaitedCalls returns the calls of a run that were made while its user was waiting for a success. Others belong to
// the start itself.
func (r run) awaitedCalls(user string) (calls []Call) {
	var waitsUntil time.Time
	for i, e := range r.exchanges {
		switch {
		case e.Failed:
		case e.From == user:
			waitsUntil = end(e)
		case e.Time.Before(waitsUntil):
			calls = append(calls, r.calls[i])
		}
	}
	return calls
}

// asksForData reports whether a call does more than to set up a connection, or to check on it.
func (c Call) asksForData() bool {
	if c.toStore() {
		return c.Name != "" && !strings.HasSuffix(c.Name, ")") // such as SELECT version()
	}
	return !reqkind.IsBackground(c.Operation)
}

// coldCalls returns the calls of an action that only the first user after a start has caused.
func (s *sweeper) coldCalls(a Action) (calls []Call) {
	c := s.controls[a]
	for _, call := range s.firstCalls[a] {
		renamed := s.unnamed[signature{call.From, call.To, call.Operation}]
		inBackground := s.baseline.calls[call.signature()] != nil
		if call.Number == 1 && call.countLike(c.calls) == 0 && !renamed && !inBackground {
			calls = append(calls, call)
		}
	}
	return calls
}

// coldStart returns the steps that restart the caller of a cold call, and give it time to start again. A request
// would show that sooner, but would fill the cache.
func (t Try) coldStart(slack time.Duration) []step.Step {
	if !t.Call.Cold {
		return nil
	}
	return []step.Step{
		{Name: restartStep, Inject: []string{"restart", t.Call.From, "--grace", restartGrace.String()}},
		{Heal: restartStep},
		{Wait: workload.Duration(wholeSeconds(2*t.Call.startup + slack))},
	}
}
