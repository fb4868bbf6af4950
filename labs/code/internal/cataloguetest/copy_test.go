package cataloguetest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestALearnersCopyWorksLikeTheOriginal(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		t.Run(entry.Slug, func(t *testing.T) {
			dir := t.TempDir()
			_, err := labs.InitForLearner(t.Context(), entry.Slug, dir)
			require.NoError(t, err)
			original, mine := embeddedLab(t, entry.Slug, ""), fixture.Open(t, dir, "")
			require.Equal(t, original.Format.Exercises, mine.Format.Exercises)
			require.NoFileExists(t, filepath.Join(dir, original.Format.Answers))
			for i, e := range mine.Format.Exercises {
				for j, h := range e.Hints {
					require.Equal(t, h.Cost > 0, mine.Format.HintIsSealed(i, j), "hint %d of %s", j+1, e.ID)
				}
			}
			changed, err := mine.ChangedFiles()
			require.NoError(t, err)
			require.Empty(t, changed)
			for variant := range original.Format.Variants {
				want, have := embeddedLab(t, entry.Slug, variant), fixture.Open(t, dir, variant)
				require.Equal(t, want.Contents, have.Contents, variant)
				require.Equal(t, want.Project.Services, have.Project.Services, variant)
			}
		})
	}
}

func TestALearnersCopyContainsNoSolutions(t *testing.T) {
	for slug, solution := range map[string]string{
		"ten-percent-experiment": "by-user.conf",
		"etcd-locks":             "vault_fenced.py",
		"video-thumbnailer":      "thumbnail_checked.sh",
	} {
		dir := t.TempDir()
		_, err := labs.InitForLearner(t.Context(), slug, dir)
		require.NoError(t, err)
		require.NoFileExists(t, filepath.Join(dir, solution))
		require.Empty(t, fixture.Lint(t, dir))
		all, err := labs.Init(t.Context(), slug, t.TempDir())
		require.NoError(t, err)
		require.Contains(t, all, solution)
	}
}

func TestACopyOpensWithoutAVariantThatTheCatalogueNoLongerHas(t *testing.T) {
	dir := t.TempDir()
	fixture.Write(t, dir, map[string]string{
		"compose.yaml": "name: optional-dependency\nservices: {shop: {image: ddsctl/node, configs: [shop]}}\n" +
			"configs: {shop: {file: ./shop.yaml}}\n",
		"lab.yaml": "version: 1\ntitle: Shop\ncopy_of: optional-dependency\n" +
			"variants: {bulkhead: {files: {shop.yaml: shop-bulkhead.yaml}}}\n",
		"shop.yaml": "calls: []\n",
	})

	require.Len(t, fixture.Open(t, dir, "").Contents, 1)
	_, err := labs.Open(t.Context(), dir, labs.Options{Variant: "bulkhead"})
	require.ErrorContains(t, err, "shop-bulkhead.yaml")
}

func TestACopyPrefersItsOwnFileOfAVariant(t *testing.T) {
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	fixture.Write(t, dir, map[string]string{"twemproxy-eject.yml": "mine"})
	var contents []string
	for _, text := range fixture.Open(t, dir, "eject").Contents {
		contents = append(contents, string(text))
	}
	require.Contains(t, contents, "mine")
}

func TestUnsealOpensTheHintsOfACopy(t *testing.T) {
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), "circuit-breaker", dir)
	require.NoError(t, err)
	readable := func() bool {
		text, err := os.ReadFile(filepath.Join(dir, labs.FormatFile))
		require.NoError(t, err)
		return strings.Contains(string(text), "prints a solution")
	}
	require.False(t, readable())
	_, err = labs.Unseal(dir)
	require.NoError(t, err)
	require.True(t, readable())
}
