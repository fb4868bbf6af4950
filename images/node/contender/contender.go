// Package contender is one of several processes that compete for a resource that only one of them may own. It acquires
// a lock in etcd that expires unless it is renewed, and uses the resource repeatedly while it owns the lock.
//
//	c := contender.New(contender.Options{Name: "contender-1", Lock: "locks/vault", TTL: 3 * time.Second, Use: contender.HTTP("http://vault:8080")})
//	err := c.Run(ctx)
//
// The lock is the key LOCK/owner. It is created only if it does not exist, and it belongs to a lease. The revision at
// which it was created is the owner's fencing token. README.md describes the interface.
package contender

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// Options configures a Contender.
type Options struct {
	// Name identifies the contender.
	Name string
	// Endpoints are etcd's addresses.
	Endpoints []string
	// Lock is the prefix of the lock's keys.
	Lock string
	// TTL is how long the lock is kept without renewal, in whole seconds. etcd increases values that are too short.
	TTL time.Duration
	// Renew is the renewal interval; 0 means a third of TTL.
	Renew time.Duration
	// GiveUp is how long the owner believes that it owns the lock without a successful renewal. 0 means until it learns
	// otherwise.
	GiveUp time.Duration
	// Every is how often the owner uses the resource; 0 means every 100 ms.
	Every time.Duration
	// Use uses the resource with the owner's token. It returns ErrFenced if the resource has seen a newer token.
	Use func(ctx context.Context, owner string, token int64) error
	Log *slog.Logger // nil discards the log
}

// ErrFenced means that a resource rejected an owner because it has already seen a newer one.
var ErrFenced = errors.New("the resource has seen a newer owner")

// Figures are the statistics of a contender.
type Figures struct {
	Name  string `json:"name"`
	Holds bool   `json:"holds"` // whether it believes that it owns the lock
	// Named reports whether it got the current lock, or the last one, because it was named as the next owner.
	Named bool `json:"named"`
	// Token is the fencing token of the current lock, or of the last one.
	Token    int64 `json:"token"`
	Won      int   `json:"won"`  // locks acquired
	Lost     int   `json:"lost"` // locks lost, not counting those that it released
	Uses     int   `json:"uses"`
	Refused  int   `json:"refused"` // uses rejected by the resource
	Failed   int   `json:"failed"`  // uses that failed for another reason
	Renewals int   `json:"renewals"`
}

// Contender competes for the lock. Call Run only once.
type Contender struct {
	options Options

	mu      sync.Mutex
	figures Figures
}

// Time limits of single steps.
const (
	defaultEvery   = 100 * time.Millisecond
	requestTimeout = 2 * time.Second // one request to etcd
	useTimeout     = time.Second     // one use of the resource
	renewTimeout   = time.Second     // one renewal; after that it is retried on a new connection
	retryInterval  = 300 * time.Millisecond
	handOver       = 20 * time.Second // how long the others wait for the named next owner
)

// New returns a Contender.
func New(options Options) *Contender {
	if options.Renew <= 0 {
		options.Renew = options.TTL / 3
	}
	if options.Every <= 0 {
		options.Every = defaultEvery
	}
	if options.Log == nil {
		options.Log = slog.New(slog.DiscardHandler)
	}
	return &Contender{options: options, figures: Figures{Name: options.Name}}
}

// Figures returns the current statistics.
func (c *Contender) Figures() Figures {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.figures
}

func (c *Contender) count(f func(*Figures)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f(&c.figures)
}

// Run competes for the lock until ctx ends, and then releases it.
func (c *Contender) Run(ctx context.Context) error {
	for ctx.Err() == nil {
		// Each attempt uses its own connection: an interrupted connection is slow to notice that the network works
		// again.
		err := c.life(ctx)
		if err != nil && ctx.Err() == nil {
			c.options.Log.Warn("competes again", "error", err)
			_ = stoppable.Sleep(ctx, retryInterval)
		}
	}
	return nil
}

// life uses one connection to etcd: it waits for the lock, and owns it once.
func (c *Contender) life(ctx context.Context) error {
	client, err := dial(c.options.Endpoints)
	if err != nil {
		return err
	}
	defer func() { _ = client.Close() }()
	// The watch reports every change of the lock's keys. In addition, the lock is checked at least once per TTL.
	watching, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := client.Watch(watching, c.options.Lock+"/", clientv3.WithPrefix())
	for {
		held, err := c.acquire(ctx, client)
		if err != nil {
			return err
		}
		if held != nil {
			c.own(ctx, client, *held, changes)
			return nil
		}
		look := time.NewTimer(c.options.TTL)
		select {
		case <-ctx.Done():
			look.Stop()
			return nil
		case _, open := <-changes:
			if !open {
				look.Stop()
				return errors.New("the watch of the lock has ended")
			}
		case <-look.C:
		}
		look.Stop()
	}
}

// lease is a lock that the contender owns.
type lease struct {
	id    clientv3.LeaseID
	token int64
	asked time.Time // when it was requested; its time starts no earlier than that
	named bool
}

// acquire takes the lock if it is free and no other contender is named as the next owner. Otherwise it returns nil.
func (c *Contender) acquire(ctx context.Context, client *clientv3.Client) (*lease, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	owner, next := c.options.Lock+"/owner", c.options.Lock+"/next"
	look, err := client.Txn(ctx).Then(clientv3.OpGet(owner), clientv3.OpGet(next)).Commit()
	if err != nil {
		return nil, fmt.Errorf("read the lock: %w", err)
	}
	taken, named := look.Responses[0].GetResponseRange().Kvs, look.Responses[1].GetResponseRange().Kvs
	if len(taken) > 0 || len(named) > 0 && string(named[0].Value) != c.options.Name {
		return nil, nil // another contender holds it
	}

	asked := time.Now()
	granted, err := client.Grant(ctx, int64(c.options.TTL.Seconds()))
	if err != nil {
		return nil, fmt.Errorf("request a lease: %w", err)
	}

	txn := inTurn{Txn: client.Txn(ctx), next: next}
	if len(named) > 0 {
		txn.revision = named[0].ModRevision
	}
	token, err := tryLock(txn, owner, c.options.Name, granted.ID)
	if err != nil {
		return nil, fmt.Errorf("acquire the lock: %w", err)
	}
	if token == 0 {
		_, err := client.Revoke(ctx, granted.ID)
		return nil, err
	}
	return &lease{id: granted.ID, token: token, asked: asked, named: len(named) > 0}, nil
}

// tryLock creates a key unless it exists, and attaches it to a lease.
// It returns the revision of that write, or 0 if it lost the race.
func tryLock(
	txn clientv3.Txn, key, name string, lease clientv3.LeaseID,
) (token int64, err error) {
	free := clientv3.Compare(clientv3.CreateRevision(key), "=", 0)
	take := clientv3.OpPut(key, name, clientv3.WithLease(lease))

	result, err := txn.If(free).Then(take).Commit()
	if err != nil || !result.Succeeded {
		return 0, err
	}
	return result.Header.Revision, nil
}

// inTurn is a transaction that also requires the key of the next owner to be unchanged, and deletes it. Both belong in
// the lock's transaction: a moment later, the key could already name another contender.
type inTurn struct {
	clientv3.Txn
	next     string
	revision int64 // of next, or 0 if it did not exist
}

func (t inTurn) If(conditions ...clientv3.Cmp) clientv3.Txn {
	t.Txn = t.Txn.If(append(conditions, clientv3.Compare(clientv3.ModRevision(t.next), "=", t.revision))...)
	return t
}

func (t inTurn) Then(operations ...clientv3.Op) clientv3.Txn {
	t.Txn = t.Txn.Then(append(operations, clientv3.OpDelete(t.next))...)
	return t
}

// Take names a contender as the next owner of the lock, waits until it owns the lock, and returns its token.
func Take(ctx context.Context, endpoints []string, lock, name string) (token int64, err error) {
	client, err := dial(endpoints)
	if err != nil {
		return 0, err
	}
	defer func() { err = errors.Join(err, client.Close()) }()
	watching, cancel := context.WithCancel(ctx)
	defer cancel()
	changes := client.Watch(watching, lock+"/", clientv3.WithPrefix())
	if token, err = ownedBy(ctx, client, lock, name); err != nil || token > 0 {
		return token, err
	}
	granted, err := client.Grant(ctx, int64(handOver.Seconds()))
	if err != nil {
		return 0, fmt.Errorf("name the next owner: %w", err)
	}
	if _, err = client.Put(ctx, lock+"/next", name, clientv3.WithLease(granted.ID)); err != nil {
		return 0, fmt.Errorf("name the next owner: %w", err)
	}
	look := time.NewTicker(retryInterval)
	defer look.Stop()
	for {
		select {
		case <-changes:
		case <-look.C:
		case <-ctx.Done():
			return 0, fmt.Errorf("%s did not acquire the lock: %w", name, context.Cause(ctx))
		}
		if token, err = ownedBy(ctx, client, lock, name); err != nil || token > 0 {
			return token, err
		}
	}
}

// ownedBy returns the token of the lock if name owns it, and 0 otherwise.
func ownedBy(ctx context.Context, client *clientv3.Client, lock, name string) (int64, error) {
	got, err := client.Get(ctx, lock+"/owner")
	if err != nil {
		return 0, fmt.Errorf("read the lock: %w", err)
	}
	if len(got.Kvs) == 0 || string(got.Kvs[0].Value) != name {
		return 0, nil
	}
	return got.Kvs[0].CreateRevision, nil
}

func dial(endpoints []string) (*clientv3.Client, error) {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: requestTimeout, Logger: zap.NewNop()})
	if err != nil {
		return nil, fmt.Errorf("connect to etcd: %w", err)
	}
	return client, nil
}
