package protocol

import (
	"bytes"
	"cmp"
	"math"
	"strconv"
	"time"
)

var redisProtocol = Protocol{
	Name:   "redis",
	Starts: startsRedis,
	// A line such as PING is also a message of NATS.
	Ambiguous: func(packet []byte) bool { return packet[0] != '*' },
	New:       func(o Observer) Parser { return &redis{observer: o} },
}

// redis reads RESP2 and RESP3.
type redis struct {
	observer       Observer
	client, server respReader
	open           queue[redisCall]
	operations     recent
	command        redisCommand
	reply          redisReply
	muted, skip    bool // CLIENT REPLY has turned off all replies, or the next one
	replica        bool // the server sends its data and its commands, and no more replies
}

// redisCall is what a command says about its reply.
type redisCall struct {
	confirmations uint16 // that a change of subscriptions still gets, one for each channel
	subscriber    bool   // a subscriber may send the command, so an array before the reply may be a message
	sync, exec    bool
	probe         bool // clients send it to find out whether the server has a feature
}

// redisCommand is the command that is being read.
type redisCommand struct {
	name, subcommand string
	mode             string // of CLIENT REPLY
	read, left       int64  // arguments, including the name
	blocking, keys   bool   // keys: the options of XREAD have ended
	limitAt          int64  // the number of the argument with the time limit, or 0
	limit            time.Duration
	keyAt            int64 // the number of the argument with the first key, or 0
	keepsKey         bool
	key              string
}

// redisReply is the reply or push that is being read.
type redisReply struct {
	response     Response
	kind         byte  // its first byte, or 0 between replies
	read, left   int64 // values, at any depth
	unasked      bool  // a push, or the attributes before a reply
	confirmation bool
}

func (p *redis) Client(data []byte) error { return p.client.in.read(data, p.readCommand) }
func (p *redis) Server(data []byte) error { return p.server.in.read(data, p.readReply) }

func (p *redis) readCommand() error {
	c := &p.command
	if c.left > 0 {
		longest := int64(maxRedisWord)
		if c.read+1 == c.keyAt {
			longest = maxRedisKey
		}
		v, err := p.client.valueUpTo(longest)
		if err != nil {
			return err
		}
		if v.kind != '$' {
			return errMalformed
		}
		c.add(v.text)
		c.left--
		if c.left > 0 {
			return nil
		}
		return p.reportCommand()
	}
	line, err := p.client.in.line(256)
	if err != nil {
		return err
	}
	*c = redisCommand{keepsKey: wantsTargets(p.observer)}
	if count, array := bytes.CutPrefix(line, []byte("*")); array {
		if c.left, array = decimal(count); !array {
			return errMalformed
		}
		return nil
	}
	for word := range bytes.FieldsSeq(line) {
		c.add(word)
	}
	if c.read == 0 {
		return nil
	}
	return p.reportCommand()
}

func (c *redisCommand) add(argument []byte) {
	c.read++
	if c.keepsKey && c.read == c.keyAt {
		c.key = string(argument[:min(len(argument), maxRedisKey)])
	}
	switch {
	case c.read == 1:
		c.name = cmp.Or(redisWord(redisCommands, argument), unknownOperation)
		c.blocking = redisBlocking[c.name] != ""
		c.limitAt = redisLimitAt(c.name, c.left)
		if redisKeyFirst[c.name] != "" {
			c.keyAt = 2
		}
	case c.read == 3 && (c.name == "EVAL" || c.name == "EVALSHA"):
		if keys, _ := decimal(argument); keys > 0 {
			c.keyAt = 4
		}
	case c.read == c.limitAt:
		c.limit = redisLimit(c.name, argument)
	case c.read == 2 && redisContainers[c.name] != "":
		c.subcommand = redisWord(redisSubcommands, argument)
	case c.subcommand == "REPLY" && c.name == "CLIENT":
		c.mode = string(bytes.ToUpper(argument))
	case !c.keys && (c.name == "XREAD" || c.name == "XREADGROUP" && c.read > 4): // after GROUP and two names
		if sameWord(argument, "BLOCK") {
			c.blocking = true
			c.limitAt = c.read + 1
		}
		if c.keys = sameWord(argument, "STREAMS"); c.keys {
			c.keyAt = c.read + 1
		}
	}
}

// redisLimitAt returns the number of the argument that limits how long a command waits, or 0. The name is the first.
func redisLimitAt(name string, arguments int64) int64 {
	switch {
	case name == "BLMPOP", name == "BZMPOP":
		return 2
	case name == "PSYNC", name == "SYNC", redisBlocking[name] == "":
		return 0
	}
	return arguments
}

// redisLimit parses that argument. The commands that begin with B have it in seconds, the others in milliseconds.
func redisLimit(name string, argument []byte) time.Duration {
	const longest = 1e9 // of either unit; more would overflow
	n, err := strconv.ParseFloat(string(argument), 64)
	if valid := err == nil && n > 0 && n < longest; !valid {
		return 0
	}
	if name[0] == 'B' {
		n *= 1000
	}
	return time.Duration(n * float64(time.Millisecond))
}

func (p *redis) reportCommand() error {
	c := &p.command
	operation := c.name
	if c.subcommand != "" {
		operation = p.operations.text(append(append(append(make([]byte, 0, 64), c.name...), ' '), c.subcommand...))
	}
	p.replica = p.replica || operation == "REPLCONF ACK"
	p.muted = c.mode == "OFF" || p.muted && c.mode != "ON" && c.name != "RESET"
	silent := p.replica || p.muted || p.skip && c.mode != "ON" || c.mode == "SKIP" || c.name == "SHUTDOWN"
	p.skip = c.mode == "SKIP"
	if silent {
		reportUnanswerable(p.observer, operation)
		return nil
	}
	call := redisCall{
		subscriber: c.name == "PING" || c.name == "QUIT" || c.name == "RESET",
		sync:       c.name == "PSYNC" || c.name == "SYNC",
		exec:       c.name == "EXEC",
		probe:      redisProbes[c.name] != "",
	}
	if redisSubscriptions[c.name] != "" {
		call.subscriber, call.confirmations = true, uint16(min(max(1, c.read-1), math.MaxUint16))
	}
	if p.open.len() > 0 {
		c.limit = 0 // it begins when the earlier commands have ended
	}
	id, err := p.open.push(call)
	if err == nil {
		p.observer.Request(id, Request{
			Operation: operation, Name: c.fullName(), Target: c.key, Blocking: c.blocking, Limit: c.limit,
		})
	}
	return err
}

func (p *redis) readReply() error {
	r := &p.reply
	if r.kind != 0 && r.left == 0 {
		p.reportReply()
		*r = redisReply{}
	}
	if p.replica {
		return errMore
	}
	call := p.open.oldest()
	if call != nil && call.sync && r.kind == 0 {
		return p.readSync()
	}
	v, err := p.server.value()
	if err != nil {
		return err
	}
	r.read++
	switch {
	case r.read == 1:
		*r = redisReply{response: v.response(), kind: v.kind, read: 1, left: 1, unasked: v.kind == '>' || v.kind == '|'}
		r.response.Failed = r.response.Failed && (call == nil || !call.probe || !isRefusedProbe(v.text))
	case call != nil && call.exec && !r.response.Failed && v.response().Failed: // one of its commands has failed
		r.response = v.response()
	case r.read == 2 && (r.kind == '>' || r.kind == '*' && call != nil && call.subscriber):
		r.confirmation = redisWord(redisSubscriptions, v.text) != ""
		r.unasked = r.unasked || r.confirmation || bytes.HasSuffix(v.text, []byte("message"))
	case v.kind == '|': // attributes precede a value, and are none
		r.left++
	}
	r.left += v.children - 1
	return nil
}

// readSync reads the reply that begins replication. Empty lines keep the connection alive until then.
func (p *redis) readSync() error {
	line, err := p.server.in.line(maxRedisWord)
	if err != nil || len(line) == 0 {
		return err
	}
	response := respValue{kind: line[0], text: line[1:]}.response()
	p.replica = !response.Failed
	p.observer.Response(p.open.pop(), response)
	return nil
}

func (p *redis) reportReply() {
	r, call := &p.reply, p.open.oldest()
	if call == nil {
		if !r.unasked {
			reportStray(p.observer)
		}
		return
	}
	if r.confirmation && call.confirmations > 0 {
		call.confirmations--
		r.unasked = call.confirmations > 0
	}
	if !r.unasked {
		p.observer.Response(p.open.pop(), r.response)
	}
}

// respValue is a simple value, or the beginning of an aggregate.
type respValue struct {
	kind     byte   // the first byte; '_' for every kind of nil
	text     []byte // the beginning of a string or an error
	children int64
}

func (v respValue) response() Response {
	switch v.kind {
	case '_':
		return Response{Status: "miss"}
	case '-', '!':
		word, _ := cutAt(v.text, ' ')
		code := cmp.Or(redisErrors[string(word)], "ERR")
		return Response{Status: code, Failed: redisAdvice[code] == ""}
	}
	return Response{Status: "ok"}
}

// respReader reads the values of one direction.
type respReader struct {
	in   input
	bulk byte  // the kind of the string whose length was read, or 0
	size int64 // that length
}

func (r *respReader) value() (respValue, error) { return r.valueUpTo(maxRedisWord) }

// valueUpTo reads a value, and keeps at most longest bytes of a string.
func (r *respReader) valueUpTo(longest int64) (respValue, error) {
	if r.bulk == 0 {
		line, err := r.in.line(maxRedisWord)
		if err != nil {
			return respValue{}, err
		}
		if len(line) == 0 {
			return respValue{}, errMalformed
		}
		kind, text := line[0], line[1:]
		size, ok := decimal(text)
		switch {
		case kind == '+', kind == '-', kind == ':', kind == '_', kind == ',', kind == '#', kind == '(':
			return respValue{kind: kind, text: text}, nil
		case (kind == '$' || kind == '*') && string(text) == "-1":
			return respValue{kind: '_'}, nil
		case !ok || size > math.MaxUint32:
			return respValue{}, errMalformed
		case kind == '*', kind == '~', kind == '>':
			return respValue{kind: kind, children: size}, nil
		case kind == '%', kind == '|':
			return respValue{kind: kind, children: 2 * size}, nil
		case kind != '$' && kind != '=' && kind != '!':
			return respValue{}, errMalformed
		}
		r.bulk, r.size = kind, size
	}
	text, err := r.in.take(int(min(r.size, longest)))
	if err != nil {
		return respValue{}, err
	}
	v := respValue{kind: r.bulk, text: text}
	r.in.skip(r.size - int64(len(text)) + 2)
	r.bulk = 0
	return v, nil
}
