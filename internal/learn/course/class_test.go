package course

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestAClassLabThatNeedsTrustCanBeReadButNotStarted(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	secret := filepath.Join(t.TempDir(), "secret")
	require.NoError(t, os.WriteFile(secret, []byte("private"), 0o600))
	offer := class.Offer{Lab: "admin", Version: "0123456789abcdef"}
	require.NoError(t, handout.Add(offer, fstest.MapFS{
		"compose.yaml": {Data: []byte("name: admin\n" +
			"services: {web: {image: web, cap_add: [SYS_ADMIN], configs: [key]}}\n" +
			"configs: {key: {file: '" + secret + "'}}\n")},
		labs.FormatFile: {Data: []byte("version: 1\ntitle: Admin\n")},
		labs.GuideFile:  {Data: []byte("# Admin\n\nIt mounts things.\n")},
	}))
	require.NoError(t, handout.SetOffered([]class.Offer{offer}))

	lab, steps, err := lessonrun.Open(t.Context(), "admin", false)
	require.NoError(t, err)
	require.Empty(t, lab.Contents, "nothing outside its folder is read")
	_, err = workspace.Source{}.Open(t.Context(), "admin")
	require.ErrorContains(t, err, "--trust")

	store := progress.New("", nil)
	require.NoError(t, store.FinishStep("admin", steps[0].ID))
	p, err := loadPath(t.Context(), store)
	require.NoError(t, err)
	require.Equal(t, 1, p.all[len(p.all)-1].done)

	require.NoError(t, os.Remove(filepath.Join(lab.Source, "compose.yaml")))
	_, err = loadPath(t.Context(), store)
	require.NoError(t, err, "a broken lab does not keep the learner from the others")
}
