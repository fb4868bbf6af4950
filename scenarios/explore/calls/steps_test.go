package calls

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

const holdCharge = `{inject: [request, "api->payments", --action, hold-request, --operation, POST /charge, --nth, "1"]}`

// playSteps plays a scenario with one phase on a shop that makes one charge for each order.
func playSteps(t *testing.T, steps string) (*shop, record.Record) {
	t.Helper()
	text := "version: 1\ntitle: t\nlab: shop\nphases: [{name: only, for: 1s, steps: [" + steps + "]}]"
	scenario, err := script.Decode("steps.yaml", []byte(text))
	require.NoError(t, err)
	s := newShop(func(p *process) error {
		return p.call("payments", "POST /charge", func() { p.add("charges", 1) })
	})
	run, err := play.Run(t.Context(), s, scenario, play.Options{})
	require.NoError(t, err)
	s.work.Wait()
	return s, run
}

func TestAnotherUserOvertakesAHeldCallUntilItIsReleased(t *testing.T) {
	bubble(t, "steps", func(t *testing.T) {
		_, run := playSteps(t, holdCharge+`, {send: {}}, {await: held}, {send: {}}, {wait: 1s},
  {run: {node: api, run: [charges], match: "^1$"}}, {release: true}, {await: response},
  {run: {node: api, run: [charges], match: "^2$"}}`)
		require.Equal(t, expect.Holds, run.Verdict, "%+v", run.Steps)
	})
}

func TestStepsThatDoNotReachTheirCallProveNothing(t *testing.T) {
	for problem, steps := range map[string]string{
		"the fault has held no request within 2s": holdCharge + `, {await: held, within: 2s}`,
		"a request has not ended within 2s":       holdCharge + `, {send: {}}, {await: response, within: 2s}`,
		"no fault on requests is active":          `{await: hit}`,
		"no request is in progress":               `{await: response}`,
		"there is nothing to release":             `{release: true}`,
		"{caller} is unknown":                     `{inject: [kill, "{caller}"]}`,
	} {
		bubble(t, problem, func(t *testing.T) {
			s, run := playSteps(t, steps)
			require.Equal(t, expect.Unknown, run.Verdict)
			require.Contains(t, run.Steps[len(run.Steps)-1].Error, problem)
			require.Empty(t, s.faults)
		})
	}
}
