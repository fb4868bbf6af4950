//go:build unix

package deliver_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/supply/deliver"
)

// send sends an image with tools that record their arguments and then run script. It returns the record.
func send(t *testing.T, cluster deliver.Cluster, script string) (string, error) {
	t.Helper()
	dir := t.TempDir()
	for _, tool := range []string{"docker", "ctr", "kind", "k3d", "minikube"} {
		text := "#!/bin/sh\n[ \"$DOCKER_HOST\" = unix:///engine ] || exit 9\necho " + tool + " \"$@\" >>\"$PATH/calls\"\n" + script
		require.NoError(t, os.WriteFile(filepath.Join(dir, tool), []byte(text), 0o755))
	}
	t.Setenv("PATH", dir)
	route, ok := deliver.To(cluster)
	require.True(t, ok)
	sent := route.Send(t.Context(), deliver.Image{Engine: "unix:///engine", Ref: "ddsctl/redis", ID: "sha256:new"})
	calls, err := os.ReadFile(filepath.Join(dir, "calls"))
	require.NoError(t, err)
	return string(calls), sent
}

func TestTheContextSelectsTheTool(t *testing.T) {
	for name, want := range map[string]string{
		"kind-my-labs": "kind load docker-image --name=my-labs ddsctl/redis:latest\n",
		"k3d-labs":     "k3d image import --cluster=labs ddsctl/redis:latest\n",
		"minikube":     "minikube image load --profile=minikube ddsctl/redis:latest\n",
	} {
		calls, err := send(t, deliver.Cluster{Context: name}, "")
		require.NoError(t, err)
		require.Equal(t, want, calls)
	}
	_, ok := deliver.To(deliver.Cluster{Context: "kindergarten"})
	require.False(t, ok)
}

func TestAFailedPushNamesItsCauseAndLeavesNoTag(t *testing.T) {
	calls, err := send(t, deliver.Cluster{Context: "kind-kind", Registry: "example.org/"}, `[ "$1" != push ] || { echo denied >&2; exit 1; }`)
	require.EqualError(t, err, "docker push example.org/ddsctl/redis: exit status 1: denied")
	require.Equal(t, "docker tag sha256:new example.org/ddsctl/redis\ndocker push example.org/ddsctl/redis\ndocker rmi example.org/ddsctl/redis\n", calls)
}

func TestContainerdGetsAnImageOnlyIfItHasAnotherVersion(t *testing.T) {
	node := deliver.Cluster{Containerd: "/socket"}
	const versions = "echo sha256:old type sha256:1; echo sha256:new type sha256:2; "
	calls, err := send(t, node, versions+"echo docker.io/ddsctl/redis:latest type sha256:2")
	require.NoError(t, err)
	require.NotContains(t, calls, "import")
	calls, err = send(t, node, versions+"echo docker.io/ddsctl/redis:latest type sha256:1")
	require.NoError(t, err)
	require.Contains(t, calls, "ctr --address /socket --namespace k8s.io images import ")
}
