package proxy

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// redis is RESP2 and RESP3.
type redis struct {
	*ordered
	queued bool // the connection is between MULTI and EXEC
	// surplus is call.surplus of the transaction so far.
	surplus int
}

func newRedis(ctx context.Context, c *Connection) directions {
	p := &redis{ordered: newOrdered(ctx, c, passValue)}
	p.probe = &probe{
		request: ping, measure: measurePong, paired: p.afterPong, immediate: pongQueued,
		unasked: []string{">", "*3\r\n$7\r\nmessage", "*3\r\n$8\r\nsmessage", "*4\r\n$8\r\npmessage"},
	}
	if name := c.Earlier.Waiting; name != "" {
		poll := request{protocol: "redis", operation: name, name: c.Earlier.Name, offset: c.Earlier.Offset}
		_ = p.calls.send(call{unsettled: []unsettled{{request: poll}}}) // there is room for the first call
		p.aligned = true
		p.sure.Store(true)
	}
	return p.directions(p.command, p.reply)
}

// ping is the only command without an effect that proxies such as twemproxy know, too.
const ping = "*1\r\n$4\r\nPING\r\n"

// The replies to it: the usual one, in a transaction, and to a subscriber.
const pong, pongQueued, pongSubscribed = "+PONG\r\n", "+QUEUED\r\n", "*2\r\n$4\r\npong\r\n$0\r\n\r\n"

var (
	measureAccepted = oneOf(pong, pongQueued, pongSubscribed)
	measureRefusal  = oneOf("-LOADING ", "-BUSY ", "-NOAUTH ", "-NOPERM ", "-MASTERDOWN ", "-MISCONF ")
)

// measurePong finds the reply to a PING, which may be one of the errors that a server gives to every command.
func measurePong(data []byte) int {
	if data[0] != '-' || measureRefusal(data) == 0 {
		return measureAccepted(data)
	}
	line, _, _ := bytes.Cut(data, []byte("\n"))
	return len(line) + 1
}

// afterPong learns the state of the connection from the reply to the probe.
func (p *redis) afterPong(reply []byte) {
	switch string(reply) {
	case pongQueued:
		p.queued, p.surplus = true, 1
	case pongSubscribed:
		p.unread.Store(true)
	}
}

// endsPairing reports whether commands and replies no longer alternate after a command.
func endsPairing(name, argument string) bool {
	switch name {
	case "MONITOR", "SYNC", "PSYNC", "REPLCONF":
		return true
	case "CLIENT":
		return strings.EqualFold(argument, "REPLY")
	}
	return strings.HasSuffix(name, "SUBSCRIBE")
}

// refuseInTransaction refuses the actions that would leave the two ends with different transactions, or have no effect.
func (p *redis) refuseInTransaction(name string, ends bool) func(string) string {
	return func(action string) string {
		switch {
		case action == wire.ActionDuplicate || action == wire.ActionError && name != "EXEC":
			return "in a Redis transaction, no command can be duplicated, and only EXEC can get an error"
		case action == wire.ActionLoseResponse && !ends && !p.execFollows():
			return name + " is only queued until EXEC, so losing its reply loses no result: use --operation EXEC"
		}
		return ""
	}
}

// execFollows reports whether the client has sent the end of its transaction without waiting for the next reply.
func (p *redis) execFollows() bool {
	return bytes.Contains(bytes.ToUpper(p.requests.unread()), []byte("\nEXEC\r\n"))
}

// setsUp reports whether clients send a command to prepare a connection or a script.
func setsUp(name string) bool {
	switch name {
	case "HELLO", "AUTH", "CLIENT", "SELECT", "COMMAND", "INFO", "READONLY", "SCRIPT":
		return true
	}
	return false
}

func (p *redis) command() error {
	f := p.requests
	pass := func() error { return passValue(f) }
	name, argument, err := peekCommand(f)
	switch {
	case err != nil:
		return err
	case name == "":
		return pass() // it gets no reply
	}
	q := request{protocol: "redis", operation: name, detailed: name + " " + argument, offset: f.offset}
	q.setsUp = setsUp(name)
	if slices.ContainsFunc(p.Rules(), func(r *Rule) bool { return r.byName }) {
		q.name = protocol.RedisName(peekArguments(f))
	}
	if endsPairing(name, argument) {
		q.refuses = func(string) string { return name + " cannot be hit, because its replies have no fixed order" }
		q.concerns = func(r *Rule) bool { return r.operation != nil && strings.EqualFold(r.fault.Operation, name) }
		p.choose(q)
		return errSwitched
	}
	c, err := p.callOf(q)
	if err != nil {
		return err
	}
	switch c.hit.action() {
	case wire.ActionError:
		return p.replace(c.hit, name)
	case wire.ActionDuplicate:
		return p.duplicate(c.hit, name)
	}
	if err := p.holdRequest(c.hit); err != nil {
		return err
	}
	if err := p.calls.send(c); err != nil {
		return err
	}
	return pass()
}

// callOf shows a command to the rules, and follows the transaction.
func (p *redis) callOf(q request) (c call, err error) {
	name := q.operation
	ends := name == "EXEC" || name == "DISCARD" || name == "RESET"
	wasQueued, refuses := p.queued, p.refuseInTransaction(name, ends)
	if wasQueued || ends || name == "MULTI" {
		q.refuses = refuses
	} else if protocol.IsRedisPoll(name) {
		if c.unsettled, err = p.poll(q); err != nil {
			return c, err
		}
		q.concerns = func(r *Rule) bool { return !r.onResponse() }
	}
	c.hit, err = p.admit(p.choose(q), true)
	if why := refuses(c.hit.action()); why != "" && p.queued != wasQueued { // the probe has found a transaction
		c.hit.refuse(why)
		c.hit = nil
	}
	p.queued = !ends && (p.queued || name == "MULTI")
	if name == "EXEC" {
		c.surplus = p.surplus
	}
	if ends {
		p.surplus = 0
	} else if p.surplus > 0 {
		p.surplus++
	}
	return c, err
}

// poll returns call.unsettled for a command that waits for data. If a rule may hit its reply, and the caller pipelines,
// the probe must precede it.
func (p *redis) poll(q request) (polls []unsettled, err error) {
	polls = []unsettled{{request: q}}
	if !p.sure.Load() && p.calls.pipelined() && p.maySelect(polls) {
		_, err = p.pair(!p.requests.escaped())
	}
	return polls, err
}

// isEmpty reports whether a reply that begins with this line has no data.
func isEmpty(line []byte) bool {
	return slices.Contains([]string{"*-1", "$-1", "_", "*0", "%0"}, string(line))
}

// replace sends a harmless command instead of the client's. Its reply marks the place of the error among the others.
func (p *redis) replace(h *hit, name string) error {
	p.altered.Store(true)
	f := p.requests
	if err := f.drop(func() error { return passValue(f) }); err != nil {
		return err
	}
	message := strings.Join(strings.Fields(h.errorText(redisErrors[h.fault.Status])), " ")
	reply := "-" + cmp.Or(h.fault.Status, "ERR") + " " + message + "\r\n"
	if err := p.calls.send(call{discard: true, instead: []byte(reply)}); err != nil {
		return err
	}
	h.count()
	harmless := ping
	if name == "EXEC" {
		harmless = "*1\r\n$7\r\nDISCARD\r\n"
	}
	_, err := io.WriteString(p.Server, harmless)
	return err
}

// duplicate sends the command twice on its own connection, which has the client's login and database.
func (p *redis) duplicate(h *hit, name string) error {
	text, err := p.requests.keep(func() error { return passValue(p.requests) })
	if err != nil {
		return err
	}
	if text == nil {
		h.refuse(tooLarge)
		return p.calls.send(call{})
	}
	if blocks(name, text) {
		h.refuse(name + " waits for data, so its duplicate could wait forever: use lose-response")
		return p.calls.send(call{})
	}
	p.altered.Store(true)
	if err := p.calls.send(call{discard: true, hit: h}); err != nil {
		return err
	}
	if err := p.calls.send(call{}); err != nil {
		return err
	}
	_, err = p.Server.Write(text)
	return err
}

// blocks reports whether a command waits for data.
func blocks(name string, text []byte) bool {
	optional := strings.HasPrefix(name, "XREAD")
	return protocol.IsRedisPoll(name) && (!optional || bytes.Contains(bytes.ToUpper(text), []byte("\nBLOCK\r")))
}

// afterReply returns the hit that is left for a reply that begins with this line. If the server has not executed the
// command, and the client will send it again, a fault on the reply or a duplicate has no effect.
func afterReply(h *hit, line []byte) *hit {
	if h == nil || h.settled.Load() {
		return h
	}
	word, _, _ := strings.Cut(string(line), " ")
	if word == "-NOSCRIPT" || word == "-MOVED" || word == "-ASK" {
		h.postpone("Redis has answered " + word[1:] + " without executing the command")
		return nil
	}
	if h.fault.Action == wire.ActionDuplicate {
		h.count()
	}
	return h
}

func (p *redis) reply() error {
	f := p.responses
	pass := func() error { return passValue(f) }
	first, c, err := p.nextResponse()
	if err != nil {
		return err
	}
	if first == '>' { // a push belongs to no command
		return pass()
	}
	if c.surplus > 0 {
		f.patience = unlimited
		pass = func() error { return passResults(f, c.surplus) }
	}
	if c.unsettled != nil || c.hit != nil {
		line, _, err := f.line(0)
		if err != nil {
			return err
		}
		inDoubt := f.escaped() || !p.sure.Load() && p.calls.hasOverlapped()
		for _, poll := range c.unsettled { // only a poll that returns something can lose it
			poll.concerns, poll.idle = (*Rule).onResponse, isEmpty(line) || inDoubt
			c.hit = p.choose(poll.request).or(c.hit)
		}
		c.hit = afterReply(c.hit, line)
	}
	p.calls.begin()
	if c.discard {
		err = f.drop(pass)
	} else {
		err = p.respond(c.hit, pass)
	}
	if err == nil && c.instead != nil {
		err = f.insert(c.instead)
	}
	if err != nil {
		return err
	}
	return p.endResponse()
}
