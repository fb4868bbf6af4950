package protocol

import (
	"strings"
	"testing"
)

const (
	exampleTrace = "4bf92f3577b34da6a3ce929d0e0e4736"
	httpOK       = "HTTP/1.1 200 OK\r\nContent-Length: 6\r\n\r\n" + secret
	httpChunked  = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n"
)

func httpRequest(line string, headers ...string) string {
	return strings.Join(append([]string{line + " HTTP/1.1", "Cookie: " + secret}, headers...), "\r\n") + "\r\n\r\n"
}

func httpEmpty(status string) string { return "HTTP/1.1 " + status + "\r\ncontent-length: 0\r\n\r\n" }

var http1Conversations = []conversation{
	{"pipelining", []packet{
		client(httpRequest("GET /pages/7?q="+secret), httpRequest("PUT /a", "Content-Length: 6"), secret, httpRequest("GET /b")),
		server(httpOK, httpEmpty("503 Unavailable"), httpEmpty("404")),
	}, []string{"> GET /pages/{id}", "> PUT /a", "> GET /b", "< GET /pages/{id}: 200", "< PUT /a: 503 failed", "< GET /b: 404"}},
	{"timeouts and limits are failures", []packet{
		client(httpRequest("GET /")), server(httpEmpty("429 Slow")), client(httpRequest("GET /")), server(httpEmpty("408 Late")),
	}, []string{"> GET /", "< GET /: 429 failed", "> GET /", "< GET /: 408 failed"}},
	{"a long poll has no latency", []packet{
		client(httpRequest("POST /tasks?worker=a&wait=1s")), server(httpOK), client(httpRequest("GET /wait?await=1")), server(httpOK),
	}, []string{"> POST /tasks blocking limit=1.0625s", "< POST /tasks: 200", "> GET /wait", "< GET /wait: 200"}},
	{"other long polls", []packet{client(
		httpRequest("GET /socket.io/?EIO=4&transport=polling"), httpRequest("GET /socket.io/?transport=websocket"),
		httpRequest("GET /events", "Accept: text/event-stream"), httpRequest("GET /keys?wait=true"),
	)}, []string{"> GET /socket.io/ blocking", "> GET /socket.io/", "> GET /events blocking", "> GET /keys blocking"}},
	{"a response ends with its last byte", []packet{
		client(httpRequest("GET /a")), server(httpOK[:len(httpOK)-1]), client(httpRequest("GET /b")), server("r"),
	}, []string{"> GET /a", "> GET /b", "< GET /a: 200"}},
	{"chunks and trailers", []packet{
		client(httpRequest("POST /a", "Transfer-Encoding: gzip, Chunked"), "12;x=y\r\nGET /no HTTP/1.1\r\n\r\n0\r\n\r\n"),
		server(httpChunked, "\r\n6\r\n", secret, "\r\n0\r\nDigest: ", secret, "\r\n"),
		client(httpRequest("GET /b")), server("\r\n", httpOK),
	}, []string{"> POST /a", "> GET /b", "< POST /a: 200", "< GET /b: 200"}},
	{"responses without bodies", []packet{
		client(httpRequest("HEAD /a"), httpRequest("GET /b"), httpRequest("DELETE /c"), httpRequest("GET /d")),
		server("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nHTTP/1.1 304 Same\r\nContent-Length: 99\r\n\r\n"),
		server("HTTP/1.1 204 None\r\n\r\n", httpOK),
	}, []string{
		"> HEAD /a", "> GET /b", "> DELETE /c", "> GET /d", "< HEAD /a: 200", "< GET /b: 304", "< DELETE /c: 204", "< GET /d: 200",
	}},
	{"interim responses", []packet{
		client(httpRequest("PUT /a", "Expect: 100-continue", "Content-Length: 6")), server("HTTP/1.1 100 Continue\r\n\r\n"),
		client(secret), server("HTTP/1.1 103 Hints\r\nLink: x\r\n\r\n", httpEmpty("201 Created")),
	}, []string{"> PUT /a", "< PUT /a: 201"}},
	{"a body that ends with the connection", []packet{
		client("GET /a HTTP/1.0\n\n"), server("HTTP/1.0 200 OK\n\n", secret, "\n"), server(httpEmpty("500 No")),
	}, []string{"> GET /a"}},
	{"a response before the end of the body", []packet{
		client(httpRequest("PUT /a", "Content-Length: 12"), secret), server(httpEmpty("413 Large")),
		client(secret, httpRequest("GET /b")), server(httpOK),
	}, []string{"> PUT /a", "< PUT /a: 413", "> GET /b", "< GET /b: 200"}},
	{"a response before the end of the headers", []packet{
		client("GET /a HTTP/1.1\r\nCookie: ", secret), server(httpEmpty("431 Large")), client("\r\n\r\n"),
	}, []string{"> GET /a", "< GET /a: 431"}},
	{"a response without a request", []packet{
		client(httpRequest("GET /a")), server(httpOK, httpEmpty("408 Idle")),
	}, []string{"> GET /a", "< GET /a: 200"}},
	{"WebSocket", []packet{
		client(httpRequest("GET /chat", "Upgrade: websocket")),
		server("HTTP/1.1 101 Switching\r\nUpgrade: websocket\r\n\r\n\x81\x07", secret, "\n"), client("\x81\x01\n"),
	}, []string{"> GET /chat", "< GET /chat: 101"}},
	{"CONNECT", []packet{
		client(httpRequest("CONNECT " + secret + ":443")), server(httpEmpty("407 Who")),
		client(httpRequest("CONNECT " + secret + ":443")), server("HTTP/1.1 200 OK\r\n\r\n"), client("\x16\x03\x01\n"),
	}, []string{"> CONNECT", "< CONNECT: 407", "> CONNECT", "< CONNECT: 200"}},
	{"streams end when they are accepted", []packet{
		client(httpRequest("GET /events")), server(httpChunked, "Content-Type: text/event-stream\r\n\r\n1\r\nx\r\n"),
		client(httpRequest("GET /raft/stream/message/8e9e05c52164694d")), server("0\r\n\r\n", httpChunked, "\r\n"),
	}, []string{"> GET /events", "< GET /events: 200", "> GET /raft/stream/message/{id}", "< GET /raft/stream/message/{id}: 200"}},
	{"other targets", []packet{
		client(httpRequest("GET http://me:"+secret+"@host/a?"+secret), httpRequest("OPTIONS *"), httpRequest("PURGE /a")),
	}, []string{"> GET /a", "> OPTIONS *", "> PURGE /a"}},
	{"very long lines", []packet{
		client(httpRequest("GET /a?"+strings.Repeat(secret, 2000), "X: "+strings.Repeat(secret, 2000), "b3: "+exampleTrace+"-1")),
		server(httpOK),
	}, []string{"> GET /a trace=" + exampleTrace, "< GET /a: 200"}},
	{"traces", []packet{client(
		httpRequest("GET /a", "Traceparent: 00-"+exampleTrace+"-00f067aa0ba902b7-01"),
		httpRequest("GET /b", "uber-trace-id: A3CE929D0E0E4736%3A1%3A0%3A1"),
		httpRequest("GET /c", "traceparent: 00-"+secret+exampleTrace[6:]+"-00f067aa0ba902b7-01", "b3: 0"),
		httpRequest("GET /d", "X-B3-TraceId: 0000000000000000"),
	)}, []string{"> GET /a trace=" + exampleTrace, "> GET /b trace=0000000000000000a3ce929d0e0e4736", "> GET /c", "> GET /d"}},
}

func TestHTTP1(t *testing.T) { checkConversations(t, http1Protocol, http1Conversations) }

func FuzzHTTP1(f *testing.F) { fuzzParser(f, http1Protocol, http1Conversations) }
