package class

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

func unzipped(t *testing.T, path string) []byte {
	file, err := os.Open(path)
	require.NoError(t, err)
	defer file.Close()

	unpacked, err := gzip.NewReader(file)
	require.NoError(t, err)
	text, err := io.ReadAll(unpacked)
	require.NoError(t, err)
	return text
}

// The backup and the export are those of 6e3b8b8c. Ada, Bob and group B (Cy) have a standing extension. Bob has lost
// its copy in week-1 to an extension of one day, and group B's was withdrawn from week-2. All work came after the due
// dates. Everybody but Cy has a grade for all students, and Dee a later one of her own.
func TestAReleasedClassWithCopiedExtensionsKeepsItsGrades(t *testing.T) {
	const folder = "testdata/copied-extensions/"
	l := withoutClass(t)
	require.NoError(t, store.Restore(l.data, l.write("class.db", unzipped(t, folder+"class.db.gz"))))
	var released board.Export
	require.NoError(t, json.Unmarshal(unzipped(t, folder+"export.json.gz"), &released))
	requireSameGrades := func() {
		t.Helper()
		want, err := json.Marshal(released.Marks)
		require.NoError(t, err)
		got, err := json.Marshal(l.grades().Marks)
		require.NoError(t, err)
		require.JSONEq(t, string(want), string(got))
	}

	requireSameGrades()
	require.Equal(t, `extensions for all assignments:
   Ada Lovelace: 900000h
   Bob Stone: 900000h, except in week-1
   group B: 900000h, except in week-2
grades for all students:
   topz/which-one: 1 of 2 points (the question was unclear), except for Cy Young
`, l.output("assign", "--all"))

	for _, week := range []string{"week-1", "week-2"} {
		l.ok("assign", "--name", week, "--late", "50%")
		requireSameGrades()
	}

	require.Contains(t, l.ok("assign", "--all", "--extend", "900000h", "--student", bob), bob+": from 2.5 to 3 of")
	require.Contains(t, l.ok("assign", "--all", "--extend", "none", "--student", ada), ada+": from 3 to 2 of")
}
