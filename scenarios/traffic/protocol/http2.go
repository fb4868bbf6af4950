package protocol

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strings"

	"golang.org/x/net/http2"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// http2Protocol implements HTTP/2 with TLS (h2) or without it from the first byte (h2c, RFC 9113 section 3.3). Requests
// share a connection.
type http2Protocol struct {
	config    Config
	transport *http2.Transport
	scheme    string
}

func newHTTP2(config Config) (Protocol, error) {
	p := &http2Protocol{config: config, scheme: "http", transport: &http2.Transport{
		AllowHTTP:          !config.Target.TLS,
		DisableCompression: true, // the body is discarded, so there is no need to decompress it
	}}
	if config.Target.TLS {
		p.scheme = "https"
		secured := config.TLS.Clone()
		if secured == nil {
			secured = &tls.Config{ServerName: config.Target.Host, MinVersion: tls.VersionTLS12}
		}
		secured.NextProtos = []string{http2.NextProtoTLS}
		p.config.TLS = secured
	}
	return p, nil
}

// http2Op is a compiled request.
type http2Op struct {
	method  string
	host    string
	path    template
	fixed   *url.URL // set if the path has no placeholders
	headers []http2Header
	shared  http.Header // set if the headers have no placeholders
	body    template
	want    expected
}

type http2Header struct {
	name string // canonical name
	text template
}

// Compile prepares a request.
func (p *http2Protocol) Compile(op workload.Operation) (any, error) {
	if op.Operation != workload.Request {
		return nil, unknownOperation(workload.HTTP2, op)
	}
	host, headers := requestHeaders(p.config, op)
	compiled := &http2Op{method: op.Method, host: host, path: pathTemplate(p.config, op),
		body: bodyTemplate(op, p.config.Names), want: newExpected(op, p.config.Names)}
	if compiled.path.fixed() {
		fixed, err := p.url(compiled, &Request{})
		if err != nil {
			return nil, err
		}
		compiled.fixed = fixed
	}
	shared := http.Header{}
	fixed := true
	for _, header := range headers {
		text := headerTemplate(header[1], p.config.Names)
		name := http.CanonicalHeaderKey(header[0])
		compiled.headers = append(compiled.headers, http2Header{name, text})
		shared[name] = append(shared[name], header[1])
		fixed = fixed && text.fixed()
	}
	if fixed {
		compiled.shared = shared
	}
	return compiled, nil
}

// url returns the URL of a request. Its path is sent unchanged.
func (p *http2Protocol) url(op *http2Op, r *Request) (*url.URL, error) {
	if op.fixed != nil {
		return op.fixed, nil
	}
	text := string(op.path.appendEscaped(nil, r))
	u, err := url.ParseRequestURI(text)
	if err != nil {
		return nil, fmt.Errorf("request path: %w", err)
	}
	if path, _, _ := strings.Cut(text, "?"); path != u.EscapedPath() && !strings.HasPrefix(path, "//") {
		u.Opaque = path // net/url would escape it again, differently
	}
	u.Scheme, u.Host = p.scheme, p.config.Target.Address()
	return u, nil
}

// Open opens a connection. With TLS, the server must choose h2.
func (p *http2Protocol) Open(ctx context.Context) (Conn, error) {
	w, err := p.config.witnessed(ctx)
	if err != nil {
		return nil, err
	}
	if secured, ok := w.Conn.(*tls.Conn); ok && secured.ConnectionState().NegotiatedProtocol != http2.NextProtoTLS {
		_ = w.Close()
		return nil, &Failure{Kind: KindProtocol, Text: "the server does not offer HTTP/2", broken: true}
	}
	conn, err := p.transport.NewClientConn(w)
	if err != nil {
		_ = w.Close()
		return nil, err
	}
	return &http2Conn{protocol: p, conn: conn, witness: w}, nil
}

type http2Conn struct {
	protocol *http2Protocol
	conn     *http2.ClientConn
	witness  *witness
}

// Do sends a request and reads the response.
func (c *http2Conn) Do(ctx context.Context, r *Request, answer *Answer) error {
	switch state := c.conn.State(); {
	case state.Closed:
		return ErrStale
	case state.Closing:
		return fmt.Errorf("%w: %w", ErrStale, ErrLeaving)
	}
	op := r.Op.(*http2Op)
	address, err := c.protocol.url(op, r)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, c.protocol.config.Timeout)
	defer cancel()
	request := (&http.Request{
		Method: op.method, URL: address, Host: op.host, Header: op.header(r),
		Proto: "HTTP/2.0", ProtoMajor: 2, Body: http.NoBody,
	}).WithContext(ctx)
	if op.body != nil {
		body := op.body.append(nil, r)
		request.ContentLength = int64(len(body))
		request.Body = io.NopCloser(bytes.NewReader(body))
	}
	response, err := c.roundTrip(request)
	var kept *keeper // each request needs its own, because they share the connection
	if err == nil && (r.Keep || len(op.want.text) > 0 || response.StatusCode >= 300 || !op.want.status(response.StatusCode)) {
		kept = &keeper{want: &op.want, all: r.Keep}
	}
	for range c.protocol.config.Redirects {
		if err != nil || !redirected(response.StatusCode) {
			break
		}
		kept.startWith(response, true)
		if response, err = c.follow(request, response, op, r); err != nil {
			break
		}
	}
	if failure := (*Failure)(nil); errors.As(err, &failure) {
		return failure
	}
	if err != nil {
		return c.failure(ctx, err)
	}
	var body io.Reader = response.Body
	if kept != nil {
		kept.startWith(response, false)
		if kept.limit > 0 {
			body = io.TeeReader(body, kept)
		}
	}
	err = op.read(body, r)
	var missing *Failure
	if errors.As(err, &missing) { // the whole response has arrived
		err = nil
	}
	_ = response.Body.Close()
	if err != nil {
		return c.failure(ctx, err)
	}
	if by := c.protocol.config.AnsweredBy; by != "" {
		answer.By = bounded(response.Header.Get(by))
	}
	answer.Status = response.StatusCode
	if r.Keep {
		kept.to = requested{config: &c.protocol.config, host: op.host, path: requestTarget(request.URL)}
	}
	if r.Keep || missing != nil || !op.want.status(response.StatusCode) {
		answer.Response = &kept.Response
	}
	if !op.want.status(response.StatusCode) {
		return statusFailure(response.StatusCode)
	}
	if missing != nil {
		return missing
	}
	return nil
}

// follow follows a redirect, and changes the request for the next one.
func (c *http2Conn) follow(request *http.Request, response *http.Response, op *http2Op, r *Request) (*http.Response, error) {
	_, err := io.Copy(io.Discard, response.Body)
	_ = response.Body.Close()
	if err != nil {
		return nil, err
	}
	to, err := nextAddress(request.URL, response.Header.Get("Location"))
	if err != nil {
		return nil, err
	}
	request.URL = to
	if !repeats(response.StatusCode, request.Method) {
		request.Method, request.Body, request.ContentLength = http.MethodGet, http.NoBody, 0
	} else if request.ContentLength > 0 {
		request.Body = io.NopCloser(bytes.NewReader(op.body.append(nil, r)))
	}
	return c.roundTrip(request)
}

// roundTrip sends a request with the cookies of its context, and keeps those of the response.
func (c *http2Conn) roundTrip(request *http.Request) (*http.Response, error) {
	jar := CookiesOf(request.Context())
	if jar == nil {
		return c.conn.RoundTrip(request)
	}
	path := request.URL.RequestURI()
	if cookie := jar.Header(path, request.Header.Get("Cookie")); cookie != "" {
		request = request.Clone(request.Context()) // requests can share their headers
		request.Header.Set("Cookie", cookie)
	}
	response, err := c.conn.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	for _, header := range response.Header.Values("Set-Cookie") {
		jar.Keep(path, header)
	}
	return response, nil
}

// read reads the whole body, and returns a Failure if it does not contain the expected text.
func (op *http2Op) read(body io.Reader, r *Request) error {
	if len(op.want.text) == 0 {
		_, err := io.Copy(io.Discard, body)
		return err
	}
	var s search
	s.begin(&op.want, r)
	if _, err := io.Copy(&s, body); err != nil {
		return err
	}
	return s.result()
}

func (op *http2Op) header(r *Request) http.Header {
	if op.shared != nil {
		return op.shared
	}
	header := make(http.Header, len(op.headers))
	for _, h := range op.headers {
		header[h.name] = append(header[h.name], string(h.text.append(nil, r)))
	}
	return header
}

// returned is part of the library's error for a request that the server gave back without processing it, by a GOAWAY with
// a lower stream number (RFC 9113, section 6.8). The error has no type.
const returned = "graceful shutdown GOAWAY"

// failure classifies an error and decides whether the connection can still be used: the end of a stream is not the end
// of its connection.
func (c *http2Conn) failure(ctx context.Context, err error) error {
	state := c.conn.State()
	broken := state.Closed || state.Closing
	var (
		stream http2.StreamError
		goAway http2.GoAwayError
		wrong  http2.ConnectionError
	)
	switch {
	case ctx.Err() != nil:
		err = ctx.Err()
	case strings.Contains(err.Error(), returned):
		return fmt.Errorf("%w: %w: %w", ErrUnanswered, ErrLeaving, err)
	case errors.As(err, &stream):
		kind := KindReset
		if stream.Cause != nil && stream.Code == http2.ErrCodeProtocol {
			kind = KindProtocol
		}
		return &Failure{Kind: kind, Text: err.Error(), broken: broken}
	case errors.As(err, &goAway):
		return &Failure{Kind: KindEOF, Text: err.Error(), broken: true}
	case errors.As(err, &wrong):
		return &Failure{Kind: KindProtocol, Text: err.Error(), broken: true}
	case broken && c.witness.seen() != nil:
		err = fmt.Errorf("%w: %w", err, c.witness.seen())
	case KindOf(err) == KindOther: // the library's errors for invalid responses have no type
		return &Failure{Kind: KindProtocol, Text: err.Error(), broken: broken}
	}
	return &outcome{err: err, broken: broken}
}

// Close closes the connection, which ends its requests.
func (c *http2Conn) Close() error { return c.conn.Close() }

// RemoteAddr returns the address of the peer.
func (c *http2Conn) RemoteAddr() net.Addr { return c.witness.RemoteAddr() }

// bounded truncates a text that a server sent.
func bounded(text string) string {
	if len(text) > maxAnswerer {
		return text[:maxAnswerer]
	}
	return text
}
