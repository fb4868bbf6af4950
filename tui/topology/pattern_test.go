package topology_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// inked returns the characters of a picture that have an ink.
func inked(v *topology.View, w, h int, ink cell.Ink) (text string) {
	c := cell.New(w, h)
	v.Draw(c.All(), still)
	for i := range w * h {
		if at := c.At(i%w, i/w); at.Style.FG == ink {
			text += string(at.Shown())
		}
	}
	return text
}

// raft returns three members with their client, and a tool.
func raft() telemetry.Snapshot {
	s := calling("client>etcd-1", "client>etcd-2", "client>etcd-3", "admin>etcd-1",
		"etcd-1>etcd-2", "etcd-1>etcd-3", "etcd-2>etcd-3")
	nodeIn(s, "admin").Kind = "etcdctl"
	for name, role := range map[string]string{"etcd-1": "follower", "etcd-2": "leader", "etcd-3": "follower"} {
		n := nodeIn(s, name)
		n.Role, n.RoleReported, n.Stats = role, true, map[string]float64{"term": 5}
	}
	return s
}

// withFault returns a copy of a lab with a fault on some links, such as "web>db".
func withFault(s telemetry.Snapshot, kind, target string, calls ...string) telemetry.Snapshot {
	s.Faults = []telemetry.Fault{{ID: "1", Kind: kind, Target: target}}
	s.Links = append([]telemetry.Link(nil), s.Links...)
	for i, l := range s.Links {
		if strings.Contains(strings.Join(calls, " "), l.From+">"+l.To) {
			s.Links[i].Faults = []string{"1"}
		}
	}
	return s
}

func TestAPartitionIsACutBetweenTheMembers(t *testing.T) {
	first := withFault(raft(), "partition", "etcd-1|etcd-2,etcd-3", "etcd-1>etcd-2", "etcd-1>etcd-3")
	middle := withFault(raft(), "partition", "etcd-2|etcd-1,etcd-3", "etcd-1>etcd-2", "etcd-2>etcd-3")
	for _, size := range [][2]int{{54, 9}, {54, 10}, {110, 14}, {220, 50}} {
		healthy := draw(viewOf(raft()), size[0], size[1], still)
		require.Regexp(t, `(?s)╭ etcd-1.*follower.*╭ etcd-2.*★ leader.*╭ etcd-3`, healthy)
		require.NotRegexp(t, `◀|╭ admin|partition`, healthy)
		require.Contains(t, healthy, "admin")

		frame := draw(viewOf(first), size[0], size[1], still)
		require.Regexp(t, `(?s)etcd-1.*╍ partition ╍.*etcd-2.*etcd-3`, frame)
		require.Equal(t, 1, strings.Count(frame, "partition"), frame)
		require.Contains(t, inASCII(frame), "xx partition xx")

		frame = draw(viewOf(middle), size[0], size[1], still)
		require.Regexp(t, `(?s)etcd-1.*partition.*etcd-2.*partition.*etcd-3`, frame)
	}
}

func TestOneCutLinkBetweenMembersIsNoPartition(t *testing.T) {
	frame := draw(viewOf(withFault(raft(), "cut", "etcd-1<->etcd-2", "etcd-1>etcd-2")), wide, high, still)
	require.NotContains(t, frame, "╍")
	require.Regexp(t, `etcd-2.*\n.*✗ cut from etcd-1`, frame)
}

func TestAFaultIsNamedAtEverySize(t *testing.T) {
	for _, s := range []telemetry.Snapshot{
		withFault(raft(), "partition", "etcd-1|etcd-2,etcd-3", "etcd-1>etcd-2", "etcd-1>etcd-3"),
		withFault(raft(), "duplicate", "client->etcd-3", "client>etcd-3"),
		withFault(raft(), "delay", "admin->etcd-1", "admin>etcd-1"),
	} {
		v := viewOf(s)
		for w := 30; w <= 120; w += 10 {
			for h := 2; h <= 14; h += 2 {
				frame := draw(v, w, h, still)
				require.Contains(t, frame, s.Faults[0].Kind, "\n%s", frame)
			}
		}
	}
}

func TestACommandInOneReplicaDrawsNoArrowToAnother(t *testing.T) {
	s := calling("worker-1<queue", "worker-2<queue")
	healthy := newProject().stays(s, time.Second)
	s.Links = append(s.Links, calling("worker-1>worker-2").Links[0])
	s.Links[2].Declared, s.Links[2].Forward.Packets = false, 5000
	require.Equal(t, healthy, newProject().stays(s, time.Minute))
}

func TestADeadBrokerIsADeadBox(t *testing.T) {
	lab, m, v := watched(synth.SignupFlow(), 3)
	lab.Kill("kafka-2")
	m.Update(lab.Next())
	require.Regexp(t, `╭ kafka-1.*┏ ✗ kafka-2.*╭ kafka-3.*\n.*┃ down, killed`, draw(v, wide, high, still))
	require.Regexp(t, `kafka-1.*✗ kafka-2.*killed.*kafka-3`, draw(v, 80, 9, still))
}

func TestAHealthyLabIsQuiet(t *testing.T) {
	for _, shape := range []synth.Shape{synth.ShardedRedis(), synth.ThreeTier(), synth.SignupFlow(), synth.Leaves(50)} {
		_, _, v := watched(shape, 10)
		for _, ink := range []cell.Ink{cell.Good, cell.Warn, cell.Bad} {
			require.Empty(t, inked(v, wide, high, ink), shape.Lab)
		}
		require.NotRegexp(t, `cpu|MB|GET`, draw(v, wide, high, still))
	}
}

func TestABoxShowsTheStateThatALaneDeclaresUnlessViewsAreWithheld(t *testing.T) {
	states := topology.StatesOf([]format.View{{
		Widget: format.WidgetLanes, Exclusive: "owner",
		Series: []format.Series{
			{Value: "stat:holds > 0", Row: "{node}", Part: "owner"},
			{Value: "stat:holds == 0", Row: "{node}", Part: "waiting"},
		},
	}})
	s := calling("client>app-1", "client>app-2")
	nodeIn(s, "app-1").Stats, nodeIn(s, "app-2").Stats = map[string]float64{"holds": 1}, map[string]float64{"holds": 0}
	require.Regexp(t, `(?s)app-1.*◆ owner  .*50 % of.*app-2.*waiting`,
		draw(viewOf(s), wide, high, topology.Picture{States: states}))

	for _, p := range []topology.Picture{{States: states, Withheld: true}, {States: states, Bare: true}} {
		require.NotRegexp(t, `owner|waiting|%`, draw(viewOf(s), wide, high, p))
	}

	nodeIn(s, "app-2").Stats["holds"] = 1
	require.Equal(t, 2, strings.Count(draw(viewOf(s), wide, high, topology.Picture{States: states}), "owner, 1 of 2"))
}

func TestSelectingANodeHidesAndMovesNoRate(t *testing.T) {
	lab, m, _ := watched(synth.RetryStorm(), 30)
	lab.Fault("delay", "stock->database", "300ms")
	for range 4 {
		m.Update(lab.Next())
	}

	rates := regexp.MustCompile(`\d+/s`)
	for w := 60; w <= 180; w += 12 {
		for _, h := range []int{1, 3, 9} {
			v := topology.NewView(m)
			before := rates.FindAllString(draw(v, w, h, still), -1)
			v.Select("shop")
			frame := draw(v, w, h, still)
			require.Equal(t, before, rates.FindAllString(frame, -1), "\n%s", frame)
		}
	}
}

func TestAClusterSaysThatItsLinksAreNotMeasured(t *testing.T) {
	s := raft()
	require.NotContains(t, draw(viewOf(s), wide, high, still), "not measured")
	s.Sources = []telemetry.Source{{Name: "wire", State: telemetry.SourceAbsent}}
	require.Contains(t, draw(viewOf(s), wide, high, still), "links in the cluster not measured")
}
