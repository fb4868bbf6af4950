package copies

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/sandbox"
)

// mounting returns the copy of a project with writable mounts.
func mounting(t *testing.T, box sandbox.Sandbox, sources ...string) *types.Project {
	var web types.ServiceConfig
	for _, source := range sources {
		web.Volumes = append(web.Volumes, types.ServiceVolumeConfig{Type: types.VolumeTypeBind, Source: source})
	}

	project := &types.Project{Name: box.Name("shop"), Services: types.Services{"web": web}}
	_, err := box.Isolate(t.Context(), project)
	require.NoError(t, err)
	return project
}

func TestAFolderThatIsMountedLaterKeepsWhatTheCopyHasWrittenInIt(t *testing.T) {
	box, app := own(t, listing{}).Sandbox, t.TempDir()
	data := filepath.Join(app, "data")
	require.NoError(t, os.Mkdir(data, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(data, "orders"), nil, 0o644))
	require.NoError(t, os.WriteFile(filepath.Join(app, "main.py"), nil, 0o644))
	copier := NewCopier(listing{}, box, nil)

	first := mounting(t, box, data)
	require.NoError(t, copier.CopyMounts(t.Context(), first, func(Progress) {}))
	require.NoError(t, os.Remove(filepath.Join(first.Services["web"].Volumes[0].Source, "orders")))

	second := mounting(t, box, data, app)
	require.NoError(t, copier.CopyMounts(t.Context(), second, func(Progress) {}))
	copied := second.Services["web"].Volumes[1].Source
	require.FileExists(t, filepath.Join(copied, "main.py"))
	require.NoFileExists(t, filepath.Join(copied, "data", "orders"))
	require.Empty(t, copier.TakeNotes())
}

func TestAFolderThatIsBeingWrittenToGetsANote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		box, err := sandbox.New(t.TempDir())
		require.NoError(t, err)
		data := t.TempDir()
		journal := filepath.Join(data, "journal")
		require.NoError(t, os.WriteFile(journal, []byte("one"), 0o644))
		copier := NewCopier(listing{}, box, nil)

		var last Progress
		require.NoError(t, copier.CopyMounts(t.Context(), mounting(t, box, data), func(p Progress) {
			if p.Stage == Copying && p.Bytes == p.Total {
				require.NoError(t, os.WriteFile(journal, []byte("one, two"), 0o644))
			}
			last = p
			time.Sleep(progressInterval)
		}))

		require.Equal(t, Copied, last.Stage)
		require.Regexp(t, `^\[\S+journal changed while it was being copied, .+\]$`, copier.TakeNotes())
	})
}
