package traffic

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/reply"
	"github.com/ddsctl/ddsctl/labs/workload"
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
	u := loneUser{spoken: r.engine.targets[0].spoken, probe: reply.ProbeOf(ctx), start: time.Now()}
	if config := r.engine.targets[0].config; u.probe != nil && u.probe.Timeout > config.Timeout {
		config.Timeout = u.probe.Timeout
		var err error
		if u.spoken, err = r.engine.options.Protocols.New(config); err != nil {
			return hiddenError{err, r.Workload()}
		}
	}
	var err error
	if own.passes == nil {
		err = u.sendOperation(ctx, newDrawer(&own, 0, 0), operation-1)
	} else {
		err = u.sendSteps(ctx, &own, &r.prepared)
	}
	if err != nil {
		u.reply.TimedOut = protocol.KindOf(err) == protocol.KindTimeout
		err = hiddenError{err, r.Workload()}
		u.reply.Failure = err.Error()
	}
	if u.probe != nil {
		u.reply.Seconds = time.Since(u.start).Seconds()
		u.reply.Type = printable(u.reply.Type)
		u.reply.Location = printable(workload.Hide(u.reply.Location, r.Workload()))
		u.probe.Reply = &u.reply
	}
	return err
}

// loneUser is the user of SendNext.
type loneUser struct {
	spoken protocol.Protocol
	probe  *reply.Probe // may be nil
	reply  reply.Reply  // the latest one, if there is a probe
	start  time.Time    // of the action, after the steps that prepare
}

// sendOperation sends the operation of the mix with an index.
func (u *loneUser) sendOperation(ctx context.Context, d *drawer, operation int) error {
	var request protocol.Request
	d.next(&request)
	request.Op = d.ops[operation]
	return u.exchange(ctx, &request, func(*protocol.Response) error { return nil })
}

// sendSteps sends a whole pass. If the probe asks for that, it ends after the steps that prepare, or begins there.
func (u *loneUser) sendSteps(ctx context.Context, p *plan, prepared *preparedUsers) error {
	var wanted reply.Probe
	if u.probe != nil {
		wanted = *u.probe
	}
	d := prepared.take(wanted.User)
	if d == nil {
		d = newDrawer(p, 0, 0)
		if err := u.sendRange(ctx, d, 0, d.preparingSteps()); err != nil {
			return err
		}
	}
	if wanted.Prepare {
		prepared.put(wanted.User, d)
		return nil
	}
	u.start = time.Now()
	return u.sendRange(ctx, d, d.preparingSteps(), len(d.ops))
}

// sendRange sends the steps from one index up to another.
func (u *loneUser) sendRange(ctx context.Context, d *drawer, from, to int) error {
	var request protocol.Request
	for step := from; step < to; step++ {
		d.next(&request)
		err := u.exchange(d.withCookies(ctx), &request, d.stepped)
		if failure := (*protocol.Failure)(nil); errors.As(err, &failure) && failure.Kind == protocol.KindBody {
			err = &protocol.Failure{Kind: failure.Kind, Text: d.hideNamed(failure.Text, &request)}
		}
		if err != nil {
			return fmt.Errorf("step %d: %w", step+1, err)
		}
	}
	return nil
}

// preparingSteps returns how many steps only prepare. They come first, and the last step is not among them.
func (d *drawer) preparingSteps() int {
	return slices.IndexFunc(d.plan.spec.Steps, func(step workload.Operation) bool { return !step.Prepare })
}

// preparedUsers have sent the steps that prepare, and wait for the others. Some never go on, so only the latest ones
// are kept.
type preparedUsers struct {
	mu      sync.Mutex
	waiting []preparedUser
}

type preparedUser struct {
	id     uint64
	drawer *drawer
}

const maxPreparedUsers = 256

func (p *preparedUsers) put(id uint64, d *drawer) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.waiting = append(p.waiting[max(len(p.waiting)+1-maxPreparedUsers, 0):], preparedUser{id, d})
}

// take returns nil if there is no such user.
func (p *preparedUsers) take(id uint64) *drawer {
	p.mu.Lock()
	defer p.mu.Unlock()
	at := slices.IndexFunc(p.waiting, func(u preparedUser) bool { return u.id == id })
	if at < 0 {
		return nil
	}
	d := p.waiting[at].drawer
	p.waiting = slices.Delete(p.waiting, at, at+1)
	return d
}

// exchange sends a request over a new connection, and passes the response to use.
func (u *loneUser) exchange(ctx context.Context, request *protocol.Request, use func(*protocol.Response) error) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	u.reply = reply.Reply{}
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
		u.reply = reply.Of(answer.Status, got.Header, got.Body, append([][]byte{request.Key}, request.Named...)...)
	}
	if err != nil {
		return err
	}
	return use(answer.Response)
}
