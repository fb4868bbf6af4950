package acceptance

import (
	"cmp"
	"os"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

// TestScriptsInACluster runs the scripts that use ddsctl with a Kubernetes cluster.
func TestScriptsInACluster(t *testing.T) {
	config := kubetest.Cluster(t)
	p := params("testdata/script-kubernetes")
	p.Setup = func(env *testscript.Env) error {
		env.Setenv("KUBECONFIG", config)
		env.Setenv(workspace.RuntimeVariable, workspace.RuntimeKubernetes)
		env.Setenv("XDG_RUNTIME_DIR", env.WorkDir)
		return nil
	}
	runScripts(t, p)
}

// TestScriptsInARealCluster runs the scripts that need two nodes with kubelets.
func TestScriptsInARealCluster(t *testing.T) {
	if os.Getenv(kubetest.RealVariable) == "" {
		t.Skip("needs the cluster of `make kubernetes-test`")
	}
	client := dockerEngine(t)
	p := params("testdata/script-cluster")
	p.Setup = func(env *testscript.Env) error {
		useCluster(env)
		env.Setenv("HOME", env.WorkDir)
		env.Setenv("DOCKER_HOST", client.Address())
		env.Setenv("DDSCTL_NODE_BINARY", os.Getenv("DDSCTL_NODE_BINARY"))
		env.Setenv("PODS", cmp.Or(os.Getenv("PODS"), "10"))
		return nil
	}
	runScripts(t, p)
}
