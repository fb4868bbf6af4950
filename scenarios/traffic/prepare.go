package traffic

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// prepare runs the setup, writes the preloaded keys, and opens the connections of a closed loop.
func (e *engine) prepare(ctx context.Context) error {
	if err := e.setUp(ctx); err != nil {
		return fmt.Errorf("setup: %w", err)
	}
	if e.options.Workload.Keys.Preload {
		if err := e.preload(ctx); err != nil {
			return fmt.Errorf("preload: %w", err)
		}
	}
	if !e.usesAllConnectionsAtOnce() {
		return ctx.Err()
	}
	var opening sync.WaitGroup
	for _, t := range e.targets {
		for _, l := range t.links {
			opening.Go(func() { _ = l.connect(ctx) }) // a missing connection causes errors when it is used
		}
	}
	opening.Wait()
	return ctx.Err()
}

// usesAllConnectionsAtOnce reports whether every connection gets a request as soon as the run starts. Only then can
// connections be opened in advance without keeping a server waiting on them.
func (e *engine) usesAllConnectionsAtOnce() bool {
	limit := e.options.Workload.Requests
	return !e.open && !e.paused.Load() && (limit == 0 || limit >= 2*len(e.workers))
}

// setupTimeout is the minimum timeout for a setup statement or a preloaded key.
const setupTimeout = 30 * time.Second

// setupProtocol returns a Protocol for the target with the timeout for preparations.
func (e *engine) setupProtocol(address string) (protocol.Protocol, error) {
	options := e.options
	options.Workload.Target = workload.Targets{address}
	options.Workload.Timeout = workload.Duration(max(e.timeout, setupTimeout))
	options.Workload.Connections = 1
	targets, err := newTargets(options)
	if err != nil {
		return nil, err
	}
	return targets[0].spoken, nil
}

func (e *engine) setUp(ctx context.Context) error {
	expanded, err := e.options.Workload.Expand()
	statements := expanded.Setup
	if err != nil || len(statements) == 0 {
		return err
	}
	spoken, err := e.setupProtocol(e.options.Workload.Target[0])
	if err != nil {
		return err
	}
	s := &preparer{engine: e, spoken: spoken, until: time.Now().Add(e.options.PrepareTimeout)}
	defer s.close()
	names := &named{names: expanded.Names()}
	for i, statement := range statements {
		op, err := spoken.Compile(workload.Operation{Operation: workload.Statement, Statement: statement})
		if err != nil {
			return err
		}
		if err := s.do(ctx, &protocol.Request{Op: op, Named: names.draw(nil)}); err != nil {
			return fmt.Errorf("statement %d: %w", i+1, err)
		}
	}
	return nil
}

// preloaders is the number of connections that write keys in parallel.
const preloaders = 16

// preload writes every key once, to each target.
func (e *engine) preload(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	p := e.plan.Load()
	for _, address := range e.options.Workload.Target {
		spoken, err := e.setupProtocol(address)
		if err != nil {
			return err
		}
		op, err := spoken.Compile(workload.Operation{Operation: workload.Write, Weight: 1})
		if err != nil {
			return err
		}
		var next atomic.Uint64
		var writers sync.WaitGroup
		for part := range min(preloaders, p.keys.Count) {
			writers.Go(func() {
				s := &preparer{engine: e, spoken: spoken, until: time.Now().Add(e.options.PrepareTimeout), refused: refusedWrites}
				defer s.close()
				d := newDrawer(p, 0, part)
				var key []byte
				for ctx.Err() == nil {
					number := next.Add(1) - 1
					if number >= uint64(p.keys.Count) {
						return
					}
					key = d.keys.Append(key[:0], number)
					if err := s.do(ctx, &protocol.Request{Op: op, Key: key, Number: number, Value: d.values.Next()}); err != nil {
						cancel(fmt.Errorf("write %s: %w", key, err))
					}
				}
			})
		}
		writers.Wait()
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	return nil
}

// refusedWrites is how long preload retries a key that the target refuses. A proxy returns errors while its backend is
// slow or restarting. A refused setup statement is not retried, because it stays wrong.
const refusedWrites = 30 * time.Second

// preparer makes the requests of the preparations over one connection. If the target cannot be reached yet, it retries
// until the patience ends. If the target refuses a request, it retries until refused ends.
type preparer struct {
	engine  *engine
	spoken  protocol.Protocol
	conn    protocol.Conn
	until   time.Time
	refused time.Duration
}

func (s *preparer) do(ctx context.Context, r *protocol.Request) error {
	pause := 20 * time.Millisecond
	begun := time.Now()
	for {
		err := s.attempt(ctx, r)
		s.engine.stall.add(err)
		if err == nil || ctx.Err() != nil {
			return err
		}
		if protocol.Broken(err) {
			s.close()
		} else if protocol.KindOf(err) == protocol.KindServer && time.Since(begun) >= s.refused {
			return err
		}
		if time.Now().Add(pause).After(s.until) {
			return err
		}
		if err := stoppable.Sleep(ctx, pause); err != nil {
			return err
		}
		pause = min(2*pause, 500*time.Millisecond)
	}
}

func (s *preparer) attempt(ctx context.Context, r *protocol.Request) error {
	if s.conn == nil {
		conn, err := s.spoken.Open(ctx)
		if err != nil {
			return err
		}
		s.conn = conn
	}
	stop := context.AfterFunc(ctx, s.interrupt(s.conn))
	defer stop()
	r.Now = time.Now()
	var answer protocol.Answer
	return s.conn.Do(ctx, r, &answer)
}

// interrupt ends a request if the preparations are cancelled, because not every protocol checks its context while it
// waits.
func (s *preparer) interrupt(conn protocol.Conn) func() { return func() { _ = conn.Close() } }

func (s *preparer) close() {
	if s.conn != nil {
		_ = s.conn.Close()
		s.conn = nil
	}
}
