//go:build unix

package acceptance

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// The pause is longer than the time between two polls, so one of them times out in every round.
func TestAWorkerThatStopsPollingAfterAnErrorIsWorse(t *testing.T) {
	e := engineerWith(t, "dead-worker", "change-dead-worker")
	e.commit("worker.py", strings.Replace(e.read("worker.py"), "continue", "return", 1))

	said := unwrapped(e.declared(exit.Unmet, "--fault=pause db", "--target=http://web:8080/", "--should=not-harm"))
	require.Contains(t, said, "worker no longer gets answers from db")
	require.Contains(t, said, "Links not seen to recover: worker -> db: only the control resumed it")
	require.Contains(t, said, "Figures already at their limit: failed requests")
}
