package store

import (
	"context"
	"errors"
	"sync"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Limits for grouping writes. By default, etcd accepts at most 128 operations per transaction and 1.5 MiB per request.
// Conditions and their operations count together, so 90 writes leave room for the 22 operations that one submission may
// need.
const (
	groupWrites  = 90
	groupBytes   = 1 << 20
	groupFlights = 4                     // concurrent transactions: some are built and sent while another is written to disk
	groupSpacing = 10 * time.Millisecond // pause between two transactions: many small ones would cost more processor time than the wait is worth
	tryFor       = 5 * time.Second
	retryAfter   = 100 * time.Millisecond
)

var errClosed = errors.New("the store is closing")

// write is one conditional, idempotent write.
type write struct {
	conditions []clientv3.Cmp
	puts       []clientv3.Op
	keys       []string // keys to put
	otherwise  clientv3.Op
	size       int // in bytes

	ctx  context.Context
	told chan outcome
}

func (w write) op() clientv3.Op {
	return clientv3.OpTxn(w.conditions, w.puts, []clientv3.Op{w.otherwise})
}

// written is the result of a write: done, or the value that already existed.
type written struct {
	done  bool
	value []byte
}

type outcome struct {
	written
	err error
}

// group combines concurrent writes into one transaction, which costs one log entry and one disk sync. A single write
// does not wait for others. Writes that follow shortly after it are combined.
type group struct {
	kv      clientv3.KV
	pending chan write
	flights chan struct{}
	stop    context.CancelFunc
	ctx     context.Context
	all     sync.WaitGroup
}

func newGroup(kv clientv3.KV) *group {
	ctx, stop := context.WithCancel(context.Background()) // ends with close, not with the context that opened the store
	g := &group{kv: kv, pending: make(chan write), flights: make(chan struct{}, groupFlights), ctx: ctx, stop: stop}
	g.all.Go(g.run)
	return g
}

// close cancels running writes and waits for their end.
func (g *group) close() {
	g.stop()
	g.all.Wait()
}

// do performs a write and waits for it. If ctx ends first, the write may still happen.
func (g *group) do(ctx context.Context, w write) (written, error) {
	w.ctx, w.told = ctx, make(chan outcome, 1)
	select {
	case g.pending <- w:
	case <-ctx.Done():
		return written{}, ctx.Err()
	case <-g.ctx.Done():
		return written{}, errClosed
	}
	select {
	case o := <-w.told:
		return o.written, o.err
	case <-ctx.Done():
		return written{}, ctx.Err()
	}
}

func (g *group) run() {
	var waiting []write
	spaced := true // enough time has passed since the last transaction
	spacing := time.NewTimer(0)
	defer spacing.Stop()
	for {
		var flight chan<- struct{}
		if len(waiting) > 0 && (spaced || len(waiting) >= groupWrites) {
			flight = g.flights
		}
		incoming := g.pending
		if len(waiting) >= 4*groupWrites {
			incoming = nil // new callers wait in do, where their own context applies
		}
		select {
		case <-g.ctx.Done():
			for _, w := range waiting {
				w.told <- outcome{err: errClosed}
			}
			return
		case <-spacing.C:
			spaced = true
		case w := <-incoming:
			waiting = append(waiting, w)
		case flight <- struct{}{}:
			var batch []write
			batch, waiting = take(waiting)
			spaced = false
			spacing.Reset(groupSpacing)
			g.all.Go(func() {
				defer func() { <-g.flights }()
				g.commit(batch)
			})
		}
	}
}

// take returns the writes for one transaction. It never includes two writes of the same key, because etcd rejects that.
func take(waiting []write) (batch, rest []write) {
	used, size := map[string]bool{}, 0
	for _, w := range waiting {
		fits := len(batch) < groupWrites && (len(batch) == 0 || size+w.size <= groupBytes)
		for _, k := range w.keys {
			fits = fits && !used[k]
		}
		// A write that is left out blocks its keys, so that a later write of the same key cannot overtake it.
		for _, k := range w.keys {
			used[k] = true
		}
		if !fits {
			rest = append(rest, w)
			continue
		}
		batch, size = append(batch, w), size+w.size
	}
	return batch, rest
}

// commit performs writes and sends each its result.
func (g *group) commit(batch []write) {
	for start := time.Now(); ; {
		answers, err := g.try(batch)
		switch {
		case err == nil:
			for i, w := range batch {
				w.told <- outcome{written: answers[i]}
			}
			return
		case g.ctx.Err() != nil:
			err = errClosed
		case passing(err) && time.Since(start) < 4*tryFor && anybodyWaits(batch):
			pause := time.NewTimer(retryAfter)
			select {
			case <-pause.C:
			case <-g.ctx.Done():
				pause.Stop()
			}
			continue
		case len(batch) > 1 && !passing(err): // one of them was rejected: try each one separately
			for _, w := range batch {
				g.commit([]write{w})
			}
			return
		}
		for _, w := range batch {
			w.told <- outcome{err: err}
		}
		return
	}
}

func (g *group) try(batch []write) ([]written, error) {
	ctx, cancel := context.WithTimeout(g.ctx, tryFor)
	defer cancel()
	ops := make([]clientv3.Op, len(batch))
	for i, w := range batch {
		ops[i] = w.op()
	}
	answer, err := g.kv.Txn(ctx).Then(ops...).Commit()
	if err != nil {
		return nil, err
	}
	out := make([]written, len(batch))
	for i, response := range answer.Responses {
		inner := response.GetResponseTxn()
		out[i].done = inner.Succeeded
		if inner.Succeeded {
			continue
		}
		if kvs := inner.Responses[0].GetResponseRange().Kvs; len(kvs) > 0 {
			out[i].value = kvs[0].Value
		}
	}
	return out, nil
}

// passing reports whether an error is temporary: no leader, a lost member, or too many requests.
func passing(err error) bool {
	if errors.Is(err, context.DeadlineExceeded) {
		return true
	}
	code := status.Code(err)
	if etcd, ok := errors.AsType[rpctypes.EtcdError](err); ok {
		code = etcd.Code()
	}
	switch code {
	case codes.Unavailable, codes.DeadlineExceeded, codes.Canceled, codes.Aborted:
		return true
	case codes.ResourceExhausted:
		return !errors.Is(err, rpctypes.ErrNoSpace)
	}
	return false
}

func anybodyWaits(batch []write) bool {
	for _, w := range batch {
		if w.ctx.Err() == nil {
			return true
		}
	}
	return false
}
