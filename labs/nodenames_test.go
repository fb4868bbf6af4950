package labs_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/base/extension"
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
