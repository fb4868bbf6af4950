package kubernetes

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// clientsOf returns a client for each owner. They share a new cluster.
func clientsOf(t *testing.T, owners ...string) (clients []*Client) {
	t.Setenv("KUBECONFIG", kubetest.Config(t, kubetest.NewServer(t).URL, ""))
	for _, owner := range owners {
		client, err := New(Options{Owner: owner})
		require.NoError(t, err)
		clients = append(clients, client)
	}

	return clients
}

// createData creates a volume with the name data in a project, and returns the project's state.
func createData(t *testing.T, c *Client, project string) engine.State {
	labels := map[string]string{engine.LabelProject: project, engine.LabelLab: project}
	_, err := c.CreateVolume(t.Context(), engine.VolumeSpec{Name: "data", Labels: labels})
	require.NoError(t, err)
	state, err := c.State(t.Context(), project)
	require.NoError(t, err)

	return state
}

func TestEachOwnerAndProjectHasAValidNamespaceOfItsOwn(t *testing.T) {
	long, seen := strings.Repeat("a", 62), map[string]bool{}
	for _, owner := range []string{"b", "a-b", "c", strings.Repeat("c", 30)} {
		for _, project := range []string{"shop", "shop-a", "shop--a", "my_shop", "my-shop", long + "x", long + "y"} {
			namespace := (&Client{owner: owner}).namespaceOf(project)
			require.Regexp(t, `^[a-z][a-z0-9-]{0,61}[a-z0-9]$`, namespace)
			require.False(t, seen[namespace], namespace)
			seen[namespace] = true
		}
	}
}

func TestAWireIsNamedAfterItsNamespace(t *testing.T) {
	clients := clientsOf(t, "ada", "bob")
	wireOf := func(c *Client) string { return helper.Topology("shop", createData(t, c, "shop")).Project }

	require.Equal(t, "shop--ada", wireOf(clients[0]))
	require.Equal(t, "shop--bob", wireOf(clients[1]))
}

func TestAVolumeIsRemovedOnlyFromTheOwnersProject(t *testing.T) {
	clients := clientsOf(t, "ada", "bob")
	ada, bob := clients[0], clients[1]
	createData(t, bob, "shop")
	createData(t, ada, "shop")

	require.NoError(t, ada.RemoveVolume(t.Context(), "data"))

	left, err := ada.Projects(t.Context())
	require.NoError(t, err)
	require.Empty(t, left)
	left, err = bob.Projects(t.Context())
	require.NoError(t, err)
	require.Len(t, left["shop"].Volumes, 1)
}

func TestANamespaceWithoutAnOwnerIsNeitherTakenOverNorRemoved(t *testing.T) {
	ada := clientsOf(t, "ada")[0]
	namespace := kube.Namespace{ObjectMeta: meta("shop", "shop--ada", nil)}
	namespace.Name = "shop--ada"
	require.NoError(t, ada.call(t.Context(), http.MethodPost, "/api/v1/namespaces", nil, namespace, nil))

	labels := map[string]string{engine.LabelProject: "shop", engine.LabelLab: "shop"}
	_, err := ada.CreateVolume(t.Context(), engine.VolumeSpec{Name: "data", Labels: labels})
	require.ErrorIs(t, err, engine.ErrForeign)

	require.NoError(t, ada.Sweep(t.Context(), "shop"))
	require.NoError(t, ada.call(t.Context(), http.MethodGet, "/api/v1/namespaces/shop--ada", nil, nil, &namespace))
	require.Nil(t, namespace.DeletionTimestamp)
}
