package docker

import (
	"net"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/docker/cli/cli/config/configfile"
	contextendpoint "github.com/docker/cli/cli/context/docker"
	"github.com/docker/cli/cli/context/store"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func variables(pairs map[string]string) func(string) string {
	return func(name string) string { return pairs[name] }
}

// putContext stores a Docker context below a home folder, as `docker context create` does.
func putContext(t *testing.T, home, name, host string, tls bool) {
	contexts := store.New(filepath.Join(home, ".docker", "contexts"), store.NewConfig(func() any { return &map[string]any{} }))
	endpoints := map[string]any{"kubernetes": map[string]any{}}
	if host != "" {
		endpoints = map[string]any{contextendpoint.DockerEndpoint: contextendpoint.EndpointMeta{Host: host}}
	}
	require.NoError(t, contexts.CreateOrUpdate(store.Metadata{Name: name, Endpoints: endpoints}))
	if tls {
		files := &store.EndpointTLSData{Files: map[string][]byte{"ca.pem": []byte("its CA")}}
		require.NoError(t, contexts.ResetEndpointTLSMaterial(name, contextendpoint.DockerEndpoint, files))
	}
}

func TestTheEngineIsLookedForAsDockersOwnClientDoes(t *testing.T) {
	home, certs := t.TempDir(), t.TempDir()
	putContext(t, home, "far", "tcp://far:2376", true)
	putContext(t, home, "near", "unix:///near.sock", false)
	putContext(t, home, "other", "ssh://ada@other", false)
	putContext(t, home, "kubernetes", "", false)
	require.NoError(t, os.WriteFile(filepath.Join(home, ".docker", "ca.pem"), []byte("of the home folder"), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(certs, "ca.pem"), []byte("of DOCKER_CERT_PATH"), 0o600))

	for _, c := range []struct {
		name, host string
		env        map[string]string
		current    string // context of the configuration
		want, from string
		ca         string
		unverified bool
	}{
		{name: "said on the command line", host: "tcp://h:1", env: map[string]string{"DOCKER_HOST": "tcp://e:1"}, want: "tcp://h:1", from: "--host"},
		{name: "DOCKER_HOST comes before a context", env: map[string]string{"DOCKER_HOST": "tcp://e:1", "DOCKER_CONTEXT": "near"}, want: "tcp://e:1", from: "DOCKER_HOST"},
		{name: "without a scheme", env: map[string]string{"DOCKER_HOST": "e:1"}, want: "tcp://e:1", from: "DOCKER_HOST"},
		{name: "with certificates", env: map[string]string{"DOCKER_HOST": "tcp://e:1", "DOCKER_TLS_VERIFY": "1", "DOCKER_CERT_PATH": certs},
			want: "tcp://e:1", from: "DOCKER_HOST", ca: "of DOCKER_CERT_PATH"},
		{name: "with certificates in ~/.docker", env: map[string]string{"DOCKER_HOST": "tcp://e:1", "DOCKER_TLS_VERIFY": "yes"},
			want: "tcp://e:1", from: "DOCKER_HOST", ca: "of the home folder"},
		{name: "DOCKER_TLS does not verify", env: map[string]string{"DOCKER_HOST": "tcp://e:1", "DOCKER_TLS": "1"},
			want: "tcp://e:1", from: "DOCKER_HOST", ca: "of the home folder", unverified: true},
		{name: "DOCKER_CONTEXT", env: map[string]string{"DOCKER_CONTEXT": "near"}, current: "far", want: "unix:///near.sock", from: "docker context near"},
		{name: "the current context", current: "far", want: "tcp://far:2376", from: "docker context far", ca: "its CA"},
		{name: "a context over SSH", current: "other", want: "ssh://ada@other", from: "docker context other"},
	} {
		t.Run(c.name, func(t *testing.T) {
			where, err := locate(Options{Host: c.host, Home: home, Environment: variables(c.env)}, &configfile.ConfigFile{CurrentContext: c.current})
			require.NoError(t, err)
			require.Equal(t, c.want, where.Host)
			require.Equal(t, c.from, where.source)
			require.Equal(t, c.unverified, where.SkipTLSVerify)
			if c.ca == "" {
				require.Nil(t, where.TLSData)
				return
			}
			require.Equal(t, c.ca, string(where.TLSData.CA))
		})
	}
	for _, name := range []string{"gone", "kubernetes"} {
		_, err := New(t.Context(), Options{Home: home, Environment: variables(map[string]string{"DOCKER_CONTEXT": name})})
		require.ErrorIs(t, err, engine.ErrUnreachable)
		require.ErrorContains(t, err, name)
		require.Contains(t, hint.Of(err), "docker context")
	}
	_, err := New(t.Context(), Options{Home: t.TempDir(), Environment: variables(map[string]string{"DOCKER_HOST": "tcp://e:1", "DOCKER_TLS_VERIFY": "1"})})
	require.ErrorContains(t, err, "ca.pem", "a certificate that was asked for and is missing is not ignored")
}

// socketDir returns a temporary folder for Unix sockets. On macOS, the path from t.TempDir is too long for them.
func socketDir(t *testing.T) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("needs Unix sockets, which Wine lacks and engines on Windows do not use")
	}
	dir, err := os.MkdirTemp("", "") //nolint:usetesting // the path of a socket must be short
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	return dir
}

func listen(t *testing.T, parts ...string) string {
	t.Helper()
	path := filepath.Join(parts...)
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o700))
	listener, err := net.Listen("unix", path)
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	return "unix://" + path
}

func TestTheSocketsOfLaptopsAreFound(t *testing.T) {
	home, run, temp := socketDir(t), socketDir(t), socketDir(t)
	env := variables(map[string]string{"XDG_RUNTIME_DIR": run, "TMPDIR": temp})
	usual := candidates(env, home)
	// In the order in which they are tried, from the last to the first: each new one is preferred.
	for _, c := range []struct{ source, folder, path string }{
		{"Podman machine", temp, "podman/podman-machine-default-api.sock"},
		{"rootless Podman", run, "podman/podman.sock"},
		{"Rancher Desktop", home, ".rd/docker.sock"},
		{"Colima", home, ".colima/default/docker.sock"},
		{"OrbStack", home, ".orbstack/run/docker.sock"},
		{"Docker Desktop", home, ".docker/desktop/docker.sock"},
		{"Docker Desktop", home, ".docker/run/docker.sock"},
		{"rootless Docker", run, "docker.sock"},
	} {
		want := candidate{listen(t, c.folder, c.path), c.source}
		require.Contains(t, usual, want)
		require.Equal(t, want, firstAnswering(usual[1:]), "without /var/run/docker.sock, which this machine may have")
	}
}

func TestASocketThatAStoppedEngineLeftIsPassedOver(t *testing.T) {
	dir := socketDir(t)
	stale := filepath.Join(dir, "stale.sock")
	listener, err := net.ListenUnix("unix", &net.UnixAddr{Name: stale, Net: "unix"})
	require.NoError(t, err)
	listener.SetUnlinkOnClose(false)
	require.NoError(t, listener.Close())
	require.FileExists(t, stale)

	none, old := candidate{"unix://" + filepath.Join(dir, "none.sock"), "none"}, candidate{"unix://" + stale, "stale"}
	require.Equal(t, old, firstAnswering([]candidate{none, old}), "the error is to be about the engine that was there")
	require.Equal(t, none, firstAnswering([]candidate{none}))
	live := candidate{listen(t, dir, "live.sock"), "live"}
	require.Equal(t, live, firstAnswering([]candidate{none, old, live}))
}
