package proxy

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"strings"
)

// This file makes a statement fail. The server must fail too, or its transaction would go on while the client considers
// it aborted. So the server gets a statement that cannot succeed, and the client gets the fault's error instead of
// the server's.

// missing is the name of a column and of a portal that do not exist. The server's error contains it.
const missing = "ddsctl_injected_error"

// deadlock is the default SQLSTATE of an error.
const deadlock = "40P01"

func postgresMessage(kind byte, body string) []byte {
	return append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body)+4)), body...)
}

// fail replaces the client's next message, which executes a statement, with one that fails.
func (p *postgres) fail(kind byte, size int64) error {
	p.altered.Store(true)
	f := p.requests
	if err := f.drop(func() error { return f.pass(size) }); err != nil {
		return err
	}
	if kind == 'E' {
		return f.insert(postgresMessage('E', missing+"\x00\x00\x00\x00\x00"))
	}
	return f.insert(postgresMessage('Q', "SELECT "+missing+"\x00"))
}

// rollBackAfter passes the message that ends a batch, and then ends the transaction, as a failed COMMIT does.
func (p *postgres) rollBackAfter(pass func() error) error {
	if err := p.calls.send(call{discard: true}); err != nil {
		return err
	}
	if err := pass(); err != nil {
		return err
	}
	return p.requests.insert(postgresMessage('Q', "ROLLBACK\x00"))
}

// passFailure passes one message of the response to a batch in which a statement was replaced. If an earlier statement
// has failed, the server has skipped that one, and there is no hit.
func (p *postgres) passFailure(h *hit, kind byte) error {
	f := p.responses
	pass := func() error {
		_, err := p.passMessage()
		return err
	}
	if kind == 'Z' {
		h.miss("an earlier statement of its batch has failed")
	}
	if kind == 'Z' && p.calls.oldest().rollsBack { // the client gets the one after the ROLLBACK
		return f.drop(pass)
	}
	if kind != 'E' {
		return pass()
	}
	header, err := f.peek(postgresHeader)
	if err != nil {
		return err
	}
	text, err := f.peek(int(min(1+int64(binary.BigEndian.Uint32(header[1:])), maxStatement)))
	if err != nil {
		return err
	}
	if !bytes.Contains(text, []byte(missing)) {
		return pass()
	}
	if err := f.drop(pass); err != nil {
		return err
	}
	h.count()
	state := cmp.Or(h.fault.Status, deadlock)
	message := strings.ReplaceAll(h.errorText(postgresErrors[state]), "\x00", "")
	fields := "SERROR\x00VERROR\x00C" + state + "\x00M" + message + "\x00\x00"
	return f.insert(postgresMessage('E', fields))
}

// finishRollback handles one message of the response to the proxy's own ROLLBACK. The client gets only its end.
func (p *postgres) finishRollback(kind byte) error {
	f := p.responses
	_, size, _, err := p.peekMessage(f, func([]byte) error { return nil }) // the parser has not seen the request
	if err != nil {
		return err
	}
	if kind != 'Z' {
		return f.drop(func() error { return f.pass(size) })
	}
	p.calls.answer()
	return f.pass(size)
}
