//go:build linux

package live_test

import (
	"context"
	"fmt"
	"iter"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// A library is one use of a client library in testdata/libraries. It runs in the services GROUP-before and GROUP-after.
type library struct {
	name, group, server string
	port                uint16
	protocol            string // "" if the link shows only bytes, because its client waits for no reply
}

const (
	tls, unknown = telemetry.ProtocolTLS, telemetry.ProtocolUnknown
	// healthyFor is longer than the wire waits for any response.
	healthyFor = 40 * time.Second
)

var libraries = []library{
	{"requests", "python", "web", 8080, "http"},
	{"requests with TLS", "python", "web", 8443, tls},
	{"grpcio", "python", "web", 50051, "grpc"},
	{"redis-py", "python", "redis", 6379, "redis"},
	{"pymemcache", "python", "memcached", 11211, "memcached"},
	{"psycopg", "python", "postgresql", 5432, tls},
	{"Connector/Python", "python", "mariadb", 3306, tls},
	{"PyMongo", "python", "mongodb", 27017, unknown},
	{"pika with confirms", "python", "rabbitmq", 5672, unknown},
	{"nats-py with flushes", "python", "nats", 4222, unknown},
	{"SysLogHandler", "senders", "web", 5140, ""},
	{"pika publishing", "senders", "rabbitmq", 5672, ""},
	{"nats-py publishing", "senders", "nats", 4222, ""},
	{"redis-py with BLPOP", "receivers", "redis", 6379, "redis"},
	{"websockets", "receivers", "web", 8765, ""},
	{"pika consuming", "receivers", "rabbitmq", 5672, ""},
	{"nats-py subscribing", "receivers", "nats", 4222, ""},
	{"undici with TLS", "node", "web", 8443, tls},
	{"ioredis", "node", "redis", 6379, "redis"},
	{"node-postgres", "node", "postgresql", 5432, "postgresql"},
	{"mongodb", "node", "mongodb", 27017, unknown},
	{"amqplib", "node", "rabbitmq", 5672, unknown},
	{"nats.js", "node", "nats", 4222, unknown},
}

var libraryGroups = []string{"python", "senders", "receivers", "node"}

// linkHistory is what the Snapshots of a period have said about a link.
type linkHistory struct {
	protocols   []string // of those with requests
	bytes       uint64
	timed       bool
	failed      uint64
	longestWait float64
}

func (h linkHistory) showsTrouble() bool { return h.failed > 0 || h.longestWait >= 1 }

// histories are by the name of the link.
type histories map[string]linkHistory

func linkName(from, to string, port uint16) string { return fmt.Sprintf("%s->%s:%d", from, to, port) }

func (all histories) add(s telemetry.Snapshot) {
	for _, l := range s.Links {
		if !l.Observed || l.Protocol != "tcp" || l.From == "host" {
			continue
		}
		name := linkName(l.From, l.To, l.Port)
		h := all[name]
		h.bytes = l.Forward.Bytes
		if r := l.Requests; r != nil {
			if r.Latest.Sent > 0 && !slices.Contains(h.protocols, r.Protocol) {
				h.protocols = append(h.protocols, r.Protocol)
			}
			h.timed = h.timed || r.Latency.Count > 0
			h.failed += r.Latest.Failed
			h.longestWait = max(h.longestWait, r.LongestWait)
		}
		all[name] = h
	}
}

// libraryLinks yields each library twice, with the names of its links.
func libraryLinks(yield func(string, library) bool) {
	for _, l := range libraries {
		for _, when := range []string{"-before", "-after"} {
			if !yield(linkName(l.group+when, l.server, l.port), l) {
				return
			}
		}
	}
}

// TestHealthyLibrariesLookHealthy watches real client libraries that connect before and after the watching begins.
// Then it freezes their servers.
func TestHealthyLibrariesLookHealthy(t *testing.T) {
	folder := os.Getenv("DDSCTL_LIBRARIES")
	if folder == "" {
		t.Skip("make servers-test")
	}
	engine, name := prepare(t)
	options := labs.Options{Name: name, Trust: true, Environment: map[string]string{"LIBRARIES": folder}}
	opened, err := labs.Open(t.Context(), "./testdata/libraries", options)
	require.NoError(t, err)
	s := run(t, engine, opened, helper.Options{NoClient: true})
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	defer cancel()
	next, stop := iter.Pull2(s.lab.Snapshots(ctx))
	defer stop()
	watch := func(seen histories, limit time.Duration, done func(telemetry.Snapshot) bool) {
		for end := time.Now().Add(limit); time.Now().Before(end); {
			snapshot, err, ok := next()
			require.True(t, ok && err == nil, err)
			seen.add(snapshot)
			if done(snapshot) {
				return
			}
		}
	}
	var tracker symptom.Tracker
	marked := map[string]string{} // reasons by node
	findMarks := func(x telemetry.Snapshot) {
		tracker.Add(x)
		for _, node := range x.Nodes {
			for _, m := range tracker.Of(node.Name) {
				marked[node.Name] = m.Reason
			}
		}
	}
	inEach := func(when, script string) {
		for _, group := range libraryGroups {
			var out strings.Builder
			code, err := s.lab.Run(ctx, group+when, []string{"sh", "-c", script}, "", &out)
			require.NoError(t, err)
			require.Zero(t, code, "%s%s: %s", group, when, &out)
		}
	}

	healthy := histories{}
	watch(healthy, time.Minute, func(x telemetry.Snapshot) bool {
		return slices.ContainsFunc(x.Links, func(l telemetry.Link) bool { return l.Requests != nil })
	})
	inEach("-after", "touch /tmp/start")
	watch(healthy, time.Minute, func(telemetry.Snapshot) bool { return len(healthy) >= 2*len(libraries) })
	watch(healthy, healthyFor, func(x telemetry.Snapshot) bool {
		findMarks(x)
		return false
	})
	assert.Empty(t, marked)
	for _, when := range []string{"-before", "-after"} {
		inEach(when, "! cat /tmp/failed 2>/dev/null && ls /tmp/working")
	}
	healthyLinks := 0
	for name, l := range libraryLinks {
		if l.looksHealthy(t, name, healthy[name]) {
			healthyLinks++
		}
		delete(healthy, name)
	}
	assert.Empty(t, healthy, "links that do not exist")

	servers := []string{"mariadb", "memcached", "mongodb", "nats", "postgresql", "rabbitmq", "redis", "web"}
	_, err = s.lab.Inject(ctx, fault.Spec{Kind: "pause", Targets: servers})
	require.NoError(t, err)
	frozen := histories{}
	wrong := func() (names []string) {
		for name, l := range libraryLinks {
			if waits := l.protocol != ""; frozen[name].showsTrouble() != waits {
				names = append(names, name)
			}
		}
		return names
	}
	watch(frozen, 5*time.Second, func(telemetry.Snapshot) bool { return false })
	watch(frozen, 20*time.Second, func(telemetry.Snapshot) bool { return len(wrong()) == 0 })
	assert.Empty(t, wrong(), "a frozen server must show on the links on which a client waits, and on no other")
	all := 2 * len(libraries)
	t.Logf("of %d links, %d are right while healthy, and %d while frozen", all, healthyLinks, all-len(wrong()))
}

func (l library) looksHealthy(t *testing.T, link string, h linkHistory) bool {
	t.Helper()
	about := fmt.Sprintf("%s on %s: %+v", l.name, link, h)
	if !assert.Positive(t, h.bytes, about) || !assert.Zero(t, h.failed, about) {
		return false
	}
	switch {
	case l.protocol != "":
		return assert.Equal(t, []string{l.protocol}, h.protocols, about)
	case slices.Equal(h.protocols, []string{"http"}): // the opening of a WebSocket
		return assert.False(t, h.showsTrouble(), about)
	}
	return assert.False(t, h.timed || h.showsTrouble() || len(h.protocols) > 0, about)
}
