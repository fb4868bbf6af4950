package kubernetes

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

// served returns a client with a token for an API server that the handler implements.
func served(t *testing.T, handler http.HandlerFunc) *Client {
	t.Helper()
	server := httptest.NewTLSServer(handler)
	t.Cleanup(server.Close)
	t.Setenv("KUBECONFIG", kubetest.Config(t, server.URL, "token: secret"))
	client, err := New(Options{Owner: "ada"})
	require.NoError(t, err)
	return client
}

// requests has one request of each kind: with a complete response, with a streamed one, and over a WebSocket.
var requests = map[string]func(*testing.T, *Client) error{
	"call": func(t *testing.T, c *Client) error {
		return c.call(t.Context(), http.MethodPost, "/api/v1/namespaces", nil, map[string]string{"kind": "Namespace"}, nil)
	},
	"stream": func(t *testing.T, c *Client) error {
		body, err := c.open(t.Context(), core("shop", "pods"), nil)
		if err != nil {
			return err
		}
		return body.Close()
	},
	"socket": func(t *testing.T, c *Client) error {
		channel, err := c.dial(t.Context(), core("shop", "pods", "web", "exec"), nil, execProtocol)
		if err == nil {
			channel.end()
		}
		return err
	},
}

func TestARequestIsRetriedIfTheServerIsBusy(t *testing.T) {
	for kind, want := range map[string]string{"call": `{"kind":"Namespace"}`, "stream": ""} {
		bodies := make(chan string, 20)
		c := served(t, func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			bodies <- string(body)
			if len(bodies) < 3 {
				w.Header().Set("Retry-After", "0")
				w.WriteHeader(http.StatusTooManyRequests)
			}
		})
		require.NoError(t, requests[kind](t, c), kind)
		require.Len(t, bodies, 3, kind)
		require.Equal(t, []string{want, want, want}, []string{<-bodies, <-bodies, <-bodies}, kind)
	}
}

func TestAClusterThatDoesNotAnswerIsUnreachable(t *testing.T) {
	silent := served(t, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	silent.pingTimeout = 50 * time.Millisecond
	behindAProxy := served(t, func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusBadGateway) })
	for _, c := range []*Client{silent, behindAProxy} {
		require.ErrorIs(t, c.Ping(t.Context()), engine.ErrUnreachable)
	}

	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, silent.Ping(interrupted), context.Canceled)

	healthy := served(t, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, `{"gitVersion": "v1.35.0"}`) })
	require.NoError(t, healthy.Ping(t.Context()))
}

func TestRefusalsBecomeTheErrorsOfAnEngine(t *testing.T) {
	for _, refusal := range []struct {
		code  int
		cause string
		want  error
		hint  string
	}{
		{code: http.StatusUnauthorized, want: engine.ErrPermission, hint: "kubectl auth whoami"},
		{code: http.StatusForbidden, want: engine.ErrPermission, hint: "kubectl auth whoami"},
		{code: http.StatusForbidden, cause: "NamespaceTerminating", want: engine.ErrConflict},
		{code: http.StatusConflict, want: engine.ErrConflict},
		{code: http.StatusNotFound, want: engine.ErrNotFound},
	} {
		c := served(t, func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.WriteHeader(refusal.code)
			fmt.Fprintf(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": %d, "message": "not for %s",
				"details": {"causes": [{"reason": %q}]}}`, refusal.code, r.Header.Get("Authorization"), refusal.cause)
		})
		for kind, request := range requests {
			err := request(t, c)
			require.ErrorIs(t, err, refusal.want, kind)
			require.ErrorContains(t, err, "not for Bearer secret", kind)
			require.Contains(t, hint.Of(err), refusal.hint, kind)
		}
	}
}

func TestAProxyMayRefuseInPlainText(t *testing.T) {
	c := served(t, func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "log in first", http.StatusForbidden) })
	for kind, request := range requests {
		err := request(t, c)
		require.ErrorIs(t, err, engine.ErrPermission, kind)
		require.ErrorContains(t, err, "log in first", kind)
	}
}

func TestAnOldClusterCannotRunCommands(t *testing.T) {
	c := served(t, func(w http.ResponseWriter, r *http.Request) {
		if socket, err := new(websocket.Upgrader).Upgrade(w, r, nil); err == nil {
			_ = socket.Close()
		}
	})
	require.Contains(t, hint.Of(requests["socket"](t, c)), "Kubernetes 1.30")
}

func TestARedirectToAnotherServerIsNotFollowed(t *testing.T) {
	var reached atomic.Bool
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { reached.Store(true) }))
	defer other.Close()
	c := served(t, http.RedirectHandler(other.URL, http.StatusFound).ServeHTTP)
	require.ErrorContains(t, c.Ping(t.Context()), "redirects to another server")
	require.False(t, reached.Load())
}

func TestClientGoPrintsNothing(t *testing.T) {
	printed, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	require.NoError(t, err)
	original := os.Stderr
	os.Stderr = printed
	t.Cleanup(func() { os.Stderr = original; _ = printed.Close() })
	c := served(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Warning", `299 - "would violate PodSecurity"`)
		if r.URL.Path == "/version" {
			w.Header().Set("Content-Length", "100") // client-go logs that the body is missing
		}
	})
	require.NoError(t, requests["call"](t, c))
	require.ErrorIs(t, c.Ping(t.Context()), io.ErrUnexpectedEOF)
	text, err := os.ReadFile(printed.Name())
	require.NoError(t, err)
	require.Empty(t, string(text))
}

func TestMistakesInTheKubeconfigAreExplained(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config")
	t.Setenv("KUBECONFIG", path)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	expect := func(context, want string) {
		t.Helper()
		_, err := New(Options{Context: context})
		require.ErrorIs(t, err, engine.ErrUnreachable, want)
		require.ErrorContains(t, err, want)
		require.Contains(t, hint.Of(err), "kubectl config get-contexts")
	}
	expect("", "no current context in "+path)
	const server = "server: 'https://cluster.invalid'"
	for want, c := range map[string]struct{ cluster, user, context string }{
		`context "other" does not exist`:  {cluster: server, context: "other"},
		`no server found for cluster "c"`: {},
		`context "lost" has no server`:    {cluster: server, context: "lost"},
		"missing.crt":                     {cluster: server + ", certificate-authority: missing.crt"},
		"root certificates":               {cluster: server + ", certificate-authority-data: bm90IFBFTQ=="},
		`"gcp"`:                           {cluster: server, user: "auth-provider: {name: gcp}"},
		"yaml: line":                      {cluster: server, user: "token: ["},
	} {
		require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, `current-context: lab
contexts: [{name: lab, context: {cluster: c, user: u}}, {name: lost, context: {cluster: missing, user: u}}]
clusters: [{name: c, cluster: {%s}}]
users: [{name: u, user: {%s}}]
`, c.cluster, c.user), 0o600))
		expect(c.context, want)
	}
}
