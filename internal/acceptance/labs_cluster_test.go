package acceptance

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/owner"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// rowsVariable makes TestLabs use the cluster of the kubeconfig. It names the folder for each lab's row in the table of
// .ci/kubernetes/labs.txt.
const rowsVariable = "DDSCTL_CLUSTER_ROWS"

// clusterOwner owns the labs that scripts start in a real cluster. Their namespaces end in --test.
const clusterOwner = "test"

// useCluster lets a script use the cluster that .ci/kubernetes/cluster has selected.
func useCluster(env *testscript.Env) {
	env.Setenv(workspace.RuntimeVariable, workspace.RuntimeKubernetes)
	env.Setenv(owner.Variable, clusterOwner)
	for _, name := range []string{"KUBECONFIG", workspace.ContainerdVariable} {
		env.Setenv(name, os.Getenv(name))
	}
}

// clusterRun is the script of one lab in a cluster.
type clusterRun struct {
	lab        *labs.Lab
	up, served bool
}

// moveToCluster changes the parameters of a lab's script, and writes the lab's row when the test ends. The script
// continues after a failure, so that the row shows everything that works.
func moveToCluster(t *testing.T, slug string, p *testscript.Params) {
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	run := &clusterRun{lab: lab}
	setup := p.Setup
	p.ContinueOnError = true
	p.Condition = func(condition string) (bool, error) { return condition == "cluster", nil }
	p.Cmds["budget"] = run.budget
	p.Setup = func(env *testscript.Env) error {
		err := setup(env)
		useCluster(env)
		env.Defer(func() { leftNothingInCluster(t, slug) })
		t.Cleanup(func() {
			row := run.row(t, filepath.Join(env.Getenv("XDG_STATE_HOME"), "ddsctl"))
			require.NoError(t, os.WriteFile(filepath.Join(os.Getenv(rowsVariable), slug+".row"), []byte(row), 0o644))
		})
		return err
	}
}

// budget also waits for a successful request, if the lab starts with traffic. Every script calls it while the lab is healthy.
func (r *clusterRun) budget(ts *testscript.TestScript, neg bool, args []string) {
	budget(ts, neg, args)
	r.up = true
	for try := 0; r.hasTraffic() && !r.served; try++ {
		if try == 20 {
			ts.Fatalf("no request of the lab's traffic succeeds")
		}
		ts.Check(ts.Exec("ddsctl", "traffic", "show", "--for", "1s", "-o", "json"))
		r.served = regexp.MustCompile(`"succeeded": *[1-9]`).MatchString(ts.ReadFile("stdout"))
	}
}

func (r *clusterRun) hasTraffic() bool { return len(r.lab.Workloads()) > 0 }

// row returns the cells for `lab up`, traffic, scenario, exercises and the whole script.
func (r *clusterRun) row(t *testing.T, state string) string {
	word := map[bool]string{true: "yes", false: "FAILED"}
	traffic := word[r.served]
	if !r.hasTraffic() {
		traffic = "none"
	}
	played, _, err := record.NewStore(filepath.Join(state, "runs")).Load(r.lab.Slug)
	scenario := word[err == nil && played.Verdict == expect.Holds]
	done, err := progress.New(filepath.Join(state, "progress"), nil).Load(r.lab.Slug)
	require.NoError(t, err)
	passed := 0
	for _, ex := range r.lab.Format.Exercises {
		if slices.ContainsFunc(done.Of(ex.ID).Attempts, func(a progress.Attempt) bool { return a.Passed }) {
			passed++
		}
	}
	return fmt.Sprintf("%s | %s | %s | %d of %d | %s\n", word[r.up], traffic, scenario, passed, len(r.lab.Format.Exercises), word[!t.Failed()])
}

func leftNothingInCluster(t *testing.T, project string) {
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	client, err := kubernetes.New(kubernetes.Options{Owner: clusterOwner})
	require.NoError(t, err)
	defer client.Close()
	launcher := launch.New(client, launch.Options{Address: client.Address()})
	result, err := launcher.Down(ctx, project, lifecycle.DownOptions{DeleteVolumes: true}, launch.Show{})
	assert.NoError(t, err)
	assert.False(t, result.Changed(), "the script left objects in the cluster")
}
