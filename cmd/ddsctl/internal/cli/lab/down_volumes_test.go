package lab

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestTheDashboardDeletesAUsersVolumesOnlyOnRequest(t *testing.T) {
	labels := map[string]string{engine.LabelLab: "shop", engine.LabelSource: t.TempDir()}
	shop := workspace.Lab{Name: "shop", State: engine.State{
		Containers: []engine.Container{{Labels: labels}},
		Volumes:    []engine.Volume{{Name: "shop_data", Key: "data", Labels: labels}},
	}}

	var out strings.Builder
	con := console.New(strings.NewReader(""), &out, &out)
	con.InDashboard = true
	ws := workspace.New(workspace.Config{}, con)

	for _, requested := range []bool{false, true} {
		keep, err := keepsVolumes(t.Context(), ws, downOptions{deleteVolumes: requested}, shop)
		require.NoError(t, err)
		require.Equal(t, !requested, keep)
	}
	require.Contains(t, out.String(), "`ddsctl lab down shop --volumes` deletes them with their data")
}
