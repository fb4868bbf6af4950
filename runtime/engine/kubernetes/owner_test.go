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

// createOwnerless creates the namespace of a project as versions without owners did.
func createOwnerless(t *testing.T, c *Client, project string) {
	namespace := kube.Namespace{ObjectMeta: meta(project, project, nil)}
	require.NoError(t, c.call(t.Context(), http.MethodPost, "/api/v1/namespaces", nil, namespace, nil))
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
			namespace := (&Client{owner: owner}).ownHome(project).namespace
			require.Regexp(t, `^[a-z][a-z0-9-]{0,61}[a-z0-9]$`, namespace)
			require.False(t, seen[namespace], namespace)
			seen[namespace] = true
		}
	}
}

func TestAWireIsNamedAfterItsNamespaceUnlessItsLabHasNoOwner(t *testing.T) {
	clients := clientsOf(t, "ada", "bob")
	createOwnerless(t, clients[0], "old_shop")
	wireOf := func(c *Client, project string) string {
		return helper.Topology(project, createData(t, c, project)).Project
	}

	require.Equal(t, "shop--ada", wireOf(clients[0], "shop"))
	require.Equal(t, "shop--bob", wireOf(clients[1], "shop"))
	require.Equal(t, "old_shop", wireOf(clients[1], "old_shop"))
}

func TestAVolumeIsRemovedFromTheOwnersProjectFirst(t *testing.T) {
	clients := clientsOf(t, "ada", "bob")
	ada, bob := clients[0], clients[1]
	createData(t, bob, "shop")
	createData(t, ada, "shop")
	for _, project := range []string{"a", "b", "c", "x", "y", "z"} {
		createOwnerless(t, ada, project)
		require.True(t, createData(t, ada, project).Ownerless)
	}

	require.NoError(t, ada.RemoveVolume(t.Context(), "data"))

	left, err := ada.Projects(t.Context())
	require.NoError(t, err)
	require.NotContains(t, left, "shop")
	require.Len(t, left, 6)
	left, err = bob.Projects(t.Context())
	require.NoError(t, err)
	require.Len(t, left["shop"].Volumes, 1)
}

func TestEarlierVersionsDoNotFindANamespaceWithAnOwner(t *testing.T) {
	ada := clientsOf(t, "ada")[0]
	createData(t, ada, "shop")
	createOwnerless(t, ada, "old")

	found, err := ada.namespaces(t.Context(), managed("")) // their query
	require.NoError(t, err)
	require.Equal(t, map[string]string{"old": "old"}, found)
}

func TestANamespaceOfAnotherProjectIsNotTakenOver(t *testing.T) {
	ada := clientsOf(t, "ada")[0]
	createOwnerless(t, ada, "shop--ada")

	_, err := ada.State(t.Context(), "shop")
	require.ErrorIs(t, err, engine.ErrForeign)
}
