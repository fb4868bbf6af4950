package proxy_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestAHealthCheckIsCountedOnlyIfTheFaultNamesIt(t *testing.T) {
	const work, check = "200 the page /orders", "200 the page /health/"
	for _, c := range []struct {
		fault wire.RequestFault
		want  []string
	}{
		{wire.RequestFault{First: 1}, []string{check, "503 injected by ddsctl"}},
		{wire.RequestFault{Nth: 1, Operation: "GET /*"}, []string{check, "503 injected by ddsctl"}},
		{wire.RequestFault{First: 1, Operation: "GET /health/"}, []string{injected, work}},
		{wire.RequestFault{First: 1, Operation: "*health*"}, []string{injected, work}},
		{wire.RequestFault{}, []string{injected, injected}},
	} {
		s := newWeb(t, "http")
		c.fault.Action = wire.ActionError
		s.inject(t, c.fault)
		require.Equal(t, c.want, []string{s.ask("GET", "/health/", nil), s.ask("GET", "/orders", nil)}, "%+v", c.fault)
	}
}

func TestAnOperationThatCannotOccurIsRefused(t *testing.T) {
	page := newWeb(t, "http")
	_, cache, pool := newRedis(t)
	db := newDatabase(t, "COMMIT", []any{"commit"})
	for _, c := range []struct {
		link                 *link
		send                 func()
		impossible, possible []string
		advice               string
	}{
		{page.link, func() { page.ask("GET", "/", nil) },
			[]string{"search", "POST", "GET search", "GET http://web/search", "(unknown)"},
			[]string{"/search", "GET /search?q=a", "*Ship", "shop.Cart/Add"}, "a method and a path"},
		{cache, func() {
			conn := pool.Get()
			defer conn.Close()
			conn.Do("DBSIZE")
		}, []string{"POST /orders", "/orders"}, []string{"SET", "GET /page", "FT.*"}, "in Redis"},
		{db.link, func() { db.add() },
			[]string{"INSERT INTO orders", "INSRT", "GET /"},
			[]string{"insert", "UP*", "INSERT orders", "* orders", "SELECT (no table)"}, "the verb of a statement"},
	} {
		refusal := func(operation string, change ...func(*wire.Fault)) string {
			rule := c.link.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: operation}, change...)
			c.send()
			require.Positive(t, rule.Hits().Seen)
			return rule.Hits().Refused
		}
		for _, operation := range c.impossible {
			require.Contains(t, refusal(operation), c.advice, operation)
			require.Empty(t, refusal(operation, func(f *wire.Fault) { f.To = []string{"b", "c"} }),
				"another server may have %s", operation)
		}
		for _, operation := range c.possible {
			require.Empty(t, refusal(operation), operation)
		}
	}
}

// injected is the error on a connection that has had no response yet.
const injected = `503 {"error":"injected by ddsctl"}`
