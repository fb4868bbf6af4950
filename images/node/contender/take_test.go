package contender

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/ddsctl/ddsctl/images/node/etcd/etcdtest"
)

func TestTakeReturnsWhenTheHandoverIsComplete(t *testing.T) {
	endpoints := []string{etcdtest.Start(t)}
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints})
	require.NoError(t, err)
	defer func() { require.NoError(t, client.Close()) }()

	take := func(timeout time.Duration) (int64, error) {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		return Take(ctx, endpoints, "locks/test", "b")
	}

	_, err = take(3 * time.Second)
	require.ErrorContains(t, err, "b did not acquire the lock")
	next, err := client.Get(t.Context(), "locks/test/next")
	require.NoError(t, err)
	require.Equal(t, "b", string(next.Kvs[0].Value))

	taken, err := client.Put(t.Context(), "locks/test/owner", "b")
	require.NoError(t, err)
	_, err = take(time.Second)
	require.Error(t, err, "b is still named as the next owner")

	_, err = client.Delete(t.Context(), "locks/test/next")
	require.NoError(t, err)
	token, err := take(time.Minute)
	require.NoError(t, err)
	require.Equal(t, taken.Header.Revision, token)
}
