package labs_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/extension"
	"github.com/ddsctl/ddsctl/internal/userdata"
	"github.com/ddsctl/ddsctl/labs"
)

func TestTheNamesOfALabArePrivateButNotThoseOfAPlainProject(t *testing.T) {
	lab, err := labs.Open(t.Context(), "retry-storm", labs.Options{})
	require.NoError(t, err)
	nodes := []string{"database", "gateway", "shop", "stock"}
	for _, name := range nodes {
		require.Equal(t, nodes, extension.PrivateNames(lab.Spec().Project.Services[name]))
	}
	plain, err := labs.FromProject(lab.Project, "")
	require.NoError(t, err)
	require.Empty(t, extension.PrivateNames(plain.Spec().Project.Services["shop"]))
}

func TestAProjectKeepsItsDNSItsLogsAndItsDataUntilItGetsAGuide(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "shop")
	require.NoError(t, os.Mkdir(dir, 0o700))

	for _, file := range [][2]string{
		{"compose.yaml", "services: {web: {image: nginx}}"},
		{"lab.yaml", "version: 1\ntitle: Shop\nworkloads: [{target: 'http://web/', arrival: {rate: 5}}]"},
		{"guide.md", "# Shop\n"},
	} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, file[0]), []byte(file[1]), 0o600))
		lab, err := labs.Open(t.Context(), dir, labs.Options{})
		require.NoError(t, err)

		web := lab.Spec().Project.Services["web"]
		teaches := file[0] == "guide.md"
		require.Equal(t, teaches, len(extension.PrivateNames(web)) > 0, file[0])
		require.Equal(t, teaches, extension.Has(web, extension.RotateLogs), file[0])
		require.Equal(t, teaches, userdata.DisposableProject(lab.Spec().Project), file[0])
	}
}
