package calls

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// Action is what one user does.
type Action struct {
	Name string `json:"name"`
	format.Send
	preparing int // how many of its steps only prepare
}

// ActionsOf returns an action for each operation in the mix of each workload, or one for all its steps.
func ActionsOf(workloads []workload.Spec) []Action {
	var all []Action
	for _, spec := range workloads {
		spec = spec.WithDefaults()
		if len(spec.Steps) > 0 {
			preparing := slices.IndexFunc(spec.Steps, func(op workload.Operation) bool { return !op.Prepare })
			all = append(all, Action{Name: spec.Name, Workload: spec.Name, preparing: preparing})
			continue
		}
		for i, op := range spec.Mix {
			a := Action{Name: nameOf(op, spec), Workload: spec.Name, Operation: i + 1}
			if slices.ContainsFunc(all, func(other Action) bool { return other.Name == a.Name }) {
				a.Name = fmt.Sprintf("%s (%s, operation %d)", a.Name, a.Workload, a.Operation)
			}
			all = append(all, a)
		}
	}
	return all
}

// nameOf returns the name of an operation's action. A request without a path has that of the workload's target.
func nameOf(op workload.Operation, spec workload.Spec) string {
	if op.Operation == workload.Request && op.Path == "" && len(spec.Target) > 0 {
		if target, err := url.Parse(spec.Target[0]); err == nil {
			op.Path = cmp.Or(target.Path, "/")
		}
	}
	return op.Label()
}

// Recording is what an action does without a fault.
type Recording struct {
	Action Action `json:"action"`
	// Requests are the user's own, and Calls those that they cause each time, or after each start.
	Requests []Call `json:"requests"`
	Calls    []Call `json:"calls"`
	// User is what the user gets.
	User *Response `json:"user,omitempty"`
	// Redirect is where the response sends the user instead of a page, or "".
	Redirect string `json:"redirect,omitempty"`
	// Irregular are the calls that did not happen each time, and Unread the links whose requests cannot be read. Both
	// are left out.
	Irregular []string `json:"irregular,omitempty"`
	Unread    []string `json:"unread,omitempty"`
	// Uneven are the writes that cannot be compared, because healthy users do not cause them equally often.
	Uneven []string `json:"uneven_writes,omitempty"`
	// Advice says how to make those of the Unread links readable that use TLS.
	Advice []string `json:"advice,omitempty"`
	// Error is why the action cannot be tried, or "".
	Error string `json:"error,omitempty"`
	// Stuck is why the action got no further tries after a fault had left it broken, or "".
	Stuck string `json:"stuck,omitempty"`
}

// plan learns what the lab does at rest and during each action, and returns the tries that are possible and wanted.
func (s *sweeper) plan(ctx context.Context) ([]Try, error) {
	if len(s.options.Actions) == 0 {
		return nil, fmt.Errorf("%w: there is no action", ErrUnfit)
	}
	if err := s.open(ctx); err != nil {
		return nil, err
	}
	if err := s.restartServices(ctx); err != nil {
		return nil, err
	}
	var failures []string
	for _, a := range s.options.Actions {
		s.options.Recording(a)
		r, err := s.record(ctx, a)
		if err != nil {
			return nil, err
		}
		s.result.Actions = append(s.result.Actions, r)
		if r.Error != "" {
			failures = append(failures, a.Name+": "+r.Error)
		}
	}
	if len(failures) == len(s.options.Actions) {
		if s.comparing { // the comparison reports them
			return nil, nil
		}
		err := fmt.Errorf("%w: %s", ErrUnfit, strings.Join(failures, "; "))
		return nil, hint.Wrap(err, "`ddsctl traffic show --show-failed` and `ddsctl lab logs` show why")
	}
	s.result.Background = s.baseline.words(s.polls)
	return s.chooseTries()
}

// chooseTries returns the tries to make, in their order, and notes the others in the result.
func (s *sweeper) chooseTries() ([]Try, error) {
	all := triesOf(s.result.Actions, allKinds(s.options.Hold), s.options.User)
	selected, err := s.options.Select(slices.Clone(all))
	if err != nil {
		return nil, err
	}
	s.result.deselected = slices.DeleteFunc(all, func(t Try) bool { return slices.ContainsFunc(selected, t.is) })

	possible := slices.DeleteFunc(selected, func(t Try) bool {
		impossible := t.check()
		if impossible != nil {
			s.result.Untried = append(s.result.Untried, Untried{t, impossible.Error()})
		}
		return impossible != nil
	})

	tries := inTurns(possible, len(s.invariants) > 0)
	if len(s.invariants) == 0 {
		var spared []Try
		tries, spared = oneKillEach(tries)
		for _, t := range spared {
			s.result.Untried = append(s.result.Untried, Untried{t, KilledOnce})
		}
	}
	tries = writesFirst(basicsFirst(tries, s.isBasic))

	if s.comparing {
		tries = s.earlierFirst(tries, possible)
	}
	return tries, nil
}

// record runs an action twice, and keeps the calls of both runs. That leaves out those that open a connection or fill
// a cache, and periodic ones that are too rare to be seen at rest.
func (s *sweeper) record(ctx context.Context, a Action) (Recording, error) {
	recording := Recording{Action: a, Requests: []Call{}, Calls: []Call{}}
	if s.overBudget() {
		recording.Error = OverBudget
		return recording, nil
	}
	var calls [2][]Call
	var latest run
	before := s.seen.Last()
	for i := range calls {
		r, err := s.runWithNames(ctx, a)
		if err = cmp.Or(err, s.requireHealth(ctx, &recording, r)); err != nil || recording.Error != "" {
			return recording, err
		}
		calls[i] = slices.SortedStableFunc(slices.Values(r.calls), func(a, b Call) int {
			return cmp.Compare(a.after, b.after)
		})
		latest = r
		if i > 0 { // the first run may wait for connections
			s.allowFor(r.exchanges)
		}
	}
	recording.Unread, recording.Advice = s.unreadSince(before)
	if s.dropChangingNames(calls[0], calls[1]) {
		return s.record(ctx, a)
	}
	for _, c := range calls[1] {
		switch {
		case !slices.ContainsFunc(calls[0], c.is):
			recording.Irregular = append(recording.Irregular, c.Words())
		case c.From == s.options.User:
			recording.Requests = append(recording.Requests, c)
		default:
			recording.Calls = append(recording.Calls, c)
			s.polls[c.signature()] = s.polls[c.signature()] || c.Poll
		}
	}
	for _, c := range calls[0] {
		if !slices.ContainsFunc(calls[1], c.is) {
			recording.Irregular = append(recording.Irregular, c.Words())
		}
	}
	err := s.learnControl(ctx, &recording, calls[0], latest)
	return recording, err
}

// requireHealth notes in a recording why a run without a fault is not a healthy one. It returns an error if that ends
// the sweep.
func (s *sweeper) requireHealth(ctx context.Context, recording *Recording, r run) error {
	for _, c := range r.crashes {
		s.exitsAnyway[c.node] = true
	}
	failed := slices.IndexFunc(r.replies, response.Reply.Failed)
	switch {
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case len(r.violations) > 0:
		v := r.violations[0]
		const text = "%w: %s breaks the invariant %q without any fault (measured: %s)"
		return fmt.Errorf(text, ErrUnfit, recording.Action.Name, v.Invariant, v.Measured)
	case r.err != nil:
		recording.Error = r.err.Error()
	case failed >= 0:
		recording.Error = "it fails without a fault: " + r.replies[failed].Failure
	case r.restless != nil:
		recording.Error = r.restless.Error()
	}
	return nil
}

// dropChangingNames looks for operations that two runs have made equally often, but with other names, such as a key
// with the user's name in it. From now on, they go by their bare operation. It reports whether it has found one.
func (s *sweeper) dropChangingNames(first, second []Call) (found bool) {
	bare := func(c Call) signature { return signature{c.From, c.To, c.Operation} }
	surplus := map[signature]int{}
	for _, c := range first {
		surplus[bare(c)]++
	}
	for _, c := range second {
		surplus[bare(c)]--
	}
	for _, c := range second {
		if c.Name != "" && !c.pipeline && surplus[bare(c)] == 0 && c.countLike(first) == 0 && !s.unnamed[bare(c)] {
			s.unnamed[bare(c)], found = true, true
		}
	}
	return found
}

// allowFor makes sure that a pause between two calls is not taken for the end of an action.
func (s *sweeper) allowFor(exchanges []telemetry.Exchange) {
	var busyUntil time.Time
	for _, e := range exchanges {
		if e.Blocking { // a poll is sent at any time before the action, and its wait does not keep the lab busy
			continue
		}
		if !busyUntil.IsZero() {
			s.quiet = max(s.quiet, min(2*e.Time.Sub(busyUntil), s.options.Recovery))
		}
		if end(e).After(busyUntil) {
			busyUntil = end(e)
		}
	}
}
