package workspace

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func labWithUser(t *testing.T, user string) *labs.Lab {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "shop")
	require.NoError(t, os.Mkdir(dir, 0o755))
	for name, text := range map[string]string{
		"compose.yaml": "services:\n  web:\n    image: ddsctl/nginx\n",
		"lab.yaml": "version: 1\ntitle: Shop\nworkloads:\n  - name: users\n    target: http://web\n" +
			"    csv: users.csv\n    mix: [{operation: request, path: '/{user}'}]\n",
		"users.csv": "user\n" + user + "\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}

	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	return lab
}

func TestWorkloadsCanReadTheRowsOfAnotherLab(t *testing.T) {
	before, after := labWithUser(t, "old"), labWithUser(t, "new")

	for want, request := range map[string]Request{"old": {}, "new": {WorkloadInputs: after}} {
		_, workloads, err := request.helpers(before)

		require.NoError(t, err)
		require.Len(t, workloads, 1)
		assert.Equal(t, []string{"user", want}, strings.Fields(workloads[0].Inputs.CSV))
	}
}
