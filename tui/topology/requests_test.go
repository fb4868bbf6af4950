package topology_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/topology"
)

var still = topology.Picture{Still: true}

// The windows of the picture in terminals of 120x36 and 80x24.
const wide, high, narrow, low = 118, 18, 78, 11

func TestARetryStormShowsItsRatesAndItsCause(t *testing.T) {
	lab, m, v := watched(synth.RetryStorm(), 30)
	require.Empty(t, m.Strains())
	lab.Fault("delay", "stock->database", "300ms")
	for range 4 {
		m.Update(lab.Next())
	}
	frame := draw(v, wide, high, still)
	require.Regexp(t, ` 8/s .* 24/s .* 72/s .* 216/s `, frame)
	require.Empty(t, m.Strains(), "the cause is on a link")
	require.Regexp(t, `(?s)↯ delay.*300ms`, frame)
	require.Equal(t, 3, strings.Count(frame, "calls ×3.0"), frame)
	require.Equal(t, 1, strings.Count(frame, "all fail"), frame)
	require.Regexp(t, `├─+▶.*├─+▶.*┝━+▶.*┝▬+`, frame, "the lines get thicker")
	require.Regexp(t, `(?s)all fail.*↯ delay`, draw(v, narrow, low, still))
}

func TestAnIncidentShowsTheFiguresOfAStormButNoSuspect(t *testing.T) {
	lab, m, v := watched(synth.RetryStorm(), 30)
	lab.Fault("delay", "stock->database", "300ms")
	for _, hidden := range []bool{true, false} {
		for range 4 {
			s := lab.Next()
			s.Faults = nil
			for i := range s.Links {
				s.Links[i].Faults = nil
			}
			s.FiguresOnly = hidden
			m.Update(s)
		}
		frame := draw(v, wide, high, still)
		require.Contains(t, frame, "216/s")
		require.Equal(t, hidden, strings.Count(frame, "all fail") == 5, "every link has its figures:\n%s", frame)
		require.Equal(t, hidden, !strings.Contains(frame, "▲ database"))
		require.Equal(t, hidden, len(m.Strains()) == 0)

		canvas, warns := cell.New(wide, high), false
		v.Draw(canvas.All(), still)
		users := places(m, v)["client"] // their own errors are the symptom
		for y := range high {
			for x := users.X + users.W; x < wide; x++ {
				ink := canvas.At(x, y).Style.FG
				warns = warns || ink == cell.Bad || ink == cell.Warn
			}
		}
		require.Equal(t, hidden, !warns)
	}
}

func TestALinkSaysWhatIsKnownAboutItsRequests(t *testing.T) {
	for want, r := range map[string]telemetry.Requests{
		"60/s  26 % fail": {Protocol: "http", Rate: 60, ErrorRate: new(0.26),
			Latency: telemetry.Latency{P99: 2.1}},
		"TLS  60/s":     {Protocol: telemetry.ProtocolTLS, Rate: 60},
		"unknown  60/s": {Protocol: telemetry.ProtocolUnknown, Rate: 60},
		"~9k/s":         {Protocol: "redis", Rate: 9000, Sampled: 0.25},
		"checks  2/s": {Protocol: "http", Rate: 2,
			Operations: []telemetry.Operation{{Name: "GET /readyz", Rate: 2}}},
		"7 waiting 3s": {Protocol: "http", Waiting: 7, LongestWait: 3,
			Latest: telemetry.Counts{Period: 2 * synth.Interval}},
	} {
		m := topology.NewMemory()
		m.Update(telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "a", Service: "a"}, {Name: "b", Service: "b"}},
			Links: []telemetry.Link{{From: "a", To: "b", Declared: true, Observed: true, Requests: &r}}})
		require.Contains(t, draw(topology.NewView(m), wide, high, still), want)
	}
}

func TestFoldedReplicasAddUp(t *testing.T) {
	lab, m, v := watched(synth.Leaves(50), 3)
	lab.Kill("leaf-17")
	m.Update(lab.Next())
	require.Regexp(t, `2k/s  2.0 % fail`, draw(v, wide, high, still))
}

func TestThePictureFollowsTheMessages(t *testing.T) {
	lab, m, v := watched(synth.SignupFlow(), 3)
	s := lab.Next()
	for i := range s.Nodes {
		s.Nodes[i].Stats = map[string]float64{"lag:choices": 700}
	}
	m.Update(s)
	frame := draw(v, wide, high, still)
	for _, want := range []string{"≡ sign-ups", "≡ choices", "lag 700", "kafka-2"} {
		require.Contains(t, frame, want)
	}
	before := places(m, v)
	require.Less(t, before["sign-ups"].X, before["mailer"].X)
	require.Less(t, before["mailer"].X, before["mail"].X)
	lab.Kill("mailer")
	lab.SetRate("people", 0)
	m.Update(lab.Next())
	draw(v, wide, high, still)
	require.Equal(t, before, places(m, v))
}

func TestATopicHasNoLagWhileItsBrokersCannotReportIt(t *testing.T) {
	lab, m, v := watched(synth.SignupFlow(), 3)
	frameWith := func(stats map[string]float64) string {
		s := lab.Next()
		for i := range s.Nodes {
			s.Nodes[i].Stats = stats
		}
		m.Update(s)
		return draw(v, wide, high, still)
	}
	known := map[string]float64{"lag:choices": 7, "lag:sign-ups": 0}
	require.Contains(t, frameWith(known), "lag 0")

	unknown := frameWith(nil)
	require.Equal(t, 2, strings.Count(unknown, "lag ?"), unknown)
	require.NotContains(t, unknown, "lag 0")

	require.NotContains(t, frameWith(known), "lag ?")
}

// This is the pipeline of the lab event-patterns.
func TestALongPipelineContinuesInTheNextRow(t *testing.T) {
	var s telemetry.Snapshot
	for _, name := range []string{"kafka-1", "kafka-2", "kafka-3"} {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: name, Service: name})
	}
	var wanted []string
	for _, stage := range [][3]string{{"", "client", "visits"}, {"", "visits", "visits"}, {"visits", "copier", "archive work"}, {"work", "filter", "people"},
		{"people", "splitter", "eu world"}, {"eu world", "merger", "all"}, {"all", "sharder", "shard-0 shard-1 shard-2"}} {
		r := &telemetry.Requests{Protocol: "kafka"}
		for name := range strings.FieldsSeq(stage[0]) {
			r.Topics = append(r.Topics, telemetry.Topic{Name: name, Received: new(40.0), Lag: new(int64(3))})
		}
		for name := range strings.FieldsSeq(stage[2]) {
			r.Topics, wanted = append(r.Topics, telemetry.Topic{Name: name, Published: new(40.0)}), append(wanted, "≡ "+name, stage[1])
		}
		s.Nodes = append(s.Nodes, telemetry.Node{Name: stage[1], Service: stage[1]})
		s.Links = append(s.Links, telemetry.Link{From: stage[1], To: "kafka-1", Declared: true, Observed: true, Requests: r})
	}
	m := topology.NewMemory()
	m.Update(s)
	v := topology.NewView(m)
	frame := draw(v, wide, high, still)
	t.Log("\n" + frame + "\n" + draw(topology.NewView(m), narrow, low, still))
	require.False(t, v.Larger())
	for _, want := range append(wanted, "kafka-3", "lag 3", "40 msg/s") {
		require.Contains(t, frame, want)
	}
}

func TestRequestsThatNeverLeftTheClientAreNotOnItsLink(t *testing.T) {
	lab, m, v := watched(synth.ShardedRedis(), 4)
	s := lab.Next()
	for i := range s.Links {
		s.Links[i].Requests = nil
	}
	flood := &s.Traffic[0]
	flood.Steady, flood.Achieved, flood.Succeeded = nil, 900, 77
	flood.Errors = map[string]float64{"no_connection": 823}
	m.Update(s)
	require.Regexp(t, `900/s(?s:.*)77/s|77/s(?s:.*)900/s`, draw(v, wide, high, still))
}
