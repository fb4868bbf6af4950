package lifecycle_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

func TestEditedFilesChangeNoNodeThatIsKeptOrOnlyScaled(t *testing.T) {
	e := newSandbox()
	t.Cleanup(func() { require.NoError(t, e.Close()) })
	l := newLife(t, e, t.TempDir())
	_, err := l.up(t, `
services:
  web: {image: ok, scale: 2}
  search: {image: ok}
  client: {image: ok, labels: {ddsctl.helper: client}}
`)
	require.NoError(t, err)

	edited := spec(t, `
services:
  web: {image: ok, environment: {EDITED: "yes"}}
  index: {image: ok}
  client: {image: ok, labels: {ddsctl.helper: client}, environment: {EDITED: "yes"}}
networks: {default: {internal: true}}
`)
	kept, err := l.Up(t.Context(), edited, lifecycle.UpOptions{KeepNodes: true}, nil)
	require.NoError(t, err)
	require.Equal(t, "recreated 1 container", kept.Summary())
	require.Equal(t, []string{"lab-client-1"}, kept.Containers(plan.Recreated))

	scaled, err := l.Scale(t.Context(), edited, map[string]int{"web": 3}, lifecycle.UpOptions{}, nil)
	require.NoError(t, err)
	require.Equal(t, "created 1 container", scaled.Summary())
}
