package launch

import (
	"context"
	"io"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// refusing is an engine with a wire that cannot be reached.
type refusing struct{ dials int }

func (*refusing) State(context.Context, string) (engine.State, error) {
	return engine.State{Containers: []engine.Container{{ID: "1", Phase: engine.PhaseRunning, Labels: map[string]string{engine.LabelHelper: engine.HelperWire}}}}, nil
}

func (r *refusing) OpenExec(context.Context, string, []string) (io.ReadWriteCloser, error) {
	r.dials++
	return nil, engine.ErrUnreachable
}

func TestTheWireIsDialedOnceAsSoonAsItRuns(t *testing.T) {
	e := &refusing{}
	early := &earlyWire{engine: e}
	defer early.close()
	report := early.observe(t.Context(), nil)
	var dials []int
	for _, service := range []string{"web", helper.WireService, helper.WireService} {
		report(lifecycle.Progress{Service: service, Kind: plan.StartContainer, State: lifecycle.StepDone})
		require.False(t, early.configure(t.Context()), "so the caller connects again")
		dials = append(dials, e.dials)
	}
	require.Equal(t, []int{0, 1, 1}, dials)
}
