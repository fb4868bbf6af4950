// Package contender hands a lock in etcd to one of its contenders. The contenders themselves are Python programs: see
// README.md.
package contender

import (
	"context"
	"errors"
	"fmt"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/ddsctl/ddsctl/lib/stoppable"
)

const (
	dialTimeout  = 2 * time.Second
	pollInterval = 20 * time.Millisecond
	nextTTL      = 20 // seconds for which the others wait for the named contender
)

// Take names a contender as the next owner of the lock, waits until it owns the lock, and returns its token.
func Take(ctx context.Context, endpoints []string, lock, name string) (token int64, err error) {
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, DialTimeout: dialTimeout, Logger: zap.NewNop()})
	if err != nil {
		return 0, fmt.Errorf("connect to etcd: %w", err)
	}
	defer func() { err = errors.Join(err, client.Close()) }()

	token, err = ownedBy(ctx, client, lock, name)
	if err != nil || token > 0 {
		return token, err
	}
	if err := nameNext(ctx, client, lock, name); err != nil {
		return 0, fmt.Errorf("name the next owner: %w", err)
	}

	for token == 0 && err == nil {
		if err = stoppable.Sleep(ctx, pollInterval); err == nil {
			token, err = ownedBy(ctx, client, lock, name)
		}
	}
	if err != nil {
		return 0, fmt.Errorf("%s did not acquire the lock: %w", name, err)
	}
	return token, nil
}

func nameNext(ctx context.Context, client *clientv3.Client, lock, name string) error {
	granted, err := client.Grant(ctx, nextTTL)
	if err != nil {
		return err
	}
	_, err = client.Put(ctx, lock+"/next", name, clientv3.WithLease(granted.ID))
	return err
}

// ownedBy returns the token of the lock if name owns it and no handover is pending, and 0 otherwise. An owner that
// is killed while it is still named as the next one would keep the others waiting.
func ownedBy(ctx context.Context, client *clientv3.Client, lock, name string) (int64, error) {
	owner := lock + "/owner"
	got, err := client.Txn(ctx).If(
		clientv3.Compare(clientv3.Value(owner), "=", name),
		clientv3.Compare(clientv3.CreateRevision(lock+"/next"), "=", 0),
	).Then(clientv3.OpGet(owner)).Commit()
	if err != nil {
		return 0, fmt.Errorf("read the lock: %w", err)
	}

	if !got.Succeeded {
		return 0, nil
	}
	return got.Responses[0].GetResponseRange().Kvs[0].CreateRevision, nil
}
