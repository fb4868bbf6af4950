//go:build linux

package live_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// frozenScenario sends three quarters of its requests to a server that it freezes. Each phase is as long as a timeout.
// The link to that server carries only one request per connection and timeout.
const frozenScenario = `
version: 1
title: A frozen server
lab: ./lab
settle: 1s
workloads:
  - {name: frozen, target: %q, arrival: {rate: 60}, timeout: 2s, mix: [%s]}
  - {name: healthy, target: "redis://spare:6379", arrival: {rate: 20}}
phases:
  - {name: steady, for: 2s}
  - {name: freeze, for: 1s, steps: [{at: 500ms, inject: [pause, server]}]}
  - {name: a, for: 2s}
  - {name: b, for: 2s}
  - {name: c, for: 2s}
expect:
  - errors < 1%% during a
  - errors < 1%% during b
  - errors < 1%% during c
  - errors < 1%% during steady
  - p50 > 1900ms during a
  - errors{to=server} > 90%% during b
  - errors{to=spare} < 1%% during b
`

func TestEveryPhaseOfAFrozenServerMeasuresItsShareOfErrors(t *testing.T) {
	mixes := map[string]string{
		"redis":      "{operation: read}",
		"nginx":      "{operation: request}",
		"postgresql": "{operation: statement, statement: SELECT 1}",
	}
	for _, server := range servers {
		mix, chosen := mixes[server.name]
		if !chosen {
			continue
		}
		t.Run(server.name, func(t *testing.T) {
			scenario, err := script.Decode("frozen.yaml", fmt.Appendf(nil, frozenScenario, server.target, mix))
			require.NoError(t, err)
			s := server.up(t, "  spare: {image: ddsctl/redis}\n")

			run, err := play.Run(t.Context(), s.lab, scenario, play.Options{})
			require.NoError(t, err)
			for _, r := range run.Expectations {
				t.Logf("%s: %s, measured %s %s", r.Text, r.Verdict, r.Measured, r.Why)
			}
			for _, r := range run.Expectations[:3] {
				require.Equal(t, expect.Fails, r.Verdict, r.Text)
				assert.InDelta(t, 0.75, *r.Value, 0.03, r.Text)
			}
			for _, r := range run.Expectations[3:] {
				assert.Equal(t, expect.Holds, r.Verdict, r.Text)
			}
		})
	}
}
