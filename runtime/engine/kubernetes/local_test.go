package kubernetes

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// New sends no request, so nothing connects to these addresses.
func TestOnlyALocalClusterNeedsNoName(t *testing.T) {
	const production = "gke_acme_europe-west1_production"
	madeBy := func(provider string) string {
		return ", extensions: [{name: cluster_info, extension: {provider: " + provider + "}}]"
	}
	const plugin = "exec: {apiVersion: client.authentication.k8s.io/v1, command: login, interactiveMode: Never}"

	for name, c := range map[string]struct {
		context, server, more, user string
		local                       bool
	}{
		"loopback":            {context: production, server: "https://127.0.0.1:6443", local: true},
		"loopback of IPv6":    {context: "a", server: "https://[::1]:6443", local: true},
		"localhost":           {context: "a", server: "https://localhost:6443", local: true},
		"k3d":                 {context: "a", server: "https://0.0.0.0:6443", local: true},
		"minikube":            {"a", "https://192.168.49.2:8443", madeBy("minikube.sigs.k8s.io"), "", true},
		"make cluster":        {"a", "https://10.213.0.2:6443", madeBy("ddsctl"), "", true},
		"a remote minikube":   {"a", "https://192.0.2.77:8443", madeBy("minikube.sigs.k8s.io"), "", false},
		"a public address":    {context: "kind-kind", server: "https://192.0.2.77"},
		"a private address":   {context: "minikube", server: "https://10.213.0.2:6443"},
		"kubectl proxy":       {context: production, server: "http://127.0.0.1:16443"},
		"a proxy":             {context: "a", server: "https://127.0.0.1", more: ", proxy-url: 'socks5://127.0.0.1:1'"},
		"a credential plugin": {context: "a", server: "https://127.0.0.1:6443", user: plugin},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "kubeconfig")
			require.NoError(t, os.WriteFile(path, fmt.Appendf(nil, `{apiVersion: v1, kind: Config, current-context: %s,
  contexts: [{name: %[1]s, context: {cluster: c, user: u}}],
  clusters: [{name: c, cluster: {server: %q%s}}], users: [{name: u, user: {%s}}]}`,
				c.context, c.server, c.more, c.user), 0o600))
			t.Setenv("KUBECONFIG", path)

			_, err := New(Options{Context: c.context})
			require.NoError(t, err, "a named cluster is always used")

			_, err = New(Options{})
			if c.local {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, ErrNotLocal)
			require.Contains(t, hint.Of(err), "--host "+c.context)
		})
	}
}

func TestAnAddressOfThisComputerIsLocalButItsNetworkIsNot(t *testing.T) {
	interfaces := []net.Addr{&net.IPNet{IP: net.ParseIP("192.168.1.5"), Mask: net.CIDRMask(24, 32)}}
	require.True(t, isOwnAddress(netip.MustParseAddr("192.168.1.5"), interfaces, false))
	require.False(t, isOwnAddress(netip.MustParseAddr("192.168.1.6"), interfaces, false))
}

func TestATunnelToHostedMachinesIsNotLocal(t *testing.T) {
	for provider, want := range map[string]error{
		"": nil, "kind://docker/kind/kind-control-plane": nil, "k3s://k3d-labs-server-0": nil,
		"aws:///eu-west-1a/i-0": ErrNotLocal, "gce://acme/europe-west1-b/pool-0": ErrNotLocal,
	} {
		c := served(t, func(w http.ResponseWriter, _ *http.Request) {
			_, _ = fmt.Fprintf(w, `{"items": [{"metadata": {"name": "m"}, "spec": {"providerID": %q}}]}`, provider)
		})
		require.ErrorIs(t, c.Ping(t.Context()), want, provider)

		named, err := New(Options{Context: "test"})
		require.NoError(t, err)
		require.NoError(t, named.Ping(t.Context()), provider)
	}
}
