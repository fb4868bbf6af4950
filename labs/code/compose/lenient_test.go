package compose_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
)

func TestLenientLoadingGivesTheSameProjectsAndErrors(t *testing.T) {
	for text, valid := range map[string]bool{
		"{version: '3', services: {web: {image: a, ports: [80], healthcheck: {test: 'true'}}}}": true,
		"services: {web: {image: a, depends_on: [1]}}":                                          false,
		"services: {web: {image: a, networks: [1]}}":                                            false,
		"services: {web: {image: a, privileged: true}}":                                         false,
	} {
		dir := folder(t, map[string]string{"compose.yaml": text})
		want, wantErr := load(t, dir, compose.Options{})
		got, err := load(t, dir, compose.Options{Lenient: true})
		require.Equal(t, valid, err == nil, text)
		require.Equal(t, wantErr, err, text)
		require.Equal(t, want, got, text)
	}
}
