package spread

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// machine returns a wire that answers injections with refusal, and reports the faults that it heals.
func machine(t *testing.T, name string, refusal error, healed chan<- string) Wire {
	near, far := net.Pipe()
	go func() {
		_ = control.ServeStream(t.Context(), far, control.Handlers{
			wire.MethodInject: control.Func(func(_ context.Context, f wire.Fault) (wire.State, error) {
				f.ID = "cut-1"
				return wire.State{Fault: f}, refusal
			}),
			wire.MethodHeal: control.Func(func(_ context.Context, ask wire.HealAsk) ([]wire.State, error) {
				healed <- name + " " + ask.IDs[0]
				return nil, nil
			}),
			wire.MethodCounters: control.Stream(func(ctx context.Context, _ wire.CountersAsk, emit func(any) error) error {
				err := emit(wire.Counters{Links: []wire.LinkCount{{From: name}}})
				<-ctx.Done()
				return err
			}),
		})
	}()
	return Wire{Machine: name, Client: control.Dial(t.Context(), near)}
}

func TestAFaultThatOneMachineRefusesIsHealedEverywhere(t *testing.T) {
	healed := make(chan string, 2)
	client := wire.NewClient(Join(t.Context(), []Wire{machine(t, "a", nil, healed), machine(t, "b", errors.New("old kernel"), healed)}))
	_, err := client.Inject(t.Context(), wire.Isolate("web"))
	require.ErrorContains(t, err, "on b")
	require.ErrorContains(t, err, "old kernel")
	require.ElementsMatch(t, []string{"a cut-1", "b cut-1"}, []string{<-healed, <-healed})
}

func TestCountersHaveAllMachinesUntilOneIsLost(t *testing.T) {
	all := []Wire{machine(t, "b", nil, nil), machine(t, "a", nil, nil)}
	var links []wire.LinkCount
	var last error
	for counters, err := range wire.NewClient(Join(t.Context(), all)).Counters(t.Context(), 0) {
		links, last = append(links, counters.Links...), err
		require.NoError(t, all[1].Client.Close())
	}
	require.Equal(t, []wire.LinkCount{{From: "a"}, {From: "b"}}, links)
	require.Error(t, last)
}

func TestTheRequestsOfAllMachinesAreCountedOnce(t *testing.T) {
	reporting := func(name string, reports int, after <-chan struct{}, done chan<- struct{}) Wire {
		near, far := net.Pipe()
		handler := control.Stream(func(ctx context.Context, _ linkreport.Ask, emit func(any) error) error {
			for <-after; reports > 0; reports-- {
				l := linkreport.Link{Link: wire.Link{From: name}, Connections: 1}
				l.Counts.Sent = 10
				if err := emit(linkreport.Report{Time: time.Now(), Links: []linkreport.Link{l}}); err != nil {
					return err
				}
			}
			close(done)
			for ctx.Err() == nil && emit(linkreport.Report{Time: time.Now()}) == nil {
				time.Sleep(time.Millisecond)
			}
			return ctx.Err()
		})
		go func() { _ = control.ServeStream(t.Context(), far, control.Handlers{linkreport.Method: handler}) }()
		return Wire{Machine: name, Client: control.Dial(t.Context(), near)}
	}
	now, early := make(chan struct{}), make(chan struct{})
	close(now)
	joined := Join(t.Context(), []Wire{reporting("a", 3, now, early), reporting("b", 1, early, make(chan struct{}))})
	sent, reports := map[string]uint64{}, 0
	for raw, err := range joined.Stream(t.Context(), linkreport.Method, linkreport.Ask{}) {
		require.NoError(t, err)
		var report linkreport.Report
		require.NoError(t, json.Unmarshal(raw, &report))
		for _, l := range report.Links {
			sent[l.Link.From] += l.Counts.Sent
		}
		reports++
		if reports == 5 {
			break
		}
	}
	require.Equal(t, map[string]uint64{"a": 30, "b": 10}, sent)
}

func TestAFaultIsNotEffectiveIfOneMachineSaysSo(t *testing.T) {
	for verdicts, want := range map[[2]wire.Verdict]wire.Verdict{
		{wire.Yes, wire.Unknown}: wire.Yes, {wire.Unknown, wire.Yes}: wire.Yes, {wire.Unknown, wire.Unknown}: wire.Unknown,
		{wire.Yes, wire.No}: wire.No, {wire.No, wire.Yes}: wire.No,
	} {
		require.Equal(t, []wire.State{{Verified: want}}, mergeStates([][]wire.State{{{Verified: verdicts[0]}}, {{Verified: verdicts[1]}}}), verdicts)
	}
}
