package proxy_test

import (
	"context"
	"fmt"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgproto3"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// database speaks PostgreSQL's protocol. Each INSERT or COMMIT adds one to a number, which is its count of rows.
type database struct{ commits atomic.Int64 }

func (d *database) execute(statement string) pgproto3.BackendMessage {
	if column, invalid := strings.CutPrefix(statement, "SELECT "); invalid {
		return &pgproto3.ErrorResponse{Severity: "ERROR", Code: "42703", Message: "no column " + column}
	}
	verb, _, _ := strings.Cut(strings.ToUpper(statement), " ")
	if verb == "INSERT" || verb == "COMMIT" {
		verb = fmt.Sprint(verb, " ", d.commits.Add(1))
	}
	return &pgproto3.CommandComplete{CommandTag: []byte(verb)}
}

// endsBatch reports whether PostgreSQL sends its buffered responses after a message. If they were sent earlier, the
// proxy could hold a response before its statement has run.
func endsBatch(message pgproto3.FrontendMessage) bool {
	switch message.(type) {
	case *pgproto3.Query, *pgproto3.Sync, *pgproto3.Flush:
		return true
	}
	return false
}

func (d *database) serve(conn net.Conn) {
	defer conn.Close()
	backend := pgproto3.NewBackend(conn, conn)
	if _, err := backend.ReceiveStartupMessage(); err != nil {
		return
	}
	ready, prepared := &pgproto3.ReadyForQuery{TxStatus: 'I'}, ""
	backend.Send(&pgproto3.AuthenticationOk{})
	backend.Send(ready)
	_ = backend.Flush() // if the client has left, Receive fails too
	for {
		message, err := backend.Receive()
		if err != nil {
			return
		}
		switch message := message.(type) {
		case *pgproto3.Query:
			backend.Send(d.execute(message.String))
			backend.Send(ready)
		case *pgproto3.Parse:
			prepared = message.Query
			backend.Send(&pgproto3.ParseComplete{})
		case *pgproto3.Describe:
			if message.ObjectType == 'S' {
				backend.Send(&pgproto3.ParameterDescription{ParameterOIDs: []uint32{23}})
			}
			backend.Send(&pgproto3.NoData{})
		case *pgproto3.Bind:
			backend.Send(&pgproto3.BindComplete{})
		case *pgproto3.Execute:
			backend.Send(d.execute(prepared))
		case *pgproto3.Sync:
			backend.Send(ready)
		}
		if endsBatch(message) && backend.Flush() != nil {
			return
		}
	}
}

// newDatabase returns a counter whose clients send statements, the last of which has the operation.
func newDatabase(t *testing.T, operation string, statements ...[]any) counter {
	t.Helper()
	d, listener := &database{}, listen(t)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go d.serve(conn)
		}
	}()
	l := newLink(t, "postgresql", listener.Addr().String())
	add := func() (rows string) {
		ctx := context.Background()
		conn, err := pgx.Connect(ctx, "postgres://lab@"+l.address+"/lab?sslmode=disable")
		if err != nil {
			return err.Error()
		}
		defer conn.Close(ctx)
		for _, statement := range statements {
			tag, err := conn.Exec(ctx, statement[0].(string), statement[1:]...)
			if err != nil {
				return "failed"
			}
			rows = strconv.FormatInt(tag.RowsAffected(), 10)
		}
		return rows
	}
	return counter{l, operation, add, func() int { return int(d.commits.Load()) }}
}

func TestTheResponseToACommit(t *testing.T) {
	checkSharedActions(t, func(t *testing.T) counter {
		return newDatabase(t, "COMMIT", []any{"begin"}, []any{"update a set b = $1", 1}, []any{"commit"})
	})
}

func TestTheResponseToAPreparedStatementThatCommitsItself(t *testing.T) {
	checkSharedActions(t, func(t *testing.T) counter {
		return newDatabase(t, "INSERT", []any{"insert into a values ($1)", 1})
	})
}

func TestAResponseIsLostAlthoughTheClientSendsFlushInsteadOfSync(t *testing.T) {
	c := newDatabase(t, "INSERT")
	rule := c.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, Operation: "INSERT"})
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
	defer cancel()
	conn, err := pgconn.Connect(ctx, "postgres://lab@"+c.address+"/lab?sslmode=disable")
	require.NoError(t, err)
	defer conn.Close(ctx)
	pipeline := conn.StartPipeline(ctx)
	pipeline.SendQueryParams("insert into a values (1)", nil, nil, nil, nil)
	pipeline.SendFlushRequest()
	require.NoError(t, pipeline.Flush())
	_, err = pipeline.GetResults()
	require.Error(t, err)
	require.NoError(t, ctx.Err(), "the call is broken, and does not hang")
	require.Equal(t, 1, c.value())
	require.Equal(t, 1, rule.Hits().Count)
}

func TestAnErrorOfPostgreSQLHasTheServersWords(t *testing.T) {
	c := newDatabase(t, "INSERT")
	c.inject(t, wire.RequestFault{Action: wire.ActionError})
	conn, err := pgx.Connect(t.Context(), "postgres://lab@"+c.address+"/lab?sslmode=disable")
	require.NoError(t, err)
	defer conn.Close(t.Context())
	_, err = conn.Exec(t.Context(), "insert into a values (1)")
	require.EqualError(t, err, "ERROR: deadlock detected (injected by ddsctl) (SQLSTATE 40P01)")
}

func TestPostgreSQLRefusesADuplicate(t *testing.T) {
	c := newDatabase(t, "COMMIT", []any{"commit"})
	rule := c.inject(t, wire.RequestFault{Action: wire.ActionDuplicate})
	require.Equal(t, "1", c.add())
	require.Contains(t, rule.Hits().Refused, "does not work with PostgreSQL")
}
