package proxy_test

import (
	"strconv"
	"testing"

	"github.com/alicebob/miniredis/v2"
	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func newRedis(t *testing.T) (*miniredis.Miniredis, *link, *redis.Pool) {
	t.Helper()
	server := miniredis.RunT(t)
	l := newLink(t, "redis", server.Addr())
	pool := &redis.Pool{MaxIdle: 8, Dial: func() (redis.Conn, error) { return redis.Dial("tcp", l.address) }}
	t.Cleanup(func() { pool.Close() })
	return server, l, pool
}

func TestEveryActionInRedis(t *testing.T) {
	checkAllActions(t, func(t *testing.T) counter {
		server, l, pool := newRedis(t)
		add := func() string {
			conn := pool.Get()
			defer conn.Close()
			value, err := redis.Int(conn.Do("incr", "n"))
			if err != nil {
				return "failed"
			}
			return strconv.Itoa(value)
		}
		value := func() int {
			n, _ := server.Incr("n", 0)
			return n
		}
		return counter{l, "INCR", add, value}
	})
}

func TestEachReplyOfAPipelineStaysInItsPlace(t *testing.T) {
	_, l, pool := newRedis(t)
	l.inject(t, wire.RequestFault{
		Action: wire.ActionError, Operation: "INCR", Nth: 2, Status: "LOADING", Body: "a\r\nb",
	})
	l.inject(t, wire.RequestFault{Action: wire.ActionDuplicate, Operation: "INCR", Nth: 3})
	conn := pool.Get()
	defer conn.Close()
	large := make([]byte, 100_000)
	conn.Send("RPUSH", "list", large, "x")
	for range 4 {
		conn.Send("INCR", "n")
	}
	conn.Send("LRANGE", "list", 0, -1)
	replies, err := redis.Values(conn.Do(""))
	require.NoError(t, err)
	want := []any{int64(2), int64(1), redis.Error("LOADING a b"), int64(3), int64(4), []any{large, []byte("x")}}
	require.Equal(t, want, replies)
}

func TestATransactionFailsAsAWhole(t *testing.T) {
	server, l, pool := newRedis(t)
	inside := l.inject(t, wire.RequestFault{Action: wire.ActionDuplicate, Operation: "INCR"})
	l.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: "EXEC", First: 1})
	conn := pool.Get()
	defer conn.Close()
	transact := func() (any, error) {
		conn.Send("MULTI")
		conn.Send("INCR", "n")
		return conn.Do("EXEC")
	}
	_, err := transact()
	require.ErrorContains(t, err, "ERR injected")
	require.False(t, server.Exists("n"))
	replies, err := transact()
	require.NoError(t, err)
	require.Equal(t, []any{int64(1)}, replies)
	require.Contains(t, inside.Hits().Refused, "transaction")
}

func TestASubscriberGetsItsMessages(t *testing.T) {
	server, l, pool := newRedis(t)
	l.inject(t, wire.RequestFault{Action: wire.ActionError})
	subscriber := redis.PubSubConn{Conn: pool.Get()}
	defer subscriber.Close()
	require.NoError(t, subscriber.Subscribe("news"))
	require.IsType(t, redis.Subscription{}, subscriber.Receive())
	server.Publish("news", "hello")
	require.Equal(t, redis.Message{Channel: "news", Data: []byte("hello")}, subscriber.Receive())
}
