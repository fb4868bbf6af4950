package docker

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/moby/moby/api/pkg/authconfig"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

func TestANodeAsksNoNameServerOutsideItsLab(t *testing.T) {
	resolver := func(yaml string, nodes ...string) string {
		s := extension.WithPrivateNames(service(t, "    "+yaml), nodes)
		options, _, err := createOptions(engine.ContainerSpec{Service: s, NetworkMode: s.NetworkMode})
		require.NoError(t, err)
		return strings.Join(append(options.HostConfig.DNSOptions, options.HostConfig.DNSSearch...), " ")
	}
	for yaml, want := range map[string]string{
		"":                             "ndots:1 .",
		"dns_opt: ['timeout:1']":       "timeout:1 ndots:1 .",
		"dns_opt: ['ndots:2']":         "ndots:2 .",
		"dns_search: [campus.example]": "ndots:1 campus.example",
		"dns: [192.0.2.53]":            "",
		"network_mode: container:a":    "",
	} {
		require.Equal(t, want, resolver(yaml, "stock"), yaml)
	}
	require.Empty(t, resolver(""), "a plain Compose project")
}

func TestANodeAsksNoProxyForAnotherNode(t *testing.T) {
	c, e := behindAProxy(t)
	s := extension.WithPrivateNames(service(t, ""), []string{"shop", "stock"})
	_, err := c.CreateContainer(t.Context(), engine.ContainerSpec{Name: "c", Service: s})
	require.NoError(t, err)
	require.Contains(t, e.Env, "http_proxy=http://proxy:3128")
	require.Contains(t, e.Env, "no_proxy=internal,127.0.0.1,localhost,shop,stock")
}

func TestAnExpiredLoginBlocksOnlyAPrivateImage(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Api-Version", "1.44")
		login, _ := authconfig.Decode(r.Header.Get("X-Registry-Auth"))
		switch image := r.URL.Query().Get("fromImage"); {
		case login.Password != "":
			http.Error(w, "authentication required - personal access token is expired", http.StatusInternalServerError)
		case image == "r.example/private":
			http.Error(w, "pull access denied", http.StatusNotFound)
		case image == "r.example/large":
			io.WriteString(w, `{"error": "write /usr/bin/perl: no space left on device"}`)
		}
	}))
	defer server.Close()
	t.Setenv("DOCKER_AUTH_CONFIG", `{"auths":{"r.example":{"auth":"YWRhOnB3"}}}`)
	c, err := New(t.Context(), Options{Host: "tcp://" + server.Listener.Addr().String(), Home: t.TempDir(),
		Environment: func(string) string { return "" }})
	require.NoError(t, err)
	defer c.Close()

	var said string
	require.NoError(t, c.PullImage(t.Context(), "r.example/public", func(p engine.ImageProgress) { said += p.Text }))
	require.Equal(t, "the registry has refused your stored login", said)
	require.Contains(t, hint.Of(c.PullImage(t.Context(), "r.example/private", nil)), "docker logout")
	require.Contains(t, hint.Of(c.PullImage(t.Context(), "r.example/large", nil)), "enlarge that disk")
}

func TestLogsAreRotatedOnlyIfNobodyElseDecides(t *testing.T) {
	plain := service(t, "")
	own := service(t, "    logging: {driver: local}")
	for name, c := range map[string]struct {
		spec engine.ContainerSpec
		size string
	}{
		"a lab":            {engine.ContainerSpec{Service: extension.With(plain, extension.RotateLogs)}, "10m"},
		"a helper":         {engine.ContainerSpec{Labels: map[string]string{engine.LabelHelper: "wire"}}, "10m"},
		"its own settings": {engine.ContainerSpec{Service: extension.With(own, extension.RotateLogs)}, ""},
		"a user's project": {engine.ContainerSpec{Service: plain}, ""},
	} {
		options, _, err := createOptions(c.spec)
		require.NoError(t, err)
		require.Equal(t, c.size, options.HostConfig.LogConfig.Config["max-size"], name)
	}
}
