package protocol

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// postgresProtocol connects to PostgreSQL and compatible servers. It uses the lowest layer of the driver, because a
// pool would retry and so hide errors.
type postgresProtocol struct {
	config   Config
	settings *pgconn.Config
}

func newPostgres(config Config) (Protocol, error) {
	// The driver needs a connection string, and takes missing values from PGUSER and similar variables. All values must
	// come from the target instead.
	settings, err := pgconn.ParseConfig("host=target sslmode=disable")
	if err != nil {
		return nil, fmt.Errorf("%s: %w", config.Target.Redacted(), err)
	}
	target := config.Target
	settings.Host, settings.Port = target.Host, uint16(target.Port)
	settings.User, settings.Password = target.User, target.Password
	if settings.User == "" {
		settings.User = "postgres"
	}
	database, parameters, err := databaseURL(target.Path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", target.Redacted(), err)
	}
	secured, err := config.postgresTLS(parameters)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", target.Redacted(), err)
	}
	settings.Database, settings.TLSConfig = database, secured.config
	if secured.plain {
		settings.Fallbacks = []*pgconn.FallbackConfig{{Host: settings.Host, Port: settings.Port}}
	}
	settings.ConnectTimeout = config.Timeout
	settings.RuntimeParams = map[string]string{"application_name": "ddsctl"}
	settings.LookupFunc = func(_ context.Context, host string) ([]string, error) { return []string{host}, nil } // the name is resolved when the connection is dialled
	return &postgresProtocol{config: config, settings: settings}, nil
}

// Compile prepares a statement. Its placeholders become parameters of a prepared statement.
func (p *postgresProtocol) Compile(op workload.Operation) (any, error) {
	return compileSQL(workload.Postgres, op, p.config.Names, func(nth int) string { return "$" + strconv.Itoa(nth) })
}

// errOnce refuses the second connection that the driver opens after a timeout to cancel the statement. Otherwise a
// server would get more connections the slower it is.
var errOnce = errors.New("statements are not cancelled")

// Open connects and logs in.
func (p *postgresProtocol) Open(ctx context.Context) (Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, p.config.Timeout)
	defer cancel()
	var w *witness
	var connected atomic.Bool
	settings := p.settings.Copy()
	settings.DialFunc = func(ctx context.Context, _, _ string) (net.Conn, error) {
		if w != nil && (len(settings.Fallbacks) == 0 || connected.Load()) {
			return nil, errOnce
		}
		var err error
		if w, err = p.config.witnessed(ctx); err != nil {
			return nil, err
		}
		return w, nil
	}
	conn, err := pgconn.ConnectConfig(ctx, settings)
	connected.Store(true)
	if err != nil {
		return nil, postgresFailure(ctx, err, w, true)
	}
	return &postgresConn{config: p.config, conn: conn, witness: w, prepared: map[*sqlOp]string{}}, nil
}

type postgresConn struct {
	config   Config
	conn     *pgconn.PgConn
	witness  *witness
	prepared map[*sqlOp]string // names of prepared statements
	args     [][]byte
	gate     gate
}

// Do runs a statement and reads all its rows.
func (c *postgresConn) Do(ctx context.Context, r *Request, answer *Answer) error {
	if !c.gate.enter() {
		return net.ErrClosed
	}
	defer c.gate.leave(c.end)
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	op := r.Op.(*sqlOp)
	rows, err := c.run(ctx, op, r)
	if err != nil {
		return postgresFailure(ctx, err, c.witness, c.conn.IsClosed())
	}
	answer.Found = op.found(rows)
	return nil
}

func (c *postgresConn) run(ctx context.Context, op *sqlOp, r *Request) (rows int, err error) {
	switch {
	case op.ping:
		return 0, c.conn.Ping(ctx)
	case len(op.fills) == 0:
		results := c.conn.Exec(ctx, op.statement)
		for results.NextResult() {
			for results.ResultReader().NextRow() {
				rows++
			}
		}
		return rows, results.Close()
	}
	name, known := c.prepared[op]
	if !known {
		name = "ddsctl_" + strconv.Itoa(len(c.prepared))
		if _, err := c.conn.Prepare(ctx, name, op.statement, nil); err != nil {
			return 0, err
		}
		c.prepared[op] = name
	}
	c.args = c.args[:0]
	for _, fill := range op.fills { // as text, because the server knows the types
		switch fill.fill {
		case 'k':
			c.args = append(c.args, r.Key)
		case 'n':
			c.args = append(c.args, strconv.AppendUint(nil, r.Number, 10))
		case 'v':
			c.args = append(c.args, r.Value)
		case 'x':
			c.args = append(c.args, append([]byte{}, r.Named[fill.slot]...)) // nil would be NULL
		}
	}
	result := c.conn.ExecPrepared(ctx, name, c.args, nil, nil)
	for result.NextRow() {
		rows++
	}
	_, err = result.Close()
	return rows, err
}

// postgresFailure classifies an error of the driver. closed is whether the driver has closed the connection.
func postgresFailure(ctx context.Context, err error, w *witness, closed bool) error {
	if answered, ok := errors.AsType[*pgconn.PgError](err); ok {
		return &Failure{Kind: KindServer, Text: answered.Error(), broken: closed}
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if w != nil && w.seen() != nil {
		return fmt.Errorf("%w: %w", err, w.seen())
	}
	if w == nil || !closed { // the server was never reached, or the driver was used incorrectly
		return err
	}
	return garbled("%v", err)
}

// farewell is the timeout for telling the server that a connection ends.
const farewell = time.Second

// end closes the connection, and waits for the driver's own cleanup.
func (c *postgresConn) end() error {
	ctx, cancel := context.WithTimeout(context.Background(), farewell)
	defer cancel()
	err := c.conn.Close(ctx)
	_ = c.witness.Close()
	<-c.conn.CleanupDone()
	return err
}

// Close closes the connection.
func (c *postgresConn) Close() error { return c.gate.close(c.end, c.witness.Close) }

// RemoteAddr returns the address of the peer.
func (c *postgresConn) RemoteAddr() net.Addr { return c.witness.RemoteAddr() }
