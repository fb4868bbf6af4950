package design

import (
	"archive/tar"
	"compress/gzip"
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/compose"
)

// releasedBriefs returns the folders of the briefs that the released commits have copied.
func releasedBriefs(t *testing.T) (folders []string) {
	archives, err := filepath.Glob("../../../testdata/released/*/briefs.tar.gz")
	require.NoError(t, err)
	for _, archive := range archives {
		packed, err := os.Open(archive)
		require.NoError(t, err)
		t.Cleanup(func() { _ = packed.Close() })
		unpacked, err := gzip.NewReader(packed)
		require.NoError(t, err)
		dir, files := t.TempDir(), tar.NewReader(unpacked)
		for header, err := files.Next(); !errors.Is(err, io.EOF); header, err = files.Next() {
			require.NoError(t, err)
			require.True(t, filepath.IsLocal(header.Name), header.Name)
			name := filepath.Join(dir, filepath.Clean(header.Name))
			if header.Typeflag == tar.TypeDir {
				require.NoError(t, os.MkdirAll(name, 0o700))
				continue
			}
			text, err := io.ReadAll(files)
			require.NoError(t, err)
			require.NoError(t, workbench.Create(name, text))
		}
		found, err := filepath.Glob(filepath.Join(dir, "briefs", "*"))
		require.NoError(t, err)
		folders = append(folders, found...)
	}
	require.NotEmpty(t, folders)
	return folders
}

// A learner's design meets either a released copy of its brief, or today's brief of the catalogue.
func TestAReleasedDesignIsAcceptedAndStaysWithinItsBudget(t *testing.T) {
	for _, folder := range releasedBriefs(t) {
		passed, err := filepath.Glob(filepath.Join(folder, "solution", "*", figuresFile))
		require.NoError(t, err)
		require.NotEmpty(t, passed, folder)
		for _, b := range []*Brief{openBrief(t, folder), openBrief(t, filepath.Base(folder))} {
			_, err := b.read(t.Context(), compose.Input{Dir: filepath.Join(folder, "starter")})
			require.NoError(t, err, b.Name)
			for _, figures := range passed {
				text, err := os.ReadFile(figures)
				require.NoError(t, err)
				var then Result
				require.NoError(t, json.Unmarshal(text, &then))
				d, err := b.read(t.Context(), compose.Input{Dir: filepath.Dir(figures)})
				require.NoError(t, err, figures)
				require.Equal(t, then.Cost, d.cost(), figures)
				require.LessOrEqual(t, d.cost(), b.Format.Design.Budget, figures)
			}
		}
	}
}
