package contender

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// own uses the resource until the lock is lost or ctx ends.
//
// Each round first uses the resource, and only then checks whether the lock still exists. Any amount of time can pass
// between a check and the next use: a process that is paused in between continues with a use, because the lock existed
// at its last check.
func (c *Contender) own(ctx context.Context, client *clientv3.Client, held lease, changes clientv3.WatchChan) {
	o := c.options
	o.Log.Info("acquired the lock", "token", held.token)
	c.count(func(f *Figures) {
		f.Holds, f.Token, f.Named = true, held.token, held.named
		f.Won++
	})
	r := newRenewer(o, held)
	defer r.close()
	tick := time.NewTicker(o.Every)
	defer tick.Stop()

	for {
		select {
		case <-ctx.Done():
			c.giveBack(context.WithoutCancel(ctx), client, held)
			return
		case <-tick.C:
		}

		if err := c.actAsOwner(ctx, r, held.token); err != nil {
			o.Log.Warn("does not own the lock any more", "token", held.token, "why", err.Error())
			c.count(func(f *Figures) {
				f.Holds = false
				f.Lost++
			})
			return
		}
		if c.yields(changes, held.token) {
			c.giveBack(ctx, client, held)
			return
		}
	}
}

// actAsOwner uses the resource once, and renews the lease if that is due.
// An error means that the contender is no longer the owner.
func (c *Contender) actAsOwner(
	ctx context.Context, r *renewer, token int64,
) error {
	age := time.Since(r.asked) // since it sent the last successful renewal
	if c.options.GiveUp > 0 && age > c.options.GiveUp {
		return fmt.Errorf("no renewal was answered for %s",
			age.Round(time.Millisecond))
	}

	if err := c.use(ctx, token); errors.Is(err, ErrFenced) {
		return err
	}

	return c.renew(ctx, r) // fails once etcd reports an expired lease
}

// renew runs a round of the renewer, and counts its renewals.
func (c *Contender) renew(ctx context.Context, r *renewer) error {
	err := r.round(ctx)
	c.count(func(f *Figures) { f.Renewals += r.taken() })
	return err
}

func (c *Contender) use(ctx context.Context, token int64) error {
	ctx, cancel := context.WithTimeout(ctx, useTimeout)
	defer cancel()
	err := c.options.Use(ctx, c.options.Name, token)
	c.count(func(f *Figures) {
		switch {
		case err == nil:
			f.Uses++
		case errors.Is(err, ErrFenced):
			f.Refused++
		default:
			f.Failed++
		}
	})
	return err
}

// yields reports whether another contender has been named as the next owner since the lock was acquired.
func (c *Contender) yields(changes clientv3.WatchChan, token int64) bool {
	for {
		select {
		case answer, open := <-changes:
			if !open {
				return false
			}
			for _, e := range answer.Events {
				if e.Type == clientv3.EventTypePut && e.Kv.ModRevision > token && string(e.Kv.Key) == c.options.Lock+"/next" && string(e.Kv.Value) != c.options.Name {
					return true
				}
			}
		default:
			return false
		}
	}
}

// giveBack releases the lock, but only if it is still the one that was acquired.
func (c *Contender) giveBack(ctx context.Context, client *clientv3.Client, held lease) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	owner := c.options.Lock + "/owner"
	_, err := client.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(owner), "=", held.token)).Then(clientv3.OpDelete(owner)).Commit()
	if err == nil {
		_, err = client.Revoke(ctx, held.id)
	}
	c.options.Log.Info("releases the lock", "token", held.token, "error", err)
	c.count(func(f *Figures) { f.Holds = false })
}

// renewer renews a lease in the background, so that the owner can use the resource even if etcd does not respond.
type renewer struct {
	options Options
	lease   clientv3.LeaseID
	asked   time.Time // when the last successful renewal was requested
	next    time.Time
	pending chan renewal // nil if no renewal is in progress
	stop    context.CancelFunc
	client  *clientv3.Client
	done    int
}

type renewal struct {
	asked time.Time
	err   error
}

func newRenewer(o Options, held lease) *renewer {
	return &renewer{options: o, lease: held.id, asked: held.asked, next: held.asked.Add(o.Renew), stop: func() {}}
}

// round handles the result of a renewal, and starts another one when it is due. An error means that the lock is lost.
func (r *renewer) round(ctx context.Context) error {
	if r.pending != nil {
		select {
		case done := <-r.pending:
			r.pending = nil
			switch {
			case errors.Is(done.err, rpctypes.ErrLeaseNotFound):
				return errors.New("etcd reports that the lease has expired")
			case done.err != nil:
				r.drop()
				r.next = time.Now()
			default:
				r.asked, r.next = done.asked, done.asked.Add(r.options.Renew)
				r.done++
			}
		default:
			return nil
		}
	}
	if time.Now().Before(r.next) {
		return nil
	}
	if r.client == nil {
		client, err := dial(r.options.Endpoints)
		if err != nil {
			return nil // tried again in the next round
		}
		r.client = client
	}
	ctx, cancel := context.WithTimeout(ctx, min(r.options.Renew, renewTimeout))
	answer, client, asked := make(chan renewal, 1), r.client, time.Now()
	r.pending, r.stop = answer, cancel
	go func() {
		_, err := client.KeepAliveOnce(ctx, r.lease)
		cancel()
		answer <- renewal{asked, err}
	}()
	return nil
}

// taken returns the number of successful renewals since the last call.
func (r *renewer) taken() int {
	n := r.done
	r.done = 0
	return n
}

func (r *renewer) drop() {
	if r.client != nil {
		_ = r.client.Close()
		r.client = nil
	}
}

// close waits for the renewal in progress.
func (r *renewer) close() {
	r.stop()
	if r.pending != nil {
		<-r.pending
	}
	r.drop()
}

// HTTP returns a function that uses a resource with POST BASE/use?owner=NAME&token=TOKEN. The status 412 means that the
// resource has seen a newer owner.
func HTTP(base string) func(ctx context.Context, owner string, token int64) error {
	client := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 1}}
	return func(ctx context.Context, owner string, token int64) error {
		query := url.Values{"owner": {owner}, "token": {strconv.FormatInt(token, 10)}}
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, strings.TrimSuffix(base, "/")+"/use?"+query.Encode(), http.NoBody)
		if err != nil {
			return err
		}
		response, err := client.Do(request)
		if err != nil {
			return err
		}
		_ = response.Body.Close()
		switch {
		case response.StatusCode == http.StatusPreconditionFailed:
			return ErrFenced
		case response.StatusCode >= http.StatusMultipleChoices:
			return errors.New(response.Status)
		}
		return nil
	}
}
