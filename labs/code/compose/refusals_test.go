package compose_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
)

const unsupportedInProfiles = `
services:
  app: {image: a}
  llm:
    profiles: [ai]
    provider: {type: model, options: {model: ai/smollm2}}
  tool:
    profiles: [debug]
    image: a
    post_start: [{command: [touch, /tmp/ready]}]
    use_api_socket: true
`

func TestAnUnsupportedKeyOnlyMattersInAServiceThatStarts(t *testing.T) {
	dir := folder(t, map[string]string{"compose.yaml": unsupportedInProfiles})

	loaded, err := load(t, dir, compose.Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"app"}, loaded.Project.ServiceNames())

	_, err = load(t, dir, compose.Options{Profiles: []string{"debug"}})
	require.ErrorContains(t, err, "compose.yaml:10")
	require.ErrorContains(t, err, "post_start is not supported")
	require.NotContains(t, err.Error(), "provider is not supported")
}

func TestAnUnsupportedKeyIsRefusedIfAnActiveServiceInheritsIt(t *testing.T) {
	for _, heir := range []string{"extends: tool", "extends: {service: tool}"} {
		text := unsupportedInProfiles + "  heir:\n    profiles: [mine]\n    " + heir + "\n"
		dir := folder(t, map[string]string{"compose.yaml": text})

		_, err := load(t, dir, compose.Options{Profiles: []string{"mine"}})

		require.ErrorContains(t, err, "post_start is not supported", heir)
	}
}
