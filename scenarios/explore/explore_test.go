package explore

import (
	"bytes"
	"context"
	"errors"
	"io"
	"iter"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// shop is a simulated lab: a proxy in front of three shards, and a recommender that is optional.
type shop struct {
	programless

	mu     sync.Mutex // Run reads snapshots while it injects and heals
	active map[string]telemetry.Fault
	number int
	// stuck means that the proxy never connects to a shard again after it was killed.
	stuck, broken bool
	// waitsForever means that the proxy waits longer for a shard than the visitors wait for the proxy.
	waitsForever bool
	waited       float64 // seconds, for a processor
	// dropsDuring is the number of the injection during which the client drops a third of the requests, or 0.
	dropsDuring int
}

func (s *shop) nodes() []telemetry.Node {
	s.mu.Lock()
	defer s.mu.Unlock()
	node := func(name, kind, role string) telemetry.Node {
		health := telemetry.HealthReady
		for _, f := range s.active {
			if f.Kind == "kill" && f.Target == name {
				health = telemetry.HealthDown
			}
		}
		return telemetry.Node{Name: name, Service: name, Kind: kind, Role: role, Phase: engine.PhaseRunning, Health: health}
	}
	return []telemetry.Node{node("client", "client", "client"), node("proxy", "twemproxy", "ambassador"), node("recommender", "web", ""),
		node("shard-1", "redis", "shard"), node("shard-2", "redis", "shard"), node("shard-3", "redis", "shard")}
}

// harm returns the share of requests that fail at the moment, and the latency of the others.
func (s *shop) harm() (errors, latency float64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	latency = 0.001
	if s.broken {
		errors = 0.3
	}
	for _, f := range s.active {
		switch {
		case strings.HasPrefix(f.Target, "proxy") && (f.Kind == "kill" || f.Kind == "pause"):
			errors = 1
		case strings.Contains(f.Target, "shard") && (f.Kind == "kill" || f.Kind == "pause" || f.Kind == "cut"):
			errors = max(errors, 0.3)
		case f.Kind == "delay" && !strings.Contains(f.Target, "recommender"):
			latency = 0.3
		}
	}
	return errors, latency
}

func (s *shop) isDropping() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.number == s.dropsDuring
}

func (s *shop) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		var sent, failed uint64
		for last := time.Now(); ; last = time.Now() {
			select {
			case <-time.After(500 * time.Millisecond):
			case <-ctx.Done():
				return
			}
			errors, latency := s.harm()
			const requests = 100
			bad := uint64(errors * requests)
			sent, failed = sent+requests, failed+bad
			t := telemetry.Traffic{Since: last, Workload: "visitors", Loop: "open", Asked: 200, Achieved: 200, Succeeded: 200 - 2*float64(bad),
				Completed: requests, Failed: bad, Errors: map[string]float64{"refused": 2 * float64(bad)},
				Latency:   telemetry.Latency{Count: requests, Mean: latency, P50: latency, P90: latency, P99: latency, Max: latency},
				Histogram: []telemetry.Bucket{{UpTo: latency, Count: requests}},
				TotalSent: sent, TotalSucceeded: sent - failed, TotalFailed: failed}
			if bad > 0 && s.isDropping() {
				t.Dropped = t.Asked / 3
			}
			if s.waitsForever {
				t.Errors = map[string]float64{"timeout": 2 * float64(bad)}
			}
			link := func(from, to string) telemetry.Link {
				flow := telemetry.LinkFlow{BytesPerSecond: 100, PacketsPerSecond: 10}
				if s.lost(to) {
					flow = telemetry.LinkFlow{}
				}
				return telemetry.Link{From: from, To: to, Port: 6379, Observed: true, Forward: flow}
			}
			snapshot := telemetry.Snapshot{Time: time.Now(), Waited: s.waited, Lab: "shop",
				Project: "shop", Nodes: s.nodes(), Traffic: []telemetry.Traffic{t},
				Links: []telemetry.Link{link("client", "proxy"), link("proxy", "shard-1"), link("proxy", "shard-2"), link("proxy", "shard-3"), link("proxy", "recommender")}}
			if !yield(snapshot, nil) {
				return
			}
		}
	}
}

// lost reports whether the proxy has lost its connection to a node.
func (s *shop) lost(node string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.stuck && s.broken && node == "shard-1"
}

func (s *shop) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if spec.Kind == "restart" {
		s.broken = false
		return nil, nil
	}
	s.number++
	f := telemetry.Fault{ID: spec.Kind + string(rune('a'+s.number)), Kind: spec.Kind, Target: spec.Targets[0], Verified: "yes"}
	s.active[f.ID] = f
	s.broken = s.broken || s.stuck && spec.Kind == "kill" && strings.HasPrefix(f.Target, "shard")
	return []telemetry.Fault{f}, nil
}

func (s *shop) Faults(context.Context) (all []telemetry.Fault, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, f := range s.active {
		all = append(all, f)
	}
	return all, nil
}

func (s *shop) Heal(_ context.Context, ids ...string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, id := range ids {
		delete(s.active, id)
	}
	return nil
}

func explored(t *testing.T, lab *shop, selection Selection, o Options) (result Result) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		trials, err := Plan(telemetry.Snapshot{Nodes: lab.nodes(), Links: first(t, lab).Links}, selection)
		require.NoError(t, err)
		result, err = Run(t.Context(), lab, trials, o)
		require.NoError(t, err)
	})
	require.Empty(t, lab.active, "everything is healed")
	return result
}

func first(t *testing.T, lab *shop) (s telemetry.Snapshot) {
	t.Helper()
	for s = range lab.Snapshots(t.Context()) {
		break
	}
	return s
}

func newShop() *shop { return &shop{active: map[string]telemetry.Fault{}} }

func TestTheWeakPointsAreFoundAndNothingElse(t *testing.T) {
	r := explored(t, newShop(), Selection{}, Options{})
	found := map[string]Level{}
	for _, f := range r.Findings {
		found[f.Trial.Words()] = f.Level
	}
	require.Equal(t, map[string]Level{
		"kill proxy": Outage, "pause proxy": Outage, "slow proxy": Slow,
		"kill shard-1": Errors, "pause shard-1": Errors, "cut proxy->shard-1": Errors, "delay proxy->shard-1": Slow, "slow shard-1": Slow,
	}, found)
	require.Contains(t, r.Findings[0].Text, "proxy is a single point of failure: without it, 100 % of the requests of visitors fail")
	require.Empty(t, r.Untried)
	for _, o := range r.Outcomes {
		if o.Kind != pairKind && strings.Contains(o.Target, "shard-1") {
			require.Len(t, o.Like, 2, "three equal shards are tried once")
		}
		if o.Target == "recommender" {
			require.Equal(t, None, o.Worst())
			require.Nil(t, o.Recovered)
		}
	}
}

func TestTheLimitOfTheClientIsReportedIfOneFaultReachesIt(t *testing.T) {
	require.Empty(t, explored(t, newShop(), Selection{}, Options{}).ClientLimit)

	kills := Selection{Only: []string{"kill"}}
	for injection, name := range map[int]string{1: "the first try", 2: "its repetition"} {
		lab := newShop()
		lab.dropsDuring = injection
		require.Equal(t, []string{"visitors"}, explored(t, lab, kills, Options{}).ClientLimit, name)
	}
}

func TestALabThatDoesNotRecoverIsReportedAndRestartedOnRequest(t *testing.T) {
	lab := newShop()
	lab.stuck = true
	r := explored(t, lab, Selection{}, Options{})
	require.Contains(t, r.Stopped, "did not recover from kill shard-1")
	require.NotEmpty(t, r.Untried)
	require.True(t, slices.ContainsFunc(r.Findings, func(f Finding) bool {
		return strings.Contains(f.Text, "the lab does not recover within 20 s: proxy does not connect to shard-1 again")
	}))

	lab.broken = false
	r = explored(t, lab, Selection{}, Options{Restart: true})
	require.Empty(t, r.Stopped)
	require.Empty(t, r.Untried)
}

func TestAServiceThatWaitsLongerThanItsCallersIsNamed(t *testing.T) {
	const found = "Clients wait until their own time limit, because a service between them and shard-1 waits even longer"
	for _, waitsForever := range []bool{true, false} {
		lab := newShop()
		lab.waitsForever = waitsForever
		for _, f := range explored(t, lab, Selection{Only: []string{"pause"}}, Options{}).Findings {
			if f.Trial.Target == "proxy" {
				require.NotContains(t, f.Text, "Clients wait", "they call it themselves")
			} else {
				require.Equal(t, waitsForever, strings.Contains(f.Text, found), f.Text)
			}
		}
	}
}

func TestABusyMachineIsMentioned(t *testing.T) {
	lab := newShop()
	lab.waited = 0.03
	require.Contains(t, explored(t, lab, Selection{Only: []string{"kill"}}, Options{}).Strain, "waited up to 30ms")
	require.Empty(t, explored(t, newShop(), Selection{Only: []string{"kill"}}, Options{}).Strain)
}

// simulated explores the simulation of a lab of the catalogue.
func simulated(t *testing.T, slug string, selection Selection) Result {
	t.Helper()
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	s, err := simulate.Open(lab, model.Of(lab), 1, time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC))
	require.NoError(t, err)
	seen, err := Look(t.Context(), s, time.Minute)
	require.NoError(t, err)
	trials, err := Plan(seen, selection)
	require.NoError(t, err)
	r, err := Run(t.Context(), s, trials, Options{})
	require.NoError(t, err)
	return r
}

func TestAPairIsAWeakPointIfItsNodesReplaceEachOther(t *testing.T) {
	r := simulated(t, "etcd-cluster", Selection{Only: []string{"kill", "pair"}})
	require.Len(t, r.Findings, 2)
	require.Contains(t, r.Findings[1].Text, "Without etcd-1 and etcd-2 at the same time")

	r = explored(t, newShop(), Selection{Only: []string{"kill", "pair"}}, Options{})
	for _, o := range r.Outcomes {
		require.NotContains(t, o.Words(), "proxy and", "the proxy alone causes an outage")
	}
	require.Contains(t, r.Outcomes[len(r.Outcomes)-1].Words(), " and ")
	for _, f := range r.Findings {
		require.NotContains(t, f.Text, "at the same time", "two dead shards are no worse than one in this shop")
	}
}

func TestARetryStormIsNamed(t *testing.T) {
	r := simulated(t, "retry-storm", Selection{Only: []string{"pause"}})
	require.Regexp(t, `the lab does not recover within 20 s: stock sends (2|3)\d times as many requests as before`, r.Findings[0].Text)
	require.Contains(t, r.Stopped, "the lab did not recover")
}

func TestTheBudgetLimitsTheTrials(t *testing.T) {
	o := Options{Budget: time.Minute}
	fit, length := o.Fit(make([]Trial, 100))
	require.Equal(t, 2, fit, "weak points are tried twice")
	require.LessOrEqual(t, length, time.Minute)
	r := explored(t, newShop(), Selection{}, o)
	require.Len(t, r.Outcomes, 3)
	require.LessOrEqual(t, r.Seconds, (o.Budget + DefaultHold + usualRecovery).Seconds(), "the last one may be repeated")
	require.NotEmpty(t, r.Untried)
}

func TestTrialsAreSelectedByKindNodeAndLink(t *testing.T) {
	s := telemetry.Snapshot{Nodes: newShop().nodes(), Links: first(t, newShop()).Links}
	words := func(selection Selection) (all []string) {
		trials, err := Plan(s, selection)
		require.NoError(t, err)
		for _, one := range trials {
			all = append(all, one.Words())
		}
		return all
	}
	require.Equal(t, []string{"kill proxy", "kill recommender", "kill shard-1"}, slices.Sorted(slices.Values(words(Selection{Only: []string{"kill"}}))))
	require.Equal(t, []string{"cut proxy->recommender", "kill recommender"},
		slices.Sorted(slices.Values(words(Selection{Only: []string{"recommender"}, Skip: []string{"delay", "pause", "slow", "loss", "pair"}}))))
	_, err := Plan(s, Selection{Only: []string{"shard-9"}})
	require.ErrorContains(t, err, `"shard-9" is neither a kind of trial`)
}

func TestAFailingLabCannotBeExplored(t *testing.T) {
	lab := newShop()
	lab.broken = true
	synctest.Test(t, func(t *testing.T) {
		_, err := Run(t.Context(), lab, nil, Options{})
		require.ErrorIs(t, err, ErrUnfit)
		require.ErrorContains(t, err, "30 % of the requests of visitors fail without any fault")
		require.Contains(t, hint.Of(err), "they fail with refused")
	})
}

func TestFindingsBecomeScenariosAndComparisons(t *testing.T) {
	r := explored(t, newShop(), Selection{Only: []string{"kill"}}, Options{})
	saved := 0
	for _, o := range r.Outcomes {
		test, ok := r.Test(o, Setup{Lab: "sharded-redis"})
		require.True(t, ok && !test.Fails)
		file := filepath.Join(t.TempDir(), test.Name+".yaml")
		require.NoError(t, os.WriteFile(file, []byte(test.Text), 0o600))
		_, err := library.Open(file)
		require.NoError(t, err, test.Text)
		saved++
	}
	require.Equal(t, 3, saved)
	require.Empty(t, r.Since(r).Changes)

	better := r
	better.Outcomes = slices.Clone(r.Outcomes)
	better.Outcomes[0].Effects = []Effect{{Workload: "visitors", Level: None}}
	changes := better.Since(r).Changes
	require.Len(t, changes, 1)
	require.Less(t, changes[0].Failed, -0.05)
}

func TestThePageShowsTextAsText(t *testing.T) {
	r := Result{Project: "<b>", Baseline: []Figures{{Workload: "a&b"}}, Findings: []Finding{{Text: "<script>", Trial: Trial{Fault: []string{"kill", "web"}}}},
		Outcomes: []Outcome{{Kind: "kill", Target: "web", Effects: []Effect{{Level: Errors, Failed: 0.3}}}}}
	var b bytes.Buffer
	require.NoError(t, HTML(&b, r))
	require.Contains(t, b.String(), "&lt;script&gt;")
	require.Contains(t, b.String(), `<td class="errors">30 %</td>`)
	require.NotContains(t, b.String(), "<script>")
}

// programless is the part of a lab whose nodes have no programs.
type programless struct{ trial.Alone }

func (programless) Run(context.Context, string, []string, string, io.Writer) (int, error) {
	return 0, errors.New("this lab cannot run commands")
}

func (programless) PrivateLogs(context.Context, string, engine.LogSpec, io.Writer, io.Writer) error {
	return errors.ErrUnsupported
}

func (programless) StartNode(context.Context, string) error { return errors.ErrUnsupported }
