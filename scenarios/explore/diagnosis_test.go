package explore

import (
	"encoding/json"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

func TestAnApplicationWithoutFlawsIsNotBlamed(t *testing.T) {
	r := new(application).explore(t, Options{}, "kill db", "kill queue", "kill worker", "kill api-1", "pause queue")
	require.Len(t, r.Outcomes, 5)
	for _, o := range r.Outcomes {
		require.Empty(t, o.Damage, o.Words())
		require.False(t, o.broken(), o.Words())
	}
	require.Len(t, r.Findings, 3)
	require.Empty(t, r.Broken+r.Repair+r.Stopped)
	require.Empty(t, r.Unconfirmed)
	require.Empty(t, r.Unchecked)
}

func TestALinkThatIsTooRareToCheckIsNamed(t *testing.T) {
	r := (&application{pollsRarely: true}).explore(t, Options{}, "kill db")
	require.Equal(t, []string{"nginx->db"}, r.Unchecked)
}

func TestANodeThatExitsIsAWeakPointWithoutAHealthcheck(t *testing.T) {
	r := (&application{workerExits: true}).explore(t, Options{}, "kill queue", "kill db")
	require.True(t, r.Outcomes[0].broken())
	require.Equal(t, []Damage{{Node: "worker", Kind: Exited, ExitCode: new(1)}}, r.Outcomes[0].Damage)
	require.Contains(t, r.Findings[0].Text, "worker exits with code 1 and stays down")
	require.Len(t, r.Untried, 1, "the system is not as before")
	require.Equal(t, "worker exits with code 1 and stays down", r.Broken)
	require.Equal(t, "ddsctl lab restart shop worker", r.Repair)
	require.Equal(t, Outage, r.harm()["worker"], "the page does not draw it in green")

	r = (&application{workerExits: true}).explore(t, Options{Restart: true}, "kill queue", "kill db")
	require.True(t, r.Outcomes[0].Repeated)
	require.Len(t, r.Outcomes, 2)
	require.Empty(t, r.Broken)
}

func TestACrashIsNamedEvenIfItHappensInOnlyOneTry(t *testing.T) {
	for _, try := range []int{1, 2} {
		r := (&application{exitsInTry: try}).explore(t, Options{Restart: true}, "kill queue")
		require.Contains(t, r.Findings[0].Text, "worker exits with code 1 in one of two tries and stays down")
		require.Empty(t, r.Unconfirmed)
	}
}

func TestANodeThatRestartsIsAWeakPoint(t *testing.T) {
	r := (&application{workerExits: true, restartsIt: true}).explore(t, Options{}, "kill queue")
	require.False(t, r.Outcomes[0].broken())
	require.Contains(t, r.Findings[0].Text, "worker exits with code 1 and is restarted")
}

func TestANodeThatStopsWorkingIsAWeakPointAlthoughUsersAreServed(t *testing.T) {
	r := (&application{workerStalls: true}).explore(t, Options{}, "kill queue")
	require.Equal(t, []Damage{{Node: "worker", Kind: Silent, Peer: "queue"}}, r.Outcomes[0].Damage)
	require.True(t, r.Outcomes[0].broken())
}

func TestTheNodesThatReceiveRequestsAndStopCallingAreBlamed(t *testing.T) {
	r := (&application{noReconnect: true}).explore(t, Options{QuotesLogs: true}, "kill db")
	f := r.Findings[0]
	require.Equal(t, "db is a single point of failure: without it, 100 % of the requests of orders fail (status 500): api-1 and api-2 answer with status 500. "+
		"Afterwards, the lab does not recover within 20 s: api-1 and api-2 do not connect to db again", f.Text)
	require.Equal(t, apis, f.Nodes)
	require.Equal(t, []LogLine{{"api-1", "InterfaceError: postgresql://shop:xxxxx@db is closed"}}, f.Logs)
	require.Equal(t, "ddsctl lab restart shop api-1 api-2 nginx", r.Repair)
}

func TestTheLastNodeThatWaitsIsNamed(t *testing.T) {
	f := new(application).explore(t, Options{}, "pause queue").Findings[0]
	require.Regexp(t, `fail \(timeout\): api-1 and api-2 wait for queue for at least \d s`, f.Text)
	require.Equal(t, apis, f.Nodes)
}

func TestRestartsFollowTheDependencies(t *testing.T) {
	a := &application{noReconnect: true}
	r := a.explore(t, Options{Restart: true, DependsOn: map[string][]string{"worker": {"nginx"}}}, "kill db", "kill queue")
	require.Empty(t, r.Stopped)
	require.Equal(t, []string{"api-1 api-2", "nginx", "worker", "api-1 api-2", "nginx", "worker"}, a.restarts)

	e := explorer{healthy: r.Healthy, options: Options{DependsOn: map[string][]string{"api": {"db", "queue"}, "nginx": {"api"}, "worker": {"db"}}}}
	require.Equal(t, [][]string{{"db", "queue"}, {"api-1", "api-2", "worker"}, {"nginx"}}, e.waves(nil))
}

func TestATrialWaitsUntilTheLastNodeHasItsRequestsBack(t *testing.T) {
	r := (&application{avoids: 10 * time.Second}).explore(t, Options{Once: true}, "kill api-2", "kill api-1")
	require.Len(t, r.Outcomes, 2)
	require.Empty(t, r.Findings)

	r = (&application{avoids: time.Hour}).explore(t, Options{Once: true}, "kill api-2", "kill api-1")
	require.Equal(t, []string{"api-2"}, r.Outcomes[0].Idle)
	require.Empty(t, r.Outcomes[0].Damage, "that is how a failover looks, too")
	require.Contains(t, r.Findings[0].Text, "api-2 did not get requests again after kill api-2")
}

func TestAWeakPointIsOnlyReportedIfItsRepetitionConfirmsIt(t *testing.T) {
	a := &application{glitches: 1}
	r := a.explore(t, Options{}, "kill api-1", "kill worker")
	require.Equal(t, []string{"kill api-1", "kill api-1", "kill worker"}, a.injected)
	require.Empty(t, r.Findings)
	require.Equal(t, None, r.Outcomes[0].Worst())
	require.Len(t, r.Unconfirmed, 1)

	r = (&application{glitches: 2}).explore(t, Options{}, "kill api-1")
	require.Len(t, r.Findings, 1)
	require.Empty(t, r.Unconfirmed)
}

func TestNodesAreOnlyAlikeWithASimilarLoad(t *testing.T) {
	require.Len(t, new(application).explore(t, Options{}, "kill api-1 api-2").Outcomes, 1)
	r := (&application{skewed: true}).explore(t, Options{}, "kill api-1 api-2")
	require.Len(t, r.Outcomes, 2)
	require.Equal(t, "api-2", r.Outcomes[0].Target)
	require.Empty(t, r.Outcomes[0].Like)

	shards := func(period time.Duration) (targets []string) {
		s := telemetry.Snapshot{Nodes: newShop().nodes()}
		for shard, rate := range map[string]float64{"shard-1": 27, "shard-2": 43, "shard-3": 30} {
			s.Links = append(s.Links, telemetry.Link{From: "proxy", To: shard, Observed: true, Requests: &telemetry.Requests{Rate: rate, Period: period}})
		}
		trials, err := Plan(s, Selection{Only: []string{"kill"}, Skip: []string{"proxy", "recommender"}})
		require.NoError(t, err)
		for _, one := range trials {
			targets = append(targets, one.Target)
		}
		return targets
	}
	require.Equal(t, []string{"shard-2", "shard-1"}, shards(10*time.Second))
	require.Equal(t, []string{"shard-1"}, shards(time.Second), "so few requests differ by chance")
}

func TestInvariantsAreCheckedAfterEachRecovery(t *testing.T) {
	counted := format.Invariant{Name: "no job is lost", Command: &format.Command{Node: "db", Number: &format.Range{Max: new(0.0)}}}
	matched := format.Invariant{Name: "it prints 0", Command: &format.Command{Node: "db", Match: "^0"}}
	figure := format.Invariant{Name: "users are served", Expect: "errors < 1%"}
	r := (&application{losesJob: true}).explore(t, Options{Invariants: []format.Invariant{counted, matched, figure}}, "kill db", "kill worker", "kill api-1")
	require.Empty(t, r.Outcomes[0].Violations)
	require.Equal(t, []Violation{{"no job is lost", "1"}, {"it prints 0", "1"}}, r.Outcomes[1].Violations)
	require.Equal(t, `Without worker, users notice nothing. Afterwards, "no job is lost" does not hold (measured: 1). `+
		`Afterwards, "it prints 0" does not hold (measured: 1)`, r.Findings[0].Text)
	require.Empty(t, r.Outcomes[2].Violations, "the jobs were lost before")
	require.Equal(t, []string{"it prints 0"}, r.Outcomes[2].Unchecked)
	require.Contains(t, r.Broken, `"no job is lost" does not hold (measured: 2)`)
	require.Empty(t, r.Repair)
}

func TestALossThatCannotHappenTwiceIsAWeakPoint(t *testing.T) {
	kept := format.Invariant{Name: "the data is kept", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	o := Options{Invariants: []format.Invariant{kept}}
	r := (&application{losesData: true}).explore(t, o, "kill db")
	require.True(t, r.Outcomes[0].Repeated)
	require.Contains(t, r.Findings[0].Text, `"the data is kept" does not hold (measured: 1000)`)
	require.Empty(t, r.Unconfirmed)
	changes := r.Since(new(application).explore(t, o, "kill db")).Changes
	require.Len(t, changes, 1)
	require.True(t, changes[0].Worse)
}

func TestAFaultAfterATotalLossIsNoPass(t *testing.T) {
	kept := format.Invariant{Name: "the data is kept", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	o := Options{Invariants: []format.Invariant{kept}}
	r := (&application{losesData: true}).explore(t, o, "kill db", "kill api-1")
	require.Len(t, r.Outcomes[0].Violations, 1)
	require.Equal(t, []string{kept.Name}, r.Outcomes[1].Unchecked)
}

func TestAChangedNumberOfABrokenInvariantIsNoPass(t *testing.T) {
	kept := format.Invariant{Name: "the data is kept", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	a := &application{losesData: true}
	o := Options{Invariants: []format.Invariant{kept}, Once: true}
	r := a.explore(t, o, "kill db", "kill worker", "kill api-1")
	require.Empty(t, r.Outcomes[1].Unchecked, "the number is the same")

	a = &application{losesData: true, createsJob: true}
	r = a.explore(t, o, "kill db", "kill worker", "kill api-1")
	require.Equal(t, []string{kept.Name}, r.Outcomes[1].Unchecked)
	require.Empty(t, r.Outcomes[2].Unchecked)
}

func TestALossIsAWeakPointIfTheLabNeedsARestartToo(t *testing.T) {
	kept := format.Invariant{Name: "the data is kept", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	o := Options{Invariants: []format.Invariant{kept}, Restart: true}
	r := (&application{losesData: true, noReconnect: true}).explore(t, o, "kill db")
	require.Contains(t, r.Findings[0].Text, `"the data is kept" does not hold (measured: 1000)`)
	require.Empty(t, (&application{noReconnect: true}).explore(t, o, "kill db").Outcomes[0].Violations)
}

func TestNoOtherNodeIsKilledInPlaceOfOneThatAnInvariantChecks(t *testing.T) {
	o := Options{Once: true, Invariants: []format.Invariant{{Command: &format.Command{Node: "api-2"}}}}
	a := new(application)
	a.explore(t, o, "kill api-1 api-2", "pause api-1 api-2")
	require.Equal(t, []string{"kill api-1", "kill api-2", "pause api-1"}, a.injected)
}

func TestOnlyARepetitionInWhichAnInvariantHeldRefutesItsViolation(t *testing.T) {
	effects := []Effect{{Level: None}}
	lost := Outcome{Effects: effects, Violations: []Violation{{"kept", "0"}}}
	for name, other := range map[string]Outcome{
		"it does not recover":   {Effects: effects, Recovered: new(false)},
		"it is not measured":    {Effects: effects, Unchecked: []string{"kept"}},
		"another node is tried": {Effects: effects, Trial: Trial{Target: "db-2"}},
	} {
		require.Equal(t, lost.Violations, confirmed(lost, other).Violations, name)
		require.Equal(t, lost.Violations, confirmed(other, lost).Violations, name)
	}
	held := Outcome{Effects: effects, changes: map[string]invariant.Change{"kept": invariant.Held}}
	require.Empty(t, confirmed(lost, held).Violations)
}

func TestAnInvariantMustBeMeasurableWithoutAFault(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o := Options{Invariants: []format.Invariant{{Name: "x", Expect: "errors{workload=other} < 1%"}}}
		_, err := Run(t.Context(), new(application), nil, o)
		require.ErrorIs(t, err, ErrUnfit)
		require.ErrorContains(t, err, "cannot be measured")
	})
}

func TestABrokenInvariantWithoutANumberIsUncheckedAndTheOthersAreJudged(t *testing.T) {
	none := format.Invariant{Name: "nothing is lost", Command: &format.Command{Match: "^0$"}}
	kept := format.Invariant{Name: "no job is lost", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	o := Options{Invariants: []format.Invariant{none, kept}, Once: true}
	r := (&application{lost: 6, losesJob: true}).explore(t, o, "kill worker")
	require.Equal(t, []Violation{{none.Name, "6"}, {kept.Name, "6"}}, r.BrokenBefore)
	require.Equal(t, []string{none.Name}, r.Outcomes[0].Unchecked)
	require.Equal(t, []Violation{{kept.Name, "7, and 6 before the fault"}}, r.Outcomes[0].Violations)
}

func TestWhatAnEarlierExplorationHasLostDoesNotBlockTheNext(t *testing.T) {
	kept := format.Invariant{Name: "no job is lost", Command: &format.Command{Number: &format.Range{Max: new(0.0)}}}
	o := Options{Invariants: []format.Invariant{kept}, Once: true}
	r := (&application{lost: 6, losesJob: true}).explore(t, o, "kill api-1", "kill worker")
	require.Equal(t, []Violation{{kept.Name, "6"}}, r.BrokenBefore)
	require.Empty(t, r.Outcomes[0].Violations)
	require.Empty(t, r.Outcomes[0].Unchecked)
	require.Equal(t, []Violation{{kept.Name, "7, and 6 before the fault"}}, r.Outcomes[1].Violations)
}

func TestASilentNameServerIsNamedInsteadOfASinglePointOfFailure(t *testing.T) {
	text := (&application{silentDNS: true}).explore(t, Options{}, "kill db").Findings[0].Text
	require.Contains(t, text, "The name server does not answer within 2s when api-1 looks up the dead node")
	require.NotContains(t, text, "single point of failure")
	text = new(application).explore(t, Options{}, "kill db").Findings[0].Text
	require.Contains(t, text, "single point of failure")
	require.NotContains(t, text, "name server")
}

func TestALogLineAboutThePreviousFaultIsNotQuoted(t *testing.T) {
	r := (&application{logsLate: true}).explore(t, Options{Once: true, QuotesLogs: true}, "kill db", "kill queue")
	require.Equal(t, "queue has failed", r.Outcomes[1].Logs[0].Text)
}

func TestAResultHasNoLogLineUnlessItMayQuoteThem(t *testing.T) {
	r := (&application{noReconnect: true}).explore(t, Options{}, "kill db")
	require.Contains(t, r.Findings[0].PrivateLogs[0].Text, "InterfaceError")

	encoded, err := json.Marshal(r)
	require.NoError(t, err)
	require.NotContains(t, string(encoded), "InterfaceError")
}
