package journal

import (
	"math"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestTheSizeShowsWhetherAJournalHasRecords(t *testing.T) {
	path := filepath.Join(t.TempDir(), File)
	size := func() int {
		raw, err := os.ReadFile(path)
		require.NoError(t, err)
		return len(raw)
	}
	j := open(t, path, &clock{})
	put(t, j, wire.Record{ID: "a"})
	require.Greater(t, size(), MaxEmptySize, "the smallest journal with a record")

	j.now.Boot, j.now.Last = "3f0c5a52-8f6e-4d0b-9a57-0c1d2e3f4a5b", math.MaxInt
	require.NoError(t, j.Delete("a"))
	require.LessOrEqual(t, size(), MaxEmptySize, "the largest journal without records")
}
