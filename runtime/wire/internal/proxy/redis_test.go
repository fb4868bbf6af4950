package proxy_test

import (
	"errors"
	"io"
	"net"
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
	named := l.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "subscribe"})
	subscriber := redis.PubSubConn{Conn: pool.Get()}
	defer subscriber.Close()
	require.NoError(t, subscriber.Subscribe("news"))
	require.IsType(t, redis.Subscription{}, subscriber.Receive())
	server.Publish("news", "hello")
	require.Equal(t, redis.Message{Channel: "news", Data: []byte("hello")}, subscriber.Receive())
	require.Contains(t, named.Hits().Refused, "SUBSCRIBE cannot be hit")
}

func TestOnlyAPollThatReturnsAJobLosesItsResponse(t *testing.T) {
	server, l, pool := newRedis(t)
	rule := l.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "BRPOP", Nth: 1})
	conn := pool.Get()
	defer conn.Close()
	job, err := conn.Do("BRPOP", "jobs", "0.01")
	require.NoError(t, err)
	require.Nil(t, job)
	require.Equal(t, wire.Hits{Seen: 1}, rule.Hits())
	server.Lpush("jobs", "a")
	_, err = conn.Do("BRPOP", "jobs", 1)
	require.Error(t, err)
	require.False(t, server.Exists("jobs"))
	require.Equal(t, wire.Hits{Seen: 2, Count: 1, Caller: "a"}, rule.Hits())
}

func TestABlockingCommandIsNotDuplicatedAndDoesNotUseUpFirst(t *testing.T) {
	server, l, pool := newRedis(t)
	rule := l.inject(t, wire.RequestFault{Action: wire.ActionDuplicate, First: 1})
	conn := pool.Get()
	defer conn.Close()
	server.Lpush("jobs", "a")
	job, err := redis.Strings(conn.Do("BRPOP", "jobs", 0))
	require.NoError(t, err)
	require.Equal(t, []string{"jobs", "a"}, job)
	require.Contains(t, rule.Hits().Refused, "BRPOP waits for data")
	n, err := redis.Int(conn.Do("INCR", "n"))
	require.NoError(t, err)
	require.Equal(t, 2, n)
}

func TestATransactionThatBeganBeforeTheProxyKeepsItsResults(t *testing.T) {
	server, listener := miniredis.RunT(t), listen(t)
	go func() { // it begins the transaction, and then stands in for the server
		near, err := listener.Accept()
		if err != nil {
			return
		}
		defer near.Close()
		far, err := net.Dial("tcp", server.Addr())
		if err != nil {
			return
		}
		defer far.Close()
		begun := redis.NewConn(far, 0, 0)
		begun.Send("MULTI")
		begun.Do("INCR", "n")
		go io.Copy(near, far)
		io.Copy(far, near)
	}()
	l := newLink(t, "redis", listener.Addr().String())
	l.joinOpenConnections()
	rule := l.inject(t, wire.RequestFault{Action: wire.ActionDuplicate, Operation: "INCRBY"})
	conn, err := redis.Dial("tcp", l.address)
	require.NoError(t, err)
	defer conn.Close()
	conn.Send("INCRBY", "n", 10)
	conn.Send("INCR", "n")
	results, err := redis.Ints(conn.Do("EXEC"))
	require.NoError(t, err)
	require.Equal(t, []int{1, 11, 12}, results)
	require.Contains(t, rule.Hits().Refused, "transaction")
}

func TestAnErrorOfRedisHasTheServersWords(t *testing.T) {
	_, l, pool := newRedis(t)
	l.inject(t, wire.RequestFault{Action: wire.ActionError, Status: "READONLY"})
	conn := pool.Get()
	defer conn.Close()
	_, err := conn.Do("INCR", "n")
	require.EqualError(t, err, "READONLY You can't write against a read only replica. (injected by ddsctl)")
}

func TestAnErrorGoesToItsOwnCommandOnAConnectionThatWasEnteredDuringASlowOne(t *testing.T) {
	listener := listen(t)
	go func() { // it has a BLPOP from before the proxy, and answers that when the next command arrives
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		commands, late := redis.NewConn(conn, 0, 0), "*2\r\n$4\r\njobs\r\n$1\r\na\r\n"
		for _, err := commands.Receive(); err == nil; _, err = commands.Receive() {
			io.WriteString(conn, late+"+PONG\r\n")
			late = ""
		}
	}()
	l := newLink(t, "redis", listener.Addr().String())
	l.joinOpenConnections()
	l.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: "GET"})
	conn, err := redis.Dial("tcp", l.address)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, errors.Join(conn.Send("GET", "key"), conn.Flush()))
	job, err := redis.Strings(conn.Receive())
	require.NoError(t, err)
	require.Equal(t, []string{"jobs", "a"}, job)
	_, err = conn.Receive()
	require.EqualError(t, err, "ERR injected by ddsctl")
}
