package protocol

import (
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// sqlOp is a compiled statement.
type sqlOp struct {
	ping      bool
	statement string // with the database's symbol for each parameter
	fills     []part // the placeholder of each parameter
	keyed     bool   // a query for a key: no rows means that the key was not found
}

// compileSQL converts the placeholders of a statement into parameters, so that they need no quotes. sign returns the
// database's symbol for the nth parameter, starting at 1.
func compileSQL(protocol workload.Protocol, op workload.Operation, names []string, sign func(nth int) string) (any, error) {
	switch op.Operation {
	case workload.Ping:
		return &sqlOp{ping: true}, nil
	case workload.Statement:
	default:
		return nil, unknownOperation(protocol, op)
	}
	compiled := &sqlOp{}
	var text strings.Builder
	for _, part := range newTemplate(op.Statement, names...) {
		if part.fill == 0 {
			text.Write(part.literal)
			continue
		}
		compiled.fills = append(compiled.fills, part)
		text.WriteString(sign(len(compiled.fills)))
	}
	compiled.statement = text.String()
	verb, _, _ := strings.Cut(strings.TrimSpace(compiled.statement), " ")
	compiled.keyed = strings.EqualFold(verb, "select") && len(compiled.fills) > 0
	return compiled, nil
}

// found converts a number of rows into whether the key was found.
func (op *sqlOp) found(rows int) Found {
	switch {
	case !op.keyed:
		return FoundUnknown
	case rows == 0:
		return FoundMiss
	}
	return FoundHit
}

// gate allows a connection to be closed while a request is running, even if its library does not support that.
type gate struct {
	mu           sync.Mutex
	busy, closed bool
}

// enter starts a request. It returns false if the connection is closed.
func (g *gate) enter() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.busy = !g.closed
	return g.busy
}

// leave ends a request, and closes the connection if close was called in the meantime.
func (g *gate) leave(end func() error) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.busy = false
	if g.closed {
		_ = end()
	}
}

// close closes the connection. If a request is running, it cuts the network connection, and leave closes the rest.
func (g *gate) close(end, cut func() error) error {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.closed {
		return nil
	}
	g.closed = true
	if g.busy {
		return cut()
	}
	return end()
}
