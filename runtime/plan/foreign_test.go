package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestWhatIsNotOursIsRefusedAndNamed(t *testing.T) {
	theirs := map[string]string{engine.LabelProject: "lab"}
	for name, c := range map[string]struct {
		actual engine.State
		claims []engine.Claim
		names  string
		is     error
		next   string
	}{
		"a project of Docker Compose": {
			actual: engine.State{Containers: []engine.Container{
				{ID: "1", Name: "lab-redis-1", Service: "redis", Number: 1, Labels: theirs}}},
			names: "lab-redis-1", is: engine.ErrForeign,
			next: "`docker compose -p lab start` and `ddsctl attach lab`"},
		"its network": {
			actual: engine.State{Networks: []engine.Network{{ID: "1", Name: "lab_default", Labels: theirs}}},
			names:  "lab_default", is: engine.ErrForeign, next: "`docker compose -p lab down` removes the network"},
		"a lone name": {claims: []engine.Claim{{Kind: engine.KindContainer, Name: "lab-proxy-1", ID: "x"}},
			names: "lab-proxy-1", is: engine.ErrForeign, next: "--name OTHER"},
		"another lab's": {claims: []engine.Claim{{Kind: engine.KindVolume, Name: "lab_data", ID: "lab_data",
			Labels: map[string]string{engine.LabelLab: "x", engine.LabelProject: "x"}}},
			names: "lab_data", is: engine.ErrConflict, next: "--name OTHER"},
	} {
		t.Run(name, func(t *testing.T) {
			p, err := Make(want(t, shop), c.actual, Options{Claims: c.claims})
			require.ErrorIs(t, err, c.is)
			require.ErrorContains(t, err, c.names)
			require.Contains(t, hint.Of(err), c.next)
			require.Empty(t, p.Steps)
			require.True(t, Teardown(c.actual, DeleteData).Empty(), "down does not touch it either")
		})
	}
}
