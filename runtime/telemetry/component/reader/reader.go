// Package reader reads the metrics that a lab's components publish: Redis INFO, memcached stats, nginx stub_status,
// twemproxy stats, Prometheus text and so on. Each component has its own file. To add one, write a file, and add its
// kind to ByKind and to component.Kinds.
//
// Readers use the component's own protocol over a connection that the caller opens, so they work from anywhere that can
// reach the component. Responses are not trusted: the size of each is limited.
package reader

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// Dialer opens connections to a component.
type Dialer interface {
	DialContext(ctx context.Context, network, address string) (net.Conn, error)
}

// Target is a component to read.
type Target struct {
	// Address is the host:port at which it publishes its metrics.
	Address string
	// Names contains the names under which other nodes reach the component.
	Names []string
	// Path is the HTTP path for components that publish over HTTP. "" means the component's default path.
	Path string
	// User and Password are for components that require them.
	User, Password string
}

// Reader reads the metrics of one kind of component. It keeps no state between calls.
type Reader interface {
	// Read queries target once. ctx limits its duration.
	Read(ctx context.Context, dial Dialer, target Target) (component.Reading, error)
	// DefaultPort returns the port at which the component usually publishes its metrics.
	DefaultPort() uint16
}

// ByKind returns all readers by the kind of component, as used in lab.yaml.
func ByKind() map[string]Reader {
	return map[string]Reader{
		"redis":      redis{},
		"memcached":  memcached{},
		"twemproxy":  twemproxy{},
		"nginx":      nginx{},
		"haproxy":    haproxy{},
		"etcd":       etcd{},
		"prometheus": prometheusText{},
		"mysql":      mysql{},
		"kafka":      kafka{},
		"tier":       tier{},
		"records":    records{},
		"jaeger":     jaeger{},
	}
}

// CommandReader reads a kind of component whose metrics are only available to a command in its container.
type CommandReader interface {
	// Command returns the command to run in the component's container.
	Command() []string
	// Parse parses the output of the command.
	Parse(in io.Reader) (component.Reading, error)
}

// CommandsByKind returns all readers that need a command, by the kind of component, as used in lab.yaml.
func CommandsByKind() map[string]CommandReader {
	return map[string]CommandReader{"varnish": varnish{}}
}

// maxAnswer is the maximum size of a response in bytes.
const maxAnswer = 4 << 20

// parser turns a response into a Reading.
type parser func(io.Reader) (component.Reading, error)

// converse opens a connection, writes request and passes the response, limited in size, to read.
func converse(ctx context.Context, dial Dialer, address, request string, read parser) (component.Reading, error) {
	conn, err := dial.DialContext(ctx, "tcp", address)
	if err != nil {
		return component.Reading{}, err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now()) })
	defer func() {
		stop()
		_ = conn.Close()
	}()
	if request != "" {
		if _, err := io.WriteString(conn, request); err != nil {
			return component.Reading{}, err
		}
	}
	return read(io.LimitReader(conn, maxAnswer))
}

// get fetches a page over a new connection and passes the body, limited in size, to read.
func get(ctx context.Context, dial Dialer, target Target, defaultPath string, read parser) (component.Reading, error) {
	path := target.Path
	if path == "" {
		path = defaultPath
	}
	return fetch(ctx, dial, target, http.MethodGet, path, "", read)
}

// fetch sends a request over a new connection and passes the body of the response, limited in size, to read.
func fetch(
	ctx context.Context, dial Dialer, target Target, method, path, body string, read parser,
) (component.Reading, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://"+target.Address+path, strings.NewReader(body))
	if err != nil {
		return component.Reading{}, err
	}
	req.Header.Set("User-Agent", reqkind.OwnUserAgent)
	if target.User != "" {
		req.SetBasicAuth(target.User, target.Password)
	}
	transport := &http.Transport{DialContext: dial.DialContext, DisableKeepAlives: true}
	defer transport.CloseIdleConnections()
	resp, err := (&http.Client{Transport: transport, CheckRedirect: toSameServer}).Do(req)
	if err != nil {
		return component.Reading{}, err
	}
	defer func() { _ = resp.Body.Close() }()
	if resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s returns %s", path, resp.Status)
		if isLasting(resp.StatusCode) {
			err = missingPageError{err}
		}
		return component.Reading{}, err
	}
	reading, err := read(io.LimitReader(resp.Body, maxAnswer))
	isPage := strings.HasPrefix(resp.Header.Get("Content-Type"), "text/html") // some sites answer every path
	if err != nil && isPage && ctx.Err() == nil {
		err = missingPageError{err}
	}
	return reading, err
}

// toSameServer follows one redirect, such as that from /metrics to /metrics/, unless it leaves the component.
func toSameServer(next *http.Request, earlier []*http.Request) error {
	if len(earlier) > 1 || next.URL.Host != earlier[0].URL.Host {
		return http.ErrUseLastResponse
	}
	return nil
}

// isLasting reports whether asking again would get the same status.
func isLasting(status int) bool {
	passes := status == http.StatusRequestTimeout || status == http.StatusTooManyRequests
	return status >= http.StatusMultipleChoices && status < http.StatusInternalServerError && !passes
}

// missingPageError means that a server has no statistics at the path.
type missingPageError struct{ error }

// MissingPage tells package watcher to stop asking.
func (missingPageError) MissingPage() {}
