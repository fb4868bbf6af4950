package incident

import (
	"context"
	"errors"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// limitedShop is a fakeShop whose db fails if it gets less processor time than it uses at rest.
type limitedShop struct {
	*fakeShop
	lowest           float64 // the lowest limit of its engine
	limit, competing float64
}

func (l *limitedShop) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	if spec.Kind == "stress" {
		l.competing, _ = strconv.ParseFloat(spec.Params["cpu"], 64)
	} else {
		l.limit, _ = strconv.ParseFloat(spec.Params["cores"], 64)
		if l.limit < l.lowest {
			return nil, errors.ErrUnsupported
		}
		l.dead = l.limit/(1+l.competing) < *l.cores
	}
	return []telemetry.Fault{{ID: "hidden", Kind: spec.Kind, Target: "db"}}, nil
}

func TestALimitIsFeltOnAFasterProcessor(t *testing.T) {
	const starve, stress, share = "cpu db --cores 0.01", "stress db --cpu 8", "cpu db --cores 0.1"
	for name, c := range map[string]struct {
		fault, decoy string
		used, lowest float64
		want         string
	}{
		"the author's processor":       {fault: starve, used: 0.045, want: "0.01"},
		"four times as fast":           {fault: starve, used: 0.0112, want: "0.0028"},
		"twenty times as fast":         {fault: starve, used: 0.0022, want: "0.001"},
		"an engine without low limits": {fault: starve, used: 0.02, lowest: 0.01, want: "0.01"},
		"shared, the author's":         {fault: stress, decoy: share, used: 0.02, want: "0.1"},
		"shared, four times as fast":   {fault: stress, decoy: share, used: 0.005, want: "0.04"},
	} {
		t.Run(name, func(t *testing.T) {
			newLearner(t)
			shop, m := newShop(t)
			shop.cores = &c.used
			m.system = &limitedShop{fakeShop: shop, lowest: c.lowest}
			limited := cases.Case{Lab: "shop", Seed: 7, Level: cases.Easy, Fault: strings.Fields(c.fault)}
			if c.decoy != "" {
				limited.Decoy = strings.Fields(c.decoy)
			}
			felt, err := m.try(t.Context(), limited)
			require.NoError(t, err)
			require.True(t, felt)
			types(t, newSession(m, limited, ""), Reveal)
			require.Regexp(t, `--cores\s+`+c.want+`\b`, shop.printed.String(), "the debriefing names the real limit")
		})
	}
}
