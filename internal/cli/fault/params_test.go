package fault

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func specsFor(t *testing.T, kind, args string) []fault.Spec {
	t.Helper()
	kinds := fault.Kinds()
	at := slices.IndexFunc(kinds, func(k fault.Kind) bool { return k.Help().Name == kind })
	flags := pflag.NewFlagSet(kind, pflag.ContinueOnError)
	params := addParamFlags(flags, kinds[at].Help())
	require.NoError(t, flags.Parse(strings.Fields(args)))
	specs, err := params.specs(fault.Spec{Kind: kind, Targets: flags.Args()})
	require.NoError(t, err)
	return specs
}

func TestEachRepetitionOfAFlagThatNamesSomethingIsObeyed(t *testing.T) {
	specs := specsFor(t, "request",
		"a->b --action error --operation GET --operation SET --operation GET --port 80 --port 81")
	require.Len(t, specs, 2)
	require.Equal(t, fault.Params{"action": "error", "operation": "GET", "port": "80,81"}, specs[0].Params)
	require.Equal(t, fault.Params{"action": "error", "operation": "SET", "port": "80,81"}, specs[1].Params)
	require.Len(t, specsFor(t, "disk", "db --path /a --path /b"), 2)
	require.Len(t, specsFor(t, "cut", "db"), 1)
}

// frontOnly is a lab whose only network is called front.
type frontOnly struct{ active []telemetry.Fault }

func (l *frontOnly) Faults(context.Context) ([]telemetry.Fault, error) { return l.active, nil }

func (l *frontOnly) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	if spec.Params["network"] != "front" {
		return nil, errors.New("no such network")
	}
	l.active = append(l.active, telemetry.Fault{ID: "f1"})
	return slices.Clone(l.active), nil
}

func (l *frontOnly) Heal(_ context.Context, ids ...string) error {
	l.active = slices.DeleteFunc(l.active, func(f telemetry.Fault) bool { return slices.Contains(ids, f.ID) })
	return nil
}

func TestNoFaultStaysIfALaterOneFails(t *testing.T) {
	lab := &frontOnly{}
	_, err := injectAll(t.Context(), lab, specsFor(t, "cut", "db --network front --network back"))
	require.ErrorContains(t, err, "no such network")
	require.Empty(t, lab.active)
}
