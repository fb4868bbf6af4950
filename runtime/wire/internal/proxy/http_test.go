package proxy_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/proxy"
)

// web is an HTTP server behind a link, and its client.
type web struct {
	*link
	client  *http.Client
	charges atomic.Int64
}

type zeros struct{}

func (zeros) Read(buffer []byte) (int, error) {
	clear(buffer)
	return len(buffer), nil
}

func (s *web) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	size, _ := io.Copy(io.Discard, r.Body)
	switch r.URL.Path {
	case "/charge":
		fmt.Fprint(w, s.charges.Add(1))
	case "/echo":
		io.CopyN(w, zeros{}, size)
	case "/events":
		w.Header().Set("Content-Type", "text/event-stream")
		fmt.Fprintf(w, "data: %d\n\n", s.charges.Add(1))
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	case "/socket":
		conn, err := (&websocket.Upgrader{}).Upgrade(w, r, nil)
		if err != nil {
			return
		}
		defer conn.Close()
		if kind, message, err := conn.ReadMessage(); err == nil {
			conn.WriteMessage(kind, message)
		}
	default:
		fmt.Fprint(w, "the page ", r.URL.Path)
	}
}

func newWeb(t *testing.T, protocol string) *web {
	t.Helper()
	var protocols http.Protocols
	protocols.SetHTTP1(protocol == "http")
	protocols.SetUnencryptedHTTP2(protocol == "http2")
	listener := listen(t)
	transport := &http.Transport{Protocols: &protocols}
	s := &web{link: newLink(t, protocol, listener.Addr().String()), client: &http.Client{Transport: transport}}
	server := &http.Server{Handler: s, Protocols: &protocols}
	go server.Serve(listener)
	t.Cleanup(func() { server.Close() })
	t.Cleanup(transport.CloseIdleConnections)
	return s
}

// ask returns the status and the body of the response, or "failed".
func (s *web) ask(method, path string, body io.Reader) string {
	request, _ := http.NewRequest(method, "http://"+s.address+path, body)
	response, err := s.client.Do(request)
	if err != nil {
		return "failed"
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		return "failed"
	}
	return fmt.Sprintf("%d %s", response.StatusCode, text)
}

func inBothVersions(t *testing.T, test func(t *testing.T, protocol string)) {
	for _, protocol := range []string{"http", "http2"} {
		t.Run(protocol, func(t *testing.T) { test(t, protocol) })
	}
}

func TestEveryActionInHTTP(t *testing.T) {
	inBothVersions(t, func(t *testing.T, protocol string) {
		checkAllActions(t, func(t *testing.T) counter {
			s := newWeb(t, protocol)
			add := func() string {
				if value, ok := strings.CutPrefix(s.ask("POST", "/charge?key=1", strings.NewReader("{}")), "200 "); ok {
					return value
				}
				return "failed"
			}
			return counter{s.link, "POST /charge", add, func() int { return int(s.charges.Load()) }}
		})
	})
}

func TestAnErrorHasTheGivenStatusAndBody(t *testing.T) {
	inBothVersions(t, func(t *testing.T, protocol string) {
		s := newWeb(t, protocol)
		s.inject(t, wire.RequestFault{
			Action: wire.ActionError, Operation: "* /orders/{id}", Status: "409", Body: `{"a":1}`,
		})
		require.Equal(t, `409 {"a":1}`, s.ask("PUT", "/orders/17", io.LimitReader(zeros{}, 100_000)))
		require.Equal(t, "409 ", s.ask("HEAD", "/orders/17", nil))
		require.Equal(t, "200 ", s.ask("HEAD", "/orders", nil))
		require.Equal(t, "200 the page /orders/17/items", s.ask("GET", "/orders/17/items", nil))
	})
}

func TestAnErrorCanSayWhenToRetry(t *testing.T) {
	inBothVersions(t, func(t *testing.T, protocol string) {
		s := newWeb(t, protocol)
		s.inject(t, wire.RequestFault{Action: wire.ActionError, Status: "429", RetryAfter: 7})
		response, err := s.client.Get("http://" + s.address)
		require.NoError(t, err)
		defer response.Body.Close()
		require.Equal(t, http.StatusTooManyRequests, response.StatusCode)
		require.Equal(t, "7", response.Header.Get("Retry-After"))
	})
}

func TestAResponseWithoutAnEndIsLostOrDuplicated(t *testing.T) {
	inBothVersions(t, func(t *testing.T, protocol string) {
		s := newWeb(t, protocol)
		lose := s.inject(t, wire.RequestFault{Action: wire.ActionLoseResponse, First: 1})
		require.Equal(t, "failed", s.ask("POST", "/events", nil))
		require.Equal(t, 1, lose.Hits().Count)

		duplicate := s.inject(t, wire.RequestFault{Action: wire.ActionDuplicate})
		response, err := s.client.Post("http://"+s.address+"/events", "", nil)
		require.NoError(t, err)
		defer response.Body.Close()
		event, err := bufio.NewReader(response.Body).ReadString('\n')
		require.NoError(t, err)
		require.Equal(t, "data: 3\n", event)
		require.Zero(t, duplicate.Hits().Count)
		require.Contains(t, duplicate.Hits().Refused, "the first response to the duplicate did not end")
	})
}

func TestAStatusOfAnotherProtocolIsRefused(t *testing.T) {
	s := newWeb(t, "http")
	rule := s.inject(t, wire.RequestFault{Action: wire.ActionError, Status: "LOADING"})
	require.Equal(t, "200 the page /", s.ask("GET", "/", nil))
	require.Contains(t, rule.Hits().Refused, "LOADING is not a status of HTTP")
}

func TestOperationsAreSelectedAsTapNamesThem(t *testing.T) {
	for operation, want := range map[string]bool{
		"GET /a/7/b.json": true, "get /a/{id}/b.json": true, "GET /a/...": true, "GET *": true, "*": true,
		"GET /a/{id}": false, "POST *": false, "GET /a/7/b?json": false, "GET /A/7/b.json": false, "GET /(": false,
		"/a/{id}/b.json": true, "GET /a/7/b.json?c=d": true, "/a/*?c=*": true, "GET /a/7/b.json?c=e": false,
		"GET *=d": false,
	} {
		s := newWeb(t, "http")
		s.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: operation})
		require.Equal(t, want, strings.HasPrefix(s.ask("GET", "/a/7/b.json?c=d", nil), "503 "), operation)
	}
}

func TestMemoryDoesNotDependOnTheSizeOfABody(t *testing.T) {
	const size = 32 << 20
	inBothVersions(t, func(t *testing.T, protocol string) {
		for _, action := range []string{wire.ActionDuplicate, wire.ActionHoldRequest, wire.ActionHoldResponse} {
			s := newWeb(t, protocol)
			rule := s.inject(t, wire.RequestFault{Action: action}, func(f *wire.Fault) {
				if action != wire.ActionDuplicate {
					f.Delay = 100 * time.Millisecond
				}
			})
			before := ostest.LiveHeap()
			body := &sampled{Reader: io.LimitReader(zeros{}, size)}
			response, err := s.client.Post("http://"+s.address+"/echo", "", body)
			require.NoError(t, err)
			echo := &sampled{Reader: response.Body}
			got, err := io.Copy(io.Discard, echo)
			require.NoError(t, err)
			require.EqualValues(t, size, got)
			require.Less(t, max(body.peak.Load(), echo.peak.Load()), before+size/2, action)
			if action == wire.ActionDuplicate {
				require.Contains(t, rule.Hits().Refused, "too large")
			}
		}
	})
}

// sampled notes the largest live heap while it is read: at the start, and after every four megabytes.
type sampled struct {
	io.Reader
	untilNext int
	peak      atomic.Int64
}

func (s *sampled) Read(buffer []byte) (int, error) {
	if s.untilNext <= 0 {
		s.peak.Store(max(s.peak.Load(), ostest.LiveHeap()))
		s.untilNext = 4 << 20
	}
	n, err := s.Reader.Read(buffer)
	s.untilNext -= n
	return n, err
}

func TestAnErrorInAPipelineKeepsItsPlace(t *testing.T) {
	s := newWeb(t, "http")
	s.inject(t, wire.RequestFault{Action: wire.ActionError, Nth: 3})
	conn, err := net.Dial("tcp", s.address)
	require.NoError(t, err)
	defer conn.Close()
	fmt.Fprint(conn, strings.Repeat("GET / HTTP/1.1\r\nHost: b\r\n\r\n", 3))
	in := bufio.NewReader(conn)
	for _, want := range []int{200, 200, 503} {
		response, err := http.ReadResponse(in, nil)
		require.NoError(t, err)
		io.Copy(io.Discard, response.Body)
		require.Equal(t, want, response.StatusCode)
	}
}

func TestDroppedPiecesEndInTheBodyWithoutAReset(t *testing.T) {
	s := newWeb(t, "http")
	s.inject(t, wire.RequestFault{Action: wire.ActionPieces, Drop: true}, delay(time.Millisecond))
	conn, err := net.Dial("tcp", s.address)
	require.NoError(t, err)
	defer conn.Close()
	fmt.Fprint(conn, "GET / HTTP/1.1\r\nHost: web\r\n\r\n")
	response, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Regexp(t, `(?s)^HTTP/1.1 200 OK.*Content-Length: 10\r.*\nthe page$`, string(response))
}

func TestAPieceWaitsUntilItsPauseIsOver(t *testing.T) {
	s := newWeb(t, "http")
	rule := s.inject(t, wire.RequestFault{Action: wire.ActionPieces}, delay(time.Minute))
	conn, err := net.Dial("tcp", s.address)
	require.NoError(t, err)
	defer conn.Close()
	fmt.Fprint(conn, "GET / HTTP/1.0\r\n\r\n")
	buffer := make([]byte, 1000)
	n, err := conn.Read(buffer)
	require.NoError(t, err)
	require.Equal(t, "H", string(buffer[:n]))
	rule.Heal()
	rest, err := io.ReadAll(conn)
	require.NoError(t, err)
	require.Regexp(t, `(?s)^TTP/1.0 200 OK.*the page /$`, string(rest))
}

func TestAWebSocketPasses(t *testing.T) {
	s := newWeb(t, "http")
	s.inject(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST *"})
	conn, _, err := websocket.DefaultDialer.Dial("ws://"+s.address+"/socket", nil)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, conn.WriteMessage(websocket.TextMessage, []byte("hello")))
	_, message, err := conn.ReadMessage()
	require.NoError(t, err)
	require.Equal(t, "hello", string(message))
	require.False(t, s.opened()[0].Altered())
}

// FuzzUnselectedBytesPassUnchanged sends any bytes to a server that returns them.
func FuzzUnselectedBytesPassUnchanged(f *testing.F) {
	for _, seed := range []string{
		"POST / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n0\r\n\r\nGET",
		"HTTP/1.1 200 OK\r\nContent-Length: -1\r\n\r\n", "*2\r\n$3\r\nGET\r\n$9999\r\nx", "*1\r\n$-5\r\n%9\r\n",
		"Q\x00\x00\x00\x0bCOMMIT\x00Z\x00\x00\x00\x01", "\x00\x00\x00\x00\x00",
	} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		echo := listen(t)
		go func() {
			for conn, err := echo.Accept(); err == nil; conn, err = echo.Accept() {
				io.Copy(conn, conn)
				conn.Close()
			}
		}()
		for _, protocol := range []string{"http", "redis", "postgresql"} {
			require.True(t, proxy.Speaks(protocol))
			l := newLink(t, protocol, echo.Addr().String())
			conn, err := net.Dial("tcp", l.address)
			require.NoError(t, err)
			go func() {
				conn.Write(data)
				conn.(*net.TCPConn).CloseWrite()
			}()
			got, err := io.ReadAll(conn)
			conn.Close()
			require.NoError(t, err)
			require.Equal(t, string(data), string(got), protocol)
		}
	})
}
