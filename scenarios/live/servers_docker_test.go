//go:build linux

package live_test

import (
	"bytes"
	"context"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// A server is a real server with a workload. testdata/servers/NAME.yaml runs it as the service "server".
type server struct {
	name, protocol, target string
	mix                    []workload.Operation // nil for the protocol's default
	operation              string               // one that the link must list
	// counter is a script that prints the server's own counts of the workload's requests. It runs in the service
	// "shell" if there is one, and otherwise in the server's container.
	counter string
	cheap   bool // it runs in `make slow-test`
}

var statements = []workload.Operation{
	{Operation: workload.Statement, Statement: "SELECT count(*) FROM t WHERE n = 7"},
	{Operation: workload.Statement, Statement: "SELECT v FROM t WHERE n = {number}"},
	{Operation: workload.Statement, Statement: "INSERT INTO t VALUES ({number}, {value})"},
}

var servers = []server{
	{name: "nginx", protocol: "http", target: "http://server:8080/page", operation: "GET /page", cheap: true,
		counter: `grep -c 'GET /page' /tmp/access.log`},
	{name: "haproxy", protocol: "http", target: "http://server:8080/page", operation: "GET /page",
		counter: `printf 'GET /metrics HTTP/1.0\r\n\r\n' | ask 8404 | awk '/^haproxy_frontend_http_requests_total.*main/ {print $2}'`},
	{name: "redis", protocol: "redis", target: "redis://server:6379", operation: "SET", cheap: true,
		counter: `redis-cli info commandstats | awk -F '[=,]' '/^cmdstat_[gs]et:/ {print $2}'`},
	{name: "memcached", protocol: "memcached", target: "memcache://server:11211", operation: "GET",
		counter: `printf 'stats\r\nquit\r\n' | ask 11211 | awk '/ cmd_[gs]et / {print $3}'`},
	{name: "postgresql", protocol: "postgresql", target: "postgres://postgres@server:5432/postgres", mix: statements,
		operation: "SELECT", counter: `psql -Atc "SELECT sum(calls) FROM pg_stat_statements WHERE query ~ ' t '"`},
	{name: "mariadb", protocol: "mysql", target: "mysql://shop:secret@server:3306/shop", mix: statements, operation: "SELECT",
		counter: `mariadb -u root -Ne "SHOW GLOBAL STATUS WHERE Variable_name IN ('Com_select', 'Com_insert')" | cut -f 2`},
	{name: "kafka", protocol: "kafka", target: "kafka://server:9092/orders", operation: "Produce orders",
		mix: []workload.Operation{{Operation: workload.Produce}},
		counter: `kafka-java org.apache.kafka.tools.JmxTool --one-time true --report-format tsv --attributes Count \
			--jmx-url service:jmx:rmi:///jndi/rmi://127.0.0.1:9999/jmxrmi \
			--object-name 'kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce' >/tmp/jmx 2>&1
			grep -Po ':Count\t\K.*' /tmp/jmx || { cat /tmp/jmx; false; }`},
	// On an open connection, HTTP/2 refers to methods that it has named before, so most of them are unknown.
	{name: "etcd", protocol: "grpc", target: "etcd://server:2379", operation: "(unknown)",
		counter: `printf 'GET /metrics HTTP/1.0\r\n\r\n' | ask 2379 | awk '/^grpc_server_started_total.*etcdserverpb.KV/ {print $2}'`},
}

// TestRequestsAgreeWithRealServers compares the requests on a link with the server's own counter, and their median with
// an injected delay. All connections are opened before anything reads the link.
func TestRequestsAgreeWithRealServers(t *testing.T) {
	all := os.Getenv("DDSCTL_SERVERS_TEST") != ""
	for _, server := range servers {
		t.Run(server.name, func(t *testing.T) {
			if !server.cheap && !all {
				t.Skip("make servers-test")
			}
			s := server.start(t)
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			next, stop := iter.Pull2(s.lab.Snapshots(ctx))
			defer stop()
			var link telemetry.Requests
			var traffic telemetry.Traffic
			until := func(what string, holds func(telemetry.Snapshot) bool) {
				t.Helper()
				for {
					x, err, ok := next()
					require.True(t, ok && err == nil, "never seen: %s: %v\nlink: %+v\ntraffic: %+v", what, err, link, traffic)
					if r := linkOf(x, "client", "server").Requests; r != nil {
						link = *r
					}
					if len(x.Traffic) > 0 {
						traffic = x.Traffic[0]
					}
					if holds(x) {
						return
					}
				}
			}
			change := func(c workload.Change) { require.NoError(t, s.lab.SetTraffic(ctx, "", c)) }

			until("an idle link that is being read", func(x telemetry.Snapshot) bool {
				return traffic.TotalSent > 0 && traffic.InFlight == 0 && slices.ContainsFunc(x.Sources, func(s telemetry.Source) bool {
					return s.Name == telemetry.SourceRequests && s.State != telemetry.SourceAbsent
				})
			})
			counted, read, sent := server.count(t, s), link.Total, traffic.TotalSent
			change(workload.Change{Pause: new(false)})
			until("1000 requests", func(telemetry.Snapshot) bool { return traffic.TotalSent >= sent+1000 })
			busy := link
			change(workload.Change{Pause: new(true)})
			paused := time.Now()
			until("the last request", func(x telemetry.Snapshot) bool {
				return traffic.Since.After(paused) && traffic.InFlight == 0 && link.Latest.Period > 0 && link.Latest.Sent == 0
			})
			counted, read = server.count(t, s)-counted, link.Total-read
			t.Logf("the server counted %d requests, the link %d: %v, %v", counted, read, busy.Operations, busy.Statuses)
			require.InEpsilon(t, counted, read, 0.02)
			require.Equal(t, server.protocol, link.Protocol)
			require.Zero(t, busy.Opened, "the connections were open before")
			require.Equal(t, new(0.0), busy.ErrorRate)
			require.True(t, slices.ContainsFunc(busy.Operations, func(o telemetry.Operation) bool { return o.Name == server.operation }))

			_, err := s.lab.Inject(ctx, fault.Spec{Kind: "delay", Targets: []string{"client->server"}, Params: fault.Params{"delay": "100ms"}})
			require.NoError(t, err)
			change(workload.Change{Pause: new(false), Rate: new(50.0)})
			read = link.Total
			until("100 delayed requests", func(telemetry.Snapshot) bool {
				return link.Total >= read+100 && link.Latency.Count > 0 && link.Latency.Count <= link.Total-read
			})
			t.Logf("with a delay of 100 ms, the median is %.1f ms on the link, and %.1f ms for the client",
				1000*link.Latency.P50, 1000*traffic.Steadied().Latency.P50)
			require.GreaterOrEqual(t, link.Latency.P50, 0.095)
			if all {
				require.LessOrEqual(t, link.Latency.P50, 0.110)
			} else { // on a busy machine, requests do take longer, and the client notices that too
				require.LessOrEqual(t, link.Latency.P50, 1.1*max(traffic.Latency.Max, traffic.Steadied().Latency.Max))
			}
		})
	}
}

// up starts the server and a traffic client. others are further services, as lines of a Compose file.
func (v server) up(t *testing.T, others string) stage {
	t.Helper()
	engine, name := prepare(t)
	compose, err := os.ReadFile(filepath.Join("testdata", "servers", v.name+".yaml"))
	require.NoError(t, err)
	compose = bytes.Replace(compose, []byte("services:\n"), []byte("services:\n"+others), 1)
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "compose.yaml"), compose, 0o600))
	opened, err := labs.Open(t.Context(), folder, labs.Options{Name: name})
	require.NoError(t, err)
	return run(t, engine, opened, helper.Options{})
}

// start starts the server and its workload, and pauses the workload after a while. Its connections stay open.
func (v server) start(t *testing.T) stage {
	t.Helper()
	s := v.up(t, "")
	spec := workload.Spec{Target: workload.Targets{v.target}, Mix: v.mix, Arrival: workload.Arrival{Rate: 400},
		Connections: 8, Timeout: workload.Duration(20 * time.Second)}
	if v.operation == "SELECT" {
		spec.Setup = []string{"CREATE TABLE t (n BIGINT, v TEXT)"}
	}
	require.NoError(t, s.lab.StartTraffic(t.Context(), spec))
	traffic, err := s.lab.Traffic(t.Context())
	require.NoError(t, err)
	// A Snapshot would start the reading, so the client is asked directly.
	reaches := func(holds func(client.Status) bool) {
		require.Eventually(t, func() bool {
			last, err := traffic.Show(t.Context(), false)
			return err == nil && len(last) == 1 && last[0].Now != nil && holds(last[0])
		}, time.Minute, 100*time.Millisecond)
	}
	reaches(func(w client.Status) bool { return w.Now.TotalSucceeded >= 400 })
	require.NoError(t, s.lab.SetTraffic(t.Context(), "", workload.Change{Pause: new(true)}))
	reaches(func(w client.Status) bool { return w.Now.InFlight == 0 })
	return s
}

// count returns the number of requests according to the server.
func (v server) count(t *testing.T, s stage) (sum uint64) {
	t.Helper()
	node := "server"
	if _, err := s.lab.Node(t.Context(), "shell"); err == nil {
		node = "shell"
	}
	const ask = `ask() { exec 3<>/dev/tcp/server/$1; cat >&3; cat <&3; }; `
	var out strings.Builder
	code, err := s.lab.Run(t.Context(), node, []string{"bash", "-c", ask + v.counter}, "", &out)
	require.NoError(t, err)
	require.Zero(t, code, out.String())
	for field := range strings.FieldsSeq(out.String()) {
		n, err := strconv.ParseUint(field, 10, 64)
		require.NoError(t, err, out.String())
		sum += n
	}
	require.Positive(t, sum)
	return sum
}
