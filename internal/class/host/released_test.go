package host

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

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// unpackClass writes the files of an archive to a new folder, and returns the class's data folder in it.
func unpackClass(t *testing.T, archive string) string {
	file, err := os.Open(archive)
	require.NoError(t, err)
	defer file.Close()
	plain, err := gzip.NewReader(file)
	require.NoError(t, err)

	dir, files := t.TempDir(), tar.NewReader(plain)
	for {
		header, err := files.Next()
		if errors.Is(err, io.EOF) {
			return filepath.Join(dir, "class")
		}
		require.NoError(t, err)
		if header.Typeflag != tar.TypeReg {
			continue
		}

		require.True(t, filepath.IsLocal(header.Name))
		text, err := io.ReadAll(files)
		require.NoError(t, err)
		path := filepath.Join(dir, header.Name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
		require.NoError(t, os.WriteFile(path, text, 0o600))
	}
}

// earned returns the students of an export, their marks and their points.
func earned(grades board.Export) (all [][]any) {
	for _, row := range grades.Students {
		all = append(all, []any{row.ID, row.Name, row.Submissions, row.Points})
	}
	for _, m := range grades.Marks {
		all = append(all, []any{m.Student, m.Lab, m.Exercise, m.Points, m.Set, m.Evidence})
	}
	return all
}

func TestEveryReleasedClassOpensWithItsPoints(t *testing.T) {
	exports, err := filepath.Glob("../../../testdata/released/*/class-export.json")
	require.NoError(t, err)
	require.NotEmpty(t, exports)

	for _, export := range exports {
		release := filepath.Dir(export)
		t.Run(filepath.Base(release), func(t *testing.T) {
			text, err := os.ReadFile(export)
			require.NoError(t, err)
			var released board.Export
			require.NoError(t, json.Unmarshal(text, &released))
			require.NotEmpty(t, released.Marks)

			folders := []string{unpackClass(t, filepath.Join(release, "class-data.tar.gz"))}
			if backup := filepath.Join(release, "class.db"); exists(backup) {
				folders = append(folders, t.TempDir())
				require.NoError(t, store.Restore(folders[1], backup))
			}

			for _, data := range append(folders, folders...) { // the second time, they are migrated already
				c, err := Open(t.Context(), Config{Data: data, Errors: t.Output()})
				require.NoError(t, err)
				grades, err := c.Export(t.Context())
				c.Close()
				require.NoError(t, err)
				require.Equal(t, earned(released), earned(grades))
			}
		})
	}
}
