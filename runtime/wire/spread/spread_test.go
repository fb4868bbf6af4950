package spread

import (
	"context"
	"errors"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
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
				err := emit(wire.Counters{Links: []wire.LinkCount{{Link: wire.Link{From: name}}}})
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
	require.Equal(t, []wire.LinkCount{{Link: wire.Link{From: "a"}}, {Link: wire.Link{From: "b"}}}, links)
	require.Error(t, last)
}

func TestAFaultIsNotEffectiveIfOneMachineSaysSo(t *testing.T) {
	for verdicts, want := range map[[2]wire.Verdict]wire.Verdict{
		{wire.Yes, wire.Unknown}: wire.Yes, {wire.Unknown, wire.Yes}: wire.Yes, {wire.Unknown, wire.Unknown}: wire.Unknown,
		{wire.Yes, wire.No}: wire.No, {wire.No, wire.Yes}: wire.No,
	} {
		require.Equal(t, []wire.State{{Verified: want}}, mergeStates([][]wire.State{{{Verified: verdicts[0]}}, {{Verified: verdicts[1]}}}), verdicts)
	}
}
