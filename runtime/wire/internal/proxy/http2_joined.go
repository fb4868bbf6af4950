package proxy

import (
	"bytes"
	"context"
	"encoding/binary"
	"io"
	"math/rand/v2"
	"time"

	"golang.org/x/net/http2"
)

// The headers of the frame PING and of its acknowledgement.
const h2Ping, h2Pong = "\x00\x00\x08\x06\x00\x00\x00\x00\x00", "\x00\x00\x08\x06\x01\x00\x00\x00\x00"

// findFrame passes the server's bytes up to the beginning of a frame, which only the answer to a PING shows. Its data
// is random, so that no body can contain it.
func findFrame(ctx context.Context, client, server *end) error {
	data := string(binary.BigEndian.AppendUint64(nil, rand.Uint64()))
	if _, err := io.WriteString(server.conn, h2Ping+data); err != nil {
		return err
	}
	limit := time.AfterFunc(probeTimeout, func() { _ = server.conn.SetReadDeadline(time.Now()) })
	defer limit.Stop()
	responses := newFlow(ctx, server.conn, client.conn)
	err := responses.cut(h2Pong + data)
	server.in.Reset(io.MultiReader(bytes.NewReader(responses.unread()), server))
	return err
}

// cut passes bytes up to a text, and leaves that out.
func (f *flow) cut(text string) error {
	for {
		at := 0
		for !mayBegin(f.unread()[at:], text) {
			at++
		}
		if err := f.pass(int64(at)); err != nil {
			return err
		}
		if f.buffered() >= len(text) {
			return f.dropBytes(len(text))
		}
		f.patience = unlimited
		if err := f.fill(); err != nil {
			return err
		}
	}
}

// moveOn handles an HTTP/2 connection that was open before. Its headers cannot be read without the earlier ones, so it
// asks the client to repeat its new request on another connection. Streams that are open go on.
func moveOn(ctx context.Context, c *Connection, client, server *end) directions {
	c.altered.Store(true)
	busy := func() bool { return true } // the client closes the connection after its last stream
	c.busy.Store(&busy)
	if err := findFrame(ctx, client, server); err != nil {
		failed := func() error { return err }
		return directions{requests: failed, responses: failed}
	}
	var refused uint32 // the first stream that the server does not see
	request := func() error {
		h, err := http2.ReadFrameHeader(client.in)
		if err != nil {
			return err
		}
		if refused == 0 && h.Type == http2.FrameHeaders {
			refused = h.StreamID
			err = client.say(func(w *http2.Framer) error {
				return w.WriteGoAway(max(refused, 2)-2, http2.ErrCodeNo, nil)
			})
		}
		switch {
		case err != nil:
			return err
		case refused == 0 || h.StreamID < refused:
			return server.copyFrame(h)
		}
		if _, err := client.in.Discard(int(h.Length)); err != nil || h.Type != http2.FrameData {
			return err
		}
		return client.refund(int(h.Length), 0)
	}
	response := func() error {
		h, err := http2.ReadFrameHeader(server.in)
		if err != nil {
			return err
		}
		return client.copyFrame(h)
	}
	return directions{requests: repeat(request), responses: repeat(response)}
}

// repeat returns a function that calls step until it fails.
func repeat(step func() error) func() error {
	return func() error {
		for {
			if err := step(); err != nil {
				return err
			}
		}
	}
}
