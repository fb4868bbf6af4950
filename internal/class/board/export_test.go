package board

import (
	"bytes"
	"encoding/csv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestTheExportSaysWhoAStudentIsAndWhyAMarkIsDoubtful(t *testing.T) {
	b := New(Course{Labs: course.Labs, Judged: func(_, _, _ string) (class.Judgement, bool) {
		return class.Judgement{Verdict: class.Contradicted, Why: "it fails"}, true
	}})
	b.Join(class.Student{ID: "1", Name: "José García-Núñez", Number: "0042", Email: "jose@example.org", Group: "B"})
	b.Submit(record("1", "a", "cache", 1, map[string]class.Exercise{"hit": {Attempts: 1, Points: 2, Worth: 2, Passed: at(1), Evidence: "e"}}))
	var text bytes.Buffer
	require.NoError(t, b.Export(*at(0)).CSV(&text))
	rest, marked := strings.CutPrefix(text.String(), "\ufeff")
	require.True(t, marked, "without a byte order mark, Excel garbles the accents")
	lines, err := csv.NewReader(strings.NewReader(rest)).ReadAll()
	require.NoError(t, err)
	mark := map[string]string{}
	for i, name := range lines[0] {
		mark[name] = lines[1][i]
	}
	require.Equal(t, "José García-Núñez", mark["name"])
	require.Equal(t, "0042", mark["number"])
	require.Equal(t, "jose@example.org", mark["email"])
	require.Equal(t, "B", mark["group"])
	require.Equal(t, "it fails", mark["why"])
}
