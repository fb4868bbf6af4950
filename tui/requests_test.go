package tui

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/record"
)

// body returns the frame without its first and last line.
func body(m *Model) string {
	_, page, _ := splitFrame(m.plain())
	return page
}

func TestEnterOnALinkListsItsRequests(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	press(r.Model, "4 enter")
	require.Contains(t, r.plain(), "requests of client->twemproxy")
	require.Regexp(t, `12:00:0\d\.\d+ +client +twemproxy +GET +ok +\d`, r.plain())
	require.NotContains(t, r.plain(), "redis-1")
	press(r.Model, "e")
	require.Contains(t, r.plain(), "no failed requests of client->twemproxy")
	r.lab.Kill("redis-2")
	r.pass(20)
	require.Regexp(t, `(?s)↯ .*kill redis-2.*✗ ERR`, r.plain())
	require.NotContains(t, r.plain(), " ok ")
	press(r.Model, "e s")
	require.NotContains(t, r.plain(), "GET")
	r.lab.Fault("delay", "client->twemproxy", "30ms")
	r.pass(2)
	require.Regexp(t, `GET .* 3\dms`, r.plain())
	press(r.Model, "esc")
	require.Contains(t, r.plain(), "▸client")
}

func TestAMarkedRequestCanBeBroken(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	press(r.Model, "4 enter f")
	require.Contains(t, r.plain(), "select a request first")
	press(r.Model, "up f")
	require.Regexp(t, `(?s)break the next [GS]ET.*request client->twemproxy .*lose the response`, r.plain())
}

func TestTheLinksOfANodeAreReachedFromTheTopology(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	r.pass(40)
	press(r.Model, "right right t")
	require.Contains(t, r.plain(), "requests of twemproxy ")
	press(r.Model, "tab tab")
	require.Contains(t, r.plain(), "requests of twemproxy->redis-1")
	require.NotContains(t, r.plain(), "client")
	press(r.Model, "up")
	before := body(r.Model)
	r.pass(20)
	require.Equal(t, before, body(r.Model), "a list with a marked row holds still")
}

func TestTheListSaysWhyRequestsAreMissing(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	press(r.Model, "4 enter")
	s := r.lab.Next()
	s.ExchangesOmitted = 1000
	r.take(s)
	require.Contains(t, r.plain(), "for all of them, run: ddsctl tap "+quote.Word("client->twemproxy"))
	s = r.lab.Next()
	s.Sources = []telemetry.Source{{Name: telemetry.SourceRequests, State: telemetry.SourceAbsent, Text: "no packet sockets"}}
	r.take(s)
	require.Contains(t, r.plain(), "requests cannot be read: no packet sockets")
}

func TestGoldenRetriesAreSeenAtAGlance(t *testing.T) {
	r := newRunning(t, synth.RetryStorm())
	r.lab.Fault("delay", "stock->database", "300ms")
	r.pass(6)
	press(r.Model, "T")
	frame := body(r.Model)
	require.Regexp(t, `(?s)trace 0.*client +gateway +shop +stock +database.*↯ delay stock->database 300ms is active.*×3 GET.*×9 GET.*×27 GET.*×27 unanswered`, frame)
	golden(t, "page-sequence", r.plain())
	r.pass(100)
	require.Equal(t, frame, body(r.Model), "it holds still")
	press(r.Model, "z")
	require.NotContains(t, r.plain(), "×27")
	require.Contains(t, r.plain(), "↓")
	press(r.Model, "end")
	require.Regexp(t, `│◀╌? failed 502`, r.plain())
	press(r.Model, "enter")
	require.Contains(t, r.plain(), "from 12:00:54")
	press(r.Model, "t")
	golden(t, "page-requests", r.plain())
}

func TestWithoutATraceTheDiagramShowsAPeriod(t *testing.T) {
	r := newRunning(t, synth.Leaves(4))
	r.show(&Session{Project: "fresh", Source: port.Silent{}})
	for range 4 {
		s := r.lab.Next()
		for i := range s.Exchanges {
			s.Exchanges[i].Trace = ""
		}
		for _, e := range s.Exchanges {
			s.Exchanges = append(s.Exchanges, telemetry.Exchange{Time: e.Time, Duration: time.Microsecond, From: "host", To: e.To, Operation: "GET /healthz", Status: "200"})
		}
		r.take(s)
	}
	for _, keys := range []string{"T", "t / r o o t space l e a f - 3 enter up enter"} {
		press(r.Model, keys[:1])
		for k := range strings.FieldsSeq(keys[1:]) {
			r.Frame()
			press(r.Model, k)
		}
		frame := r.plain()
		require.Regexp(t, `client +root +leaf-1 +leaf-2 +leaf-3 +leaf-4`, frame, keys)
		require.Equal(t, 5, strings.Count(frame, "GET /items"), frame)
		require.Contains(t, frame, "not of cause")
		require.Contains(t, frame, "health checks left out: 5")
	}
}

func TestTextsFromARecordingStayText(t *testing.T) {
	t.Chdir(t.TempDir())
	const hostile = "evil\x1b[2J\u009b31m\r\n\u202e<script>;"
	s := synth.New(synth.ShardedRedis(), 1, start).Next()
	s.Exchanges = []telemetry.Exchange{{Time: start, Duration: time.Millisecond, From: "a" + hostile, To: hostile, Operation: hostile, Status: hostile, Trace: hostile}}
	var file bytes.Buffer
	require.NoError(t, record.NewSnapshots(&file).Write(s))
	recording, err := record.Read(&file)
	require.NoError(t, err)
	m := shown(t, replayed(recording.Snapshots, theme.Options{}), 200, 40, recording.Snapshots)
	const control = `[\x00-\x09\x0b-\x1f\x7f-\x{9f}\x{202e}]`
	for _, k := range []string{"t", "T", "V"} {
		press(m, k)
		require.Contains(t, m.plain(), "evil", k)
		require.NotRegexp(t, control, m.plain(), k)
	}
	require.Contains(t, m.plain(), "-sequence.svg and .mmd")
	saved, _ := filepath.Glob("*-sequence.*")
	require.Len(t, saved, 2)
	for _, name := range saved {
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		require.Contains(t, string(text), "evil")
		require.NotRegexp(t, control+"|<script", string(text))
	}
}
