package implement

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

var zero = time.Unix(1_700_000_000, 0)

func at(ms int) time.Time { return zero.Add(time.Duration(ms) * time.Millisecond) }

// recorded returns a failed check of a history with operations of 10 ms each.
func recorded(model string, operations ...history.Event) failed {
	f := failed{check: format.Check{History: &format.History{Model: model, Command: &format.Command{Node: "tester"}}}, program: []string{"a", "b"}}
	f.sample.Recorded = true
	for _, e := range operations {
		end := e
		e.Type, e.Began, end.Type, end.Time = history.Invoke, zero.UnixNano(), history.OK, e.Time+10*time.Millisecond
		f.sample.History = append(f.sample.History, e, end)
	}
	return f
}

func operation(ms, client int, node string, function history.Function, value *string) history.Event {
	return history.Event{Client: client, Node: node, Time: at(ms).Sub(zero), Function: function, Key: "k", Value: value}
}

func arrows(calls []sequence.Call) (list []string) {
	for _, c := range calls {
		list = append(list, c.From+">"+c.To+" "+c.Request)
	}
	return list
}

func TestTwoOwnersAreShownWithTheFaultAndTheirOwnCalls(t *testing.T) {
	f := recorded("lock",
		operation(0, 1, "b", history.Acquire, nil), operation(20, 1, "b", history.Release, nil),
		operation(100, 0, "a", history.Acquire, nil), operation(2990, 1, "b", history.Acquire, nil),
		operation(4200, 0, "a", history.Release, nil), operation(5000, 1, "b", history.Release, nil))
	seen := recording{
		faults: []injected{
			{Kind: "kill", Targets: []string{"etcd"}, began: at(30), healed: at(50)},
			{Kind: "pause", Targets: []string{"a"}, began: at(200), healed: at(4000)},
		},
		exchanges: []telemetry.Exchange{
			{Time: at(2), From: "b", To: "etcd", Operation: "POST /earlier"},
			{Time: at(102), From: "a", To: "etcd", Operation: "POST /txn"},
			{Time: at(103), From: "b", To: "etcd", Operation: "POST /unrelated"},
			{Time: at(900), From: "b", To: "etcd", Operation: "POST /background", Failed: true},
		},
	}
	why, culprits := f.explain(seen)
	require.Equal(t, "a and b both held the lock for 1.2s, after a was paused", why)
	d := diagram(culprits, f.program, seen)
	require.Equal(t, []string{"tester>a acquire", "tester>b acquire", "a>etcd POST /txn", "b>etcd POST /background"}, arrows(d.Calls))
	require.Equal(t, []sequence.Mark{{Time: at(200), Text: "pause a"}}, d.Marks)
}

func TestOneLostItemStandsForAll(t *testing.T) {
	f := recorded("queue", operation(0, 0, "source", history.Enqueue, new("x")),
		operation(20, 0, "source", history.Enqueue, new("y")),
		operation(40, 0, "source", history.Enqueue, new("z")), operation(60, 1, "a", history.Dequeue, new("x")))
	why, culprits := f.explain(recording{})
	require.Equal(t, "y, and 1 more like it, went in and never came out", why)
	require.Equal(t, []string{"tester>source enqueue y"}, arrows(callsOf(culprits)))
}

func TestAnExpectationIsShownByTheWorstRequestsOfItsWindow(t *testing.T) {
	f := failed{check: format.Check{Text: "visits succeed", Expect: "errors < 1%"}, program: []string{"a"},
		sample: exercise.Sample{From: at(100), To: at(200)}, grade: exercise.Check{Expected: "< 1 %", Measured: "30 %"}}
	request := func(ms int, name string, took time.Duration, failed bool) telemetry.Exchange {
		return telemetry.Exchange{Time: at(ms), From: "client", To: "a", Operation: name, Duration: took, Failed: failed}
	}
	why, culprits := f.explain(recording{exchanges: []telemetry.Exchange{
		request(50, "before", 9, true), request(110, "quick", 1, false), request(120, "slow", 5, false), request(130, "failed", 1, true)}})
	require.Equal(t, `the rule "visits succeed" is broken: expected < 1 %, measured 30 %`, why)
	require.Equal(t, []string{"client>a failed"}, arrows(callsOf(culprits)))

	seen := recording{exchanges: []telemetry.Exchange{
		request(110, "quick", 67*time.Millisecond, false), request(120, "slow", 500*time.Millisecond, false)}}
	for _, f.check.Expect = range []string{"slower{workload=readers,than=400ms} < 10%", "p99 <= 0.4s"} {
		require.Equal(t, []string{"client>a slow"}, arrows(callsOf(f.worstRequests(seen))), f.check.Expect)
	}
	f.check.Expect = "p99 < 1s"
	require.Empty(t, f.worstRequests(seen))
	f.check.Expect = "rate{from=a} < 90/s"
	require.Equal(t, []string{"client>a slow", "client>a quick"}, arrows(callsOf(f.worstRequests(seen))))
}

func TestACommandPrintsItsReasonAndItsCalls(t *testing.T) {
	why, culprits := failed{}.explain(recording{printed: "it is wrong\nno call\n" +
		`{"from": "tester", "to": "a", "request": "GET /", "start": 1700000000.25, "seconds": 0.5}`})
	require.Equal(t, "it is wrong", why)
	require.Equal(t, []sequence.Call{{From: "tester", To: "a", Request: "GET /", Start: at(250),
		Duration: 500 * time.Millisecond}}, callsOf(culprits))
}
