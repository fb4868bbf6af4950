package watch

import (
	"context"
	"flag"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui"
)

// recordedLab is a recording of sharded-redis, in which a shard is killed and later a link is slow.
func recordedLab(t *testing.T) []telemetry.Snapshot {
	t.Helper()
	file, err := os.Open(filepath.Join("..", "..", "..", "runtime", "telemetry", "testdata", "sharded-redis.jsonl"))
	require.NoError(t, err)
	defer file.Close()
	var all []telemetry.Snapshot
	for s, err := range telemetry.Read(file) {
		require.NoError(t, err)
		all = append(all, s)
	}
	return all
}

// TestTheWatchIsDrawnAsItWas prints the recording at the moment when a shard is down, and compares it with a golden
// file. -update rewrites the file.
func TestTheWatchIsDrawnAsItWas(t *testing.T) {
	table := table{ascii: true, zone: time.UTC}
	var text string
	for _, s := range recordedLab(t) {
		text = table.draw(s)
		if len(s.Faults) > 0 && s.Faults[0].Kind == "kill" && s.Traffic[0].ErrorRate() > 0.5 {
			break
		}
	}
	golden := filepath.Join("testdata", "watch.golden")
	if *update {
		require.NoError(t, os.WriteFile(golden, []byte(text), 0o600))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	require.Equal(t, string(want), text)
}

func TestANarrowTerminalShortensAndNothingIsWider(t *testing.T) {
	table := table{ascii: true, width: 80, zone: time.UTC}
	for _, s := range recordedLab(t) {
		for line := range strings.Lines(table.draw(s)) {
			require.LessOrEqual(t, len(strings.TrimRight(line, "\n")), 90, line) // no column becomes narrower than six
		}
	}
}

func TestANarrowTerminalKeepsTheStatistics(t *testing.T) {
	cpu, memory, bytes := 0.12, int64(30<<20), 12345.0
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "model-1", Kind: "model", Role: "replica", Health: telemetry.HealthReady, CPU: &cpu,
		Memory: &memory, Received: &bytes, Sent: &bytes, Stats: map[string]float64{"correct_percent": 97.5, "files_per_second": 4.17, "batch_size": 7.5}}}}
	require.Regexp(t, `model-1 .*ready .*files 4.17  batch size 7.50?\n`, (&table{width: 80}).draw(s))
	require.Contains(t, (&table{width: 160}).draw(s), "OUT")
}

func TestWhatIsNotKnownIsADash(t *testing.T) {
	text := (&table{zone: time.UTC}).draw(telemetry.Snapshot{Project: "demo", Nodes: []telemetry.Node{{Name: "web", Health: telemetry.HealthUnknown}},
		Links: []telemetry.Link{{From: "web", To: "db", Declared: true}}, Traffic: []telemetry.Traffic{{Workload: "w"}}})
	require.Regexp(t, `web +unknown +- +- +- +-\n`, text)
	require.Regexp(t, `web → db +- +- +- +-\n`, text)
	require.Regexp(t, `w +0/s +0/s +0 % +- +- +- +-\n`, text)
	require.NotContains(t, text, "FAULT ", "empty sections are left out")
}

func TestTheWatchAndTheDashboardShowTheSameMemory(t *testing.T) {
	s := recordedLab(t)[0]
	cpu, memory := 0.1, int64(100<<20)
	s.Nodes[1].CPU, s.Nodes[1].Memory = &cpu, &memory
	session := &tui.Session{Project: s.Project, Source: oneSnapshot{only: s}}
	canvas, _, err := tui.Still(t.Context(), tui.Options{Session: session}, 79, 24, 1) // it has a table of nodes
	require.NoError(t, err)
	require.Contains(t, canvas.Encode(&cell.Palette{Plain: true}), " 105 MB")
	require.Regexp(t, `(?m)^`+s.Nodes[1].Name+` .* 105 MB `, (&table{}).draw(s))
}

type oneSnapshot struct {
	tui.OnlySnapshots
	only telemetry.Snapshot
}

func (s oneSnapshot) Snapshots(context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) { yield(s.only, nil) }
}

func TestASingleSnapshotWaitsForAllSources(t *testing.T) {
	s := telemetry.Snapshot{Sources: []telemetry.Source{{Name: "wire", State: "ok"}, {Name: "tier", Node: "web-1", State: telemetry.SourceAbsent}}}
	require.False(t, responded(s), "the traffic client is missing")
	s.Sources = append(s.Sources, telemetry.Source{Name: "traffic", State: telemetry.SourceAbsent, Text: "the lab has no traffic client"})
	require.False(t, responded(s), "the component was not read yet")
	s.Sources[1].Text = "it does not respond"
	require.True(t, responded(s))
}

var update = flag.Bool("update", false, "rewrite the golden file")

func TestTheFiguresOfALessonAreShort(t *testing.T) {
	cpu := 0.02
	s := telemetry.Snapshot{Time: time.Unix(0, 0),
		Traffic: []telemetry.Traffic{{Workload: "shop", Achieved: 100, Succeeded: 90, Targets: []telemetry.TargetTraffic{{Target: "v1", Rate: 90}, {Target: "v2", Rate: 10}}}},
		Nodes: []telemetry.Node{{Name: "client", Role: "client", CPU: &cpu},
			{Name: "contender-1", Role: "owner", Health: telemetry.HealthReady, CPU: &cpu, Stats: map[string]float64{"contender_holds": 1}}},
		Faults: []telemetry.Fault{{ID: "kill-1", Kind: "kill", Target: "contender-2"}}}
	text := (&table{}).brief(s)
	require.Regexp(t, `(?m)^shop +100/s +10 % +- +- +v1 90%  v2 10%`, text)
	require.Regexp(t, `(?m)^contender-1 +owner +ready +2\.0 % +contender holds 1`, text)
	require.Contains(t, text, "kill-1")
	s.Traffic[0].Targets = nil
	require.NotContains(t, (&table{}).brief(s), "ANSWERED BY")
}

func TestRequestsAreReadableInANarrowTerminalAndBytesStay(t *testing.T) {
	read := &telemetry.Requests{Protocol: "http", Period: 30 * time.Second, Rate: 60, ErrorRate: new(0.26),
		Latency: telemetry.Latency{Count: 1800, P99: 2.1}, Operations: []telemetry.Operation{{Name: "GET /pages/{id}"}}}
	s := telemetry.Snapshot{Links: []telemetry.Link{
		{From: "root", To: "shard-c", Port: 8080, Observed: true, Forward: telemetry.LinkFlow{PacketsPerSecond: 120}, Requests: read},
		{From: "sidecar", To: "app", Port: 443, Observed: true, Loopback: true, Requests: &telemetry.Requests{Protocol: "tls", Period: time.Second}},
	}, Traffic: []telemetry.Traffic{{Workload: "users", Asked: 4, Target: "http://root",
		Steady: &telemetry.Steady{Period: 12 * time.Second, Asked: 4, Achieved: 4, Succeeded: 4}}}}
	narrow := &table{ascii: true, width: 80}
	text := narrow.draw(s)
	require.Regexp(t, `(?m)^root -> shard-c:8080 +60/s +26 % +2\.1s +30s +http GET /pages/\{id\}$`, text)
	require.Regexp(t, `(?m)^sidecar -> app:443 +0/s +- +- +1s +tls$`, text)
	require.Regexp(t, `(?m)^root -> shard-c:8080 +0B/s +0B/s +120/s +0$`, text)
	require.Equal(t, 1, strings.Count(text, "sidecar -> app"), "a loopback link has no bytes")
	require.Regexp(t, `(?m)^users +4(\.0)?/s +4(\.0)?/s +0 % +- +- +- +http://root +12s$`, text)

	s.Links[1].Requests.Waiting, s.Links[1].Requests.LongestWait = 13, 3
	require.Contains(t, narrow.draw(s), "(13 waiting) tls\n")

	s.Links[0].From, read.Operations[0].Name = "recommendations-1", "GET /"+strings.Repeat("long/", 16)
	text = narrow.draw(s)
	require.Regexp(t, `(?m)^recommendations-1 -> shard-c:8080 +60/s +26 % +2\.1s +30s +http GET`, text)
	for line := range strings.Lines(text) {
		require.LessOrEqual(t, len(strings.TrimRight(line, "\n")), 80, line)
	}
}

func TestReadinessProbesAreNotShownAsRequests(t *testing.T) {
	probes := &telemetry.Requests{Protocol: "http", ErrorRate: new(0.67),
		Operations: []telemetry.Operation{{Name: "connect"}, {Name: "GET /healthz"}}}
	s := telemetry.Snapshot{Links: []telemetry.Link{{From: "host", To: "orders", Observed: true, Requests: probes}}}
	require.NotContains(t, (&table{}).draw(s), "67 %")
	probes.Operations[1].Name = "GET /"
	require.Contains(t, (&table{}).draw(s), "67 %")
}

func TestAFaultThatNoTrafficHasMetIsNotYetVerified(t *testing.T) {
	faults := []telemetry.Fault{{ID: "cut-1", Verified: "unknown"}, {ID: "cut-2", Verified: "no"}}
	text := (&table{zone: time.UTC}).draw(telemetry.Snapshot{Faults: faults})
	require.Regexp(t, `cut-1 .* not yet\ncut-2 .* no\n`, text)
}
