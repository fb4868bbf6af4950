package lifecycle_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

const proxied = `
services:
  edge: {image: ok, healthcheck: {test: ["CMD", "ok"]}, depends_on: [proxy]}
  proxy: {image: ok, healthcheck: {test: ["CMD", "ok"]}, depends_on: [backend]}
  backend: {image: ok, healthcheck: {test: ["CMD", "ok"]}, environment: {VERSION: old}}
`

// probesOfAnUpdate replaces the backend of a running lab, and returns when each wait began and ended.
func probesOfAnUpdate(t *testing.T, options lifecycle.UpOptions) []string {
	l := newLife(t, newSandbox(), t.TempDir())
	_, err := l.up(t, proxied)
	require.NoError(t, err)
	verbs := map[lifecycle.StepState]string{lifecycle.StepStarted: "probe ", lifecycle.StepDone: "ready "}
	var events []string
	result, err := l.Apply(t.Context(), spec(t, strings.Replace(proxied, "old", "new", 1)), options, func(p lifecycle.Progress) {
		if verb, ok := verbs[p.State]; ok && p.Kind == plan.WaitReady {
			events = append(events, verb+p.Service)
		}
	})
	require.NoError(t, err)
	require.Equal(t, []string{"lab-backend-1"}, result.Containers(plan.Recreated))
	return events
}

func TestAProxyIsProbedAfterItsNewBackendIsReady(t *testing.T) {
	require.Equal(t, []string{"probe backend", "ready backend", "probe proxy", "ready proxy", "probe edge", "ready edge"},
		probesOfAnUpdate(t, lifecycle.UpOptions{}))
}

func TestWithoutWaitingAProxyIsNoReasonToWaitForItsBackend(t *testing.T) {
	require.Empty(t, probesOfAnUpdate(t, lifecycle.UpOptions{NoWait: true}))
}
