package protocol

import (
	"context"
	"encoding/binary"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// binaryConn is a connection that uses memcached's binary protocol (memcached's doc/protocol-binary.xml).
type binaryConn struct {
	*stream
	header [binaryHeader]byte // of the last response
}

const (
	binaryHeader   = 24
	binaryRequest  = 0x80 // the first byte of a request
	binaryResponse = 0x81 // the first byte of a response

	binarySASL     = 0x21 // the command that logs in
	binaryNotFound = 1    // the status for a key that does not exist
)

var binaryCommands = map[workload.OperationKind]byte{workload.Read: 0x00, workload.Write: 0x01, workload.Delete: 0x04, workload.Increment: 0x05, workload.Ping: 0x0b}

// Do sends a command and reads the response.
func (c *binaryConn) Do(_ context.Context, r *Request, answer *Answer) error {
	op := r.Op.(*memcachedOp)
	// The extras of a write are flags and expiry; those of an increment are step, initial value, and an expiry that
	// prevents the creation of a missing key.
	var none [8]byte
	switch op.kind {
	case workload.Write:
		c.command(op.code, none[:], r.Key, r.Value)
	case workload.Increment:
		c.command(op.code, []byte("\x00\x00\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\x00\x00\xff\xff\xff\xff"), r.Key, nil)
	case workload.Ping:
		c.command(op.code, nil, nil, nil)
	default:
		c.command(op.code, nil, r.Key, nil)
	}
	again := op.kind != workload.Increment // the other commands are idempotent
	if err := c.send(r.Now); err != nil {
		return c.told(err, again)
	}
	status, err := c.response(op.code)
	if err != nil {
		return c.told(err, again)
	}
	switch {
	case status == binaryNotFound && op.kind != workload.Write:
		answer.Found = FoundMiss
	case op.kind == workload.Read || op.kind == workload.Increment:
		answer.Found = FoundHit
	}
	return c.settled()
}

// command writes a command to out.
func (c *binaryConn) command(code byte, extras, key, value []byte) {
	b := append(c.out[:0], binaryRequest, code)
	b = binary.BigEndian.AppendUint16(b, uint16(len(key)))
	b = append(b, byte(len(extras)), 0, 0, 0)
	b = binary.BigEndian.AppendUint32(b, uint32(len(extras)+len(key)+len(value)))
	b = append(b, make([]byte, 12)...) // an identifier and a version, which are not used
	c.out = append(append(append(b, extras...), key...), value...)
}

// response reads the response to a command. The status is 0 or binaryNotFound; others are errors.
func (c *binaryConn) response(code byte) (status uint16, err error) {
	if _, err := io.ReadFull(c.in, c.header[:]); err != nil {
		return 0, err
	}
	length := int64(binary.BigEndian.Uint32(c.header[8:]))
	if c.header[0] != binaryResponse || c.header[1] != code || length > maxItem {
		return 0, garbled("not a response of memcached's binary protocol: %.60q", c.header[:])
	}
	status = binary.BigEndian.Uint16(c.header[6:])
	if status == 0 || status == binaryNotFound {
		return status, c.skip(length)
	}
	text := make([]byte, min(length, 200))
	if _, err := io.ReadFull(c.in, text); err != nil {
		return 0, err
	}
	if err := c.skip(length - int64(len(text))); err != nil {
		return 0, err
	}
	return 0, refusal(fmt.Sprintf("memcached status %#x: %s", status, text))
}

// login sends the user's name and password with SASL.
func (c *binaryConn) login(r *Request, user, password string) error {
	c.command(binarySASL, nil, []byte("PLAIN"), []byte("\x00"+user+"\x00"+password))
	if err := c.send(r.Now); err != nil {
		return err
	}
	_, err := c.response(binarySASL)
	return err
}
