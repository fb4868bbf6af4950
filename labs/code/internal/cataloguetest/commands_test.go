package cataloguetest

import (
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// callersOfDdsctl returns the nodes of all commands in a JSON value that run /ddsctl.
func callersOfDdsctl(tree any) (nodes []string) {
	children, _ := tree.([]any)
	if keys, ok := tree.(map[string]any); ok {
		children = slices.Collect(maps.Values(keys))
		if run, _ := keys["run"].([]any); len(run) > 0 && run[0] == "/ddsctl" {
			node, _ := keys["node"].(string)
			nodes = append(nodes, node)
		}
	}
	for _, child := range children {
		nodes = append(nodes, callersOfDdsctl(child)...)
	}
	return nodes
}

func TestANodeInPythonHasDdsctlIfACommandRunsItThere(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	replicaNumber := regexp.MustCompile(`-\d+$`)
	isProgram := func(v types.ServiceVolumeConfig) bool { return v.Target == "/program" }

	checked := 0
	for _, entry := range catalogue {
		lab := embeddedLab(t, entry.Slug, "")
		text, err := json.Marshal(lab.Format)
		require.NoError(t, err)
		var tree any
		require.NoError(t, json.Unmarshal(text, &tree))

		for _, node := range callersOfDdsctl(tree) {
			service, found := lab.Project.Services[node]
			if !found {
				service = lab.Project.Services[replicaNumber.ReplaceAllString(node, "")]
			}
			if service.Image == "ddsctl/python" {
				checked++
				assert.True(t, slices.ContainsFunc(service.Volumes, isProgram), "%s: %s", entry.Slug, node)
			}
		}
	}
	require.Positive(t, checked)
}
