// Package clients runs concurrent clients against a system and records their operations and results, for
// scenarios/history to check.
//
//	recorder := history.NewRecorder(file, nil)
//	spec := drive.Spec{Model: history.Register, Targets: []string{"etcd://etcd-1:2379", "etcd://etcd-2:2379"}}
//	err := clients.Run(ctx, spec, recorder)
//
// The clients are distributed over the targets. Each uses one target and has one operation in progress at a time.
// Clients never retry automatically, because a retry would hide exactly the problems that a history should reveal.
package clients

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
)

// errEmpty means that a queue was empty or that another client holds a lock. The operation certainly did not happen.
var errEmpty = fmt.Errorf("%w: nothing there", history.ErrRefused)

// store is a connection of one client to one target. Its methods return history.ErrRefused if the operation certainly
// did not happen.
type store interface {
	read(ctx context.Context, key string) (*string, error)
	write(ctx context.Context, key, value string) error
	cas(ctx context.Context, key string, expected *string, value string) error
	// acquire tries to take a lock without waiting, and returns its token. It returns errEmpty if another client holds
	// the lock.
	acquire(ctx context.Context, key string, ttl time.Duration) (token int64, err error)
	release(ctx context.Context, key string) error
	enqueue(ctx context.Context, key, value string) error
	dequeue(ctx context.Context, key string) (string, error)
	add(ctx context.Context, key string, delta int64) error
	sum(ctx context.Context, key string) (int64, error)
	insert(ctx context.Context, key, item string) error
	items(ctx context.Context, key string) ([]string, error)
	close()
}

func open(target workload.Target, client int, spec drive.Spec) (store, error) {
	switch target.Protocol {
	case workload.Redis:
		s := openRedis(target, client, spec.Timeout.Std())
		s.unguarded = spec.Unguarded
		return s, nil
	case workload.Etcd:
		s, err := openEtcd(target, client, spec.Timeout.Std())
		if err == nil {
			s.unguarded, s.serializable = spec.Unguarded, spec.Serializable
		}
		return s, err
	case workload.HTTP:
		return openHTTP(target), nil
	default:
		return nil, fmt.Errorf("cannot record a history over %s", target.Protocol)
	}
}

// quiet is how long the final reads of counters, sets and queues are retried, because a system needs time to recover
// after faults.
const quiet = 10 * time.Second

// Run records until the Spec's duration has passed or ctx ends. Then it reads the counters and sets and empties the
// queues, to find lost items. It returns an error only if it could not record a history.
func Run(ctx context.Context, spec drive.Spec, recorder *history.Recorder) error {
	if err := spec.Validate(); err != nil {
		return err
	}
	spec = spec.WithDefaults()
	stores := make([]store, spec.Clients)
	for i := range stores {
		target, err := workload.ParseTarget(spec.Targets[i%len(spec.Targets)])
		if err != nil {
			return err
		}
		if stores[i], err = open(target, i, spec); err != nil {
			return fmt.Errorf("history: connect to %s: %w", target.Redacted(), err)
		}
		defer stores[i].close()
	}
	working, stop := context.WithCancel(ctx)
	defer stop()
	if spec.Duration > 0 {
		var cancel context.CancelFunc
		working, cancel = context.WithTimeout(working, spec.Duration.Std())
		defer cancel()
	}
	var clients sync.WaitGroup
	for i, s := range stores {
		c := &client{spec: spec, number: i, node: spec.Targets[i%len(spec.Targets)], store: s, recorder: recorder,
			draw: rand.New(rand.NewPCG(spec.Seed, uint64(i)))}
		clients.Go(func() { c.run(working) })
	}
	clients.Wait()
	last := &client{spec: spec, number: spec.Clients, node: spec.Targets[0], store: stores[0], recorder: recorder}
	last.drain(context.WithoutCancel(ctx))
	return recorder.Err()
}

// client is one client of the system.
type client struct {
	spec     drive.Spec
	number   int
	node     string
	store    store
	recorder *history.Recorder
	draw     *rand.Rand
	serial   int
}

func (c *client) run(ctx context.Context) {
	pause := time.Duration(float64(c.spec.Clients) / c.spec.Rate * float64(time.Second))
	tick := time.NewTicker(max(pause, 100*time.Microsecond))
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			c.one(ctx, c.spec.Prefix+strconv.Itoa(c.draw.IntN(c.spec.Keys)))
		}
	}
}

// unique returns a value that no other operation writes, so that a read identifies its writer.
func (c *client) unique() string {
	c.serial++
	return fmt.Sprintf("%d.%d", c.number, c.serial)
}

// do records one operation. An operation in progress is not cancelled when the recording ends, but continues until its
// timeout.
func (c *client) do(ctx context.Context, asked history.Operation, f func(context.Context, *history.Operation) error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), c.spec.Timeout.Std())
	defer cancel()
	end := c.recorder.Invoke(c.number, c.node, asked)
	var got history.Operation
	err := f(ctx, &got)
	end(history.OutcomeOf(err), got, err)
	return err
}

func (c *client) one(ctx context.Context, key string) {
	switch c.spec.Model {
	case history.Register:
		c.register(ctx, key)
	case history.Lock:
		c.lock(ctx, key)
	case history.Queue:
		if c.draw.IntN(2) == 0 {
			v := c.unique()
			_ = c.do(ctx, history.Operation{Function: history.Enqueue, Key: key, Value: &v}, func(ctx context.Context, _ *history.Operation) error {
				return c.store.enqueue(ctx, key, v)
			})
			return
		}
		_ = c.dequeue(ctx, key)
	case history.Counter:
		if c.draw.IntN(5) == 0 {
			_ = c.sum(ctx, key)
			return
		}
		add := history.Operation{Function: history.Add, Key: key, Value: new("1")}
		_ = c.do(ctx, add, func(ctx context.Context, _ *history.Operation) error {
			return c.store.add(ctx, key, 1)
		})
	case history.Set:
		v := c.unique()
		_ = c.do(ctx, history.Operation{Function: history.Add, Key: key, Value: &v}, func(ctx context.Context, _ *history.Operation) error {
			return c.store.insert(ctx, key, v)
		})
	}
}

func (c *client) register(ctx context.Context, key string) {
	switch c.draw.IntN(5) {
	case 0, 1:
		v := c.unique()
		_ = c.do(ctx, history.Operation{Function: history.Write, Key: key, Value: &v}, func(ctx context.Context, _ *history.Operation) error {
			return c.store.write(ctx, key, v)
		})
	case 2:
		var expected *string
		err := c.do(ctx, history.Operation{Function: history.Read, Key: key}, func(ctx context.Context, got *history.Operation) (err error) {
			got.Value, err = c.store.read(ctx, key)
			expected = got.Value
			return err
		})
		if err != nil {
			return
		}
		v := c.unique()
		_ = c.do(ctx, history.Operation{Function: history.CAS, Key: key, Expected: expected, Value: &v}, func(ctx context.Context, _ *history.Operation) error {
			return c.store.cas(ctx, key, expected, v)
		})
	default:
		_ = c.do(ctx, history.Operation{Function: history.Read, Key: key}, func(ctx context.Context, got *history.Operation) (err error) {
			got.Value, err = c.store.read(ctx, key)
			return err
		})
	}
}

func (c *client) lock(ctx context.Context, key string) {
	err := c.do(ctx, history.Operation{Function: history.Acquire, Key: key}, func(ctx context.Context, got *history.Operation) (err error) {
		got.Token, err = c.store.acquire(ctx, key, c.spec.TTL.Std())
		return err
	})
	if err != nil {
		return
	}
	hold := time.NewTimer(c.spec.Hold.Std())
	defer hold.Stop()
	select {
	case <-hold.C:
	case <-ctx.Done():
	}
	_ = c.do(ctx, history.Operation{Function: history.Release, Key: key}, func(ctx context.Context, _ *history.Operation) error {
		return c.store.release(ctx, key)
	})
}

func (c *client) dequeue(ctx context.Context, key string) error {
	return c.do(ctx, history.Operation{Function: history.Dequeue, Key: key}, func(ctx context.Context, got *history.Operation) error {
		v, err := c.store.dequeue(ctx, key)
		if err == nil {
			got.Value = &v
		}
		return err
	})
}

func (c *client) sum(ctx context.Context, key string) error {
	return c.do(ctx, history.Operation{Function: history.Read, Key: key}, func(ctx context.Context, got *history.Operation) error {
		n, err := c.store.sum(ctx, key)
		if err == nil {
			got.Value = new(strconv.FormatInt(n, 10))
		}
		return err
	})
}

// drain reads the final contents.
func (c *client) drain(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, quiet)
	defer cancel()
	for i := range c.spec.Keys {
		key := c.spec.Prefix + strconv.Itoa(i)
		switch c.spec.Model {
		case history.Queue:
			c.insist(ctx, func() error {
				for {
					if err := c.dequeue(ctx, key); err != nil {
						if errors.Is(err, errEmpty) {
							return nil
						}
						return err
					}
				}
			})
		case history.Counter:
			c.insist(ctx, func() error { return c.sum(ctx, key) })
		case history.Set:
			c.insist(ctx, func() error {
				return c.do(ctx, history.Operation{Function: history.Read, Key: key}, func(ctx context.Context, got *history.Operation) (err error) {
					got.Items, err = c.store.items(ctx, key)
					return err
				})
			})
		}
	}
}

// insist retries until the operation succeeds or the quiet time has passed.
func (c *client) insist(ctx context.Context, f func() error) {
	again := time.NewTicker(200 * time.Millisecond)
	defer again.Stop()
	for f() != nil {
		select {
		case <-ctx.Done():
			return
		case <-again.C:
		}
	}
}

// refused marks an error as a certain refusal if it starts with one of these words.
func refused(err error, words ...string) error {
	for _, word := range words {
		if strings.HasPrefix(err.Error(), word) {
			return fmt.Errorf("%w: %w", history.ErrRefused, err)
		}
	}
	return err
}
