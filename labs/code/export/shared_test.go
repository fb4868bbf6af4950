package export_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func opened(t *testing.T, compose string) *labs.Lab {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(compose), 0o600))
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	return lab
}

func TestASharedBlockOfAddressesDrawsNoLinks(t *testing.T) {
	text, err := os.ReadFile("testdata/shared-addresses/compose.yaml")
	require.NoError(t, err)
	lab := opened(t, strings.Replace(string(text), "cart: {", "cart: {depends_on: [tax], ", 1))

	g := export.GraphOf(lab)
	require.Len(t, g.Nodes, 30)
	require.Equal(t, []export.Link{{From: "cart", To: "tax", Port: ":6379"}}, g.Links)
	result, err := export.Of(lab, export.Mermaid)
	require.NoError(t, err)
	require.Contains(t, strings.Join(result.Steps, "\n"), "leaves out 869 links")
	require.Len(t, lab.Links(), 870, "network policies must still allow them")
}

func TestAFewCommonAddressesAreLinks(t *testing.T) {
	g := export.GraphOf(opened(t, `name: shop
x-common: &common {DB: "db:5432", CACHE: "cache:6379"}
services:
  web: {image: web, environment: *common}
  db: {image: db, environment: *common}
  cache: {image: cache}
`))
	require.Contains(t, g.Links, export.Link{From: "web", To: "db", Port: ":5432"})
	require.Empty(t, g.Notes())
}
