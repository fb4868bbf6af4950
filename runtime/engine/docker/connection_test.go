package docker

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/moby/moby/api/pkg/authconfig"
	"github.com/moby/moby/api/types/registry"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// dialStdio names the socket that this test program connects to its standard input and output, as `docker system dial-stdio` does.
const dialStdio = "DDSCTL_TEST_DIAL_STDIO"

func TestMain(m *testing.M) {
	if path := os.Getenv(dialStdio); path != "" {
		conn, err := net.Dial("unix", path)
		if err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		go func() {
			_, _ = io.Copy(conn, os.Stdin)
			_ = conn.(*net.UnixConn).CloseWrite()
		}()
		_, _ = io.Copy(os.Stdout, conn)
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// program puts a shell script into a folder that comes first in the PATH.
func program(t *testing.T, name, script string) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script), 0o755))
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// answering is an engine that answers a ping and takes an image's name. It keeps the logins that came with pulls.
func answering(t *testing.T) (handler http.Handler, logins chan registry.AuthConfig) {
	logins = make(chan registry.AuthConfig, 10)
	mux := http.NewServeMux()
	mux.HandleFunc("/_ping", func(w http.ResponseWriter, _ *http.Request) { w.Header().Set("Api-Version", "1.44") })
	mux.HandleFunc("POST /v1.44/images/create", func(w http.ResponseWriter, r *http.Request) {
		login, err := authconfig.Decode(r.Header.Get("X-Registry-Auth"))
		if err != nil {
			t.Error(err)
		}
		logins <- *login
		if r.URL.Query().Get("tag") == "private" && login.Username == "" {
			http.Error(w, `{"message":"no basic auth credentials"}`, http.StatusInternalServerError)
			return
		}
		_, _ = io.WriteString(w, `{"status":"Downloaded"}`)
	})
	return mux, logins
}

func serve(t *testing.T, handler http.Handler) (socket string) {
	server := httptest.NewUnstartedServer(handler)
	socket = filepath.Join(socketDir(t), "engine.sock")
	listener, err := net.Listen("unix", socket)
	require.NoError(t, err)
	_ = server.Listener.Close()
	server.Listener = listener
	server.Start()
	t.Cleanup(server.Close)
	return socket
}

func TestAnEngineIsReachedOverSSH(t *testing.T) {
	handler, _ := answering(t)
	socket, asked := serve(t, handler), filepath.Join(t.TempDir(), "asked")
	test, err := os.Executable()
	require.NoError(t, err)
	program(t, "ssh", fmt.Sprintf("echo \"$@\" >> '%s'\n%s='%s' exec '%s'\n", asked, dialStdio, socket, test))

	home := t.TempDir()
	putContext(t, home, "far", "ssh://ada@far:2222", false)
	for name, env := range map[string]map[string]string{
		"DOCKER_HOST": {"DOCKER_HOST": "ssh://ada@far:2222"}, "a context": {"DOCKER_CONTEXT": "far"},
	} {
		require.NoError(t, os.RemoveAll(asked))
		c, err := New(t.Context(), Options{Home: home, Environment: variables(env)})
		require.NoError(t, err, name)
		require.NoError(t, c.Ping(t.Context()), name)
		require.Equal(t, "ssh://ada@far:2222", c.Address())
		require.NoError(t, c.Close())
		words, err := os.ReadFile(asked)
		require.NoError(t, err)
		require.Contains(t, string(words), "far", name)
		require.Contains(t, string(words), "docker system dial-stdio", name)
	}
}

func TestASSHConnectionThatFailsSaysWhy(t *testing.T) {
	// Like the real one, it fails after the request was written to it. Otherwise the error can be a broken pipe, and only the hint leads to the cause.
	program(t, "ssh", "read -r request\necho 'ssh: connect to host far port 22: Connection refused' >&2\nexit 255\n")
	err := at(t, "ssh://ada@far").Ping(t.Context())
	require.ErrorIs(t, err, engine.ErrUnreachable)
	require.ErrorContains(t, err, "Connection refused")
	require.Contains(t, hint.Of(err), "ssh ada@far docker version")
}

func TestCertificatesAreTakenFromTheHomeFolder(t *testing.T) {
	handler, _ := answering(t)
	server := httptest.NewUnstartedServer(handler)
	server.TLS = &tls.Config{ClientAuth: tls.RequireAnyClientCert}
	server.StartTLS()
	defer server.Close()

	home := t.TempDir()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{SerialNumber: big.NewInt(1), NotAfter: time.Now().Add(time.Hour)}
	own, err := x509.CreateCertificate(rand.Reader, template, template, key.Public(), key)
	require.NoError(t, err)
	private, err := x509.MarshalPKCS8PrivateKey(key)
	require.NoError(t, err)
	require.NoError(t, os.Mkdir(filepath.Join(home, ".docker"), 0o700))
	for name, block := range map[string]*pem.Block{"ca.pem": {Type: "CERTIFICATE", Bytes: server.Certificate().Raw},
		"cert.pem": {Type: "CERTIFICATE", Bytes: own}, "key.pem": {Type: "PRIVATE KEY", Bytes: private}} {
		require.NoError(t, os.WriteFile(filepath.Join(home, ".docker", name), pem.EncodeToMemory(block), 0o600))
	}
	host := "tcp://" + server.Listener.Addr().String()
	c, err := New(t.Context(), Options{Home: home, Environment: variables(map[string]string{"DOCKER_HOST": host, "DOCKER_TLS_VERIFY": "1"})})
	require.NoError(t, err)
	defer func() { _ = c.Close() }()
	require.NoError(t, c.Ping(t.Context()))

	plain, err := New(t.Context(), Options{Home: home, Environment: variables(map[string]string{"DOCKER_HOST": host})})
	require.NoError(t, err)
	defer func() { _ = plain.Close() }()
	require.Error(t, plain.Ping(t.Context()), "this engine speaks TLS only")
}

func TestLoginsComeFromWhereDockerLoginPutThem(t *testing.T) {
	t.Setenv("DOCKER_AUTH_CONFIG", "")
	handler, logins := answering(t)
	socket := serve(t, handler)
	// The helper is asked for one registry at a time, and answers with its name.
	program(t, "docker-credential-safe", `read -r server
case $server in
*unknown*) echo "credentials not found in native keychain"; exit 1 ;;
*) printf '{"ServerURL":"%s","Username":"ada","Secret":"for %s"}' "$server" "$server" ;;
esac
`)
	for _, c := range []struct{ name, config, image, user, password string }{
		{"the file itself", `{"auths":{"r.example":{"auth":"YWRhOnB3"}}}`, "r.example/a:private", "ada", "pw"},
		{"a store for all registries", `{"credsStore":"safe"}`, "r.example/a:private", "ada", "for r.example"},
		{"a helper for one registry", `{"credHelpers":{"r.example":"safe"}}`, "r.example/a:private", "ada", "for r.example"},
		{"Docker Hub", `{"credsStore":"safe"}`, "ada/a:private", "ada", "for https://index.docker.io/v1/"},
		{"another registry", `{"credHelpers":{"r.example":"safe"}}`, "other.example/a", "", ""},
		{"no login", `{"credsStore":"safe"}`, "unknown.example/a", "", ""},
		{"a helper that is not installed", `{"credsStore":"not-there"}`, "r.example/a", "", ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			home := t.TempDir()
			require.NoError(t, os.Mkdir(filepath.Join(home, ".docker"), 0o700))
			require.NoError(t, os.WriteFile(filepath.Join(home, ".docker", "config.json"), []byte(c.config), 0o600))
			client, err := New(t.Context(), Options{Host: "unix://" + socket, Home: home, Environment: variables(nil)})
			require.NoError(t, err)
			defer func() { _ = client.Close() }()
			require.NoError(t, client.Ping(t.Context()))
			require.NoError(t, client.PullImage(t.Context(), c.image, nil))
			login := <-logins
			require.Equal(t, c.user, login.Username)
			require.Equal(t, c.password, login.Password)

			if strings.Contains(c.config, "not-there") {
				err := client.PullImage(t.Context(), "r.example/a:private", nil)
				require.ErrorContains(t, err, "no basic auth credentials")
				require.ErrorContains(t, err, "docker-credential-not-there")
				require.Contains(t, hint.Of(err), "credsStore")
				<-logins
			}
		})
	}
}
