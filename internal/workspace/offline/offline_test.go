package offline

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

func names(t *testing.T, refs ...string) (list []string) {
	t.Helper()
	requests, err := requestsOf(t.Context(), supply.New(nil, supply.Options{}), refs, false)
	require.NoError(t, err)
	for _, r := range requests {
		list = append(list, r.Ref)
	}
	return list
}

func TestALabNeedsTheImagesOfItsVariantsProfilesBuildsAndProgram(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{
		"compose.yaml":       "name: shop\nservices:\n  app: {build: .}\n  debug: {image: ddsctl/git, profiles: [debug]}\n",
		"Dockerfile":         "FROM ddsctl/nginx\n",
		"compose.cache.yaml": "services:\n  cache: {image: ddsctl/varnish}\n",
		"lab.yaml":           "version: 1\ntitle: Shop\nvariants:\n  cache: {about: a cache, compose: compose.cache.yaml}\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	require.Equal(t, []string{
		"ddsctl/git", "ddsctl/nginx", "ddsctl/node", "ddsctl/shell", "ddsctl/tools", "ddsctl/varnish", supply.Base,
		"shop-app",
	}, names(t, dir))
	require.Subset(t, names(t, "etcd-locks"), []string{"ddsctl/go", "ddsctl/python"})
	require.NotContains(t, names(t, "topz"), "ddsctl/go")
}

func TestTheCatalogueNeedsEveryImageExceptThoseOfFurtherLanguages(t *testing.T) {
	all := names(t)
	for _, name := range images.Names() {
		require.Equal(t, name != "java" && name != "javascript", slices.Contains(all, images.Prefix+name), name)
	}
	requests, err := requestsOf(t.Context(), supply.New(nil, supply.Options{}), []string{"etcd-locks"}, false,
		implement.Java)
	require.NoError(t, err)
	require.Contains(t, requests, supply.Request{Ref: "ddsctl/java"})
}

func TestImagesOfAnotherVersionDoNotReplaceCurrentOnes(t *testing.T) {
	var before, after []supply.Own
	for _, image := range [][3]string{
		{"ddsctl/node", supply.OwnAbsent, supply.OwnStale},
		{"ddsctl/redis", supply.OwnPresent, supply.OwnStale},
		{"ddsctl/nginx", supply.OwnAbsent, supply.OwnStale},
		{"ddsctl/tools", supply.OwnAbsent, supply.OwnPresent},
		{"ddsctl/kafka", supply.OwnStale, supply.OwnStale}, // not in the file
	} {
		before, after = append(before, supply.Own{Ref: image[0], State: image[1]}), append(after, supply.Own{Ref: image[0], State: image[2]})
	}
	replaced, stale := outdated(before, after, Contents{Images: []string{"ddsctl/nginx:latest", "ddsctl/node:latest", "ddsctl/redis:latest", "ddsctl/tools:latest"}})
	require.Equal(t, before[1:2], replaced)
	require.Equal(t, []string{"ddsctl/nginx"}, stale)
}
