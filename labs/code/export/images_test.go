package export_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestAComposeExportPullsNoImageOfDdsctl(t *testing.T) {
	dir := t.TempDir()
	write := func(name, text string) {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	load := func() *labs.Lab {
		lab, err := labs.Open(t.Context(), dir, labs.Options{Trust: true})
		require.NoError(t, err)
		return lab
	}
	write("Dockerfile", `ARG BASE=nginx
FROM --platform=linux/amd64 docker.io/ddsctl/python:latest AS first
FROM $BASE
COPY --from=ddsctl/node /ddsctl /
`)
	write("compose.yaml", `services:
  cache: {image: ddsctl/redis, pull_policy: always}
  public: {image: nginx, pull_policy: always}
  plain: {build: {context: ., dockerfile_inline: FROM nginx, pull: true}}
  lost: {build: {context: ., dockerfile: absent}}
  app:
    build:
      context: .
      pull: true
      args: {BASE: ddsctl/nginx}
      cache_from: [ddsctl/python, "type=registry,ref=ddsctl/node", acme/cache]
      additional_contexts: {tools: "docker-image://ddsctl/varnish"}
`)

	lab := load()
	result, err := export.Of(lab, export.Compose)
	require.NoError(t, err)
	require.True(t, lab.Project.Services["app"].Build.Pull, "the lab itself is unchanged")
	write("compose.yaml", string(result.Text))
	services := load().Project.Services

	require.Equal(t, "never", services["cache"].PullPolicy)
	require.Equal(t, "always", services["public"].PullPolicy)
	require.True(t, services["plain"].Build.Pull)
	require.Empty(t, services["plain"].Build.AdditionalContexts)

	build := services["app"].Build
	require.False(t, build.Pull)
	require.Equal(t, types.StringList{"acme/cache"}, build.CacheFrom)
	require.Equal(t, types.Mapping{
		"ddsctl/python": "docker-image://localhost/ddsctl/python",
		"ddsctl/nginx":  "docker-image://localhost/ddsctl/nginx",
		"ddsctl/node":   "docker-image://localhost/ddsctl/node",
		"tools":         "docker-image://localhost/ddsctl/varnish",
	}, build.AdditionalContexts)

	steps := strings.Join(result.Steps, "\n")
	require.Contains(t, steps, "`ddsctl image build nginx node python redis varnish`")
	require.Contains(t, steps, "`docker tag ddsctl/python localhost/ddsctl/python`")
	require.Regexp(t, `^build\.pull: .*\(app\)\nbuild: its Dockerfile .*\(lost\)$`, strings.Join(result.Lost, "\n"))
}
