package proxy_test

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// pipeListener accepts the connections of a network.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, open := <-l; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (pipeListener) Addr() net.Addr { return &net.TCPAddr{} }
func (pipeListener) Close() error   { return nil }

// h2Exchange is a request and its response, each with a header of its own.
type h2Exchange struct {
	path, request, response string
	start, work             time.Duration
	handled                 atomic.Int32
}

func (e *h2Exchange) selected() bool { return strings.HasPrefix(e.path, "/hit/") }

func (e *h2Exchange) serve(t *testing.T, w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	e.handled.Add(1)
	intact := err == nil && string(body) == e.request && r.Header.Get("Question") == e.path
	assert.True(t, intact || e.selected(), "the request %s: %v", e.path, err)
	time.Sleep(e.work)
	w.Header().Set("Answer", e.path)
	io.WriteString(w, e.response)
}

func (e *h2Exchange) call(t *testing.T, client *http.Client) {
	time.Sleep(e.start)
	request, _ := http.NewRequest(http.MethodPost, "http://b"+e.path, strings.NewReader(e.request))
	request.Header.Set("Question", e.path)
	response, err := client.Do(request)
	intact := false
	if err == nil {
		defer response.Body.Close()
		var body []byte
		body, err = io.ReadAll(response.Body)
		intact = err == nil && string(body) == e.response && response.Header.Get("Answer") == e.path
	}
	if !e.selected() {
		assert.True(t, intact, "the response to %s: %v", e.path, err)
		assert.EqualValues(t, 1, e.handled.Load(), "deliveries of %s", e.path)
	}
}

// TestWhatNoFaultSelectsArrivesUnchangedInHTTP2 compares messages, because the proxy encodes headers and numbers
// streams by itself.
func TestWhatNoFaultSelectsArrivesUnchangedInHTTP2(t *testing.T) {
	forEachSeed(t, *seeds/4, "http2", everyFault("http2", "/hit/*"), func(t *testing.T, n *network, joins bool) {
		c, routes := n.fork(), http.NewServeMux()
		exchanges := make([]h2Exchange, 12)
		for i := range exchanges {
			e := &exchanges[i]
			e.path = fmt.Sprintf("/%s/%d", pick(c, "other", "other", "hit"), i)
			e.request, e.response = c.payload("y"), c.payload("y")
			e.start, e.work = time.Duration(c.IntN(8))*longPause, pick(c, 0, time.Millisecond, time.Second)
			routes.HandleFunc(e.path, func(w http.ResponseWriter, r *http.Request) { e.serve(t, w, r) })
		}
		var protocols http.Protocols
		protocols.SetUnencryptedHTTP2(true)
		listener, server := make(pipeListener, 100), &http.Server{Handler: routes, Protocols: &protocols}
		n.accept = func(end pipeEnd) { listener <- end }
		n.running.Go(func() { server.Serve(listener) })
		var after atomic.Int64 // for the first connection
		if joins {
			after.Store(int64(100 + c.IntN(3000)))
		}
		transport := &http.Transport{Protocols: &protocols}
		transport.DialContext = func(context.Context, string, string) (net.Conn, error) {
			return n.dial(int(after.Swap(0))).client, nil
		}
		n.disturb()
		var calls sync.WaitGroup
		for i := range exchanges {
			calls.Go(func() { exchanges[i].call(t, &http.Client{Transport: transport, Timeout: hangTime}) })
		}
		calls.Wait()
		time.Sleep(time.Minute) // for the late effects
		transport.CloseIdleConnections()
		close(listener)
		server.Close()
	})
}
