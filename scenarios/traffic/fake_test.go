package traffic_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// script is a protocol without a network. A test defines what it does.
type script struct {
	opening time.Duration // how long it takes to open a connection

	mu     sync.Mutex
	opened int
	said   []string
	do     func(conn, request int, statement string) error // both count from 1; request counts on its connection
}

func (s *script) Compile(op workload.Operation) (any, error) { return op.Statement, nil }

func (s *script) Open(context.Context) (protocol.Conn, error) {
	time.Sleep(s.opening)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.opened++
	return &scripted{script: s, number: s.opened}, nil
}

type scripted struct {
	script   *script
	number   int
	requests int
}

func (c *scripted) Do(_ context.Context, r *protocol.Request, _ *protocol.Answer) error {
	c.script.mu.Lock()
	defer c.script.mu.Unlock()
	c.requests++
	statement := r.Op.(string)
	c.script.said = append(c.script.said, statement)
	if c.script.do == nil {
		return nil
	}
	return c.script.do(c.number, c.requests, statement)
}

func (c *scripted) Close() error { return nil }

// played runs a workload with one connection over a script.
func played(t *testing.T, s *script, spec workload.Spec) (*traffic.Run, traffic.Report) {
	t.Helper()
	var table protocol.Table
	require.NoError(t, table.Register(workload.MySQL, func(protocol.Config) (protocol.Protocol, error) { return s, nil }))
	spec.Target, spec.Connections, spec.Duration = target("mysql://x"), 1, lasting(200*time.Millisecond)
	spec.Arrival, spec.MaxConnections = workload.Arrival{Rate: 100}, 1
	spec.Mix = []workload.Operation{{Operation: workload.Statement, Statement: "ask"}}
	run := start(t, spec, func(o *traffic.Options) { o.Protocols = &table })
	return run, run.Wait()
}

func TestWaitingRequestsTimeOutWhileAllConnectionsAreBlocked(t *testing.T) {
	blocked := make(chan struct{})
	defer close(blocked)
	s := &script{do: func(int, int, string) error { <-blocked; return nil }}
	var table protocol.Table
	require.NoError(t, table.Register(workload.MySQL, func(protocol.Config) (protocol.Protocol, error) {
		return s, nil
	}))
	spec := workload.Spec{Target: target("mysql://x"), Connections: 1, Arrival: workload.Arrival{Rate: 100},
		MaxConnections: 1,
		Timeout:        lasting(50 * time.Millisecond),
		Mix:            []workload.Operation{{Operation: workload.Statement, Statement: "ask"}}}
	run := start(t, spec, func(o *traffic.Options) { o.Protocols = &table })
	waitFor(t, run, func(r traffic.Report) bool { return r.TotalFailed >= 5 })
	r := run.Report()
	require.Equal(t, traffic.KindWaited, r.Errors[0].Kind)
	require.InEpsilon(t, 0.05, r.Latency.Max, 0.01, "each has ended at its own timeout")
}

func TestTheSetupRunsOnceInItsOrderBeforeTheFirstRequest(t *testing.T) {
	tries := 0
	s := &script{}
	s.do = func(_, _ int, statement string) error {
		if statement == "create" {
			tries++
			if tries < 3 { // not up yet
				return &protocol.Failure{Kind: protocol.KindEOF, Text: "gone"}
			}
		}
		return nil
	}
	_, r := played(t, s, workload.Spec{Setup: []string{"create", "fill"}})
	balanced(t, r)
	require.Equal(t, uint64(20), r.TotalSucceeded)
	require.Equal(t, []string{"create", "create", "create", "fill", "ask"}, s.said[:5])
	require.NotContains(t, s.said[4:], "create")
}

func TestASetupThatTheServerRefusesFailsTheRunAtOnce(t *testing.T) {
	s := &script{do: func(int, int, string) error {
		return &protocol.Failure{Kind: protocol.KindServer, Text: "syntax error"}
	}}
	run, r := played(t, s, workload.Spec{Setup: []string{"creat"}})
	require.Equal(t, traffic.Failed, r.State)
	require.ErrorContains(t, run.Err(), "setup: statement 1: syntax error")
	require.Equal(t, []string{"creat"}, s.said)
}

func TestAConnectionThatWasClosedWhileIdleCostsNoError(t *testing.T) {
	s := &script{do: func(_, request int, _ string) error {
		if request == 4 {
			return protocol.ErrStale
		}
		return nil
	}}
	_, r := played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, uint64(20), r.TotalSucceeded)
	require.Equal(t, 7, s.opened)
}

func TestARequestThatAnIdleConnectionDidNotAnswerIsSentOnceMore(t *testing.T) {
	s := &script{do: func(_, request int, _ string) error {
		if request == 4 {
			return fmt.Errorf("%w: %w", protocol.ErrUnanswered, io.EOF)
		}
		return nil
	}}
	_, r := played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, uint64(20), r.TotalSucceeded)
	require.Equal(t, 7, s.opened)
	require.Equal(t, uint64(6), r.Resent)

	_, r = played(t, s, workload.Spec{NoResend: true})
	balanced(t, r)
	require.Zero(t, r.Resent)
	require.Equal(t, uint64(5), r.TotalFailed, "every fourth request of a connection")

	s = &script{do: func(int, int, string) error { return fmt.Errorf("%w: %w", protocol.ErrUnanswered, io.EOF) }}
	_, r = played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, r.Scheduled, r.TotalFailed)
	require.Equal(t, protocol.KindEOF, r.Errors[0].Kind)
	require.Len(t, s.said, 2*int(r.TotalFailed), "once, not for ever")
}

func TestAServerThatClosesEveryConnectionAtOnceIsNotAskedForEver(t *testing.T) {
	s := &script{do: func(int, int, string) error { return protocol.ErrStale }}
	_, r := played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, r.Scheduled, r.TotalFailed)
	require.Equal(t, protocol.KindEOF, r.Errors[0].Kind)
}

func TestAConnectionWithoutAnyAnswerIsGivenUp(t *testing.T) {
	s := &script{do: func(conn, _ int, _ string) error {
		if conn == 1 { // the peer disappeared silently, and the protocol would continue to use the connection
			return &protocol.Failure{Kind: protocol.KindTimeout, Text: "no answer"}
		}
		return nil
	}}
	_, r := played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, uint64(3), r.TotalFailed)
	require.Equal(t, uint64(17), r.TotalSucceeded)
	require.Equal(t, 2, s.opened)
}

func TestARequestPaysForTheConnectionThatIsOpenedForIt(t *testing.T) {
	s := &script{opening: 20 * time.Millisecond}
	_, r := played(t, s, workload.Spec{RequestsPerConnection: 1})
	balanced(t, r)
	require.Equal(t, uint64(20), r.TotalSucceeded)
	require.Equal(t, 20, s.opened)
	require.GreaterOrEqual(t, r.Latency.P50, 0.02)
	require.Less(t, r.Service.P50, 0.02)
}

func TestAnErrorOfTheServerKeepsTheConnection(t *testing.T) {
	s := &script{do: func(_, request int, _ string) error {
		if request%2 == 0 {
			return &protocol.Failure{Kind: protocol.KindServer, Text: "no"}
		}
		return nil
	}}
	_, r := played(t, s, workload.Spec{})
	balanced(t, r)
	require.Equal(t, uint64(10), r.TotalFailed)
	require.Equal(t, 1, s.opened)
	require.Equal(t, uint64(10), r.Latency.Count, "what the server refuses quickly does not count as fast")

	s = &script{do: func(int, int, string) error { return errors.New("broken") }}
	_, r = played(t, s, workload.Spec{})
	require.Equal(t, r.TotalFailed, uint64(s.opened), "a new connection for each")
}

func TestAClosedLoopDoesNotRestAfterEachBrokenConnection(t *testing.T) {
	var broke time.Time
	var rests []time.Duration // from a broken connection to the next request
	s := &script{do: func(conn, request int, _ string) error {
		if request == 1 && conn > 1 {
			rests = append(rests, time.Since(broke))
		}
		if request == 10 { // the server closes the connection after nine responses
			broke = time.Now()
			return io.EOF
		}
		return nil
	}}
	var table protocol.Table
	require.NoError(t, table.Register(workload.MySQL, func(protocol.Config) (protocol.Protocol, error) { return s, nil }))
	spec := workload.Spec{Target: target("mysql://x"), Loop: workload.LoopClosed, Connections: 1,
		Mix: []workload.Operation{{Operation: workload.Statement, Statement: "ask"}}}
	run := start(t, spec, func(o *traffic.Options) { o.Protocols = &table })
	waitFor(t, run, func(r traffic.Report) bool { return r.TotalFailed > 400 })
	run.Stop()
	r := run.Wait()
	balanced(t, r)
	// A backoff lasts at least 5 ms. A busy machine interrupts only a few of these short moments.
	slices.Sort(rests)
	require.Less(t, rests[len(rests)*9/10], 5*time.Millisecond)
	require.InDelta(t, 0.1, r.ErrorRate(), 0.001)
}
