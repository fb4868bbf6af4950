package queueing_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
)

const ms = time.Millisecond

// world is a client (node 0), a proxy (node 1) that makes one call, and its backends.
type world struct {
	*queueing.Network
	outcomes []queueing.Outcome
}

func newWorld(call queueing.Call, backends int, work time.Duration, seed uint64) *world {
	nodes := []int{0, 1}
	for i := range backends {
		call.To = append(call.To, i+2)
		nodes = append(nodes, 2)
	}
	w := &world{Network: queueing.New([]queueing.Service{
		{Calls: []queueing.Call{{To: []int{1}, Connections: 100, Wait: time.Second, Timeout: time.Second, Patient: true}}},
		{Calls: []queueing.Call{call}},
		{Work: queueing.Constant(work), Workers: 10, Start: 100 * ms},
	}, nodes, seed)}
	w.Done = func(o queueing.Outcome) { w.outcomes = append(w.outcomes, o) }
	return w
}

// ask sends count requests, one every 10 ms, for keys 0, 1, ..., and waits for their results.
func (w *world) ask(count int) []queueing.Outcome {
	w.outcomes = nil
	for i := range count {
		w.Network.Ask(0, queueing.Request{Key: uint64(i), Due: w.Now()})
		w.Run(w.Now() + 10*ms)
	}
	w.Run(w.Now() + 10*time.Second)
	return w.outcomes
}

func count(all []queueing.Outcome, failure queueing.Failure) int {
	n := 0
	for _, o := range all {
		if o.Failure == failure {
			n++
		}
	}
	return n
}

// byKey assigns the keys of an ejected node to the next one.
func byKey(r queueing.Request, ejected []bool) int {
	place := int(r.Key % 3)
	if ejected != nil && ejected[place] {
		place = (place + 1) % 3
	}
	return place
}

func only(from, to int) func(int, int) bool {
	return func(f, t int) bool { return f == from && t == to }
}

func TestRequestsAreDealtInTurn(t *testing.T) {
	w := newWorld(queueing.Call{}, 3, 5*ms, 1)
	all := w.ask(300)
	require.Len(t, all, 300)
	for node := 2; node < 5; node++ {
		require.EqualValues(t, 100, w.Served(node))
	}
	for _, o := range all {
		require.Equal(t, 5*ms, o.End-o.Due)
		require.GreaterOrEqual(t, o.By, 2)
	}
}

func TestADeadShardFailsItsKeysAndNoOthers(t *testing.T) {
	w := newWorld(queueing.Call{Choose: queueing.ByKey, Place: byKey}, 3, 5*ms, 1)
	w.Kill(3)
	require.Equal(t, queueing.Down, w.Health(3))
	all := w.ask(300)
	require.Equal(t, 100, count(all, queueing.Unavailable))
	require.Equal(t, 200, count(all, queueing.None))
	w.Start(3)
	require.Equal(t, queueing.Starting, w.Health(3))
	w.Run(w.Now() + 200*ms)
	require.Equal(t, 300, count(w.ask(300), queueing.None))
}

func TestADeadShardIsEjectedAndTakenInAgain(t *testing.T) {
	w := newWorld(queueing.Call{Choose: queueing.ByKey, Place: byKey, Eject: 2, Ejected: time.Second}, 3, 5*ms, 1)
	w.Kill(2)
	outcomes := w.ask(330) // 3.3 seconds: the node is tried immediately and then after each second, twice
	require.Equal(t, 8, count(outcomes, queueing.Refused)+count(outcomes, queueing.Unavailable))
	w.Start(2)
	w.ask(3)
	require.Zero(t, len(w.ask(30))-count(w.outcomes, queueing.None))
	served := 0
	for _, o := range w.outcomes {
		if o.By == 2 {
			served++
		}
	}
	require.Equal(t, 10, served, "it has its keys again")
}

func TestADeadReplicaIsAskedNoMore(t *testing.T) {
	w := newWorld(queueing.Call{Connect: 50 * ms, Retries: 1}, 3, 5*ms, 1)
	w.Kill(3)
	all := w.ask(300)
	require.Equal(t, 300, count(all, queueing.None), "another replica is asked instead")
	slow := 0
	for _, o := range all {
		if o.End-o.Due >= 50*ms {
			slow++
		}
	}
	require.InDelta(t, 100, slow, 40, "about a third find out that it is gone")

	checked := newWorld(queueing.Call{Checked: 500 * ms}, 3, 5*ms, 1)
	checked.Kill(3)
	all = checked.ask(300)
	require.InDelta(t, 17, count(all, queueing.Unavailable), 2, "a third of those of the first half second")
}

func TestWhatIsUnderWayIsLostWithItsNode(t *testing.T) {
	w := newWorld(queueing.Call{}, 1, 100*ms, 1)
	w.Network.Ask(0, queueing.Request{})
	w.Run(50 * ms)
	require.Empty(t, w.outcomes)
	w.Kill(2)
	require.Len(t, w.outcomes, 1)
	require.Equal(t, queueing.Unavailable, w.outcomes[0].Failure)
	require.Equal(t, 50*ms, w.outcomes[0].End)
}

func TestAPausedNodeKeepsWhatItHas(t *testing.T) {
	w := newWorld(queueing.Call{}, 1, 10*ms, 1)
	w.Pause(2)
	w.Network.Ask(0, queueing.Request{})
	w.Run(300 * ms)
	require.Empty(t, w.outcomes)
	w.Resume(2)
	w.Run(time.Second)
	require.Equal(t, 310*ms, w.outcomes[0].End)
	require.Equal(t, queueing.None, w.outcomes[0].Failure)
}

func TestAResumedNodeRejectsWhatDoesNotFitInItsQueue(t *testing.T) {
	w := &world{Network: queueing.New([]queueing.Service{
		{Calls: []queueing.Call{{To: []int{1}, Timeout: time.Minute}}}, {Work: queueing.Constant(time.Second), Workers: 1, Queue: 2}}, []int{0, 1}, 1)}
	w.Done = func(o queueing.Outcome) { w.outcomes = append(w.outcomes, o) }
	w.Pause(1)
	require.Empty(t, w.ask(10))
	w.Resume(1)
	w.Run(w.Now() + 10*time.Second)
	require.Equal(t, 3, count(w.outcomes, queueing.None), "one at work and two that wait")
	require.Equal(t, 7, count(w.outcomes, queueing.Unavailable))
}

func TestADelayIsPaidEachWay(t *testing.T) {
	w := newWorld(queueing.Call{Choose: queueing.ByKey, Place: byKey}, 3, 5*ms, 1)
	w.SetLinks([]queueing.Link{{Between: only(1, 3), Delay: 40 * ms}, {Between: only(3, 1), Delay: 20 * ms}})
	for _, o := range w.ask(30) {
		want := 5 * ms
		if o.Key%3 == 1 {
			want = 65 * ms
		}
		require.Equal(t, want, o.End-o.Due)
	}
}

// TestOneLateAnswerTakesTheSharedConnectionWithIt uses links on which a message takes 60 ms each way. With an open
// connection, that is fast enough. Once the connection is lost, opening a new one takes longer than the caller's
// timeout of 100 ms, so no request succeeds any more.
func TestOneLateAnswerTakesTheSharedConnectionWithIt(t *testing.T) {
	w := newWorld(queueing.Call{Shared: true, Timeout: 100 * ms}, 1, 5*ms, 1)
	slow := queueing.Link{Between: only(1, 2), Delay: 60 * ms}
	w.SetLinks([]queueing.Link{slow})
	require.Equal(t, 100, count(w.ask(100), queueing.None))
	w.SetLinks([]queueing.Link{slow, {Between: only(2, 1), Loss: 1}})
	require.Zero(t, count(w.ask(20), queueing.None))
	w.SetLinks([]queueing.Link{slow})
	require.Zero(t, count(w.ask(100), queueing.None), "each request opens a connection, and has no time left")
	w.SetLinks(nil)
	require.Equal(t, 100, count(w.ask(100), queueing.None))
}

func TestAHedgeBeatsASlowReplica(t *testing.T) {
	slow := []queueing.Link{{Between: only(1, 2), Delay: 500 * ms}}
	w := newWorld(queueing.Call{}, 2, 5*ms, 1)
	w.SetLinks(slow)
	hedged := newWorld(queueing.Call{Hedge: 20 * ms}, 2, 5*ms, 1)
	hedged.SetLinks(slow)
	worst := func(all []queueing.Outcome) (most time.Duration) {
		for _, o := range all {
			most = max(most, o.End-o.Due)
		}
		return most
	}
	require.Equal(t, 505*ms, worst(w.ask(50)))
	require.Less(t, worst(hedged.ask(50)), 100*ms)
}

func TestAQuorumNeedsMostCopies(t *testing.T) {
	w := newWorld(queueing.Call{Copies: 3, Enough: 2}, 3, 5*ms, 1)
	w.Kill(2)
	require.Equal(t, 50, count(w.ask(50), queueing.None))
	w.Kill(3)
	require.Equal(t, 50, count(w.ask(50), queueing.Unavailable))
}

func TestWhatFindsNoConnectionWaitsAndIsRefused(t *testing.T) {
	w := newWorld(queueing.Call{Connections: 1, Wait: 30 * ms}, 1, 40*ms, 1) // 25 per second, out of 100
	all := w.ask(200)
	require.Len(t, all, 200)
	require.InDelta(t, 50, count(all, queueing.None), 3)
	for _, o := range all {
		require.LessOrEqual(t, o.End-o.Due, 70*ms)
	}
}

func TestFailedCallsAreRepeatedWithinTheirBudget(t *testing.T) {
	served := func(call queueing.Call) uint64 {
		call.Timeout, call.Attempts = 5*ms, 3
		w := newWorld(call, 1, 20*ms, 1) // each response is too late
		require.Equal(t, 100, count(w.ask(100), queueing.Late))
		return w.Served(2)
	}
	require.EqualValues(t, 300, served(queueing.Call{}))
	require.InDelta(t, 120, served(queueing.Call{Budget: 0.1}), 1)

	w := newWorld(queueing.Call{Timeout: 5 * ms, Attempts: 3, Backoff: 10 * ms, Optional: true}, 1, 20*ms, 1)
	require.Equal(t, 100, count(w.ask(100), queueing.None), "an optional part may be missing")
	require.EqualValues(t, 300, w.Served(2))
}

func TestALimitedQueueRejectsTheRest(t *testing.T) {
	w := &world{Network: queueing.New([]queueing.Service{
		{Calls: []queueing.Call{{To: []int{1}, Timeout: time.Minute}}}, {Work: queueing.Constant(time.Second), Workers: 1, Queue: 2}}, []int{0, 1}, 1)}
	w.Done = func(o queueing.Outcome) { w.outcomes = append(w.outcomes, o) }
	all := w.ask(10) // within 100 ms
	require.Equal(t, 3, count(all, queueing.None), "one at work and two that wait")
	require.Equal(t, 7, count(all, queueing.Unavailable))
}

func TestABlockedWorkerWaitsForItsCalls(t *testing.T) {
	succeeded := func(blocking bool, limit int) int {
		call := queueing.Call{To: []int{2}, Timeout: time.Second, Optional: true}
		if limit > 0 {
			call.Connections, call.Wait = limit, 1
		}
		w := &world{Network: queueing.New([]queueing.Service{
			{Calls: []queueing.Call{{To: []int{1}, Timeout: 1500 * ms}}},
			{Workers: 2, Blocking: blocking, Work: queueing.Constant(ms), Calls: []queueing.Call{call}},
			{Work: queueing.Constant(time.Minute)}}, []int{0, 1, 2}, 1)}
		w.Done = func(o queueing.Outcome) { w.outcomes = append(w.outcomes, o) }
		return count(w.ask(20), queueing.None)
	}
	require.Equal(t, 20, succeeded(false, 0))
	require.Equal(t, 2, succeeded(true, 0), "each request blocks one of two workers for a second")
	require.Equal(t, 20, succeeded(true, 1), "only one worker is blocked at a time")
}

func TestADeadlineSparesTheWorkForCallersWhoHaveLeft(t *testing.T) {
	succeeded := func(first, second bool) int {
		w := &world{Network: queueing.New([]queueing.Service{
			{Calls: []queueing.Call{{To: []int{1}, Timeout: time.Minute}}},
			{Calls: []queueing.Call{{To: []int{2}, Timeout: time.Second, Deadline: first}}},
			{Calls: []queueing.Call{{To: []int{3}, Timeout: time.Minute, Deadline: second}}},
			{Work: queueing.Constant(20 * ms), Workers: 1, MinRemaining: 30 * ms}}, []int{0, 1, 2, 3}, 1)}
		w.Done = func(o queueing.Outcome) { w.outcomes = append(w.outcomes, o) }
		return count(w.ask(1000), queueing.None) // within ten seconds, twice as many as the last node can answer
	}
	require.InDelta(t, 100, succeeded(true, false), 5, "the last node does not know when the first one leaves")
	require.InDelta(t, 100, succeeded(false, true), 5)
	require.InDelta(t, 500, succeeded(true, true), 50)
}

func TestACircuitBreakerRejectsCallsUntilTheNodeResponds(t *testing.T) {
	w := newWorld(queueing.Call{Timeout: 50 * ms, Eject: 3, Ejected: time.Second}, 1, ms, 1)
	w.Pause(2)
	all := w.ask(200) // one every 10 ms
	require.Less(t, count(all, queueing.Late), 20, "a few at the start, and a few after a second")
	require.Greater(t, count(all, queueing.Unavailable), 180)
	w.Resume(2)
	w.Run(w.Now() + time.Second)
	require.Equal(t, 10, count(w.ask(10), queueing.None))
}

func TestACallIsMadeOnlyForTheRequestsThatNeedIt(t *testing.T) {
	w := newWorld(queueing.Call{Needed: func(r queueing.Request) bool { return r.Key%2 == 0 }}, 1, ms, 1)
	require.Equal(t, 10, count(w.ask(10), queueing.None))
	require.EqualValues(t, 5, w.Served(2))
}

func TestTheSeedFixesEverything(t *testing.T) {
	run := func(seed uint64) []queueing.Outcome {
		w := newWorld(queueing.Call{Choose: queueing.Random}, 3, 5*ms, seed)
		w.SetLinks([]queueing.Link{{Between: only(1, 3), Delay: 20 * ms, Deviation: 5 * ms, Loss: 0.1}})
		return w.ask(200)
	}
	require.Equal(t, run(1), run(1))
	require.NotEqual(t, run(1), run(2))
}

func TestTheStrideAllocatesNothing(t *testing.T) {
	w := newWorld(queueing.Call{Connections: 5, Timeout: time.Second}, 3, 5*ms, 1)
	w.Done = func(queueing.Outcome) {}
	some := func() {
		for i := range 100 {
			w.Network.Ask(0, queueing.Request{Key: uint64(i), Due: w.Now()})
			w.Run(w.Now() + ms)
		}
	}
	for range 50 {
		some()
	}
	require.Zero(t, testing.AllocsPerRun(20, some))
}

func BenchmarkARequestThroughAProxy(b *testing.B) {
	w := newWorld(queueing.Call{Choose: queueing.ByKey, Place: byKey, Shared: true, Timeout: 100 * ms}, 3, 5*ms, 1)
	w.Done = func(queueing.Outcome) {}
	b.ReportAllocs()
	for i := range b.N {
		w.Network.Ask(0, queueing.Request{Key: uint64(i), Due: w.Now()})
		w.Run(w.Now() + ms)
	}
}
