package labs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

func TestWorkloadsReadTheSameVariablesAsTheComposeFile(t *testing.T) {
	options := labs.Options{Environment: map[string]string{"TOKEN": "mine"}}
	dir := fixture.Write(t, t.TempDir(), map[string]string{"compose.yaml": "services: {web: {image: web}}",
		".env": "OTHER=theirs", "users.csv": "user\nada",
		"lab.yaml": `{version: 1, title: a, workloads: [{target: "http://web/{user}?a=${TOKEN}&b=${OTHER}", csv: users.csv}]}`})
	lab, err := labs.Open(t.Context(), dir, options)
	require.NoError(t, err)
	bound, err := lab.Bind(lab.Workloads())
	require.NoError(t, err)
	require.Equal(t, workload.Inputs{Variables: map[string]string{"TOKEN": "mine", "OTHER": "theirs"}, CSV: "user\nada\n"}, bound[0].Inputs)

	original, err := labs.Open(t.Context(), "sharded-redis", options)
	require.NoError(t, err)
	specs := []workload.Spec{{Target: workload.Targets{"http://web/?a=${TOKEN}"}}}
	_, err = original.Bind(specs)
	require.ErrorIs(t, err, workload.ErrUnset, "a lab of the catalogue cannot read the environment")
	specs[0].Manual = true
	_, err = original.Bind(specs)
	require.NoError(t, err, "a manual workload fails only when it is started")
}
