//go:build linux

package agent_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/go-sql-driver/mysql"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/realserver"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// caller is a client program in the node a.
type caller struct {
	io.WriteCloser // its input
	lines          chan string
}

func (c *town) startCaller(t *testing.T, name, port string, arguments ...string) caller {
	command := realserver.Command(t, name, c.Nodes["b"].Address.String()+port)
	command.Args = append(command.Args, arguments...)
	in, err := command.StdinPipe()
	require.NoError(t, err)
	out, err := command.StdoutPipe()
	require.NoError(t, err)
	c.Nodes["a"].Do(t, command.Start)
	lines := make(chan string, 100)
	go func() {
		defer close(lines)
		for scanner := bufio.NewScanner(out); scanner.Scan(); {
			lines <- scanner.Text()
		}
	}()
	return caller{in, lines}
}

func (c caller) next() string {
	select {
	case line := <-c.lines:
		return line
	case <-time.After(2 * time.Minute):
		return "it hangs"
	}
}

func (c caller) ask(statement string) string {
	fmt.Fprintln(c, statement)
	return c.next()
}

// startServerFor starts the server of a client of callers.js. It returns its port, and the operation of a charge.
func (c *town) startServerFor(t *testing.T, client string) (port, operation string) {
	switch client {
	case "pg":
		c.startPostgres(t)
		return postgresAt, "INSERT"
	case "ioredis":
		server := miniredis.NewMiniRedis()
		c.Nodes["b"].Do(t, func() error { return server.StartAddr(c.Nodes["b"].Address.String() + ":6379") })
		t.Cleanup(server.Close)
		return ":6379", "INCR"
	case "fetch":
		go http.Serve(c.listen(t, "b", false, 8080), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			w.Write(body)
		}))
		return ":8080", "POST /charge"
	}
	c.startMariaDB(t)
	return mysqlAt, "INSERT"
}

// TestRealServersAnswerWhatNoFaultSelects is the property test of package proxy with real clients. They check each
// response themselves, while faults hit other requests on the same connections.
func TestRealServersAnswerWhatNoFaultSelects(t *testing.T) {
	realserver.Need(t)
	for _, name := range []string{"mariadb", "mysql2", "mysql2-compressed", "pg", "ioredis", "fetch"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newTown(t, "a", "b")
			port, operation := c.startServerFor(t, name)
			load, random := c.startCaller(t, name, port, "load"), rand.New(rand.NewPCG(1, 1))
			actions := []string{wire.ActionError, wire.ActionHoldResponse, wire.ActionHoldRequest, wire.ActionPieces}
			for round := range 16 {
				id := c.inject(t, wire.Request, "a->b", func(f *wire.Fault) {
					f.Request = &wire.RequestFault{Action: actions[round%len(actions)], Operation: operation}
					if f.Request.Action != wire.ActionError {
						f.Delay = 5 * time.Millisecond
					}
				}).ID
				require.EventuallyWithT(t, func(check *assert.CollectT) {
					hits := c.state(t, id).Hits
					refused := name == "mysql2-compressed" && strings.Contains(hits.Refused, "the link is compressed")
					assert.True(check, hits.Count >= 3 || refused || len(load.lines) > 0, "round %d: %+v", round, hits)
				}, time.Minute, 50*time.Millisecond)
				c.heal(t, id)
				time.Sleep(time.Duration(random.IntN(1500)) * time.Millisecond) // some connections are handed back
			}
			load.Close()
			require.Regexp(t, `^\d{3,} echoes$`, load.next())
		})
	}
}

func TestRealServersOfMySQLAnswerAStatementThatWasUnderWayWhenTheFaultBegan(t *testing.T) {
	realserver.Need(t)
	c := newTown(t, "a", "b")
	direct := c.startMariaDB(t)
	for slow, want := range map[string]string{
		"INSERT INTO charges (amount) VALUES (get_lock('a', 100) + release_lock('a'))": "id 1",
		"SELECT 'the report', get_lock('a', 100) + release_lock('a')":                  "the report,2",
	} {
		client := c.startCaller(t, "mariadb", mysqlAt, "pipeline")
		require.Equal(t, "1", direct("SELECT get_lock('a', 0)", patience))
		fmt.Fprintln(client, slow)
		const waiting = "SELECT count(*) FROM information_schema.processlist WHERE state = 'User lock'"
		require.Eventually(t, func() bool { return direct(waiting, patience) == "1" }, time.Minute, 50*time.Millisecond)

		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT charges"})
		fmt.Fprintln(client, countRows)
		require.Eventually(t, func() bool { return c.state(t, id).Hits.Seen == 1 }, time.Minute, 50*time.Millisecond)
		time.Sleep(100 * time.Millisecond) // a proxy that does not wait for the slow statement acts now
		direct("DO release_lock('a')", patience)
		require.Equal(t, []string{want, "1213", "2"}, []string{client.next(), client.next(), client.ask("SELECT 2")})
		require.Equal(t, 1, c.heal(t, id).Hits.Count)
		client.Close()
	}
}

func TestRealServersOfMySQLAnswerACompressedConnectionThatWasOpenBeforeTheFault(t *testing.T) {
	realserver.Need(t)
	c := newTown(t, "a", "b")
	c.startMariaDB(t)
	client := c.startCaller(t, "mysql2-compressed", mysqlAt, "pipeline")
	require.Equal(t, "1", client.ask("SELECT 1"))
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT charges"})
	for range 5 {
		require.Equal(t, "0", client.ask(countRows))
		require.Equal(t, "500", client.ask("SELECT length('"+strings.Repeat("a", 500)+"')"))
	}
	require.Contains(t, c.heal(t, id).Hits.Refused, "the link is compressed")
}

func TestRealServersOfMySQLAnswerACompressedStatementWhoseHeaderPassedBeforeTheFault(t *testing.T) {
	realserver.Need(t)
	c := newTown(t, "a", "b")
	c.startMariaDB(t)
	var conn *splitting
	client := c.goMySQL(t, "a", func(config *mysql.Config) {
		config.Apply(mysql.EnableCompression(true))
		config.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
			inner, err := c.dialer("a")(ctx, network, address)
			conn = &splitting{Conn: inner}
			return conn, err
		}
	})
	require.Equal(t, "0", client(countRows, patience))
	var id string
	conn.between = func() {
		id = c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT charges"})
	}
	require.Equal(t, []string{"0", "0"}, client.run(countRows, countRows))
	hits := c.heal(t, id).Hits
	require.Equal(t, 1, hits.Seen)
	require.Contains(t, hits.Refused, "the link is compressed")
}

// splitting is a connection that calls a function once, after the header of the next compressed packet.
type splitting struct {
	net.Conn
	between func()
}

func (s *splitting) Write(data []byte) (int, error) {
	if s.between == nil {
		return s.Conn.Write(data)
	}
	const header = 7
	s.Conn.Write(data[:header])
	s.between()
	s.between = nil
	n, err := s.Conn.Write(data[header:])
	return header + n, err
}

func TestRealServersOfMySQLAreReadWithTheSettingThatTheFaultNames(t *testing.T) {
	realserver.Need(t)
	c := newTown(t, "a", "b")
	c.startMariaDB(t)
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT charges"})
	require.Equal(t, "ok", c.startCaller(t, "pymysql", mysqlAt).next())
	require.Regexp(t, "encrypted with TLS.*ssl_disabled=True", c.state(t, id).Hits.Refused)
	require.Equal(t, "1213 Deadlock found when trying to get lock; try restarting transaction (injected by ddsctl)",
		c.startCaller(t, "pymysql", mysqlAt, "ssl_disabled").next())
}
