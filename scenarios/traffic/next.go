package traffic

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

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
	if err := sendAlone(ctx, r.engine.targets[0].spoken, newDrawer(&own, 0, 0), operation-1); err != nil {
		return hiddenError{err, r.Workload()}
	}
	return nil
}

// sendAlone sends the operation with the given index, or a whole pass if the drawer has steps.
func sendAlone(ctx context.Context, spoken protocol.Protocol, d *drawer, operation int) error {
	var request protocol.Request
	if d.passes == nil {
		d.next(&request)
		request.Op = d.ops[operation]
		return exchange(ctx, spoken, &request, func(*protocol.Response) error { return nil })
	}
	for step := range d.ops {
		d.next(&request)
		if err := exchange(ctx, spoken, &request, d.stepped); err != nil {
			return fmt.Errorf("step %d: %w", step+1, err)
		}
	}
	return nil
}

// exchange sends a request over a new connection, and passes the response to use.
func exchange(
	ctx context.Context, spoken protocol.Protocol, request *protocol.Request, use func(*protocol.Response) error,
) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	conn, err := spoken.Open(ctx)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() }) // also ends a request that does not check its context
	request.Now = time.Now()
	var answer protocol.Answer
	if err := conn.Do(ctx, request, &answer); err != nil {
		return err
	}
	return use(answer.Response)
}
