package cataloguetest

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose/composetest"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// TestDockerComposeAcceptsEveryLab checks that `docker compose` can read every lab in each of its variants.
func TestDockerComposeAcceptsEveryLab(t *testing.T) {
	compose := composetest.Command(t.Context())
	if compose == nil {
		t.Skip("Docker Compose is not here: neither its plugin, nor the one that bench/install.sh builds; nothing was compared")
	}
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range entries {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		forms := map[string]string{"": ""}
		for name, variant := range lab.Format.Variants {
			forms[name] = variant.Compose
		}
		for name, overlay := range forms {
			t.Run(filepath.Join(entry.Slug, name), func(t *testing.T) {
				dir := filepath.Join(t.TempDir(), entry.Slug)
				_, err := labs.Init(t.Context(), entry.Slug, dir)
				require.NoError(t, err)
				words := append(compose[1:len(compose):len(compose)], "--project-directory", dir, "--file", filepath.Join(dir, "compose.yaml"))
				if overlay != "" {
					words = append(words, "--file", filepath.Join(dir, overlay))
				}
				said, err := exec.CommandContext(t.Context(), compose[0], append(words, "config", "--quiet")...).CombinedOutput()
				require.NoError(t, err, string(said))
				if len(said) > 0 { // keys that only one of the two uses, such as deploy.mode, are not mistakes
					t.Logf("Docker Compose says: %s", said)
				}
			})
		}
	}
}
