package protocol

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// redis implements RESP, for Redis and its proxies, such as twemproxy. It sends AUTH if the target has a user or
// password, and SELECT if it has a path. Otherwise it sends nothing but the mix, so that it also works with proxies
// that support only a few commands.
type redis struct {
	config  Config
	cluster cluster
}

func newRedis(config Config) (Protocol, error) {
	r := &redis{config: config}
	if _, err := r.greeting(); err != nil {
		return nil, err
	}
	r.cluster.init(r)
	return r, nil
}

// redisOp is a compiled command.
type redisOp struct {
	words []redisWord
	read  bool
	again bool // may be sent again
	keyed bool // its key is that of the request
}

// redisWord is one word of a command.
type redisWord struct {
	fixed []byte // includes the length prefix, if the word has no placeholders; merged with its fixed neighbours
	text  template
}

// Compile prepares a command.
func (p *redis) Compile(op workload.Operation) (any, error) {
	switch op.Operation {
	case workload.Read:
		compiled := repeatable("GET", "{key}")
		compiled.read = true
		return compiled, nil
	case workload.Write:
		return repeatable("SET", "{key}", "{value}"), nil
	case workload.Delete:
		return repeatable("DEL", "{key}"), nil
	case workload.Increment:
		return redisCommand("INCR", "{key}"), nil
	case workload.Ping:
		return repeatable("PING"), nil
	case workload.Command:
		compiled := redisTemplate(op.Command, p.config.Names)
		compiled.read = true // null means that something was not found
		return compiled, nil
	}
	return nil, unknownOperation(workload.Redis, op)
}

// repeatable reports whether a command is idempotent.
func repeatable(words ...string) *redisOp {
	op := redisCommand(words...)
	op.again = true
	return op
}

func redisCommand(words ...string) *redisOp { return redisTemplate(words, nil) }

func redisTemplate(words, names []string) *redisOp {
	op := &redisOp{keyed: len(words) > 1 && words[1] == "{key}"}
	fixed := []byte(fmt.Sprintf("*%d\r\n", len(words)))
	for _, word := range words {
		text := newTemplate(word, names...)
		if text.fixed() {
			fixed = fmt.Appendf(fixed, "$%d\r\n%s\r\n", len(word), word)
			continue
		}
		if len(fixed) > 0 {
			op.words = append(op.words, redisWord{fixed: fixed})
			fixed = nil
		}
		op.words = append(op.words, redisWord{text: text})
	}
	if len(fixed) > 0 {
		op.words = append(op.words, redisWord{fixed: fixed})
	}
	return op
}

func (op *redisOp) append(b []byte, r *Request) []byte {
	for i := range op.words {
		word := &op.words[i]
		if word.fixed != nil {
			b = append(b, word.fixed...)
			continue
		}
		b = append(b, '$')
		b = strconv.AppendInt(b, int64(word.text.size(r)), 10)
		b = append(b, '\r', '\n')
		b = word.text.append(b, r)
		b = append(b, '\r', '\n')
	}
	return b
}

// greeting returns the commands that a new connection starts with.
func (p *redis) greeting() ([]*redisOp, error) {
	var ops []*redisOp
	target := p.config.Target
	switch {
	case target.Password != "" && target.User != "":
		ops = append(ops, redisCommand("AUTH", target.User, target.Password))
	case target.Password != "":
		ops = append(ops, redisCommand("AUTH", target.Password))
	}
	if database := strings.Trim(target.Path, "/"); database != "" {
		if _, err := strconv.ParseUint(database, 10, 31); err != nil {
			return nil, fmt.Errorf("%s: the path of a redis target must be the number of a database, not %q", target.Redacted(), database)
		}
		ops = append(ops, redisCommand("SELECT", database))
	}
	return ops, nil
}

// Open opens a connection. If requests share it, they are sent in batches. Once the target is known to be a cluster, Open
// no longer depends on the target's own address.
func (p *redis) Open(ctx context.Context) (Conn, error) {
	if p.cluster.known.Load() {
		return &clusterConn{cluster: &p.cluster}, nil
	}
	c, err := p.open(ctx, p.config)
	if err != nil {
		return nil, err
	}
	if p.config.Streams > 1 {
		return &redisBatches{conn: c}, nil
	}
	first := &targetConn{redisConn: c, all: clusterConn{cluster: &p.cluster}}
	first.all.keep(p.cluster.target, c)
	return first, nil
}

func (p *redis) open(ctx context.Context, config Config) (*redisConn, error) {
	s, err := newStream(ctx, config)
	if err != nil {
		return nil, err
	}
	c := &redisConn{stream: s}
	ops, err := p.greeting()
	if err == nil && len(ops) > 0 {
		err = greet(ctx, s.conn, func(r *Request) error {
			for _, op := range ops {
				r.Op = op
				if err := c.ask(r, op, &Answer{}); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err != nil {
		_ = s.Close()
		return nil, err
	}
	return c, nil
}

// targetConn is a Conn to the target's own address, which may turn out to be a member of a cluster.
type targetConn struct {
	*redisConn
	all clusterConn // owns redisConn
}

// Do sends a command and reads its reply. In a cluster, it asks the member that has the key.
func (c *targetConn) Do(ctx context.Context, r *Request, answer *Answer) error {
	if c.all.cluster.known.Load() {
		return c.all.Do(ctx, r, answer)
	}
	err := c.ask(r, r.Op.(*redisOp), answer)
	if moved, ok := err.(*movedError); ok { //nolint:errorlint // never wrapped, and errors.As would allocate
		return c.all.follow(ctx, c.all.cluster.target, r, answer, moved)
	}
	return err
}

// Close closes the connection and those to other members of a cluster.
func (c *targetConn) Close() error { return c.all.Close() }

// redisConn is the connection to one server.
type redisConn struct{ *stream }

// ask sends a command to this server.
func (c *redisConn) ask(r *Request, op *redisOp, answer *Answer) error {
	c.out = op.append(c.out[:0], r)
	if err := c.send(r.Now); err != nil {
		return c.told(err, op.again)
	}
	if err := c.receive(op, answer); err != nil {
		return c.told(err, op.again)
	}
	return c.settled()
}

// receive reads the reply to a command.
func (c *redisConn) receive(op *redisOp, answer *Answer) error {
	reply, err := c.reply()
	if err != nil {
		return err
	}
	if reply.failure != nil {
		if moved := redirection(reply.failure); moved != nil {
			return moved
		}
		return refusal(string(reply.failure))
	}
	if op.read {
		answer.Found = FoundHit
		if reply.null {
			answer.Found = FoundMiss
		}
	}
	return nil
}
