package doctor

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/doctor"
)

func TestAClusterWithoutCurlIsNotFine(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	result := lessonPrograms(t.Context(), workspace.New(workspace.Config{Runtime: workspace.RuntimeKubernetes}, nil))
	require.Equal(t, doctor.Warning, result.State)
	require.Contains(t, result.Text, "curl")
	require.Contains(t, result.Next, "install them")
}
