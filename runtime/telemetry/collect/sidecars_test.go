package collect_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAnEngineThatCannotJoinANamespaceSaysSo(t *testing.T) {
	story(t, func(l *lab) { l.add("app", "app", "10.0.0.77", "") },
		func(t *testing.T, l *lab, s telemetry.Snapshot) {
			require.Zero(t, source(s, "sidecars"))
			require.Zero(t, l.times("exec /bin/sh"), "a lab without shared namespaces gets nothing new")
			l.add("side", "side", "", "")
			l.mu.Lock()
			defer l.mu.Unlock()
			l.state.Containers[len(l.state.Containers)-1].NetworkOf = "app"
		},
		func(t *testing.T, _ *lab, s telemetry.Snapshot) {
			got := source(s, "sidecars")
			require.Equal(t, "app absent", got.Node+" "+got.State)
			require.Contains(t, got.Text, "a cluster cannot add a container")
		})
}
