package proxy

import (
	"bytes"
	"cmp"
	"context"
	"io"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// redis is RESP2 and RESP3.
type redis struct {
	*ordered
	queued bool // the connection is between MULTI and EXEC
}

func newRedis(ctx context.Context, c *Connection) directions {
	p := &redis{ordered: newOrdered(ctx, c)}
	if c.Joined { // replies to earlier commands of a pipeline may still be on their way
		if silent, err := p.responses.settle(); !silent || err != nil {
			return directions{requests: p.requests.passAll, responses: p.responses.passAll}
		}
	}
	return directions{
		requests:  func() error { return p.requests.run(p.command) },
		responses: func() error { return p.responses.run(p.reply) },
	}
}

// maxWord limits a command's name and first argument. A longer argument is not looked at.
const maxWord = 64

// peekCommand returns the name of the next command in upper case, and its first argument.
func peekCommand(f *flow) (name, argument string, err error) {
	line, next, err := f.line(0)
	if err != nil {
		return "", "", err
	}
	var words [2]string
	count, isArray := bytes.CutPrefix(line, []byte("*"))
	if !isArray {
		copy(words[:], strings.Fields(string(line)))
		return strings.ToUpper(words[0]), words[1], nil
	}
	n, _ := strconv.Atoi(string(count))
	for i := range min(n, len(words)) {
		if line, next, err = f.line(next); err != nil {
			return "", "", err
		}
		size, err := strconv.Atoi(strings.TrimPrefix(string(line), "$"))
		if err != nil || size < 0 {
			return "", "", errMalformed
		}
		if size > maxWord {
			break
		}
		data, err := f.peek(next + size)
		if err != nil {
			return "", "", err
		}
		words[i] = string(data[next:])
		next += size + len("\r\n")
	}
	return strings.ToUpper(words[0]), words[1], nil
}

// passValue passes one value with all that it contains. A line without a type is a value, too.
func passValue(f *flow) error {
	for left := int64(1); left > 0; left-- {
		line, next, err := f.line(0)
		if err != nil {
			return err
		}
		size := int64(next)
		if len(line) > 0 && strings.IndexByte("$=!*~>%|", line[0]) >= 0 {
			n, err := strconv.ParseInt(string(line[1:]), 10, 40)
			switch kind := line[0]; {
			case err != nil:
				return errMalformed
			case n < 0:
			case kind == '%':
				left += 2 * n
			case kind == '|': // attributes precede a value
				left += 2*n + 1
			case kind == '*' || kind == '~' || kind == '>':
				left += n
			default:
				size += n + int64(len("\r\n"))
			}
		}
		if err := f.pass(size); err != nil {
			return err
		}
	}
	return nil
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

// refuseInTransaction refuses the actions that would leave the two ends with different transactions.
func refuseInTransaction(name string) func(string) string {
	return func(action string) string {
		if action == wire.ActionDuplicate || action == wire.ActionError && name != "EXEC" {
			return "in a Redis transaction, no command can be duplicated, and only EXEC can get an error"
		}
		return ""
	}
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
	case endsPairing(name, argument):
		return errMalformed
	}
	q := request{protocol: "redis", operation: name, detailed: name + " " + argument, offset: f.offset}
	ends := name == "EXEC" || name == "DISCARD" || name == "RESET"
	if p.queued || ends || name == "MULTI" {
		q.refuses = refuseInTransaction(name)
		p.queued = !ends
	}
	h := p.choose(q)
	switch h.action() {
	case wire.ActionError:
		return p.replace(h, name)
	case wire.ActionDuplicate:
		return p.duplicate(h)
	}
	if err := cmp.Or(p.holdRequest(h), p.calls.send(call{hit: h})); err != nil {
		return err
	}
	return pass()
}

// replace sends a harmless command instead of the client's. Its reply marks the place of the error among the others.
func (p *redis) replace(h *hit, name string) error {
	p.altered.Store(true)
	f := p.requests
	if err := f.divert(io.Discard); err != nil {
		return err
	}
	if err := cmp.Or(passValue(f), f.divert(p.Server)); err != nil {
		return err
	}
	message := strings.Join(strings.Fields(cmp.Or(h.fault.Body, injected)), " ")
	reply := "-" + cmp.Or(h.fault.Status, "ERR") + " " + message + "\r\n"
	if err := p.calls.send(call{discard: true, instead: []byte(reply)}); err != nil {
		return err
	}
	h.count()
	harmless := "*1\r\n$4\r\nPING\r\n"
	if name == "EXEC" {
		harmless = "*1\r\n$7\r\nDISCARD\r\n"
	}
	_, err := io.WriteString(p.Server, harmless)
	return err
}

// duplicate sends the command twice on its own connection, which has the client's login and database.
func (p *redis) duplicate(h *hit) error {
	text, err := p.requests.keep(func() error { return passValue(p.requests) })
	if err != nil {
		return err
	}
	if text == nil {
		h.refuse(tooLarge)
		return p.calls.send(call{})
	}
	p.altered.Store(true)
	if err := cmp.Or(p.calls.send(call{discard: true}), p.calls.send(call{})); err != nil {
		return err
	}
	h.count()
	_, err = p.Server.Write(text)
	return err
}

func (p *redis) reply() error {
	pass := func() error { return passValue(p.responses) }
	first, err := p.responses.peek(1)
	if err != nil {
		return err
	}
	if first[0] == '>' { // a push belongs to no command
		return pass()
	}
	c := p.calls.oldest()
	p.calls.answer()
	if !c.discard {
		return p.respond(c.hit, pass)
	}
	if err := p.divert(io.Discard, pass); err != nil || c.instead == nil {
		return err
	}
	_, err = p.Client.Write(c.instead)
	return err
}
