//go:build linux

package agent_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/realserver"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// session runs a statement. It returns its value or "ok", the SQLSTATE of its error, or "failed" if the connection
// breaks or the time is over. It then opens another connection.
type session func(statement string, timeout time.Duration) string

func (s session) run(statements ...string) (results []string) {
	for _, statement := range statements {
		results = append(results, s(statement, patience))
	}
	return results
}

const (
	insert     = "INSERT INTO charges DEFAULT VALUES RETURNING 1 + (SELECT count(*) FROM charges)"
	countRows  = "SELECT count(*) FROM charges"
	postgresAt = ":5432"
	nobody     = 65534 // a user: PostgreSQL refuses to run as root
)

// startPostgres starts a server in the node b, and returns a session that does not use the link from a.
func (c *town) startPostgres(t *testing.T) session {
	t.Helper()
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin")
	require.NotEmpty(t, found, "PostgreSQL is not installed")
	folder, err := os.MkdirTemp("", "postgres") //nolint:usetesting // the user cannot enter t.TempDir
	require.NoError(t, err)
	t.Cleanup(func() { os.RemoveAll(folder) })
	require.NoError(t, os.Chown(folder, nobody, -1))
	command := func(program string, arguments ...string) *exec.Cmd {
		command := exec.Command(filepath.Join(found[0], program), append(arguments, "-D", folder)...)
		command.Dir = folder
		command.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		return command
	}
	said, err := command("initdb", "--username=postgres", "--no-sync", "--no-locale").CombinedOutput()
	require.NoError(t, err, "%s", said)
	require.NoError(t, os.WriteFile(filepath.Join(folder, "pg_hba.conf"), []byte("host all all samenet trust\n"),
		0o600))
	server := command("postgres", "-h", c.Nodes["b"].Address.String(), "-k", folder, "-F")
	realserver.StopAtEnd(t, server)
	c.Nodes["b"].Do(t, server.Start)
	direct := c.pgx(t, "b")
	require.Eventually(t, func() bool { return direct("CREATE TABLE charges ()", patience) == "ok" },
		time.Minute, 50*time.Millisecond)
	return direct
}

func (c *town) pgx(t *testing.T, node string) session {
	config, err := pgx.ParseConfig("postgres://postgres@" + c.Nodes["b"].Address.String() + postgresAt)
	require.NoError(t, err)
	config.DialFunc = c.dialer(node)
	var conn *pgx.Conn
	return func(statement string, timeout time.Duration) string {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		var err error
		if conn == nil || conn.IsClosed() {
			if conn, err = pgx.ConnectConfig(ctx, config); err != nil {
				return "failed"
			}
		}
		var value any = "ok"
		if strings.Contains(statement, "SELECT") {
			err = conn.QueryRow(ctx, statement).Scan(&value)
		} else {
			_, err = conn.Exec(ctx, statement) // in the simple protocol
		}
		if refusal, ok := errors.AsType[*pgconn.PgError](err); ok && !conn.IsClosed() {
			return refusal.Code
		}
		if err != nil {
			return "failed"
		}
		return fmt.Sprint(value)
	}
}

// program returns the session of a client in the node a that reads its statements line by line.
func (c *town) program(t *testing.T, name, port string) session {
	command := realserver.Command(t, name, c.Nodes["b"].Address.String()+port)
	in, err := command.StdinPipe()
	require.NoError(t, err)
	t.Cleanup(func() { in.Close() })
	out, err := command.StdoutPipe()
	require.NoError(t, err)
	c.Nodes["a"].Do(t, command.Start)
	results := bufio.NewScanner(out)
	return func(statement string, timeout time.Duration) string {
		fmt.Fprintln(in, timeout.Seconds(), statement)
		results.Scan()
		return results.Text()
	}
}

// withEachClient runs a test with a new server for each client library.
func withEachClient(t *testing.T, test func(t *testing.T, c *town, client, direct session)) {
	realserver.Need(t)
	for _, name := range []string{"pgx", "asyncpg"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newTown(t, "a", "b")
			direct, client := c.startPostgres(t), c.pgx(t, "a")
			if name == "asyncpg" {
				client = c.program(t, name, postgresAt)
			}
			test(t, c, client, direct)
		})
	}
}

func TestRealServersOfPostgreSQLUnderEachAction(t *testing.T) {
	withEachClient(t, func(t *testing.T, c *town, client, direct session) {
		bank{
			town: c, operation: "INSERT charges", hold: 2 * time.Second,
			charge: func(timeout time.Duration) string { return client(insert, timeout) },
			count:  func() string { return direct(countRows, patience) },
		}.checkActions(t)
	})
}

func TestRealServersOfPostgreSQLAbortATransactionWithAnError(t *testing.T) {
	withEachClient(t, func(t *testing.T, c *town, client, direct session) {
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT", Nth: 2})
		require.Equal(t, []string{"ok", "1", "40P01", "25P02", "ok", "0"},
			client.run("BEGIN", insert, insert, countRows, "ROLLBACK", countRows))
		require.Equal(t, 1, c.heal(t, id).Hits.Count)

		id = c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "COMMIT", First: 1,
			Status: "40001"})
		require.Equal(t, []string{"ok", "1", "40001", "0"}, client.run("BEGIN", insert, "COMMIT", countRows),
			"a failed COMMIT has ended the transaction")
		require.Equal(t, []string{"ok", "1", "ok"}, client.run("BEGIN", insert, "COMMIT"))
		require.Equal(t, "1", direct(countRows, patience))
		require.Equal(t, 1, c.heal(t, id).Hits.Count)
	})
}

func TestRealServersOfPostgreSQLSeeNothingOfAHeldStatement(t *testing.T) {
	withEachClient(t, func(t *testing.T, c *town, client, direct session) {
		require.Equal(t, "ok", client("SET statement_timeout = '1s'", patience))
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionHoldRequest, Operation: "SELECT"})
		got := make(chan string, 1)
		go func() { got <- client(countRows, patience) }()
		c.awaitHeld(t, id)
		direct(insert, patience)
		time.Sleep(1500 * time.Millisecond)
		c.heal(t, id)
		require.Equal(t, "1", <-got, "neither the snapshot nor the timer began before the hold")

		// A session cannot be opened again without the caller's password.
		require.Equal(t, "ok", client("SET idle_session_timeout = '1s'", patience))
		id = c.inject(t, wire.Request, "a->b", func(f *wire.Fault) {
			f.Request, f.Delay = &wire.RequestFault{Action: wire.ActionHoldRequest, Operation: "INSERT"}, 3*time.Second
		}).ID
		require.NotEqual(t, "2", client(insert, patience))
		require.Eventually(t, func() bool { return c.state(t, id).Verified == wire.No }, patience, 50*time.Millisecond)
		require.Contains(t, c.state(t, id).Hits.Refused, "the held request was not delivered")
	})
}

func TestRealServersOfPostgreSQLWithStatementsThatWerePreparedUnseen(t *testing.T) {
	withEachClient(t, func(t *testing.T, c *town, client, direct session) {
		require.Equal(t, "1", client(insert, patience))
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "INSERT", Nth: 1})
		require.Equal(t, []string{"failed", "3"}, client.run(insert, insert))
		require.Equal(t, 1, c.heal(t, id).Hits.Count)
		c.awaitHealthyRules(t)

		id = c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT", Nth: 1})
		require.Equal(t, []string{"4", "5"}, client.run(insert, insert), "no other statement is broken instead")
		require.Contains(t, c.heal(t, id).Hits.Refused, "prepared before the fault began")
		require.Equal(t, "5", direct(countRows, patience))
	})
}
