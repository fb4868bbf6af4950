//go:build linux

package agent_test

import (
	"context"
	"crypto/x509"
	"database/sql"
	"encoding/pem"
	"errors"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/realserver"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const (
	// mysqlInsert returns the number of the charge. Its parameter is 7.
	mysqlInsert = "INSERT INTO charges (amount) VALUES (?) RETURNING id"
	sumAmounts  = "SELECT coalesce(sum(amount), 0) FROM charges"
	mysqlAt     = ":3306"
)

// writeCertificate writes the key and the certificate of package httptest into one file, and returns its name.
func writeCertificate(t *testing.T) string {
	server := httptest.NewTLSServer(nil)
	defer server.Close()
	key, err := x509.MarshalPKCS8PrivateKey(server.TLS.Certificates[0].PrivateKey)
	require.NoError(t, err)
	text := slices.Concat(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}),
		pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	name := filepath.Join(t.TempDir(), "server.pem")
	require.NoError(t, os.WriteFile(name, text, 0o600))
	return name
}

// startMariaDB starts a server in the node b, and returns a session that does not use the link from a. Like current
// versions by default, it offers TLS. It has its own temporary files, because a starting server deletes all of them.
func (c *town) startMariaDB(t *testing.T) session {
	t.Helper()
	folder, certificate := t.TempDir(), writeCertificate(t)
	server := exec.Command("/usr/sbin/mariadbd", "--no-defaults", "--user=root", "--datadir="+folder,
		"--socket="+filepath.Join(folder, "s"), "--skip-grant-tables", "--skip-name-resolve",
		"--tmpdir="+t.TempDir(), "--ssl-cert="+certificate, "--ssl-key="+certificate,
		"--innodb-log-file-size=8M", "--bind-address="+c.Nodes["b"].Address.String())
	realserver.SignalAtEnd(t, server, os.Kill)
	c.Nodes["b"].Do(t, server.Start)
	setUp := c.goMySQL(t, "b", func(config *mysql.Config) { config.DBName = "" })
	require.Eventually(t, func() bool { return setUp("CREATE DATABASE bank", patience) == "ok" },
		time.Minute, 50*time.Millisecond)
	direct := c.goMySQL(t, "b", func(*mysql.Config) {})
	require.Equal(t, "ok", direct("CREATE TABLE charges (id SERIAL, amount INT)", patience))
	return direct
}

// goMySQL returns a session that prepares the statements that have a parameter.
func (c *town) goMySQL(t *testing.T, node string, change func(*mysql.Config)) session {
	config := mysql.NewConfig()
	config.User, config.DBName, config.Logger = "root", "bank", &mysql.NopLogger{}
	config.Net, config.Addr, config.DialFunc = "tcp", c.Nodes["b"].Address.String()+mysqlAt, c.dialer(node)
	change(config)
	connector, err := mysql.NewConnector(config)
	require.NoError(t, err)
	db := sql.OpenDB(connector)
	db.SetMaxOpenConns(1)
	t.Cleanup(func() { db.Close() })
	return func(statement string, timeout time.Duration) string {
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		var value string
		amounts := slices.Repeat([]any{7}, strings.Count(statement, "?"))
		err := db.QueryRowContext(ctx, statement, amounts...).Scan(&value)
		refusal, refused := errors.AsType[*mysql.MySQLError](err)
		switch {
		case refused:
			return strconv.Itoa(int(refusal.Number))
		case errors.Is(err, sql.ErrNoRows):
			return "ok"
		case err != nil:
			return "failed"
		}
		return value
	}
}

// withEachMySQLClient runs a test with a new server for each client library.
func withEachMySQLClient(t *testing.T, test func(t *testing.T, c *town, client, direct session)) {
	realserver.Need(t)
	for _, name := range []string{"go", "mysqli", "mysqli with prepared statements"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newTown(t, "a", "b")
			direct, client := c.startMariaDB(t), c.goMySQL(t, "a", func(*mysql.Config) {})
			if name != "go" {
				client = c.program(t, name, mysqlAt)
			}
			test(t, c, client, direct)
		})
	}
}

func TestRealServersOfMySQLUnderEachAction(t *testing.T) {
	withEachMySQLClient(t, func(t *testing.T, c *town, client, direct session) {
		bank{
			town: c, operation: "INSERT charges", hold: 2 * time.Second,
			charge: func(timeout time.Duration) string { return client(mysqlInsert, timeout) },
			count:  func() string { return direct(countRows, patience) },
		}.checkActions(t)
	})
}

func TestRealServersOfMySQLEndATransactionAsTheErrorWould(t *testing.T) {
	withEachMySQLClient(t, func(t *testing.T, c *town, client, direct session) {
		c.watch(t)
		const inTransaction = "SELECT @@in_transaction"
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT", Nth: 2})
		require.Equal(t, []string{"ok", "1", "1213", "0", "0"},
			client.run("BEGIN", mysqlInsert, mysqlInsert, inTransaction, countRows), "a deadlock rolls back")
		require.Equal(t, 1, c.heal(t, id).Hits.Count)

		id = c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT", Nth: 2, Status: "1205"})
		require.Equal(t, []string{"ok", "2", "1205", "1", "ok"},
			client.run("BEGIN", mysqlInsert, mysqlInsert, inTransaction, "COMMIT"), "a lock's timeout does not")
		require.Equal(t, 1, c.heal(t, id).Hits.Count)

		id = c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "COMMIT", First: 1, Status: "1180"})
		require.Equal(t, []string{"ok", "3", "1180", "0"}, client.run("BEGIN", mysqlInsert, "COMMIT", inTransaction))
		require.Equal(t, 1, c.heal(t, id).Hits.Count)
		require.Equal(t, "1", direct(countRows, patience))
	})
}

func TestRealServersOfMySQLGetTheParametersAfterTheFirstExecutionHasFailed(t *testing.T) {
	withEachMySQLClient(t, func(t *testing.T, c *town, client, direct session) {
		c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INSERT charges", First: 2})
		require.Equal(t, []string{"1213", "1213", "1", "2"}, client.run(slices.Repeat([]string{mysqlInsert}, 4)...))
		require.Equal(t, "14", direct(sumAmounts, patience))
	})
}

func TestRealServersOfMySQLNameTheRequestThatWasHit(t *testing.T) {
	withEachMySQLClient(t, func(t *testing.T, c *town, client, _ session) {
		w := c.watch(t)
		large := client("SELECT repeat('a', 50000)", patience) // the connection is open before the fault
		require.Equal(t, 50000, strings.Count(large, "a"))
		c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT charges", Nth: 1})
		require.Equal(t, []string{"1", "1213", "0"}, client.run("SELECT 1", countRows, countRows))
		var got []string
		require.Eventually(t, func() bool {
			got = nil
			for _, e := range w.report().Exchanges {
				if e.From == "a" && e.Operation == "SELECT" {
					got = append(got, strings.TrimSpace(e.Name+" "+e.Status+" "+e.Fault))
				}
			}
			return len(got) >= 4
		}, patience, 20*time.Millisecond)
		require.Equal(t, []string{"SELECT (no table) ok", "SELECT charges 1213 error", "SELECT charges ok"}, got[1:])
	})
}

func TestRealServersOfMySQLPassLargeMessagesAndRefuseCompression(t *testing.T) {
	realserver.Need(t)
	c := newTown(t, "a", "b")
	direct := c.startMariaDB(t)
	require.Equal(t, "ok", direct("SET GLOBAL max_allowed_packet = 64000000", patience))
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "SELECT", Nth: 2})
	compressed := c.goMySQL(t, "a", func(config *mysql.Config) { config.Apply(mysql.EnableCompression(true)) })
	require.Equal(t, []string{"0", "0"}, compressed.run(countRows, countRows))
	require.Contains(t, c.state(t, id).Hits.Refused, "the link is compressed")

	text := strings.Repeat("a", 17<<20) // more than one packet
	results := c.goMySQL(t, "a", func(*mysql.Config) {}).run("SELECT '"+text+"'", "SELECT '"+text+"'", countRows)
	require.Len(t, results[0], len(text))
	require.Equal(t, []string{"1213", "0"}, results[1:])
}
