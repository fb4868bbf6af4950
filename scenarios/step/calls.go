package step

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// hitPause is the time between two looks at a fault on requests. The caller's timeout runs while its call is held.
const hitPause = 20 * time.Millisecond

// AwaitSuccess is the value of await that waits like format.AwaitResponse, and fails if a request has failed.
const AwaitSuccess = "success"

// Sender is the part of a Lab that sends single requests.
type Sender interface {
	// CanSend reports whether the lab has single requests. A simulation has none. A step asks first, because it does
	// not wait for the result of SendNext.
	CanSend() bool
	// SendNext acts as one user of a workload. failure is why the user's request failed, or "".
	SendNext(ctx context.Context, workload string, operation int) (failure string, err error)
}

// NoSender is the Sender of a lab without single requests.
type NoSender struct{}

// CanSend returns false.
func (NoSender) CanSend() bool { return false }

// SendNext returns an errors.ErrUnsupported.
func (NoSender) SendNext(context.Context, string, int) (string, error) { return "", errCannotSend }

var errCannotSend = fmt.Errorf("this lab has no single requests: %w", errors.ErrUnsupported)

// ErrRefused means that a fault on requests is impossible on its link, so that trying again does not help.
var ErrRefused = errors.New("the fault is impossible")

// ErrMissed means that a fault on requests has not hit one in time.
var ErrMissed = errors.New("no request")

// calls is what a Runner remembers about single requests.
type calls struct {
	faults []string // IDs of the faults on requests that have not been released
	latest []string // IDs of those of the latest step
	caller string   // the node whose request await has seen
	hits   int      // of the fault that await has seen
	users  []*user  // those that await has not waited for
	// prepared are the users who have sent only the steps that prepare, by their workload.
	prepared map[string][]uint64
}

// user is a step with send in progress. Its results are valid once done is closed.
type user struct {
	done   chan struct{}
	cancel context.CancelFunc
	reply  response.Reply
	err    error
}

// note remembers the faults on requests that a step has injected.
func (c *calls) note(faults []telemetry.Fault) {
	var ids []string
	for _, f := range faults {
		if fault.TraitsOf(f.Kind).Scope == fault.ScopeRequests {
			ids = append(ids, f.ID)
		}
	}
	if len(ids) > 0 {
		c.faults = append(c.faults, ids...)
		c.latest = ids
		c.caller = ""
	}
}

// withCaller returns the words of a fault with the caller's name in place of format.Caller.
func (c *calls) withCaller(words []string) ([]string, error) {
	words = slices.Clone(words)
	for i, word := range words {
		if strings.Contains(word, format.Caller) && c.caller == "" {
			return nil, check.Unmeasured(fmt.Errorf("%s is unknown: no step has awaited a request", format.Caller))
		}
		words[i] = strings.ReplaceAll(word, format.Caller, c.caller)
	}
	return words, nil
}

// cancel ends the requests in progress.
func (c *calls) cancel() {
	for _, u := range c.users {
		u.cancel()
	}
}

// finish waits for the requests. It returns an error if one could not be sent.
func (c *calls) finish() (first error) {
	for _, u := range c.users {
		<-u.done
		if !errors.Is(u.err, context.Canceled) {
			first = cmp.Or(first, u.err)
		}
	}
	c.users = nil
	return first
}

// unsent returns the error of a request that is known not to have been sent, or nil.
func (c *calls) unsent() error {
	for _, u := range c.users {
		if u.ended() && u.err != nil {
			return u.err
		}
	}
	return nil
}

func (u *user) ended() bool {
	select {
	case <-u.done:
		return true
	default:
		return false
	}
}

// send starts the request of a user. Undo or a step with await waits for its end.
func (r *Runner) send(ctx context.Context, s format.Send) error {
	if !r.Lab.CanSend() {
		return errCannotSend
	}
	if s.Prepare > 0 {
		return r.prepare(ctx, s)
	}
	repeats := r.Latest != nil && (r.Latest.Failed() || r.RepeatsSuccess)
	if s.Again && (r.Latest == nil || (repeats && r.Latest.User == 0)) {
		return check.Unmeasured(errors.New("no request can be sent again: add steps with send and await before this " +
			"one, and use a lab that this version of ddsctl has started"))
	}
	ctx, cancel := context.WithCancel(ctx)
	u := &user{done: make(chan struct{}), cancel: cancel}
	r.calls.users = append(r.calls.users, u)
	probe, start := &response.Probe{Timeout: s.Timeout.Std()}, r.Seen.Now()
	switch waiting := r.calls.prepared[s.Workload]; {
	case s.Again && !repeats:
		u.reply = *r.Latest
		cancel()
		close(u.done)
		return nil
	case s.Again:
		probe.User = r.Latest.User
	case len(waiting) > 0:
		probe.User, r.calls.prepared[s.Workload] = waiting[0], waiting[1:]
	}
	go func() {
		defer close(u.done)
		defer cancel()
		failure, err := r.Lab.SendNext(response.WithProbe(ctx, probe), s.Workload, max(s.Operation, 1))
		switch {
		case err != nil:
			u.err = check.Unmeasured(fmt.Errorf("send: %w", err))
		case probe.Reply != nil:
			u.reply = *probe.Reply
		default:
			u.reply = response.Reply{Failure: failure, Seconds: r.Seen.Now().Sub(start).Seconds()}
		}
	}()
	return nil
}

// prepare lets users send the steps that only prepare, one after another. They replace those who were still waiting.
func (r *Runner) prepare(ctx context.Context, s format.Send) error {
	if r.calls.prepared == nil {
		r.calls.prepared = map[string][]uint64{}
	}
	r.calls.prepared[s.Workload] = nil
	for range s.Prepare {
		probe := &response.Probe{Timeout: s.Timeout.Std(), Prepare: true, User: rand.Uint64()}
		failure, err := r.Lab.SendNext(response.WithProbe(ctx, probe), s.Workload, 1)
		if err != nil {
			return check.Unmeasured(fmt.Errorf("send: %w", err))
		}
		if failure != "" {
			return check.Unmeasured(errors.New("a step that only prepares has failed: " + failure))
		}
		r.calls.prepared[s.Workload] = append(r.calls.prepared[s.Workload], probe.User)
	}
	return nil
}

// await carries out a step with await. If what it waits for does not happen, nothing has been tested, so that is
// Unmeasured.
func (r *Runner) await(ctx context.Context, s Step) (o Outcome) {
	timeout := cmp.Or(s.Within.Std(), UntilTimeout)
	if s.Await == format.AwaitHit || s.Await == format.AwaitHeld {
		o.Err = r.awaitHit(ctx, s.Await == format.AwaitHeld, timeout)
	} else {
		o.Replies, o.Err = r.awaitResponses(ctx, timeout)
	}
	for _, got := range o.Replies {
		o.Output = cmp.Or(o.Output, got.Failure)
		r.Latest = &got
	}
	switch {
	case o.Err != nil:
		o.Err = check.Unmeasured(o.Err)
	case s.MaxHits > 0 && r.calls.hits > s.MaxHits:
		o.Err = fmt.Errorf("the call was made %d times, and not at most %d", r.calls.hits, s.MaxHits)
	case s.Await == AwaitSuccess && o.Output != "":
		return Outcome{Err: errors.New("the user's request failed: " + o.Output)}
	case s.Await == AwaitUsual, s.Await == AwaitAnswer, s.Await == AwaitWhole:
		o.Err = r.compareReplies(s.Await, o.Replies)
	}
	return o
}

// awaitResponses waits for the requests of send, and returns what their users have got.
func (r *Runner) awaitResponses(ctx context.Context, timeout time.Duration) (replies []response.Reply, err error) {
	if len(r.calls.users) == 0 {
		return nil, errors.New("no request is in progress: add a step with send")
	}
	deadline := r.Seen.Now().Add(timeout)
	for _, u := range r.calls.users {
		for !u.ended() {
			if ctx.Err() != nil || !r.Seen.Now().Before(deadline) {
				return nil, cmp.Or(context.Cause(ctx), fmt.Errorf("a request has not ended within %v", timeout))
			}
			r.Seen.Wait(ctx, deadline, u.done)
		}
		if u.err == nil {
			replies = append(replies, u.reply)
		}
	}
	return replies, r.calls.finish()
}

// awaitHit waits until the latest fault on requests has hit a request, or holds one.
func (r *Runner) awaitHit(ctx context.Context, held bool, timeout time.Duration) error {
	if !r.Lab.CanSend() {
		return errCannotSend
	}
	if len(r.calls.latest) == 0 {
		return errors.New("no fault on requests is active: inject one first")
	}
	var hit bool
	var err error
	late := r.Seen.Repeat(ctx, r.Seen.Now().Add(timeout), hitPause, func() bool {
		hit, err = r.look(ctx, held)
		return hit || err != nil
	})
	switch {
	case errors.Is(late, observe.ErrTimeout) && held:
		return fmt.Errorf("the fault has held %w within %v", ErrMissed, timeout)
	case errors.Is(late, observe.ErrTimeout):
		return fmt.Errorf("the fault has hit %w within %v", ErrMissed, timeout)
	}
	return cmp.Or(late, err)
}

// look reports whether the latest fault on requests has hit a request, or holds one, and notes its caller.
func (r *Runner) look(ctx context.Context, held bool) (bool, error) {
	faults, err := r.Lab.Faults(ctx)
	if err != nil {
		return false, err
	}
	for _, f := range faults {
		switch {
		case !slices.Contains(r.calls.latest, f.ID):
		case f.Held > 0, f.Hits > 0 && !held:
			r.calls.caller, r.calls.hits = f.Caller, f.Hits
			return true, nil
		case f.Refused != "":
			return false, fmt.Errorf("%w: %s", ErrRefused, f.Refused)
		}
	}
	return false, r.calls.unsent()
}

func (r *Runner) release(ctx context.Context) error {
	ids := r.calls.faults
	if len(ids) == 0 {
		return check.Unmeasured(errors.New("there is nothing to release: no step has injected a fault on requests"))
	}
	r.calls.faults = nil
	r.calls.latest = nil
	return r.Lab.Heal(ctx, ids...)
}
