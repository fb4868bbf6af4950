package answerfile_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestACopyHidesThePersonalExplanationAndThePaidHints(t *testing.T) {
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	name := filepath.Join(dir, labs.FormatFile)
	readable := func(hint, explanation bool) {
		t.Helper()
		text, err := os.ReadFile(name)
		require.NoError(t, err)
		for words, want := range map[string]bool{"that share of {{rate}}": hint, "About {{rate * 0.44}}": explanation} {
			if want {
				require.Contains(t, string(text), words)
			} else {
				require.NotContains(t, string(text), words)
			}
		}
		lab, err := format.Decode(name, text)
		require.NoError(t, err)
		for _, e := range lab.Exercises {
			if e.Personal != nil {
				e, err = e.With(map[string]string{"rate": "500"})
				require.NoError(t, err)
				require.Contains(t, e.Hints[1].Text, "that share of 500")
				why, err := e.Explanation.Open(e.ID)
				require.NoError(t, err)
				require.Contains(t, why, "About 220 of 500")
			}
		}
	}
	readable(false, false)
	_, err = labs.Unseal(dir)
	require.NoError(t, err)
	readable(true, true)
	_, err = labs.Seal(dir, rand.Reader)
	require.NoError(t, err)
	readable(true, false)
}

func TestACopyFromBeforeTheParametersIsNotChanged(t *testing.T) {
	const older = "version: 1\ntitle: T\nexercises:\n  - id: x\n    title: X\n    text: X\n" +
		"    predict: {number: {measure: {value: errors}, tolerance: {absolute: 1}}}\n"
	const newer = older + "    personal: {parameters: {n: [1, 2]}, text: X, number: {}}\n"
	require.True(t, labfile.SameFormat([]byte(older), []byte(newer)))
}
