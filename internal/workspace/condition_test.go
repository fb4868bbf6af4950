package workspace

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestOnlyALabThatHasLostItsHelpersIsStopped(t *testing.T) {
	for containers, want := range map[string]Condition{ // a minus marks those that have exited
		"":                       Absent,
		"web db wire client":     Running,
		"-web -db wire client":   Running,
		"-web wire":              Running,
		"web -db -wire client":   Running,
		"web db -wire -client":   Running,
		"-web -db -wire -client": Stopped,
		"-web -db":               Stopped,
		"web -db -wire -client":  Stopped,
		"-web -db wire -client":  Stopped,
	} {
		var state engine.State
		for word := range strings.FieldsSeq(containers) {
			name, exited := strings.CutPrefix(word, "-")
			c := engine.Container{ID: name, Service: name, Phase: engine.PhaseRunning}
			if exited {
				c.Phase = engine.PhaseExited
			}
			if name == engine.HelperWire || name == engine.HelperClient {
				c.Labels = map[string]string{engine.LabelHelper: name}
			}
			state.Containers = append(state.Containers, c)
		}

		require.Equal(t, want, new(Workspace).labFrom("shop", state).Condition, containers)
	}
}

func labIn(condition Condition, name string, services ...string) Lab {
	l := labOf(name, name, "catalogue", services...)
	l.Condition = condition

	return l
}

func TestALabThatIsNotRunningNeverCompetesWithOneThatIs(t *testing.T) {
	for _, condition := range []Condition{Stopped, Absent, Foreign} {
		all := []Lab{labIn(condition, "certs"), labIn(Running, "https-sidecar", "certs")}
		for _, args := range [][]string{nil, {"certs", "ls"}} {
			l, rest, err := PickFirst(all, args)
			require.NoError(t, err)
			require.Equal(t, "https-sidecar", l.Name)
			require.Equal(t, args, rest)
		}
	}
}

func TestWithoutARunningLabTheErrorSaysWhatThereIs(t *testing.T) {
	l, err := Pick([]Lab{labIn(Absent, "a"), labIn(Stopped, "b")}, "")
	require.NoError(t, err)
	require.EqualError(t, l.RequireRunning(), "b is stopped")

	_, err = Pick([]Lab{labIn(Absent, "a")}, "")
	require.EqualError(t, err, "no lab is running")

	_, _, err = PickFirst([]Lab{labIn(Stopped, "a", "web"), labIn(Stopped, "b")}, []string{"web"})
	require.EqualError(t, err, "no lab is running, and several are stopped: a, b")
	require.Contains(t, hint.Of(err), "`ddsctl lab up a`")
}

func TestACarriedFaultHitsTheSameReplica(t *testing.T) {
	one := labIn(Running, "shop", "web").State.Containers
	three := labIn(Running, "shop", "web", "web", "web").State.Containers

	require.Equal(t, []string{"web-1"}, successors([]string{"web"}, one, three))
	require.Equal(t, []string{"web"}, successors([]string{"web-1"}, three, one))
	require.Empty(t, successors([]string{"web-2"}, three, one))
}
