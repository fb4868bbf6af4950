package docker

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

// proxiedEngine records what a client with a proxy in its configuration sends.
type proxiedEngine struct {
	Env       []string
	buildArgs map[string]string
}

func (e *proxiedEngine) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Api-Version", "1.44")
	var err error
	switch {
	case strings.HasSuffix(r.URL.Path, "/containers/create"):
		err = json.NewDecoder(r.Body).Decode(e)
		_, _ = io.WriteString(w, `{"Id": "c1"}`)
	case strings.HasSuffix(r.URL.Path, "/build"):
		_, _ = io.Copy(io.Discard, r.Body)
		err = json.Unmarshal([]byte(r.URL.Query().Get("buildargs")), &e.buildArgs)
		_, _ = io.WriteString(w, `{"aux": {"ID": "sha256:1"}}`)
	}
	if err != nil {
		panic(err)
	}
}

func behindAProxy(t *testing.T) (*Client, *proxiedEngine) {
	e := &proxiedEngine{}
	server := httptest.NewServer(e)
	t.Cleanup(server.Close)
	variables := map[string]string{"DOCKER_CONFIG": t.TempDir(), "DOCKER_BUILDKIT": "0"}
	const config = `{"proxies": {"default": {"httpProxy": "http://proxy:3128", "noProxy": "internal"}}}`
	require.NoError(t, os.WriteFile(filepath.Join(variables["DOCKER_CONFIG"], "config.json"), []byte(config), 0o600))
	c, err := New(t.Context(), Options{Host: "tcp://" + server.Listener.Addr().String(), Home: t.TempDir(),
		Environment: func(name string) string { return variables[name] }})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, c.Close()) })
	return c, e
}

func TestBuildsGetTheProxiesOfDockersClient(t *testing.T) {
	c, e := behindAProxy(t)
	spec := engine.BuildSpec{Tag: "ddsctl/redis", Context: fstest.MapFS{"Dockerfile": {Data: []byte("FROM scratch\n")}},
		Args: map[string]string{"NO_PROXY": "mine", "VERSION": "1"}}
	_, err := c.BuildImage(t.Context(), spec, func(engine.ImageProgress) {})
	require.NoError(t, err)
	require.Equal(t, map[string]string{"HTTP_PROXY": "http://proxy:3128", "http_proxy": "http://proxy:3128",
		"NO_PROXY": "mine", "VERSION": "1"}, e.buildArgs)
}

func TestOnlyTheUsersOwnContainersGetTheProxiesOfDockersClient(t *testing.T) {
	variables := func(s types.ServiceConfig) []string {
		c, e := behindAProxy(t)
		_, err := c.CreateContainer(t.Context(), engine.ContainerSpec{Name: "c", Service: s})
		require.NoError(t, err)
		return e.Env
	}
	var s types.ServiceConfig
	s.Image, s.Environment = "shop", types.MappingWithEquals{"no_proxy": nil}
	want := []string{"HTTP_PROXY=http://proxy:3128", "NO_PROXY=internal", "http_proxy=http://proxy:3128"}
	require.Equal(t, want, variables(s))
	require.Empty(t, variables(extension.With(s, extension.NoProxy)))
	s.Image = "ddsctl/node:0123abcd"
	require.Empty(t, variables(s))
}
