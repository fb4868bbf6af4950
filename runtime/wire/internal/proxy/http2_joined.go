package proxy

import (
	"golang.org/x/net/http2"
)

// moveOn handles an HTTP/2 connection that was open before. Its headers cannot be read without the earlier ones, so it
// asks the client to repeat its new request on another connection. Streams that are open go on.
func moveOn(c *Connection, client, server *end) directions {
	responses := newFlow(c.Server, c.Client)
	if silent, err := responses.settle(); !silent || err != nil { // the server may be in the middle of a frame
		return directions{requests: newFlow(c.Client, c.Server).passAll, responses: responses.passAll}
	}
	var refused uint32 // the first stream that the server does not see
	request := func() error {
		h, err := http2.ReadFrameHeader(client.in)
		if err != nil {
			return err
		}
		if refused == 0 && h.Type == http2.FrameHeaders {
			refused = h.StreamID
			c.altered.Store(true)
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
