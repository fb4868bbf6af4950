package manifesttest

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine/kubernetes/kubetest"
)

const (
	// setupPage has two blocks of commands: one creates pageNamespace, and the other deletes it.
	setupPage     = "../../../docs/kubectl.md"
	pageNamespace = "ddsctl-book"

	commandTimeout = 10 * time.Minute // the first command builds images
	// routingDelay is the time that the page gives a Service to notice a change of its Pods.
	routingDelay = 2 * time.Second
)

var (
	textBlock    = regexp.MustCompile("(?s)```text\n(.*?)```")
	waitsForPods = regexp.MustCompile(`kubectl (rollout status|wait) `)
)

// TestTheSectionsWorkAsTyped runs each command of a section once, and compares its output with the guide. Each lab has
// a namespace of its own. ddsctl and kubectl must be on the PATH.
func TestTheSectionsWorkAsTyped(t *testing.T) {
	if os.Getenv(kubetest.RealVariable) == "" {
		t.Skip("needs the cluster of `make kubernetes-test`")
	}
	page, err := os.ReadFile(setupPage)
	require.NoError(t, err)

	for _, slug := range withManifests {
		t.Run(slug, func(t *testing.T) {
			t.Parallel()
			blocks := textBlock.FindAllStringSubmatch(strings.ReplaceAll(string(page), pageNamespace, "book-"+slug), -1)
			require.Len(t, blocks, 2)
			steps := stepsOf(sectionOf(open(t, slug)))
			require.NotEmpty(t, steps)

			r := newReader(t)
			r.follow(step{command: blocks[0][1]})
			defer r.follow(step{command: blocks[1][1]})
			for _, s := range steps {
				if !r.follow(s) {
					state, _ := r.run("kubectl get pods,events; kubectl logs -l app --all-containers --prefix")
					t.Fatal(state)
				}
			}

			left, err := r.run("kubectl get deployments,statefulsets,services,secrets,pvc --output name")
			require.NoError(t, err)
			assert.Empty(t, left, "the section removes its lab")
		})
	}
}

// reader types commands in an empty folder, with a kubeconfig of their own.
type reader struct {
	t               *testing.T
	dir, kubeconfig string
}

func newReader(t *testing.T) reader {
	config, err := os.ReadFile(os.Getenv(kubetest.RealVariable))
	require.NoError(t, err)

	r := reader{t: t, dir: t.TempDir(), kubeconfig: filepath.Join(t.TempDir(), "kubeconfig")}
	require.NoError(t, os.WriteFile(r.kubeconfig, config, 0o600))
	return r
}

// follow runs a step, and reports whether it has printed what the guide shows. If the guide shows nothing, the command
// must succeed.
func (r reader) follow(s step) bool {
	printed, err := r.run(s.command)
	r.t.Logf("$ %s\n%s", s.command, printed)
	if waitsForPods.MatchString(s.command) {
		time.Sleep(routingDelay)
	}

	if len(s.shown) == 0 {
		return assert.NoError(r.t, err, s.command)
	}
	return assert.True(r.t, matches(s.shown, printed), "the guide shows:\n%s", strings.Join(s.shown, "\n"))
}

// run returns what a command line prints on the terminal.
func (r reader) run(line string) (string, error) {
	ctx, cancel := context.WithTimeout(r.t.Context(), commandTimeout)
	defer cancel()

	cmd := exec.CommandContext(ctx, "bash", "-e", "-o", "pipefail", "-c", line)
	cmd.Dir, cmd.WaitDelay = r.dir, time.Second
	cmd.Env = append(os.Environ(), "KUBECONFIG="+r.kubeconfig, "KUBECACHEDIR="+filepath.Dir(r.kubeconfig))
	printed, err := cmd.CombinedOutput()
	return string(printed), err
}
