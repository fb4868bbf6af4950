package traffic

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// ErrNoOperation is returned by SendNext if the workload's mix has no operation with that number.
var ErrNoOperation = errors.New("no such operation")

// SendNext acts as one more user of the run, also while it is paused: it sends one operation of the mix, counted from
// 1, or all steps. The user takes the next row and the next sequential key; other keys are random. SendNext uses a
// connection of its own, never repeats a request, and does not count in the report. It returns why a request failed.
func (r *Run) SendNext(ctx context.Context, operation int) error {
	own := *r.engine.plan.Load()
	own.seed = rand.Uint64()
	if own.passes != nil {
		own.passes = make([]passes, len(own.passes))
	}
	if last := max(len(own.mix), 1); operation < 1 || operation > last {
		return fmt.Errorf("%w: the number must be from 1 to %d", ErrNoOperation, last)
	}
	u := loneUser{spoken: r.engine.targets[0].spoken, probe: response.ProbeOf(ctx), start: time.Now()}
	if config := r.engine.targets[0].config; u.probe != nil && u.probe.Timeout > config.Timeout {
		config.Timeout = u.probe.Timeout
		var err error
		if u.spoken, err = r.engine.options.Protocols.New(config); err != nil {
			return hiddenError{err, r.Workload()}
		}
	}
	err := u.act(ctx, &own, operation-1, &r.waiting)
	if err != nil {
		u.reply.TimedOut = protocol.KindOf(err) == protocol.KindTimeout
		err = hiddenError{err, r.Workload()}
		u.reply.Failure = err.Error()
	}
	if u.probe != nil {
		u.reply.Seconds = time.Since(u.start).Seconds()
		u.reply.Type = printable(u.reply.Type)
		u.reply.Location = printable(workload.Hide(u.reply.Location, r.Workload()))
		text := workload.Hide(u.reply.Text, r.Workload()) // before it is cut, which could split a secret
		u.reply.Text = printable(text[:min(len(text), u.probe.TextSize)])
		u.probe.Reply = &u.reply
	}
	return err
}

// loneUser is the user of SendNext.
type loneUser struct {
	spoken protocol.Protocol
	probe  *response.Probe // may be nil
	reply  response.Reply  // the latest one, if there is a probe
	start  time.Time       // of the action, after the steps that prepare
}

// progress is how far a user has come.
type progress struct {
	*drawer
	step int // the index of the next one
	// request is the next one, or nil if it has not been drawn. One that has failed stays the next one, and so does
	// the last one.
	request *protocol.Request
}

// act sends the operation of the mix with an index, or a whole pass. If the probe asks for that, it ends after the
// steps that prepare, or lets a waiting user go on.
func (u *loneUser) act(ctx context.Context, p *plan, operation int, waiting *waitingUsers) error {
	var wanted response.Probe
	if u.probe != nil {
		wanted = *u.probe
	}
	at := waiting.take(wanted.User)
	if at == nil {
		at = &progress{drawer: newDrawer(p, 0, 0)}
	}
	var err error
	if p.passes == nil {
		err = u.sendOperation(ctx, at, operation)
	} else {
		err = u.sendSteps(ctx, at, wanted.Prepare)
	}
	switch {
	case err == nil && wanted.Prepare && p.passes != nil:
		waiting.put(wanted.User, at)
	case u.probe != nil:
		u.reply.User = rand.Uint64()
		waiting.put(u.reply.User, at)
	}
	return err
}

func (u *loneUser) sendOperation(ctx context.Context, at *progress, operation int) error {
	request := at.nextRequest()
	request.Op = at.ops[operation]
	return u.exchange(ctx, at, request, ignoreResponse)
}

func ignoreResponse(*protocol.Response) error { return nil }

func (u *loneUser) sendSteps(ctx context.Context, at *progress, onlyPrepares bool) error {
	if at.step == len(at.ops) {
		return u.sendStep(ctx, at, at.step, ignoreResponse)
	}
	if err := u.sendUpTo(ctx, at, at.preparingSteps()); err != nil || onlyPrepares {
		return err
	}
	u.start = time.Now()
	return u.sendUpTo(ctx, at, len(at.ops))
}

// sendUpTo sends the remaining steps before an index.
func (u *loneUser) sendUpTo(ctx context.Context, at *progress, end int) error {
	for ; at.step < end; at.step++ {
		if err := u.sendStep(ctx, at, at.step+1, at.stepped); err != nil {
			return err
		}
		if at.step+1 < len(at.ops) {
			at.request = nil
		}
	}
	return nil
}

// sendStep sends the next request, which is the step with a number, and passes the response to use.
func (u *loneUser) sendStep(ctx context.Context, at *progress, number int, use func(*protocol.Response) error) error {
	request := at.nextRequest()
	err := u.exchange(at.withCookies(ctx), at, request, use)
	if failure := (*protocol.Failure)(nil); errors.As(err, &failure) && failure.Kind == protocol.KindBody {
		err = &protocol.Failure{Kind: failure.Kind, Text: at.hideNamed(failure.Text, request)}
	}
	if err != nil {
		return fmt.Errorf("step %d: %w", number, err)
	}
	return nil
}

func (at *progress) nextRequest() *protocol.Request {
	if at.request == nil {
		at.request = &protocol.Request{}
		at.next(at.request)
	}
	return at.request
}

// preparingSteps returns how many steps only prepare. They come first, and the last step is not among them.
func (d *drawer) preparingSteps() int {
	return slices.IndexFunc(d.plan.spec.Steps, func(step workload.Operation) bool { return !step.Prepare })
}

// waitingUsers have sent the steps that prepare, or a request that they may repeat. Most never go on, so only the
// latest ones are kept.
type waitingUsers struct {
	mu      sync.Mutex
	waiting []waitingUser
}

type waitingUser struct {
	id uint64
	at *progress
}

const maxWaitingUsers = 1024

func (p *waitingUsers) put(id uint64, at *progress) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = append(p.waiting[max(len(p.waiting)+1-maxWaitingUsers, 0):], waitingUser{id, at})
}

// take returns nil if there is no such user.
func (p *waitingUsers) take(id uint64) *progress {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := slices.IndexFunc(p.waiting, func(u waitingUser) bool { return u.id == id })
	if at < 0 {
		return nil
	}
	found := p.waiting[at].at
	p.waiting = slices.Delete(p.waiting, at, at+1)
	return found
}

// exchange sends a request over a new connection, and passes the response to use.
func (u *loneUser) exchange(ctx context.Context, at *progress, request *protocol.Request,
	use func(*protocol.Response) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	u.reply = response.Reply{}
	conn, err := u.spoken.Open(ctx)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // also ends a request that does not check its context
	request.Now = time.Now()
	request.Keep = request.Keep || u.probe != nil
	var answer protocol.Answer
	err = conn.Do(ctx, request, &answer)
	if got := answer.Response; got != nil && u.probe != nil {
		u.reply = response.Of(answer.Status, got.Header, got.Body, append([][]byte{request.Key}, request.Named...)...)
		if u.probe.TextSize > 0 {
			u.reply.Text = at.hideNamed(string(got.Body), request)
		}
	}
	if err != nil {
		return err
	}
	return use(answer.Response)
}
