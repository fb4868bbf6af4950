package proxy_test

import (
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestADuplicateWaitsForTheWorkAtTheEndOfAStreamedResponse(t *testing.T) {
	inBothVersions(t, func(t *testing.T, protocol string) {
		t.Parallel()
		s := newCareful(t, protocol, 0)
		s.server.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			io.Copy(io.Discard, r.Body)
			fmt.Fprint(w, "working ")
			w.(http.Flusher).Flush()
			select {
			case <-time.After(1500 * time.Millisecond):
				fmt.Fprint(w, s.effects.Add(1))
			case <-r.Context().Done():
			}
		})
		rule := s.inject(t, wire.RequestFault{Action: wire.ActionDuplicate, First: 1})
		require.Equal(t, "working 2", s.post(t.Context()))
		require.Equal(t, 1, rule.Hits().Count)
	})
}

func TestARequestUsesUpOnlyTheFaultThatHitsIt(t *testing.T) {
	s := newCareful(t, "http", 0)
	lose := s.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, First: 1})
	fail := s.inject(t, wire.RequestFault{Action: wire.ActionError, First: 1, Body: "no"})
	exact := s.inject(t, wire.RequestFault{Action: wire.ActionError, Nth: 1})
	for _, want := range []string{"failed", "no", "2"} {
		require.Equal(t, want, s.post(t.Context()))
	}
	require.Equal(t, []int{1, 1}, []int{lose.Hits().Count, fail.Hits().Count})
	require.Equal(t, wire.Hits{Seen: 3, Refused: "another fault has hit the request"}, exact.Hits())
}

func TestAProbeThatAProxyPassesOnIsNoRequest(t *testing.T) {
	s := newWeb(t, "http")
	rule := s.inject(t, wire.RequestFault{Action: wire.ActionError, Nth: 1})
	probe, err := http.NewRequest(http.MethodGet, "http://"+s.address+"/", nil)
	require.NoError(t, err)
	probe.Header.Set("User-Agent", reqkind.OwnUserAgent)
	response, err := s.client.Do(probe)
	require.NoError(t, err)
	response.Body.Close()
	require.Equal(t, http.StatusOK, response.StatusCode)
	require.Regexp(t, "^503 .*injected by ddsctl", s.ask("GET", "/", nil))
	require.Equal(t, 1, rule.Hits().Seen)
}

// checkRedisEffect sends commands with a duplicate, and with a lost response. Exactly one of them adds one to n.
func checkRedisEffect(t *testing.T, fault wire.RequestFault, commands ...[]any) {
	for action, want := range map[string]string{wire.ActionDuplicate: "2", wire.ActionLoseResponse: "1"} {
		server, l, pool := newRedis(t)
		fault.Action = action
		rule := l.inject(t, fault)
		conn := pool.Get()
		for _, command := range commands {
			conn.Do(command[0].(string), command[1:]...)
		}
		require.Equal(t, action == wire.ActionLoseResponse, conn.Err() != nil, action)
		conn.Close()
		n, _ := server.Get("n")
		require.Equal(t, want, n, action)
		require.Equal(t, 1, rule.Hits().Count, action)
	}
}

func TestAHandshakeIsNoHit(t *testing.T) {
	checkRedisEffect(t, wire.RequestFault{First: 1},
		[]any{"CLIENT", "SETINFO", "LIB-NAME", "redis-py"}, []any{"SELECT", 0}, []any{"INCR", "n"})

	_, l, pool := newRedis(t)
	l.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT", First: 1})
	conn := pool.Get()
	defer conn.Close()
	_, err := conn.Do("SELECT", 0)
	require.ErrorContains(t, err, "injected", "unless the fault names it")
}

func TestAScriptThatIsNotLoadedIsNoHit(t *testing.T) {
	const script = "return redis.call('incr', KEYS[1])"
	call := []any{"EVALSHA", redis.NewScript(1, script).Hash(), 1, "n"}
	for _, fault := range []wire.RequestFault{{Operation: "EVALSHA", First: 1}, {Operation: "EVALSHA n", Nth: 1}} {
		checkRedisEffect(t, fault, call, []any{"SCRIPT", "LOAD", script}, call)
	}
}

func TestTheReplyQueuedIsLostOnlyIfExecFollowsAtOnce(t *testing.T) {
	server, l, pool := newRedis(t)
	rule := l.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "INCR", First: 1})
	conn := pool.Get()
	defer conn.Close()
	conn.Do("MULTI")
	conn.Do("INCR", "n")
	_, err := conn.Do("EXEC")
	require.NoError(t, err)
	require.Contains(t, rule.Hits().Refused, "INCR is only queued")

	conn.Send("MULTI")
	conn.Send("INCR", "n")
	_, err = conn.Do("EXEC")
	require.Error(t, err)
	require.Equal(t, 1, rule.Hits().Count)
	require.Eventually(t, func() bool { n, _ := server.Get("n"); return n == "2" }, time.Minute, time.Millisecond)
}

func TestAQueryWithSeveralStatementsGivesAReason(t *testing.T) {
	for _, operation := range []string{"INSERT", "INSERT t", "COMMIT"} {
		c := newDatabase(t, operation, []any{"begin; insert into t values (1); commit"})
		rule := c.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: operation, First: 1})
		require.NotEqual(t, "failed", c.add())
		require.Contains(t, rule.Hits().Refused, "one of several statements in a query")
		require.Contains(t, rule.Hits().Refused, "use --operation BEGIN")
	}
}

func TestAPollerDoesNotUseUpAFaultOnAnotherKey(t *testing.T) {
	keys := []string{"settings", "user:7:cart", "user:7", "page"}
	for operation, want := range map[string]string{
		"GET page": "page", "GET user:<id>": "user:7", "GET user:<id>:cart": "user:7:cart",
		"GET": "settings", "GET user:*": "user:7:cart", "GET user:7": "user:7",
	} {
		_, l, pool := newRedis(t)
		l.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: operation, Nth: 1})
		conn := pool.Get()
		for _, key := range keys {
			_, err := conn.Do("GET", key)
			require.Equal(t, key == want, err != nil, "%s with %s", operation, key)
		}
		conn.Close()
	}
}

func TestAPollerDoesNotUseUpAFaultOnAnotherTable(t *testing.T) {
	for operation, want := range map[string]int{"INSERT orders": 2, "insert jobs": 1, "INSERT": 1} {
		c := newDatabase(t, operation, []any{"insert into jobs values (1)"}, []any{"insert into orders values ($1)", 1})
		c.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: operation, Nth: 1})
		require.Equal(t, "failed", c.add())
		require.Equal(t, want, c.value(), operation)
	}
}
