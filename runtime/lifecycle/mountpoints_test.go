package lifecycle_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

func TestAClusterRefusesAConfigInAReadOnlyVolumeThatNothingFills(t *testing.T) {
	const reader = `
volumes: {data: {}}
configs: {settings: {content: inside}}
services:
  app: {image: app, volumes: ["data:/app:ro"], configs: [{source: settings, target: /app/settings}]}
`
	p := newProject(t)
	up := func(yaml string) error {
		s := p.spec(yaml)
		s.Pods = true
		_, err := p.Up(t.Context(), s, lifecycle.UpOptions{}, nil)
		return err
	}

	require.ErrorContains(t, up(reader), "the read-only volume lab_data has no such file")
	require.True(t, p.state().Empty())
	require.NoError(t, up(reader+`  writer: {image: app, volumes: ["data:/out"]}`))
}
