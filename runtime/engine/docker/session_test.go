package docker

import (
	"crypto/ed25519"
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/moby/buildkit/session/auth"
	"github.com/moby/moby/api/types/registry"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// loggedIn returns a client with three logins for an engine that, like Podman, has no sessions. The channel gets the
// logins that come with a build.
func loggedIn(t *testing.T) (*Client, chan map[string]registry.AuthConfig) {
	t.Setenv("DOCKER_AUTH_CONFIG", "")
	sent := make(chan map[string]registry.AuthConfig, 1)
	mux := http.NewServeMux()
	mux.HandleFunc("/_ping", func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Api-Version", "1.41") })
	mux.HandleFunc("POST /v1.41/build", func(_ http.ResponseWriter, r *http.Request) {
		var logins map[string]registry.AuthConfig
		text, _ := base64.URLEncoding.DecodeString(r.Header.Get("X-Registry-Config"))
		_ = json.Unmarshal(text, &logins)
		sent <- logins
		_, _ = io.Copy(io.Discard, r.Body)
	})
	folder := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(folder, "config.json"), []byte(`{"auths":{
		"https://index.docker.io/v1/": {"username": "ada", "password": "for the hub"},
		"r.example:5000": {"username": "ada", "password": "for r"},
		"token.example": {"username": "0000", "identitytoken": "refresh"}}}`), 0o600))
	c, err := New(t.Context(), Options{Host: "unix://" + serve(t, mux), Environment: variables(map[string]string{"DOCKER_CONFIG": folder})})
	require.NoError(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c, sent
}

func TestBuildKitGetsOnlyTheLoginOfTheRegistryThatAsks(t *testing.T) {
	c, _ := loggedIn(t)
	for host, want := range map[string][2]string{
		"registry-1.docker.io":         {"ada", "for the hub"},
		"r.example:5000":               {"ada", "for r"},
		"token.example":                {"", "refresh"},
		"r.example:5001":               {},
		"sub.r.example:5000":           {},
		"registry-1.docker.io.example": {},
	} {
		got, err := c.logins().Credentials(t.Context(), &auth.CredentialsRequest{Host: host})
		require.NoError(t, err)
		require.Equal(t, want, [2]string{got.GetUsername(), got.GetSecret()}, host)
	}
}

func TestAnEngineWithoutSessionsGetsTheLoginsWithTheBuild(t *testing.T) {
	c, sent := loggedIn(t)
	spec := engine.BuildSpec{Tag: "i", Context: fstest.MapFS{"Dockerfile": {}}}
	_, err := c.BuildImage(t.Context(), spec, nil)
	require.NoError(t, err)
	require.Equal(t, "for r", (<-sent)["r.example:5000"].Password)

	spec.Secrets = map[string][]byte{"pw": []byte("hush")}
	_, err = c.BuildImage(t.Context(), spec, nil)
	require.ErrorContains(t, err, "secrets and SSH keys need BuildKit")
}

func TestSSHKeysThatABuildCannotUseHaveANextStep(t *testing.T) {
	_, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKeyWithPassphrase(private, "", []byte("phrase"))
	require.NoError(t, err)
	key := filepath.Join(t.TempDir(), "key")
	require.NoError(t, os.WriteFile(key, pem.EncodeToMemory(block), 0o600))
	_, err = sshAgents(map[string]string{"default": key}, "")
	require.ErrorContains(t, err, "passphrase")
	require.Contains(t, hint.Of(err), "add the key to an SSH agent")

	_, err = sshAgents(map[string]string{"default": ""}, filepath.Join(t.TempDir(), "no-agent"))
	require.ErrorContains(t, err, "no-agent")
	require.Contains(t, hint.Of(err), "ssh-agent")
}
