package reduce

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/ddsctl/ddsctl/lib/property"
)

func TestATreeHasEachShardOnceAndEachPartAfterItsHalves(t *testing.T) {
	property.Check(t, func(t *rapid.T) {
		n := rapid.IntRange(1, 70).Draw(t, "shards")
		r := &run{plan: plan{Shards: make([]Shard, n)}, parts: map[Part]int64{}}
		require.NoError(t, r.follow(nil))
		tree := r.tree.parts
		require.Len(t, tree, 2*n-1)
		for _, p := range tree {
			require.True(t, r.due(p), "%s comes before its halves", p)
			require.False(t, r.has(p))
			r.parts[p] = 1
			read, err := parsePart(p.String())
			require.NoError(t, err)
			require.Equal(t, p, read)
		}
		require.True(t, r.done())
		for from := range n {
			for to := from + 1; to <= n+1; to++ {
				p := Part{from, to}
				require.Equal(t, r.has(p), r.known(p), "%s of %d", p, n)
			}
		}
	})
}

func TestAPartHasOneName(t *testing.T) {
	for _, name := range []string{"", "1", "1-", "-1-2", "2-2", "3-2", "01-2", "+1-2", "1-2-3", "plan.json"} {
		_, err := parsePart(name)
		require.Error(t, err, "%q", name)
	}
}

func TestAFileIsCutBetweenLines(t *testing.T) {
	file := filepath.Join(t.TempDir(), "text")
	property.Check(t, func(t *rapid.T) {
		text := strings.Join(rapid.SliceOfN(rapid.StringMatching(`[a-c ]{0,9}`), 1, 30).Draw(t, "lines"), "\n")
		if text == "" {
			text = "\n"
		}
		require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
		n := rapid.IntRange(1, 12).Draw(t, "shards")
		shards, err := Cut(file, n)
		require.NoError(t, err)
		require.LessOrEqual(t, len(shards), n)
		var all strings.Builder
		for i, s := range shards {
			piece := text[s.Offset : s.Offset+s.Size]
			require.NotEmpty(t, piece)
			require.True(t, i == len(shards)-1 || strings.HasSuffix(piece, "\n"), "%q ends within a line", piece)
			all.WriteString(piece)
		}
		require.Equal(t, text, all.String())
	})
}

func TestEachFileOfAFolderIsAShard(t *testing.T) {
	folder := t.TempDir()
	_, err := Cut(folder, 4)
	require.ErrorContains(t, err, "has 0 files")
	for _, name := range []string{"b", "a", ".c"} {
		require.NoError(t, os.WriteFile(filepath.Join(folder, name), []byte(name), 0o600))
	}
	shards, err := Cut(folder, 4)
	require.NoError(t, err)
	require.Equal(t, []Shard{{filepath.Join(folder, "a"), 0, 1}, {filepath.Join(folder, "b"), 0, 1}}, shards)
}
