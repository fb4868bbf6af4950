package repotest

import (
	"encoding/json"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The image cannot download another Go, because it sets GOTOOLCHAIN=local.
func TestTheDevContainerHasTheGoOfTheModuleAndAnEngineOfItsOwn(t *testing.T) {
	t.Chdir(root)
	text := read(t, ".devcontainer/devcontainer.json")
	var container struct{ Image, UpdateContentCommand string }
	require.NoError(t, json.Unmarshal([]byte(text), &container))

	language := regexp.MustCompile(`(?m)^go (\d+\.\d+)`).FindStringSubmatch(read(t, "go.mod"))[1]
	require.Contains(t, container.Image, "-"+language+"-")
	target := strings.TrimPrefix(container.UpdateContentCommand, "make ")
	require.Contains(t, read(t, "Makefile"), "\n"+target+":")
	require.Contains(t, text, "/docker-in-docker:")
	require.NotRegexp(t, `docker\.sock|docker-outside-of-docker`, text, "the host's engine stays outside")
}
