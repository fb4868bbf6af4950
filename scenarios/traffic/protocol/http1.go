package protocol

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/network"
)

// http1 implements HTTP/1.1. It keeps connections alive if the server does, and does not follow redirects.
type http1 struct {
	config   Config
	statuses [1000]*Failure
}

func newHTTP1(config Config) (Protocol, error) {
	h := &http1{config: config}
	for code := 100; code < len(h.statuses); code++ {
		h.statuses[code] = statusFailure(code)
	}
	return h, nil
}

// statusFailure is the error for a response with a status that is not a success.
func statusFailure(code int) *Failure {
	return &Failure{Kind: fmt.Sprintf("status_%d", code), Text: strings.TrimSpace(fmt.Sprintf("HTTP status %d %s", code, http.StatusText(code)))}
}

// http1Op is a compiled request. Its fields are in the order in which they are sent.
type http1Op struct {
	method  []byte // with the following space
	path    template
	headers template // from the space before HTTP/1.1 to the end of the last header line
	cookie  template // the value of the header Cookie, which is not among the headers
	body    template // nil for none
	sized   bool     // send a Content-Length
	head    bool     // the response has no body
	host    string   // also in headers
	want    expected
	again   bool // may be sent again
}

// idempotent lists the methods whose requests a client may repeat automatically (RFC 9110, section 9.2.2).
var idempotent = map[string]bool{http.MethodGet: true, http.MethodHead: true, http.MethodOptions: true, http.MethodTrace: true,
	http.MethodPut: true, http.MethodDelete: true}

// requestHeaders returns the headers except Host, sorted by name.
func requestHeaders(config Config, op workload.Operation) (host string, headers [][2]string) {
	host = config.Target.Address()
	if usual := map[bool]int{false: 80, true: 443}[config.Target.TLS]; config.Target.Port == usual {
		host = strings.TrimSuffix(host, ":"+strconv.Itoa(usual))
	}
	agent, authorized, typed := false, false, false
	for name, value := range op.Headers {
		switch strings.ToLower(name) {
		case "host":
			host = value
			continue
		case "user-agent":
			agent = true
		case "authorization":
			authorized = true
		case "content-type":
			typed = true
		}
		headers = append(headers, [2]string{name, value})
	}
	if !agent {
		headers = append(headers, [2]string{"User-Agent", "ddsctl"})
	}
	if !typed && op.JSONBody() {
		headers = append(headers, [2]string{"Content-Type", "application/json"})
	}
	if !authorized && config.Target.User != "" {
		word := config.Target.User + ":" + config.Target.Password
		headers = append(headers, [2]string{"Authorization", "Basic " + base64.StdEncoding.EncodeToString([]byte(word))})
	}
	slices.SortFunc(headers, func(a, b [2]string) int { return strings.Compare(a[0], b[0]) })
	return host, headers
}

// Compile prepares a request.
func (h *http1) Compile(op workload.Operation) (any, error) {
	if op.Operation != workload.Request {
		return nil, unknownOperation(workload.HTTP, op)
	}
	host, headers := requestHeaders(h.config, op)
	var text strings.Builder
	fmt.Fprintf(&text, " HTTP/1.1\r\nHost: %s\r\n", host)
	cookie := ""
	for _, header := range headers {
		if strings.EqualFold(header[0], "Cookie") && cookie == "" {
			cookie = header[1]
			continue
		}
		fmt.Fprintf(&text, "%s: %s\r\n", header[0], header[1])
	}
	compiled := &http1Op{
		method:  []byte(op.Method + " "),
		path:    pathTemplate(h.config, op),
		host:    host,
		headers: headerTemplate(text.String(), h.config.Names),
		cookie:  headerTemplate(cookie, h.config.Names),
		body:    bodyTemplate(op, h.config.Names),
		head:    op.Method == http.MethodHead,
		again:   idempotent[op.Method],
		want:    newExpected(op, h.config.Names),
	}
	compiled.sized = op.Body != "" || op.Method == http.MethodPost || op.Method == http.MethodPut || op.Method == http.MethodPatch
	return compiled, nil
}

func (h *http1) Open(ctx context.Context) (Conn, error) {
	s, err := newStream(ctx, h.config)
	if err != nil {
		return nil, err
	}
	return &http1Conn{stream: s, protocol: h}, nil
}

type http1Conn struct {
	*stream
	protocol *http1
	closing  bool // the server closes the connection after the previous response
	search   search
	kept     keeper
	jar      *CookieJar // of the current request, or nil
	path     string     // of the current request, if it has a jar
	location []byte     // of the last redirect, if redirects are followed
	by       []string   // values of AnsweredBy on this connection, which are allocated only once

	mu     sync.Mutex // for replacing stream while Close may be called
	closed bool
}

// Close closes the connection.
func (c *http1Conn) Close() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.closed = true
	if err := c.stream.Close(); !errors.Is(err, net.ErrClosed) {
		return err
	}
	return nil
}

// KeptAlive reports whether the server has left the connection open after its last response.
func (c *http1Conn) KeptAlive() bool { return !c.closing }

// reopen replaces a connection that the server has closed.
func (c *http1Conn) reopen(ctx context.Context) error {
	s, err := newStream(ctx, c.protocol.config)
	if err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		_ = s.Close()
		return net.ErrClosed
	}
	c.stream, c.closing = s, false
	return nil
}

// response reads one response. If it is the last one, response closes the connection at once, because some servers wait
// for that before they accept the next one.
func (c *http1Conn) response(head bool, answer *Answer) (int, error) {
	status, err := c.answer(head, answer)
	if err == nil && c.closing {
		_ = c.stream.Close()
	}
	return status, err
}

// Do sends a request and reads the response.
func (c *http1Conn) Do(ctx context.Context, r *Request, answer *Answer) error {
	if c.closing {
		return ErrStale
	}
	op := r.Op.(*http1Op)
	out := append(c.out[:0], op.method...)
	out = op.path.appendEscaped(out, r)
	if c.jar = CookiesOf(ctx); c.jar != nil {
		c.path = string(out[len(op.method):])
	}
	out = c.appendHeaders(out, op, r)
	if op.sized {
		out = append(out, "Content-Length: "...)
		out = strconv.AppendInt(out, int64(op.body.size(r)), 10)
		out = append(out, '\r', '\n')
	}
	out = append(out, '\r', '\n')
	c.out = op.body.append(out, r)
	if err := c.send(r.Now); err != nil {
		return c.told(err, op.again)
	}
	c.search.begin(&op.want, r)
	c.kept.begin(&op.want, r.Keep)
	if r.Keep {
		c.kept.to = requested{config: &c.protocol.config, host: op.host, path: string(op.path.appendEscaped(nil, r))}
	}
	status, err := c.response(op.head, answer)
	if c.early && network.Reset(err) { // on Windows, a reset discards the 408 below
		return ErrStale
	}
	if err != nil {
		return c.told(err, op.again)
	}
	// Some proxies announce with a 408 that they close an idle connection. It does not answer the request.
	if status == http.StatusRequestTimeout && c.closing && c.idled {
		if c.early {
			return ErrStale
		}
		if op.again {
			return fmt.Errorf("%w: %w", ErrUnanswered, c.protocol.statuses[status])
		}
	}
	if c.protocol.config.Redirects > 0 && redirected(status) {
		if status, err = c.follow(ctx, op, r, status, answer); err != nil {
			return err
		}
	}
	answer.Status = status
	if !op.want.status(status) {
		err = c.protocol.statuses[status]
	} else {
		err = c.search.result()
	}
	if err != nil || r.Keep {
		answer.Response = &c.kept.Response
	}
	return err
}

// appendHeaders appends the end of the request line, and the headers except Content-Length.
func (c *http1Conn) appendHeaders(out []byte, op *http1Op, r *Request) []byte {
	out = op.headers.append(out, r)
	if c.jar == nil && op.cookie != nil { // without an allocation
		return append(op.cookie.append(append(out, "Cookie: "...), r), '\r', '\n')
	}
	if cookie := c.jar.Header(c.path, string(op.cookie.append(nil, r))); cookie != "" {
		return append(out, "Cookie: "+cookie+"\r\n"...)
	}
	return out
}

// follow follows redirects to the same server, and returns the last status.
func (c *http1Conn) follow(ctx context.Context, op *http1Op, r *Request, status int, answer *Answer) (int, error) {
	config := c.protocol.config
	at, err := config.origin(string(op.path.appendEscaped(nil, r)))
	if err != nil {
		return 0, err
	}
	method := strings.TrimSpace(string(op.method))
	for range config.Redirects {
		if at, err = nextAddress(at, string(c.location)); err != nil {
			return 0, err
		}
		if c.closing {
			if err := c.reopen(ctx); err != nil {
				return 0, err
			}
		}
		again := repeats(status, method)
		if !again {
			method = http.MethodGet
		}
		c.path = requestTarget(at)
		c.kept.to.path = c.path
		out := c.appendHeaders(append(c.out[:0], method+" "+c.path...), op, r)
		if op.sized && again {
			out = append(out, "Content-Length: "...)
			out = strconv.AppendInt(out, int64(op.body.size(r)), 10)
			out = append(out, '\r', '\n')
		}
		c.out = append(out, '\r', '\n')
		if again {
			c.out = op.body.append(c.out, r)
		}
		if err := c.send(time.Now()); err != nil {
			return 0, err
		}
		c.search.begin(&op.want, r)
		if status, err = c.response(op.head, answer); err != nil || !redirected(status) {
			return status, err
		}
	}
	return status, nil
}
