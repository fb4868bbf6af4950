package protocol

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"testing"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
)

// peer writes the frames of one side, with its own header table.
type peer struct {
	buffer  bytes.Buffer
	encoder *hpack.Encoder
}

func frame(kind http2.FrameType, flags http2.Flags, stream uint32, payload string) string {
	var b bytes.Buffer
	http2.NewFramer(&b, nil).WriteRawFrame(kind, flags, stream, []byte(payload))
	return b.String()
}

// block encodes fields that are written as "name value".
func (p *peer) block(fields ...string) string {
	if p.encoder == nil {
		p.encoder = hpack.NewEncoder(&p.buffer)
	}
	p.buffer.Reset()
	for _, field := range fields {
		name, value, _ := strings.Cut(field, " ")
		p.encoder.WriteField(hpack.HeaderField{Name: name, Value: value})
	}
	return p.buffer.String()
}

const (
	goesOn http2.Flags = 0
	ends               = http2.FlagDataEndStream
)

func (p *peer) headers(stream uint32, flags http2.Flags, fields ...string) string {
	return frame(http2.FrameHeaders, flags|http2.FlagHeadersEndHeaders, stream, p.block(fields...))
}

func (p *peer) get(stream uint32, path string) string {
	return p.headers(stream, ends, ":method GET", ":scheme http", ":path "+path, "cookie "+secret)
}

func (p *peer) call(stream uint32, method string) string {
	return p.headers(stream, goesOn, ":method POST", ":scheme http", ":path /"+method, "content-type application/grpc")
}

func (p *peer) accept(stream uint32) string {
	return p.headers(stream, goesOn, ":status 200", "content-type application/grpc")
}

func (p *peer) trailersOnly(stream uint32, code string) string {
	return p.headers(stream, ends, ":status 200", "content-type application/grpc", "grpc-status "+code)
}

func grpcMessage(stream uint32, flags http2.Flags) string {
	return frame(http2.FrameData, flags, stream, "\x00\x00\x00\x00\x06"+secret)
}

var (
	http2Settings = frame(http2.FrameSettings, 0, 0, "")
	http2Preface  = http2.ClientPreface + http2Settings
)

func http2Conversations() (all []conversation) {
	c, s := new(peer), new(peer)
	add := func(name string, packets []packet, want ...string) {
		all = append(all, conversation{name, packets, want})
		c, s = new(peer), new(peer)
	}
	add("responses in any order", []packet{
		server(http2Settings), client(http2Preface, c.get(1, "/pages/7?"+secret), c.get(3, "/b")),
		server(s.headers(1, goesOn, ":status 103"), s.headers(1, goesOn, ":status 200"), s.headers(3, ends, ":status 503")),
		server(frame(http2.FrameData, ends, 1, secret)),
	}, "> GET /pages/{id}", "> GET /b", "< GET /b: 503 failed", "< GET /pages/{id}: 200")

	block := c.block(":method PUT", ":path /a", "cookie "+strings.Repeat(secret, 500), "traceparent 00-"+exampleTrace+"-1-01")
	add("continuation, padding, priority and a push", []packet{
		client(http2Preface, frame(http2.FrameHeaders, http2.FlagHeadersPadded|http2.FlagHeadersPriority, 1, "\x02-----"+block[:9]+"--")),
		client(frame(http2.FrameContinuation, http2.FlagHeadersEndHeaders, 1, block[9:])),
		server(frame(http2.FramePushPromise, http2.FlagHeadersEndHeaders, 1, "\x00\x00\x00\x02"+s.block(":path /pushed"))),
		server(s.headers(2, ends, ":status 429", "x y"), s.headers(1, goesOn, ":status 429")),
		server(frame(http2.FrameData, ends|http2.FlagDataPadded, 1, "\x03x---")),
	}, "> PUT /a trace="+exampleTrace, "< PUT /a: 429 failed")

	add("resets and GOAWAY", []packet{
		client(http2Preface, c.get(1, "/a"), c.get(3, "/b"), c.get(5, "/c"), c.get(7, "/d")),
		client(frame(http2.FrameRSTStream, 0, 1, "\x00\x00\x00\x08")), server(frame(http2.FrameRSTStream, 0, 3, "\x00\x00\x00\x02")),
		server(frame(http2.FrameGoAway, 0, 0, "\x00\x00\x00\x05\x00\x00\x00\x00"+secret)),
		server(s.headers(5, goesOn, ":status 200", "content-type text/event-stream")),
	}, "> GET /a", "> GET /b", "> GET /c", "> GET /d", "< GET /a: unanswered failed", "< GET /b: INTERNAL_ERROR failed",
		"< GET /d: REFUSED_STREAM failed", "< GET /c: 200")

	add("gRPC streams", []packet{
		client(http2Preface, c.call(1, "etcdserverpb.Watch/Watch"), c.call(3, "a.B/Chat"), c.call(5, "a.B/List"), grpcMessage(5, ends)),
		server(s.accept(1), s.accept(3), grpcMessage(3, goesOn), s.accept(5), grpcMessage(5, goesOn), grpcMessage(5, goesOn)),
		client(frame(http2.FrameRSTStream, 0, 1, "\x00\x00\x00\x08")),
		server(s.headers(3, ends, "grpc-status 0"), s.headers(5, ends, "grpc-status 13")),
	}, "> etcdserverpb.Watch/Watch (grpc) blocking", "> a.B/Chat (grpc)", "> a.B/List (grpc)",
		"< etcdserverpb.Watch/Watch: CANCELLED blocking", "< a.B/Chat: OK", "< a.B/List: INTERNAL failed")

	for code, status := range grpcStatuses {
		failed := slices.Contains([]int{2, 4, 12, 13, 14, 15}, code)
		add("the gRPC status "+status, []packet{
			client(http2Preface, c.call(1, "a.B/C"), grpcMessage(1, ends)),
			server(s.trailersOnly(1, strconv.Itoa(code))),
		}, "> a.B/C (grpc)", "< a.B/C: "+status+wordIf(failed, "failed"))
	}

	c.call(1, "a.B/C")
	s.trailersOnly(1, "5")
	add("on an open connection, only a status that can be read is a failure", []packet{
		client(c.call(3, "a.B/C"), grpcMessage(3, ends), c.call(5, "a.B/C"), grpcMessage(5, ends)),
		server(s.trailersOnly(3, "5"), s.trailersOnly(5, "13")),
	}, "> (unknown) (grpc)", "> (unknown) (grpc)", "< (unknown): not OK", "< (unknown): INTERNAL failed")

	const large = 2 << 20
	add("a frame of megabytes", []packet{
		client(http2Preface, c.call(1, "a.B/C"), grpcMessage(1, ends), c.call(3, "a.B/C"), grpcMessage(3, ends)),
		server(s.accept(1), frame(http2.FrameData, goesOn, 1, "\x00\x00\x20\x00\x00"+strings.Repeat("x", large))),
		server(s.headers(1, ends, "grpc-status 0"), s.trailersOnly(3, "14")),
	}, "> a.B/C (grpc)", "> a.B/C (grpc)", "< a.B/C: OK", "< a.B/C: UNAVAILABLE failed")

	add("a proxy's response to gRPC", []packet{
		client(http2Preface, c.call(1, "a.B/C"), grpcMessage(1, ends)), server(s.headers(1, ends, ":status 404")),
	}, "> a.B/C (grpc)", "< a.B/C: 404 failed")

	c.get(1, "/old")
	s.headers(1, ends, ":status 202")
	add("an open connection", []packet{
		client(c.get(3, "/new"), c.get(5, "/old"), c.get(7, "/new"), c.headers(9, goesOn, ":method POST", ":path /old")),
		client(frame(http2.FrameData, ends, 9, secret)), server(frame(http2.FrameData, ends, 1, secret)),
		server(s.headers(3, ends, ":status 503"), s.headers(5, ends, ":status 202"), s.headers(7, ends, ":status 503")),
		server(s.headers(9, ends, ":status 200")),
	}, "> GET /new", "> GET (unknown)", "> GET /new", "> POST (unknown)",
		"< GET /new: 503 failed", "< GET (unknown): answered", "< GET /new: 503 failed", "< POST (unknown): 200")

	c.call(1, "a.B/C")
	s.trailersOnly(1, "0")
	add("an empty stream on an open connection is no failure", []packet{
		client(c.call(3, "a.B/C"), grpcMessage(3, ends), c.call(5, "a.B/C"), grpcMessage(5, ends)),
		server(s.accept(3), grpcMessage(3, goesOn), s.headers(3, ends, "grpc-status 0"), s.trailersOnly(5, "0")),
	}, "> (unknown) (grpc)", "> (unknown) (grpc)", "< (unknown): answered", "< (unknown): answered")
	return all
}

func TestHTTP2(t *testing.T) { checkConversations(t, http2Protocol, http2Conversations()) }

func TestAnUpgradeToHTTP2(t *testing.T) {
	var c, s peer
	o := newTranscript(t)
	packets := []packet{
		client(httpRequest("GET /a", "Upgrade: h2c")), server("HTTP/1.1 101 Switching\r\nUpgrade: h2c\r\n\r\n", http2Settings),
		client(http2Preface, c.get(3, "/b")), server(s.headers(3, ends, ":status 200"), s.headers(1, ends, ":status 404")),
	}
	want := []string{"> GET /a", "> GET /b (http2)", "< GET /b: 200", "< GET /a: 404"}
	if err := feed(http1Protocol.New(o), packets, whole); err != nil || !slices.Equal(want, o.lines) {
		t.Fatalf("got %q and error %v, want %q", o.lines, err, want)
	}
}

func FuzzHTTP2(f *testing.F) { fuzzParser(f, http2Protocol, http2Conversations()) }
