package traffic

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"sync"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// target is one address that receives requests, with its connections.
type target struct {
	index     int
	name      string // the address as given, without secrets
	spoken    protocol.Protocol
	config    protocol.Config // of spoken
	queue     queue           // open loop only
	links     []*link         // only the dispatcher adds links
	size      atomic.Int64    // number of links
	busy      atomic.Int64    // requests of an open loop that are waiting or in progress
	capacity  int64           // how many of them the limit of connections allows to be in progress
	connected atomic.Int64
	failure   atomic.Pointer[error] // of the last attempt to connect
	growth    *growth               // nil if the number of links is fixed
	pool      *pool                 // nil if every connection is opened by a request
}

func newTargets(options Options) ([]*target, error) {
	spec := options.Workload
	secured, err := tlsConfig(spec.TLS, options.ReadFile)
	if err != nil {
		return nil, err
	}
	expanded, err := spec.Expand()
	if err != nil {
		return nil, err
	}
	var all []*target
	for i, address := range expanded.Target {
		parsed, err := workload.ParseTarget(address)
		if err != nil {
			return nil, err
		}
		config := protocol.Config{Target: parsed, Timeout: spec.Timeout.Std(), Streams: spec.Streams, Redirects: spec.FollowRedirects, AnsweredBy: spec.AnsweredBy,
			Names: spec.Names(), Dial: options.Dial}
		if spec.UnixSocket != "" {
			config.Dial = func(ctx context.Context, _, _ string) (net.Conn, error) {
				return new(net.Dialer).DialContext(ctx, "unix", spec.UnixSocket)
			}
		}
		if parsed.TLS || parsed.Protocol == workload.Postgres || parsed.Protocol == workload.MySQL {
			config.TLS = secured.Clone()
			if config.TLS.ServerName == "" {
				config.TLS.ServerName = parsed.Host
			}
		}
		spoken, err := options.Protocols.New(config)
		if err != nil {
			return nil, err
		}
		t := &target{index: i, name: workload.Target{URL: spec.Target[i]}.Redacted(), spoken: spoken}
		t.config, t.capacity = config, int64(spec.ConnectionLimit()*spec.Streams)
		if spec.Loop == workload.LoopOpen {
			t.queue.ready = make(chan struct{}, spec.MaxInFlight)
		}
		for range spec.Connections {
			t.add(spec)
		}
		if spec.ConnectionLimit() > spec.Connections && spec.Loop == workload.LoopOpen {
			t.growth = newGrowth(spec)
		}
		if spec.Connections > smallPool && spec.Loop == workload.LoopOpen {
			t.pool = &pool{fill: make(chan struct{})}
		}
		all = append(all, t)
	}
	return all, nil
}

// add adds a link without opening its connection.
func (t *target) add(spec workload.Spec) *link {
	l := &link{target: t, most: spec.RequestsPerConnection, streams: spec.Streams}
	t.links = append(t.links, l)
	t.size.Store(int64(len(t.links)))
	return l
}

func tlsConfig(said workload.TLS, readFile func(string) ([]byte, error)) (*tls.Config, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12, ServerName: said.ServerName,
		InsecureSkipVerify: said.Insecure}
	if err := withCertificate(config, said, readFile); err != nil {
		return nil, err
	}
	if !said.NoResumption {
		config.ClientSessionCache = tls.NewLRUClientSessionCache(0)
	}
	if said.CA == "" && said.CAFile == "" {
		return config, nil
	}
	pool, err := x509.SystemCertPool()
	if err != nil { // a container without any
		pool = x509.NewCertPool()
	}
	if said.CA != "" && !pool.AppendCertsFromPEM([]byte(said.CA)) {
		return nil, errors.New("tls.ca contains no PEM certificate")
	}
	if said.CAFile != "" {
		pem, err := readFile(said.CAFile)
		if err != nil {
			return nil, fmt.Errorf("read tls.ca_file: %w", err)
		}
		if !pool.AppendCertsFromPEM(pem) {
			return nil, fmt.Errorf("tls.ca_file %s contains no PEM certificate", said.CAFile)
		}
	}
	config.RootCAs = pool
	return config, nil
}

// withCertificate adds the client's own certificate.
func withCertificate(config *tls.Config, said workload.TLS, readFile func(string) ([]byte, error)) error {
	if said.CertFile == "" {
		return nil
	}
	cert, err := readFile(said.CertFile)
	if err != nil {
		return fmt.Errorf("read tls.cert_file: %w", err)
	}
	key, err := readFile(said.KeyFile)
	if err != nil {
		return fmt.Errorf("read tls.key_file: %w", err)
	}
	pair, err := tls.X509KeyPair(cert, key)
	if err != nil {
		return fmt.Errorf("tls.cert_file %s and tls.key_file %s: %w", said.CertFile, said.KeyFile, err)
	}
	config.Certificates = []tls.Certificate{pair}
	return nil
}

// link is a slot for one connection, which can be closed and replaced. If the protocol allows it, several workers share
// the connection.
type link struct {
	target  *target
	most    int // requests per connection; 0 for no limit
	streams int
	failed  atomic.Pointer[error] // of the last attempt to connect that failed

	mu     sync.Mutex
	held   *held // nil if there is no connection
	due    bool  // the last connection reached its limit: the next request opens a new one, and its latency includes that
	closed bool
}

// held is one connection with its usage.
type held struct {
	conn     protocol.Conn
	used     int  // requests so far
	running  int  // requests in progress
	timeouts int  // consecutive requests without a response
	spent    bool // accepts no more requests; closed after the last one
}

var errLinkClosed = errors.New("the workload has ended")

// get returns the connection for one request. It opens one if there is none.
func (l *link) get(ctx context.Context) (h *held, fresh bool, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if fresh, err = l.open(ctx); err != nil {
		return nil, false, err
	}
	h = l.held
	h.used++
	h.running++
	return h, fresh, nil
}

// connect opens a connection if there is none. Workers that share the link also share a failed attempt, so that their
// requests do not wait for one attempt after another.
func (l *link) connect(ctx context.Context) error {
	before := l.failed.Load()
	l.mu.Lock()
	defer l.mu.Unlock()
	if why := l.failed.Load(); why != before && l.held == nil {
		return *why
	}
	_, err := l.open(ctx)
	if err != nil {
		l.failed.Store(&err)
	}
	return err
}

func (l *link) open(ctx context.Context) (fresh bool, err error) {
	if l.closed {
		return false, errLinkClosed
	}
	if l.held != nil {
		return false, nil
	}
	conn, err := l.target.spoken.Open(ctx)
	l.target.failure.Store(&err)
	if l.due { // it was counted as connected
		l.due = false
		l.target.connected.Add(-1)
	}
	if g := l.target.growth; g != nil {
		g.refused.Store(err != nil)
	}
	if err != nil {
		return false, err
	}
	l.held = &held{conn: conn}
	l.target.connected.Add(1)
	return true, nil
}

// standing reports whether there is a connection, or the next request will open one.
func (l *link) standing() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.held != nil || l.due
}

// answered records how a request ended. It gives up a connection on which several requests in a row got no response,
// even if the protocol would continue to use it: the peer may have disappeared silently.
func (l *link) answered(h *held, err error) {
	const enough = 3
	l.mu.Lock()
	defer l.mu.Unlock()
	h.running--
	switch {
	case err == nil:
		h.timeouts = 0
	case errors.Is(err, protocol.ErrLeaving):
		l.retire(h) // closed after the other requests on it
	case protocol.Broken(err):
		l.retire(h)
		_ = h.conn.Close() // other requests on it are lost anyway
	case protocol.KindOf(err) == protocol.KindTimeout:
		h.timeouts++
		if h.timeouts >= max(enough, l.streams) {
			l.retire(h)
		}
	}
	if l.most > 0 && h.used >= l.most && !h.spent {
		l.retire(h)
		l.due = true
		l.target.connected.Add(1)
	}
	if h.spent && h.running == 0 {
		_ = h.conn.Close()
	}
}

// retire prevents further requests on a connection.
func (l *link) retire(h *held) {
	h.spent = true
	if l.held == h {
		l.held = nil
		l.target.connected.Add(-1)
	}
}

// close closes the connection for good, which ends the request in progress.
func (l *link) close() {
	l.mu.Lock()
	l.closed = true
	l.mu.Unlock()
	l.hangUp()
}

// hangUp closes the connection. A later request can open another one.
func (l *link) hangUp() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if h := l.held; h != nil {
		l.retire(h)
		_ = h.conn.Close()
	}
}
