package rounds

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// This file makes up the Snapshots of a project whose db is down for ten seconds.

// The seconds of a round at which its parts begin.
const (
	healthyAt = 3.0
	faultAt   = 13.0
	healedAt  = 23.0
	playedAt  = 26.0
	endAt     = 140.0
)

// activity is something that a service does again and again.
type activity struct {
	link  string  // "FROM TO"
	call  string  // an SQL statement, such as "SELECT jobs"; "" is encrypted
	every float64 // seconds
	first float64 // the time of the first call; the default is a random one within its period

	isRandom    bool    // every is the mean
	from, until float64 // it only happens in this part of the round
	diesIn      []int   // the rounds, from 1, in which it ends once the fault has begun
	onlyIn      []int   // the rounds in which it happens; the default is all
	backoff     float64 // how long it pauses after the healing
	failsFrom   float64 // the time from which it gets errors, or 0
	isPrepared  bool    // it has no name until the fault breaks its connection
	isKeepAlive bool    // it consists of packets without data
}

// project is one side. Its services are those of its activities, and more.
type project struct {
	ahead time.Duration // by which it plays each round before the other side

	does      []activity
	more      []string
	dependsOn []string // as "FROM TO"
	optional  string
	completed string

	failed []float64 // of 200 requests, by round; the default is 15
	breaks [][]int   // for each invariant, the rounds in which it is broken
}

var (
	everyRound = []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}
	pageViews  = []activity{
		{link: "client web", call: "GET /", every: 0.25}, {link: "web db", call: "SELECT pages", every: 0.25},
	}
)

// site returns a project that serves pages, and does some other things.
func site(other ...activity) project { return project{does: slices.Concat(pageViews, other)} }

func (a activity) dying(rounds ...int) activity {
	a.diesIn = rounds
	return a
}

func (a activity) times(round int, r *rand.Rand) (times []float64) {
	if a.onlyIn != nil && !slices.Contains(a.onlyIn, round) {
		return nil
	}

	next := func() float64 { return a.every }
	at := cmp.Or(a.first, a.every*r.Float64())
	if a.isRandom {
		next = func() float64 { return a.every * r.ExpFloat64() }
		at = next()
	}

	for ; at < cmp.Or(a.until, endAt); at += next() {
		isDead := at >= faultAt && slices.Contains(a.diesIn, round)
		if isPausing := at >= faultAt && at < healedAt+a.backoff; at >= a.from && !isDead && !isPausing {
			times = append(times, at)
		}
	}
	return times
}

func (p project) nodes() (nodes []telemetry.Node) {
	names := slices.Clone(p.more)
	for _, a := range p.does {
		names = append(names, strings.Fields(a.link)...)
	}

	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		n := telemetry.Node{Name: name, Phase: engine.PhaseRunning, Health: telemetry.HealthReady}
		n.Service, _, _ = strings.Cut(name, ".")   // a replica
		n.Kind, _, _ = strings.Cut(n.Service, "-") // a service of the same kind
		switch name {
		case "client":
			n.Role = "client"
		case p.optional:
			n.Role = "optional"
		case p.completed:
			n.Phase, n.Health = engine.PhaseExited, telemetry.HealthCompleted
		}
		nodes = append(nodes, n)
	}
	return nodes
}

// carry adds a call to its link, and returns it if it can be read.
func (a activity) carry(l *telemetry.Link, at float64) []telemetry.Exchange {
	size := uint64(200)
	if a.isKeepAlive {
		size = 52
	}
	l.Observed = true
	for _, flow := range []*telemetry.LinkFlow{&l.Forward, &l.Backward} {
		flow.Packets, flow.Bytes = flow.Packets+1, flow.Bytes+size
	}
	if a.call == "" {
		return nil
	}

	l.Requests = &telemetry.Requests{Protocol: "postgresql"}
	hasFailed := a.failsFrom > 0 && at >= a.failsFrom
	e := telemetry.Exchange{From: l.From, To: l.To, Protocol: "postgresql", Name: a.call, Failed: hasFailed}
	e.Operation, _, _ = strings.Cut(a.call, " ")
	if a.isPrepared && at < faultAt {
		e.Name = e.Operation + " (unknown table)"
	}
	return []telemetry.Exchange{e}
}

func (p project) snapshots(round int, r *rand.Rand) (seen []telemetry.Snapshot) {
	var links []telemetry.Link
	linkOf := func(name string) int {
		from, to, _ := strings.Cut(name, " ")
		at := slices.IndexFunc(links, func(l telemetry.Link) bool { return l.From == from && l.To == to })
		if at < 0 {
			at, links = len(links), append(links, telemetry.Link{From: from, To: to, Protocol: "tcp"})
		}
		return at
	}
	for _, name := range p.dependsOn {
		at := linkOf(name)
		links[at].Declared = true
	}

	nodes, due := p.nodes(), make([][]float64, len(p.does))
	for i, a := range p.does {
		due[i] = a.times(round, r)
	}

	for now := period.Step.Seconds(); now <= endAt; now += period.Step.Seconds() {
		s := telemetry.Snapshot{Time: second(now), Window: period.Step, Nodes: nodes}
		for i, a := range p.does {
			for ; len(due[i]) > 0 && due[i][0] <= now; due[i] = due[i][1:] {
				at := linkOf(a.link)
				s.Exchanges = append(s.Exchanges, a.carry(&links[at], due[i][0])...)
			}
		}
		s.Links = slices.Clone(links)
		seen = append(seen, s)
	}
	return seen
}

func second(at float64) time.Time { return origin.Add(time.Duration(at * float64(time.Second))) }

// played returns a round as Play does.
func (p project) played(round int, random *rand.Rand) Round {
	r := roundOf(figures{15, 0.02, 0})
	if p.failed != nil {
		r = roundOf(figures{p.failed[(round-1)%len(p.failed)], 0.02, 0})
	}
	r.Invariants = make([]invariant.Reading, max(len(p.breaks), 2))
	for k, rounds := range p.breaks {
		if slices.Contains(rounds, round) {
			r.Invariants[k].Excess = 1
		}
	}

	seen := p.snapshots(round, random)
	at := func(s float64) time.Time { return second(s).Add(-p.ahead) }
	for i := range seen {
		seen[i].Time = seen[i].Time.Add(-p.ahead)
	}

	r.Healthy.Trial.From, r.Trial.Began = at(healthyAt), at(faultAt)
	r.running = running{seen: observe.Recorded(seen), healed: at(healedAt), played: at(playedAt)}
	return r
}

// gated plays rounds until the verdict is final. It also returns for how many seconds each has waited for calls.
func gated(t *testing.T, p Plan, seed uint64, before, after project) (v Verdict, waits []float64) {
	t.Helper()
	random, sides := rand.New(rand.NewPCG(seed, 2)), [2]Side{{Label: "main"}, {Label: "tree"}}
	for n := 1; !v.IsFinal; n++ {
		played := [2]Round{before.played(n, random), after.played(n, random)}
		if before.ahead > 0 {
			played[0] = p.WatchAlone(t.Context(), played[0])
		}
		both, err := p.FollowCalls(t.Context(), sides, played, func(string) {})
		require.NoError(t, err)

		for i, r := range both {
			require.Empty(t, r.Problem())
			sides[i].Rounds = append(sides[i].Rounds, r)
		}
		waits = append(waits, both[1].use.Waited().Seconds()-(playedAt-healedAt))
		v = p.Judge(sides[0], sides[1])
	}
	return v, waits
}

// changing returns a plan for a change to some services that only has to do no harm.
func changing(services ...string) Plan {
	p := harmless(plan())
	p.Changed = services
	return p
}
