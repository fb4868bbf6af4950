package protocol

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"

	"github.com/go-sql-driver/mysql"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// mysqlProtocol connects to MySQL, MariaDB and their proxies. It uses the driver without database/sql, whose pool would
// retry and so hide errors.
type mysqlProtocol struct {
	config    Config
	connector driver.Connector
}

// witnessKey is the context key through which Open receives the connection that the driver dials.
type witnessKey struct{}

func newMySQL(config Config) (Protocol, error) {
	p := &mysqlProtocol{config: config}
	target := config.Target
	settings := mysql.NewConfig()
	settings.Net, settings.Addr = "tcp", target.Address()
	settings.User, settings.Passwd = target.User, target.Password
	if settings.User == "" {
		settings.User = "root"
	}
	database, parameters, err := databaseURL(target.Path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", target.Redacted(), err)
	}
	secured, err := config.mysqlTLS(parameters)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", target.Redacted(), err)
	}
	settings.DBName, settings.TLS, settings.AllowFallbackToPlaintext = database, secured.config, secured.plain
	settings.Timeout, settings.ReadTimeout, settings.WriteTimeout = config.Timeout, config.Timeout, config.Timeout
	settings.Logger = &mysql.NopLogger{}
	settings.CheckConnLiveness = false
	settings.DialFunc = func(ctx context.Context, _, _ string) (net.Conn, error) {
		w, err := p.config.witnessed(ctx)
		if err != nil {
			return nil, err
		}
		if place, ok := ctx.Value(witnessKey{}).(**witness); ok {
			*place = w
		}
		return w, nil
	}
	connector, err := mysql.NewConnector(settings)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", target.Redacted(), err)
	}
	p.connector = connector
	return p, nil
}

// Compile prepares a statement. Its placeholders become parameters of a prepared statement.
func (p *mysqlProtocol) Compile(op workload.Operation) (any, error) {
	return compileSQL(workload.MySQL, op, p.config.Names, func(int) string { return "?" })
}

// Open connects and logs in.
func (p *mysqlProtocol) Open(ctx context.Context) (Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, p.config.Timeout)
	defer cancel()
	var w *witness
	conn, err := p.connector.Connect(context.WithValue(ctx, witnessKey{}, &w))
	if err != nil {
		return nil, mysqlFailure(ctx, err, w)
	}
	return &mysqlConn{config: p.config, conn: conn, witness: w, prepared: map[*sqlOp]driver.Stmt{}}, nil
}

type mysqlConn struct {
	config   Config
	conn     driver.Conn
	witness  *witness
	prepared map[*sqlOp]driver.Stmt
	args     []driver.NamedValue
	gate     gate
}

// Do runs a statement and reads all its rows.
func (c *mysqlConn) Do(ctx context.Context, r *Request, answer *Answer) error {
	if !c.gate.enter() {
		return net.ErrClosed
	}
	defer c.gate.leave(c.conn.Close)
	ctx, cancel := context.WithTimeout(ctx, c.config.Timeout)
	defer cancel()
	op := r.Op.(*sqlOp)
	if op.ping {
		return mysqlFailure(ctx, c.conn.(driver.Pinger).Ping(ctx), c.witness)
	}
	rows, err := c.run(ctx, op, r)
	if err != nil {
		return mysqlFailure(ctx, err, c.witness)
	}
	count, err := readRows(rows)
	if err != nil {
		return mysqlFailure(ctx, err, c.witness)
	}
	answer.Found = op.found(count)
	return nil
}

func (c *mysqlConn) run(ctx context.Context, op *sqlOp, r *Request) (driver.Rows, error) {
	if len(op.fills) == 0 {
		return c.conn.(driver.QueryerContext).QueryContext(ctx, op.statement, nil)
	}
	statement := c.prepared[op]
	if statement == nil {
		var err error
		if statement, err = c.conn.(driver.ConnPrepareContext).PrepareContext(ctx, op.statement); err != nil {
			return nil, err
		}
		c.prepared[op] = statement
	}
	c.args = c.args[:0]
	for i, fill := range op.fills {
		var value driver.Value
		switch fill.fill {
		case 'k':
			value = string(r.Key)
		case 'n':
			value = int64(r.Number)
		case 'v':
			value = r.Value
		case 'x':
			value = string(r.Named[fill.slot])
		}
		c.args = append(c.args, driver.NamedValue{Ordinal: i + 1, Value: value})
	}
	return statement.(driver.StmtQueryContext).QueryContext(ctx, c.args)
}

// readRows reads all result sets to the end.
func readRows(rows driver.Rows) (count int, err error) {
	values := make([]driver.Value, len(rows.Columns()))
	for {
		err = rows.Next(values)
		switch {
		case err == nil:
			count++
		case errors.Is(err, io.EOF):
			more, ok := rows.(driver.RowsNextResultSet)
			if !ok || !more.HasNextResultSet() {
				return count, rows.Close()
			}
			if err = more.NextResultSet(); err != nil {
				_ = rows.Close()
				return count, err
			}
			values = make([]driver.Value, len(rows.Columns()))
		default:
			_ = rows.Close()
			return count, err
		}
	}
}

// mysqlFailure classifies an error of the driver.
func mysqlFailure(ctx context.Context, err error, w *witness) error {
	if err == nil {
		return nil
	}
	if answered, ok := errors.AsType[*mysql.MySQLError](err); ok {
		const shutdown = 1053
		return &Failure{Kind: KindServer, Text: answered.Error(), broken: answered.Number == shutdown}
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if w != nil && w.seen() != nil {
		return fmt.Errorf("%w: %w", err, w.seen())
	}
	for _, wrong := range []error{mysql.ErrMalformPkt, mysql.ErrPktSync, mysql.ErrPktSyncMul, mysql.ErrPktTooLarge, mysql.ErrUnknownPlugin,
		mysql.ErrOldProtocol, mysql.ErrOldPassword, mysql.ErrCleartextPassword, mysql.ErrNoTLS} {
		if errors.Is(err, wrong) {
			return garbled("%v", err)
		}
	}
	if errors.Is(err, mysql.ErrInvalidConn) || errors.Is(err, driver.ErrBadConn) {
		return &Failure{Kind: KindEOF, Text: err.Error(), broken: true}
	}
	return err
}

// Close closes the connection.
func (c *mysqlConn) Close() error { return c.gate.close(c.conn.Close, c.witness.Close) }

// RemoteAddr returns the address of the peer.
func (c *mysqlConn) RemoteAddr() net.Addr { return c.witness.RemoteAddr() }
