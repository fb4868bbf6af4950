package labs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestEveryNodeWithAPageOfCodeDeclaresWhenItIsReady(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	isPython := func(c types.ServiceConfigObjConfig) bool { return strings.HasSuffix(c.Target, ".py") }

	var checked []string
	for _, entry := range entries {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{Lenient: true})
		require.NoError(t, err)
		for name, service := range lab.Project.Services {
			if slices.ContainsFunc(service.Configs, isPython) {
				assert.NotEmpty(t, lab.Service(name).Ready, "%s: %s", entry.Slug, name)
				checked = append(checked, name)
			}
		}
	}
	require.Contains(t, checked, "config-manager")
}
