package proxy

import (
	"bytes"
	"context"
	"io"
	"strings"
	"sync"

	"golang.org/x/net/http2"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/protocol"
)

// h2 is cleartext HTTP/2, and gRPC in it. It passes frames on, so the two ends still control each other's flow. Streams
// are numbered again for the server, because a held request arrives after later ones.
type h2 struct {
	*Connection
	ctx            context.Context
	client, server *end
	greeted        chan struct{} // is closed when the server's first frame has been passed on
	greet          func()

	mu                     sync.Mutex // guards the fields below, and those of the streams; never held while writing
	byClient, byServer     map[uint32]*stream
	lastClient, lastServer uint32
	closing                bool            // the server accepts no more streams
	deaf                   bool            // the server's frames are no longer read
	serverGone             bool            // and the server is the reason, not the caller
	debt                   map[*end]uint32 // data that an end got from the proxy, and not from the other end
}

func newHTTP2(ctx context.Context, c *Connection) directions {
	client, server := newEnd(c.Client), newEnd(c.Server)
	client.other, server.other = server, client
	if c.Joined {
		return moveOn(ctx, c, client, server)
	}
	p := &h2{
		Connection: c, ctx: ctx, client: client, server: server,
		byClient: map[uint32]*stream{}, byServer: map[uint32]*stream{}, debt: map[*end]uint32{},
	}
	p.greeted = make(chan struct{})
	p.greet = sync.OnceFunc(func() { close(p.greeted) })
	c.altered.Store(true)
	retire := func() {
		if p.awaitGreeting() == nil {
			_ = client.say(func(w *http2.Framer) error { return w.WriteGoAway(maxStreamID, http2.ErrCodeNo, nil) })
		}
	}
	c.retire.Store(&retire)
	busy := func() bool {
		p.mu.Lock()
		defer p.mu.Unlock()
		return len(p.byClient) > 0
	}
	c.busy.Store(&busy)
	return directions{
		requests: func() error {
			preface := make([]byte, len(http2.ClientPreface))
			if _, err := io.ReadFull(client.in, preface); err != nil {
				return err
			}
			if _, err := c.Server.Write(preface); err != nil {
				return err
			}
			return p.run(client)
		},
		responses: func() error { return p.run(server) },
		wait: func() {
			client.detours.Wait()
			server.detours.Wait()
		},
	}
}

// awaitGreeting returns when the proxy may send the client frames of its own. The server's settings must come first.
func (p *h2) awaitGreeting() error {
	if err := p.server.flush(); err != nil {
		return err
	}
	select {
	case <-p.greeted:
		return nil
	case <-p.ctx.Done():
		return p.ctx.Err()
	}
}

// run passes on the frames of one end. At its last one, it waits for those that are held.
func (p *h2) run(from *end) error {
	err := p.next(from)
	if from == p.server {
		p.greet()
	}
	for err == nil {
		err = p.next(from)
	}
	p.mu.Lock()
	if from == p.server {
		p.deaf, p.serverGone = true, !isWriteError(err)
	}
	// If the server has vanished without notice, the caller learns that at once.
	waits := from == p.client || p.closing || isWriteError(err)
	p.mu.Unlock()
	if waits {
		_ = awaitFalse(p.ctx, p.hasLateRequest) // the connection ends anyway
	}
	if isEOF(err) {
		from.other.detours.Wait()
	}
	return err
}

func (p *h2) next(from *end) error {
	offset := from.offset()
	read, err := from.reader.ReadFrame()
	if err != nil {
		return err
	}
	id := read.Header().StreamID
	if id == 0 {
		return p.control(from, read)
	}
	f := frame{kind: read.Header().Type}
	switch read := read.(type) {
	case *http2.MetaHeadersFrame:
		if read.Truncated {
			return errMalformed
		}
		f.fields, f.last = read.Fields, read.StreamEnded()
		if from == p.client {
			p.open(read, offset)
		}
	case *http2.DataFrame:
		f.data, f.last = read.Data(), read.StreamEnded()
		if padding := int(read.Length) - len(f.data); padding > 0 {
			if err := p.refundPadding(from, id, padding); err != nil {
				return err
			}
		}
	case *http2.RSTStreamFrame:
		f.value, f.last = uint32(read.ErrCode), true
	case *http2.WindowUpdateFrame:
		f.value = read.Increment
	default: // priorities are only advice
		return nil
	}
	p.mu.Lock()
	s := p.byServer[id]
	if from == p.client {
		s = p.byClient[id]
	}
	p.mu.Unlock()
	switch {
	case s == nil:
		return from.refund(len(f.data), 0)
	case from == p.client:
		return s.request(f)
	}
	return s.response(id, f)
}

// refundPadding makes up for padding, which is not passed on.
func (p *h2) refundPadding(from *end, stream uint32, size int) error {
	if from == p.client {
		if err := p.awaitGreeting(); err != nil {
			return err
		}
	}
	return from.refund(size, 0, stream)
}

// open adds the stream, if the headers begin a request.
func (p *h2) open(headers *http2.MetaHeadersFrame, offset uint32) {
	p.mu.Lock()
	isNew := headers.StreamID > p.lastClient && !p.closing
	p.lastClient = max(p.lastClient, headers.StreamID)
	s := &stream{h2: p, clientID: headers.StreamID}
	if isNew {
		p.byClient[s.clientID] = s
	}
	p.mu.Unlock()
	if !isNew {
		return
	}
	path := headers.PseudoValue("path")
	q := httpRequest("http2", headers.PseudoValue("method"), path)
	q.offset = offset
	for _, field := range headers.Fields {
		if field.Name == "accept" {
			q.accepts = protocol.MediaType([]byte(field.Value))
		}
		if field.Name == "content-type" && strings.HasPrefix(field.Value, "application/grpc") {
			q.protocol, q.operation, q.detailed = "grpc", strings.TrimPrefix(path, "/"), q.operation
		}
	}
	s.grpc = q.protocol == "grpc"
	s.head = headers.PseudoValue("method") == "HEAD"
	s.asked = q
	s.hit = p.choose(q)
}

// control passes on a frame that belongs to the connection.
func (p *h2) control(from *end, read http2.Frame) error {
	to := from.other
	switch read := read.(type) {
	case *http2.SettingsFrame:
		if read.IsAck() {
			return to.write((*http2.Framer).WriteSettingsAck)
		}
		return to.write(func(w *http2.Framer) error { return w.WriteSettings(settings(read, from == p.client)...) })
	case *http2.PingFrame:
		return to.write(func(w *http2.Framer) error { return w.WritePing(read.IsAck(), read.Data) })
	case *http2.WindowUpdateFrame:
		p.mu.Lock()
		repaid := min(p.debt[from], read.Increment)
		p.debt[from] -= repaid
		p.mu.Unlock()
		if repaid == read.Increment {
			return nil
		}
		return to.write(func(w *http2.Framer) error { return w.WriteWindowUpdate(0, read.Increment-repaid) })
	case *http2.GoAwayFrame:
		last, reason := read.LastStreamID, bytes.Clone(read.DebugData())
		if from == p.server && last != maxStreamID {
			var err error
			if last, err = p.refuseAfter(last); err != nil {
				return err
			}
		}
		return to.write(func(w *http2.Framer) error { return w.WriteGoAway(last, read.ErrCode, reason) })
	}
	return nil
}

// settings returns the settings without large frames, which would need large buffers, and without server push.
func settings(read *http2.SettingsFrame, fromClient bool) []http2.Setting {
	var all []http2.Setting
	for i := range read.NumSettings() {
		if s := read.Setting(i); s.ID != http2.SettingMaxFrameSize && s.ID != http2.SettingEnablePush {
			all = append(all, s)
		}
	}
	if fromClient {
		all = append(all, http2.Setting{ID: http2.SettingEnablePush})
	}
	return all
}

// refuseAfter refuses the streams that the server will not process, and returns the client's last one.
func (p *h2) refuseAfter(lastServer uint32) (uint32, error) {
	p.mu.Lock()
	p.closing = true
	last := p.lastClient
	var refused []*stream
	for _, s := range p.byClient {
		if s.serverID == 0 && !s.holding || s.serverID > lastServer {
			refused = append(refused, s)
		}
	}
	p.mu.Unlock()
	for _, s := range refused {
		if err := s.finish(reset(http2.ErrCodeRefusedStream)); err != nil {
			return 0, err
		}
	}
	return last, nil
}
