package reader

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

// recorded returns a response that was recorded from the real program.
func recorded(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join("testdata", name))
	require.NoError(t, err)
	return content
}

// serveTCP sends content on every connection. If expect is not empty, it reads a request first.
func serveTCP(t *testing.T, expect string, content []byte) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	done := make(chan struct{})
	t.Cleanup(func() { _ = listener.Close(); <-done })
	go func() {
		defer close(done)
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			got := make([]byte, len(expect))
			if _, err := io.ReadFull(conn, got); err == nil && string(got) == expect {
				_, _ = conn.Write(content)
			}
			_ = conn.Close()
		}
	}()
	return listener.Addr().String()
}

func serveHTTP(t *testing.T, path string, content []byte) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != path {
			http.NotFound(w, r)
			return
		}
		_, _ = w.Write(content)
	}))
	t.Cleanup(server.Close)
	return strings.TrimPrefix(server.URL, "http://")
}

func TestEachKindHasOneReader(t *testing.T) {
	kinds := slices.AppendSeq(slices.Collect(maps.Keys(ByKind())), maps.Keys(CommandsByKind()))
	slices.Sort(kinds)

	require.Equal(t, component.Kinds(), kinds)
}

func TestEachComponentIsReadFromWhatItReallyAnswers(t *testing.T) {
	tests := []struct {
		kind     string
		address  func(t *testing.T) string
		gauges   map[string]float64
		counters map[string]float64
		role     string
	}{
		{
			kind:     "redis",
			address:  func(t *testing.T) string { return serveTCP(t, "*1\r\n$4\r\nINFO\r\n", recorded(t, "redis.info")) },
			gauges:   map[string]float64{"connected_clients": 1},
			counters: map[string]float64{"misses": 16},
		},
		{
			kind:     "memcached",
			address:  func(t *testing.T) string { return serveTCP(t, "stats\r\nquit\r\n", recorded(t, "memcached.stats")) },
			gauges:   map[string]float64{"keys": 1},
			counters: map[string]float64{"hits": 1, "misses": 1, "sets": 1, "gets": 2},
		},
		{
			kind:     "twemproxy",
			address:  func(t *testing.T) string { return serveTCP(t, "", recorded(t, "twemproxy.json")) },
			counters: map[string]float64{"requests": 8, "responses": 8, "requests_redis-1": 8, "requests_redis-2": 0},
		},
		{
			kind:     "nginx",
			address:  func(t *testing.T) string { return serveHTTP(t, "/stub_status", recorded(t, "nginx.txt")) },
			gauges:   map[string]float64{"connections_open": 4, "writing": 1, "waiting": 3},
			counters: map[string]float64{"requests": 5},
		},
		{
			kind:     "haproxy",
			address:  func(t *testing.T) string { return serveHTTP(t, "/stats;csv", recorded(t, "haproxy.csv")) },
			gauges:   map[string]float64{"servers_up": 1, "servers_down": 1},
			counters: map[string]float64{"requests": 4},
		},
		{
			kind:    "etcd",
			address: func(t *testing.T) string { return serveHTTP(t, "/metrics", recorded(t, "etcd.metrics")) },
			gauges:  map[string]float64{"has_leader": 1, "leader_changes": 1},
			role:    "leader",
		},
		{
			kind:     "prometheus",
			address:  func(t *testing.T) string { return serveHTTP(t, "/metrics", recorded(t, "etcd.metrics")) },
			gauges:   map[string]float64{"etcd_server_is_leader": 1},
			counters: map[string]float64{"etcd_server_leader_changes_seen_total": 1},
		},
		{
			kind: "jaeger",
			address: func(t *testing.T) string {
				return serveHTTP(t, "/metrics", []byte("# TYPE otelcol_receiver_accepted_spans_total counter\notelcol_receiver_accepted_spans_total{receiver=\"otlp\"} 250\n"))
			},
			counters: map[string]float64{"spans": 250},
		},
		{
			kind: "tier",
			address: func(t *testing.T) string {
				return serveHTTP(t, "/metrics", []byte("# TYPE tier_calls_total counter\ntier_calls_total{result=\"ok\"} 8\ntier_calls_total{result=\"failed\"} 2\n# TYPE tier_waiting gauge\ntier_waiting 3\n"))
			},
			gauges:   map[string]float64{"in_queue": 3},
			counters: map[string]float64{"calls": 10, "requests": 0},
		},
		{
			kind: "records",
			address: func(t *testing.T) string {
				return serveHTTP(t, "/metrics", []byte("# TYPE records_requests_total counter\nrecords_requests_total{code=\"200\"} 8\nrecords_requests_total{code=\"500\"} 2\n"+
					"# TYPE records_failed_total counter\nrecords_failed_total 2\n# TYPE records_version gauge\nrecords_version 3\n"))
			},
			gauges:   map[string]float64{"version": 3},
			counters: map[string]float64{"requests": 10, "failed": 2},
		},
	}
	for _, tc := range tests {
		t.Run(tc.kind, func(t *testing.T) {
			reading, err := ByKind()[tc.kind].Read(t.Context(), &net.Dialer{}, Target{Address: tc.address(t)})
			require.NoError(t, err)
			for name, want := range tc.gauges {
				require.Contains(t, reading.Gauges, name)
				require.InDelta(t, want, reading.Gauges[name], 0, name)
			}
			for name, want := range tc.counters {
				require.Contains(t, reading.Counters, name)
				require.InDelta(t, want, reading.Counters[name], 0, name)
			}
			require.Equal(t, tc.role, reading.Role)
		})
	}
}

func TestTheRaftTermOfEtcdIsRead(t *testing.T) {
	for name, test := range map[string]struct {
		gateway http.HandlerFunc
		want    map[string]float64
	}{
		"from its gateway": {func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte(`{"leader":"8e9e05c52164694d","raftTerm":"7"}`))
		}, map[string]float64{"term": 7}},
		"and is absent without one":      {http.NotFound, nil},
		"and where it says other things": {func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(`<html>`)) }, nil},
	} {
		t.Run(name, func(t *testing.T) {
			mux := http.NewServeMux()
			mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(recorded(t, "etcd.metrics")) })
			mux.HandleFunc("POST /v3/maintenance/status", test.gateway)
			server := httptest.NewServer(mux)
			defer server.Close()
			reading, err := etcd{}.Read(t.Context(), &net.Dialer{}, Target{Address: strings.TrimPrefix(server.URL, "http://")})
			require.NoError(t, err)
			require.Equal(t, "leader", reading.Role)
			have, ok := reading.Gauges["term"]
			require.Equal(t, test.want != nil, ok)
			require.InDelta(t, test.want["term"], have, 0)
		})
	}
}

func TestVarnishIsReadThroughItsCommand(t *testing.T) {
	reading, err := CommandsByKind()["varnish"].Parse(bytes.NewReader(recorded(t, "varnish.json")))
	require.NoError(t, err)
	require.InDelta(t, 3, reading.Counters["requests"], 0)
	require.InDelta(t, 3, reading.Counters["hits"]+reading.Counters["misses"], 0)
}

func TestMySQLStatusBecomesTheFieldsNames(t *testing.T) {
	r := mysqlReading(map[string]string{"Threads_connected": "7", "Questions": "120", "Ssl_version": "TLSv1.3"})
	require.Equal(t, map[string]float64{"connected_clients": 7}, r.Gauges)
	require.Equal(t, map[string]float64{"queries": 120}, r.Counters)
}

func TestAReplicaSaysSo(t *testing.T) {
	info := "redis_version:8.0\r\nrole:slave\r\nmaster_link_status:down\r\ndb0:keys=3,expires=0\r\ndb1:keys=4,expires=0\r\n"
	r, err := parseRedisInfo(bufio.NewReader(strings.NewReader(fmt.Sprintf("$%d\r\n%s\r\n", len(info), info))))
	require.NoError(t, err)
	require.Equal(t, "replica", r.Role)
	require.InDelta(t, 7, r.Gauges["keys"], 0)
	require.Contains(t, r.Gauges, "master_link_up")
}

func TestARedisThatReplicatesHasAnOffset(t *testing.T) {
	for role, want := range map[string]bool{
		"master\r\nmaster_repl_offset:0": false, "master\r\nmaster_repl_offset:14": true,
		"slave\r\nmaster_repl_offset:0": true,
	} {
		info := "redis_version:8.0\r\nrole:" + role + "\r\n"
		r, err := parseRedisInfo(bufio.NewReader(strings.NewReader(fmt.Sprintf("$%d\r\n%s\r\n", len(info), info))))
		require.NoError(t, err)
		_, has := r.Gauges["master_repl_offset"]
		require.Equal(t, want, has, role)
	}
}

func TestASilentComponentCostsATimeoutNotAHang(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0") // the kernel accepts the connection, but there is never a response
	require.NoError(t, err)
	defer func() { _ = listener.Close() }()
	for kind, reader := range ByKind() {
		ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
		_, err := reader.Read(ctx, &net.Dialer{}, Target{Address: listener.Addr().String()})
		cancel()
		require.Error(t, err, kind)
	}
}

// A component in a lab may be malicious: an endless response must not fill the memory of the reader.
func TestAnAnswerWithoutAnEndIsCutOff(t *testing.T) {
	const page = "HTTP/1.1 200 OK\r\n\r\n"
	block := []byte(strings.Repeat("x", 64<<10) + "\n")
	for kind, beginning := range map[string]string{"redis": "$999999999\r\n", "memcached": "", "twemproxy": "", "nginx": page, "prometheus": page, "etcd": page, "haproxy": page} {
		t.Run(kind, func(t *testing.T) {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			require.NoError(t, err)
			defer func() { _ = listener.Close() }()
			said := make(chan int)
			go func() {
				total := 0
				defer func() { said <- total }()
				conn, err := listener.Accept()
				if err != nil {
					return
				}
				defer func() { _ = conn.Close() }()
				_, err = conn.Write([]byte(beginning))
				for err == nil {
					n := 0
					n, err = conn.Write(block)
					total += n
				}
			}()
			_, _ = ByKind()[kind].Read(t.Context(), &net.Dialer{}, Target{Address: listener.Addr().String(), Path: "/"})
			_ = listener.Close()
			require.Less(t, <-said, 8*maxAnswer, "what is beyond the bound is in the kernel's buffers")
		})
	}
}

func TestNonsenseIsAnErrorThatNamesTheComponent(t *testing.T) {
	for kind, reader := range ByKind() {
		if kind == "kafka" || kind == "mysql" {
			continue // their libraries name the error
		}
		nonsense := []byte("<html>not what you want</html>\r\n")
		address := serveTCP(t, "", nonsense)
		switch kind {
		case "etcd", "haproxy", "jaeger", "nginx", "prometheus", "records", "tier": // over HTTP: a response that arrives before the request is a different error
			address = serveHTTP(t, "/", nonsense)
		}
		_, err := reader.Read(t.Context(), &net.Dialer{}, Target{Address: address, Path: "/"})
		require.ErrorContains(t, err, kind, "the answer of %s", kind)
	}
}

func FuzzWhatComponentsAnswer(f *testing.F) {
	for _, name := range []string{"redis.info", "memcached.stats", "twemproxy.json", "nginx.txt", "haproxy.csv", "etcd.metrics", "varnish.json"} {
		f.Add(recorded(f, name))
	}
	parsers := map[string]func(io.Reader) (component.Reading, error){
		"redis":     func(r io.Reader) (component.Reading, error) { return parseRedisInfo(bufio.NewReader(r)) },
		"memcached": parseMemcachedStats, "twemproxy": parseTwemproxyStats, "nginx": parseStubStatus,
		"haproxy": parseHAProxyCSV, "etcd": parseEtcd, "varnish": varnish{}.Parse,
	}
	f.Fuzz(func(t *testing.T, answer []byte) {
		for kind, parse := range parsers {
			reading, err := parse(bytes.NewReader(answer))
			if err == nil && reading.Gauges == nil {
				t.Errorf("%s: no error and no reading", kind)
			}
		}
	})
}
