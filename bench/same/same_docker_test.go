package main

import (
	"bytes"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// TestWhatDockerComposeMakesDdsctlMakesToo starts every project in testdata with both programs.
func TestWhatDockerComposeMakesDdsctlMakesToo(t *testing.T) {
	if ostest.SkipsEngine() {
		t.Skip("needs a container engine")
	}
	client, err := docker.New(t.Context(), docker.Options{})
	require.NoError(t, err)
	t.Cleanup(func() { _ = client.Close() })
	require.NoError(t, client.Ping(t.Context()))
	compose := dockerCompose(t)
	_, err = supply.New(client, supply.Options{Address: client.Address()}).Ensure(t.Context(),
		[]supply.Request{{Ref: supply.Base}, {Ref: "ddsctl/redis"}, {Ref: "ddsctl/nginx"}, {Ref: "ddsctl/mariadb"}}, nil)
	require.NoError(t, err)
	binary := ddsctl(t)
	t.Setenv("DOCKER_HOST", client.Address())
	t.Setenv("FROM_OUTSIDE", "of this process")
	folders, err := filepath.Glob("testdata/*")
	require.NoError(t, err)
	require.NotEmpty(t, folders)
	for _, folder := range folders {
		t.Run(filepath.Base(folder), func(t *testing.T) {
			var out, say bytes.Buffer
			code := run(t.Context(), []string{"-start", "-compose", compose, "-ddsctl", binary, folder}, &out, &say)
			t.Log(out.String())
			require.Zero(t, code, "%s%s", out.String(), say.String())
		})
	}
}
