package doctor

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

func TestTheProgramForContainersIsNamedWithItsSource(t *testing.T) {
	ready := Program(program.Prospect{Source: program.Running, Ready: true, Text: "the running executable"}, nil)
	require.Equal(t, OK, ready.State)
	require.Equal(t, "the running executable", ready.Text)
	require.Empty(t, ready.Next)

	later := Program(program.Prospect{Source: program.Build, Text: "will be built"}, nil)
	require.Equal(t, OK, later.State)
	require.Contains(t, later.Next, "ddsctl image build node")

	none := Program(program.Prospect{}, hint.Wrap(errors.New("there is none"), "install Go"))
	require.False(t, Healthy([]Result{none}), "most labs cannot start without it")
	require.Equal(t, "install Go", none.Next)
}
