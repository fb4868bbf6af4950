package protocol

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// memcached implements memcached's text protocol (memcached's doc/protocol.txt), which proxies support too, and its
// binary protocol if the target's URL has ?protocol=binary.
type memcached struct {
	config   Config
	binary   bool
	answered atomic.Bool // the server has responded to a command
}

func newMemcached(config Config) (Protocol, error) {
	_, parameters, err := databaseURL(config.Target.Path)
	if err != nil {
		return nil, err
	}
	switch spoken := parameters.Get("protocol"); spoken {
	case "", "text", "binary":
		return &memcached{config: config, binary: spoken == "binary"}, nil
	default:
		return nil, fmt.Errorf("unknown protocol %q in the URL of memcached: use text or binary", spoken)
	}
}

// maxItem is larger than the largest item size that memcached accepts (-I, 1 GiB).
const maxItem = 1 << 30

type memcachedOp struct {
	kind workload.OperationKind
	code byte // in the binary protocol
}

// Compile prepares a command.
func (p *memcached) Compile(op workload.Operation) (any, error) {
	code, ok := binaryCommands[op.Operation]
	if !ok {
		return nil, unknownOperation(workload.Memcached, op)
	}
	return &memcachedOp{kind: op.Operation, code: code}, nil
}

// Open opens a connection, and logs in if the target has a user or a password.
func (p *memcached) Open(ctx context.Context) (Conn, error) {
	s, err := newStream(ctx, p.config)
	if err != nil {
		return nil, err
	}
	user, password := p.config.Target.User, p.config.Target.Password
	text, binary := &memcachedConn{stream: s, protocol: p}, &binaryConn{stream: s}
	if user+password != "" {
		err = greet(ctx, s.conn, func(r *Request) error {
			if p.binary {
				return binary.login(r, user, password)
			}
			r.Op, r.Key, r.Value = &memcachedOp{kind: workload.Write}, []byte("login"), []byte(user+" "+password)
			return text.Do(ctx, r, &Answer{})
		})
	}
	if err != nil {
		_ = s.Close()
		return nil, err
	}
	if p.binary {
		return binary, nil
	}
	return text, nil
}

type memcachedConn struct {
	*stream
	protocol *memcached
}

// Do sends a command and reads the response.
func (c *memcachedConn) Do(_ context.Context, r *Request, answer *Answer) error {
	kind := r.Op.(*memcachedOp).kind
	c.out = appendMemcached(c.out[:0], kind, r)
	again := kind != workload.Increment // the other commands are idempotent
	err := c.send(r.Now)
	if err == nil {
		if kind == workload.Read {
			err = c.item(answer)
		} else {
			err = c.word(kind, answer)
		}
	}
	if err != nil {
		return c.explain(c.told(err, again))
	}
	if !c.protocol.answered.Load() {
		c.protocol.answered.Store(true)
	}
	return c.settled()
}

// explain adds advice to an error if the server may understand only the binary protocol: it then waits for the rest of
// a binary command, or closes the connection.
func (c *memcachedConn) explain(err error) error {
	kind := KindOf(err)
	if c.from.heard || c.protocol.answered.Load() || errors.Is(err, ErrStale) || errors.Is(err, ErrUnanswered) || kind != KindTimeout && kind != KindEOF && kind != KindReset {
		return err
	}
	return &Failure{Kind: kind, Text: Text(err) + "; if the server was started with -B binary, add ?protocol=binary to the URL", broken: true}
}

func appendMemcached(b []byte, kind workload.OperationKind, r *Request) []byte {
	switch kind {
	case workload.Read:
		b = append(append(b, "get "...), r.Key...)
	case workload.Write:
		b = append(append(b, "set "...), r.Key...)
		b = append(b, " 0 0 "...)
		b = strconv.AppendInt(b, int64(len(r.Value)), 10)
		b = append(append(b, '\r', '\n'), r.Value...)
	case workload.Delete:
		b = append(append(b, "delete "...), r.Key...)
	case workload.Increment:
		b = append(append(b, "incr "...), r.Key...)
		b = append(b, " 1"...)
	case workload.Ping:
		b = append(b, "version"...)
	}
	return append(b, '\r', '\n')
}

// item reads the response to a get: either VALUE key flags bytes [cas], the data and END, or only END.
func (c *memcachedConn) item(answer *Answer) error {
	line, err := c.line()
	if err != nil {
		return err
	}
	if string(line) == "END" {
		answer.Found = FoundMiss
		return nil
	}
	length, ok := itemLength(line)
	if !ok {
		return memcachedRefusal(line)
	}
	if err := c.skip(length); err != nil {
		return err
	}
	for _, want := range [...]string{"", "END"} {
		if line, err = c.line(); err != nil {
			return err
		}
		if string(line) != want {
			return garbled("%.60q instead of the end of the item", line)
		}
	}
	answer.Found = FoundHit
	return nil
}

// itemLength reads the length from VALUE key flags bytes [cas].
func itemLength(line []byte) (int64, bool) {
	rest, ok := bytes.CutPrefix(line, []byte("VALUE "))
	if !ok {
		return 0, false
	}
	for range 2 { // key and flags
		i := bytes.IndexByte(rest, ' ')
		if i <= 0 {
			return 0, false
		}
		rest = rest[i+1:]
	}
	if i := bytes.IndexByte(rest, ' '); i >= 0 {
		rest = rest[:i]
	}
	n, ok := number(rest)
	return n, ok && n <= maxItem
}

// word reads a response of one line.
func (c *memcachedConn) word(kind workload.OperationKind, answer *Answer) error {
	line, err := c.line()
	if err != nil {
		return err
	}
	switch {
	case string(line) == "NOT_FOUND" && (kind == workload.Delete || kind == workload.Increment):
		answer.Found = FoundMiss
		return nil
	case kind == workload.Write && string(line) == "STORED",
		kind == workload.Delete && string(line) == "DELETED",
		kind == workload.Ping && bytes.HasPrefix(line, []byte("VERSION ")):
		return nil
	case kind == workload.Increment:
		if _, err := strconv.ParseUint(string(bytes.TrimSpace(line)), 10, 64); err == nil {
			answer.Found = FoundHit
			return nil
		}
	}
	return memcachedRefusal(line)
}

// memcachedRefusal distinguishes memcached's errors from responses that do not come from memcached.
func memcachedRefusal(line []byte) error {
	for _, word := range [...]string{"ERROR", "CLIENT_ERROR", "SERVER_ERROR", "NOT_STORED", "EXISTS", "BUSY"} {
		if string(line) == word || bytes.HasPrefix(line, []byte(word+" ")) {
			return refusal(string(line))
		}
	}
	return garbled("not a memcached response: %.60q", line)
}
