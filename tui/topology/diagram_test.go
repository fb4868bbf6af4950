package topology_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// calling returns a lab with busy links, such as "web>db". In "worker<queue", the worker calls the queue and pulls.
func calling(calls ...string) telemetry.Snapshot {
	s := telemetry.Snapshot{Time: start}
	for _, call := range calls {
		from, to, _ := strings.Cut(strings.Replace(call, "<", ">", 1), ">")
		s.Links = append(s.Links, telemetry.Link{
			From: from, To: to, Pull: strings.Contains(call, "<"), Declared: true, Observed: true,
			Forward: telemetry.LinkFlow{BytesPerSecond: 900}, Requests: &telemetry.Requests{Protocol: "http", Rate: 14},
		})
		for _, name := range []string{from, to} {
			if nodeIn(s, name) == nil {
				s.Nodes = append(s.Nodes, telemetry.Node{
					Name: name, Service: name, Role: name, Phase: engine.PhaseRunning, Health: telemetry.HealthReady,
				})
			}
		}
	}
	return s
}

func nodeIn(s telemetry.Snapshot, name string) *telemetry.Node {
	if i := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == name }); i >= 0 {
		return &s.Nodes[i]
	}
	return nil
}

func viewOf(s telemetry.Snapshot) *topology.View {
	m := topology.NewMemory()
	m.Update(s)
	return topology.NewView(m)
}

func inASCII(frame string) string {
	return strings.Map(func(r rune) rune { return rune(cell.ASCII(r)) }, frame)
}

func TestPulledWorkMovesFromTheServerToItsCaller(t *testing.T) {
	s := calling("client>source", "queue<source", "worker<queue")
	frame := draw(viewOf(s), 80, 2, still)
	require.Regexp(t, `client.*▶ source.*▷ queue.*▷ worker`, frame)
	require.Contains(t, frame, "▷ pulled")
	require.Regexp(t, `> source.*\} queue`, inASCII(frame))
	require.NotContains(t, draw(viewOf(calling("client>web")), 80, 2, still), "pulled")

	v := viewOf(calling("worker<queue"))
	dot := func(phase int) int {
		return slices.Index([]rune(draw(v, 200, 1, topology.Picture{Phase: phase})), '•')
	}
	moves := []int{dot(1) - dot(0), dot(2) - dot(1), dot(3) - dot(2)}
	require.Contains(t, moves, 1)
	require.NotContains(t, moves, -1)
}

func TestAPulledLinkShowsTheStateOfItsServer(t *testing.T) {
	s := calling("worker<queue")
	nodeIn(s, "queue").Health = telemetry.HealthDown
	require.Regexp(t, `✗ queue +down .*▷ worker`, draw(viewOf(s), 100, 1, still))
	require.Contains(t, inked(viewOf(s), 100, 1, cell.Bad), "▷")
}

func TestNodesOfOneMachineAreFramedAtEverySize(t *testing.T) {
	calls := []string{"client>shop", "shop>proxy", "proxy>db"}
	declared, sharing := calling(calls...), calling(calls...)
	nodeIn(declared, "shop").Machine, nodeIn(declared, "proxy").Machine = "a", "a"
	nodeIn(sharing, "proxy").NetworkOf = "shop"
	for _, s := range []telemetry.Snapshot{declared, sharing} {
		require.Regexp(t, `client.*\[.*shop.*proxy.*\].*db`, draw(viewOf(s), 80, 1, still))
		for _, size := range [][2]int{{64, 13}, {80, 3}, {80, 7}, {120, 8}, {200, 40}} {
			frame := draw(viewOf(s), size[0], size[1], still)
			require.Contains(t, frame, "╔═ one machine ═")
			require.Regexp(t, `client.*[║╫].*shop.*proxy.*[║╫].*db`, frame)
			require.Regexp(t, `client.*#.*shop.*proxy.*#.*db`, inASCII(frame))
		}
	}
	nodeIn(declared, "proxy").Machine = "b"
	require.NotContains(t, draw(viewOf(declared), 80, 7, still), "machine")
}

func TestOnlyASetUpContainerThatHasFinishedIsHidden(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*telemetry.Snapshot)
		hidden bool
	}{
		"finished": {func(*telemetry.Snapshot) {}, true},
		"failed":   {func(s *telemetry.Snapshot) { nodeIn(*s, "migrate").Health = telemetry.HealthDown }, false},
		"a server": {func(s *telemetry.Snapshot) { s.Links[1].Observed = true }, false},
		"stopped": {func(s *telemetry.Snapshot) {
			s.Faults = []telemetry.Fault{{ID: "1", Kind: "stop", Nodes: []string{"migrate"}}}
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := calling("web>db", "web>migrate", "migrate>db")
			s.Links[1] = telemetry.Link{From: "web", To: "migrate", Declared: true}
			p := newProject()
			require.Contains(t, p.stays(s, time.Second), "migrate", "while it runs")
			nodeIn(s, "migrate").Phase, nodeIn(s, "migrate").Health = engine.PhaseExited, telemetry.HealthCompleted
			c.change(&s)
			frame := p.stays(s, time.Second)
			require.Equal(t, c.hidden, frame == newProject().stays(calling("web>db"), time.Second), frame)
			require.Equal(t, !c.hidden, strings.Contains(frame, "migrate"), frame)
			require.Contains(t, p.Names(), "migrate", "the table of nodes has it")
		})
	}
}

func TestALongPipelineWrapsInsteadOfLosingItsNames(t *testing.T) {
	s := calling("client>receiver", "receiver>validator", "validator>translator", "translator>compressor",
		"compressor>archivist")
	frame := draw(viewOf(s), 64, 3, still)
	require.Regexp(t, `(?s)client.*receiver.*validator.*↓.*\n *↳ validator.*translator.*compressor.*archivist`, frame)
	require.NotContains(t, draw(viewOf(s), 120, 3, still), "↳")
}

func TestAFocusHighlightsItsNodesAndDropsOthersOnlyForLackOfRoom(t *testing.T) {
	v := viewOf(calling("client>web", "web>cache", "web>db", "web>mail", "web>search"))
	underlined := func() (text string) {
		c := cell.New(100, 20)
		v.Draw(c.All(), still)
		for i := range 100 * 20 {
			if at := c.At(i/20, i%20); at.Style.Attr&cell.Underline != 0 {
				text += string(at.Shown())
			}
		}
		return text
	}
	require.False(t, v.Fits(60, 2))
	v.Focus([]string{"web", "db"})
	require.Equal(t, "webdb", underlined())
	require.Contains(t, draw(v, 100, 20, still), "search")
	require.True(t, v.Fits(60, 2))
	frame := draw(v, 60, 2, still)
	require.Regexp(t, `web.*▶ db`, frame)
	require.Contains(t, frame, "4 more not shown")
	require.NotContains(t, frame, "search")
	v.Focus(nil)
	require.Empty(t, underlined())
	require.False(t, v.Fits(60, 2))
}

func TestTryingSeveralSizesLaysEachOutOnlyOnce(t *testing.T) {
	m := topology.NewMemory()
	m.Update(calling("client>web", "web>db"))
	v := topology.NewView(m)
	require.Zero(t, testing.AllocsPerRun(3, func() {
		v.Fits(5, 1)
		v.Fits(60, 2)
		v.Fits(100, 20)
	}))
	require.True(t, v.Fits(60, 2))
	m.Update(calling("client>web", "web>cache", "web>db", "web>mail", "web>search"))
	require.False(t, v.Fits(60, 2), "the lab has grown")
}

func TestClicksReferToTheDrawnSizeAndNotToATriedOne(t *testing.T) {
	v := viewOf(calling("client>web", "web>cache", "web>db"))
	draw(v, 100, 20, still)
	hits := func() (ids []string) {
		for i := range 100 * 20 {
			id, _ := v.Hit(i/20, i%20)
			ids = append(ids, id)
		}
		return ids
	}
	drawn := hits()
	require.Contains(t, drawn, "db")
	v.Fits(60, 2)
	require.Equal(t, drawn, hits())
}

func TestABarePictureHasNoFiguresAndNoMarks(t *testing.T) {
	states := regexp.MustCompile(`\d (running|paused)`) // how many nodes of a folded box are in a state
	for _, lab := range []string{"hot-shard", "deadlines", "caching-layer", "etcd-locks", "signup-flow", "tracing"} {
		m := recorded(t, lab)
		for _, size := range [][2]int{{80, 7}, {64, 13}, {wide, high}, {200, 60}} {
			v := topology.NewView(m)
			draw(v, size[0], size[1], still)
			frame := draw(v, size[0], size[1], topology.Picture{Bare: true})
			require.NotRegexp(t, `[^-×\d]\d|cpu|[▲★◆━▬•]`, states.ReplaceAllString(frame, ""), lab)
			require.Contains(t, frame, "▶")
		}
	}
	lab, m, v := watched(synth.ShardedRedis(), 3)
	lab.Fault("delay", "twemproxy->redis-2", "100ms")
	m.Update(lab.Next())
	frame := draw(v, wide, high, topology.Picture{Bare: true})
	require.Contains(t, frame, "↯ delay")
	require.NotContains(t, frame, "100")
}

func TestACommandInANodeDoesNotRearrangeALab(t *testing.T) {
	s := calling("client>web", "web>db", "db>web")
	s.Links[2].Declared = false
	p := newProject()
	require.Equal(t, newProject().stays(calling("client>web", "web>db"), time.Second), p.stays(s, 5*time.Second))
	for range 5 { // the commands of a lesson
		idle := calling("client>web", "web>db")
		idle.Links = append(idle.Links, telemetry.Link{From: "db", To: "web", Observed: true})
		p.stays(idle, 12*time.Second)
		require.NotContains(t, p.stays(s, 10*time.Second), "◀")
	}
	require.Contains(t, p.stays(s, 25*time.Second), "◀", "a link that stays in use")

	toolbox := calling("client>web", "certs>web")
	toolbox.Links[1].Declared = false
	p = newProject()
	p.stays(toolbox, 5*time.Second)
	require.Equal(t, 1, p.links(), "a node without declared links")

	cluster := calling("db-1>db-2", "db-2>db-1", "db-1>db-3", "client>db-3")
	cluster.Links[1].Declared, cluster.Links[2].Declared = false, false
	p = newProject()
	p.stays(cluster, time.Second)
	require.Equal(t, 3, p.links(), "only the answer to a declared link between members is drawn at once")

	nodeIn(s, "web").Role, nodeIn(s, "db").Role = "", ""
	require.Contains(t, newProject().stays(s, time.Second), "◀", "a project without a lab.yaml")
}

func TestARequestFromTheLabsShellIsDrawnAtOnce(t *testing.T) {
	s := calling("client>web", "web>db", "client>db")
	nodeIn(s, "client").Kind = "client"
	s.Links[2].Declared = false

	p := newProject()
	p.stays(s, time.Second)
	require.Equal(t, 3, p.links())
}

func TestAnAuditInAPublisherDoesNotCloseThePipeline(t *testing.T) {
	s, rate := calling("orders>kafka", "billing>kafka"), 5.0
	s.Links[0].Requests.Topics = []telemetry.Topic{{Name: "new", Published: &rate}}
	s.Links[1].Requests.Topics = []telemetry.Topic{{Name: "new", Received: &rate}, {Name: "paid", Published: &rate}}
	p := newProject()
	before := p.stays(s, time.Second)
	s.Links[0].Requests.Topics = append(s.Links[0].Requests.Topics, telemetry.Topic{Name: "paid", Received: &rate})
	require.Equal(t, before, p.stays(s, 5*time.Second))
	require.Contains(t, p.stays(s, 15*time.Second), "◀")
}

func TestATopicThatGetsItsNameIsDrawnOnce(t *testing.T) {
	s, rate := calling("orders>kafka"), 5.0
	s.Links[0].Requests.Topics = []telemetry.Topic{{Name: "RO-GQ6aaaa3CVlr-5viCNw", Published: &rate}}
	p := newProject()
	require.Contains(t, p.stays(s, time.Second), "RO-GQ6")
	s.Links[0].Requests.Topics[0].Name = "new"
	require.Equal(t, newProject().stays(s, time.Second), p.stays(s, time.Second))
}
