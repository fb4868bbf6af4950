package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestWithoutATerminalAUsersVolumesGoOnlyOnRequest(t *testing.T) {
	labels := map[string]string{engine.LabelLab: "shop", engine.LabelSource: t.TempDir()}
	shop := workspace.Lab{Name: "shop", State: engine.State{
		Containers: []engine.Container{{Labels: labels}},
		Volumes:    []engine.Volume{{Name: "shop_data", Key: "data", Labels: labels}},
	}}

	for _, o := range []downOptions{
		{word: "shop"}, {all: true}, {dryRun: true}, {deleteVolumes: true}, {all: true, deleteVolumes: true},
	} {
		var out strings.Builder
		ws := workspace.New(workspace.Config{}, console.New(strings.NewReader("y\n"), &out, &out))

		deletes, err := deletesVolumes(t.Context(), ws, o, shop)
		require.NoError(t, err)
		require.Equal(t, o.deleteVolumes, deletes)
		require.Equal(t, !deletes, strings.Contains(out.String(), "`ddsctl lab down shop --volumes` deletes them"))
	}
}
