//go:build linux

package acceptance

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestAnEngineThatSharesOnlyTheHomeFolder(t *testing.T) {
	onLaptop(t)

	t.Run("quick-start", TestTheReadmeAndTheFirstLabWorkAsTyped)
	for _, c := range []struct {
		name string
		test func(r resident)
	}{
		{"python-task", solvesAPythonTask},
		{"implement", writesAProgram},
		{"design", designsASystem},
		{"lab-test", testsALabWithAWritableMount},
		{"experiment", cannotPassACommentAsAFix},
		{"refusals", learnsWhichFolderIsNotShared},
	} {
		t.Run(c.name, func(t *testing.T) { c.test(newResident(t, c.name)) })
	}
}

// resident is a user whose home folder the engine sees. It does not see the temporary folder, nor any t.TempDir.
type resident struct {
	*user

	home string
}

func newResident(t *testing.T, name string) resident {
	r := resident{newShopkeeper(t, name), newHome(t)}
	r.env = append(r.env, "HOME="+r.home, "XDG_STATE_HOME=", "XDG_CACHE_HOME=")
	return r
}

// shop writes the project of unshared.txtar into a folder, commits it, and then adds a comment.
func (r resident) shop(dir string) string {
	text, err := os.ReadFile("testdata/laptop/unshared.txtar")
	require.NoError(r.t, err)
	require.NoError(r.t, txtar.Write(txtar.Parse([]byte(strings.Replace(string(text), "NAME", r.name, 1))), dir))

	script := "git init -q && git add . && git -c user.name=Ada -c user.email=ada@ddsctl.invalid commit -qm First && " +
		"echo '# only a comment' >>web.py"
	cmd := exec.CommandContext(r.t.Context(), "sh", "-c", script)
	cmd.Dir = dir
	said, err := cmd.CombinedOutput()
	require.NoError(r.t, err, string(said))

	return dir
}

func (r resident) compareWithHead(dir string) (text string, code int) {
	out, said, code := r.try("experiment", dir, "--before=HEAD", "--fault=pause api", "--target=http://web:8080/")
	r.t.Log(said, out)
	return strings.Join(strings.Fields(said+out), " "), code
}

// requireNoCopyLeft also requires that there was a copy below the home folder.
func (r resident) requireNoCopyLeft() {
	r.requireNoCopy()
	left, err := os.ReadDir(filepath.Join(r.home, ".cache", "ddsctl", "copies"))
	require.NoError(r.t, err)
	require.Empty(r.t, left)
}

func solvesAPythonTask(r resident) {
	const lab = "retry-storm"
	dir := filepath.Join(r.home, "my-"+lab)
	r.run("lab", "init", lab, dir)
	solution, err := openLab(r.t, lab).File("retry_budget.py")
	require.NoError(r.t, err)
	require.NoError(r.t, os.WriteFile(filepath.Join(dir, "retry.py"), solution, 0o644))

	store := progress.New(filepath.Join(r.home, ".local", "state", "ddsctl", "progress"), nil)
	_, err = store.Attempt(lab, "afterwards", progress.Attempt{Passed: true}) // the question that unlocks the task
	require.NoError(r.t, err)

	r.t.Cleanup(func() { _ = r.command(context.Background(), "lab", "down", lab).Run() })
	r.run("lab", "up", dir)
	out, _ := r.run("exercise", "check", lab, "budget")
	r.t.Log(out)
}

func writesAProgram(r resident) {
	p, err := implement.Open(r.t.Context(), "implement-retry-storm")
	require.NoError(r.t, err)
	folder, err := implement.StartFolder(p, filepath.Join(r.home, "client"), implement.Python)
	require.NoError(r.t, err)
	require.NoError(r.t, writeFile(folder.Main(), solutionOf(r.t, p, "main.py")))

	result := r.once(p.Name, folder.Dir, "--stage", "1")
	require.NotEmpty(r.t, result.Stages)
	require.Equal(r.t, expect.Holds, result.Stages[0].Verdict, "%+v", result.Stages[0])
}

func designsASystem(r resident) {
	dir := filepath.Join(r.home, "search")
	s := r.screen(24, 80, noColor, "design", "search", dir, "--round", "1")
	s.sees("✗ 1 It works", "the index does not fit")

	solution, err := openLab(r.t, "design-search").Solution("ring/compose.yaml")
	require.NoError(r.t, err)
	require.NoError(r.t, writeFile(filepath.Join(dir, "compose.yaml"), string(solution)))
	s.sees("leaf-a")
	s.sees("✓ 1 It works", "✓ cost at most")
	s.press("q\r")
	s.sees("you have the points of 1 of 4 rounds")
}

// mountingLab has an experiment that needs the page, and then changes it.
const mountingLab = `
version: 1
title: The shop
experiments:
  - name: outage
    label: write, then kill
    steps:
      - run: {node: web, run: [sh, -c, "grep Welcome /pages/last.html && echo changed >>/pages/last.html"]}
      - inject: [kill, api]
    settle: 1s
    window: 2s
    figure: nodes that are down
    value: nodes_down
    noise: 0.1
`

func testsALabWithAWritableMount(r resident) {
	dir := r.shop(filepath.Join(r.home, "shop"))
	require.NoError(r.t, writeFile(filepath.Join(dir, "lab.yaml"), mountingLab))
	replaceIn(r.t, filepath.Join(dir, "compose.yaml"), `:/pages:ro"]`, ":/pages\"]\n    user: root")

	r.run("lab", "test", dir, "--only", "experiments", "--trust")
	r.requireNoCopyLeft()

	page, err := os.ReadFile(filepath.Join(dir, "pages", "last.html"))
	require.NoError(r.t, err)
	require.Equal(r.t, "Welcome to the shop\n", string(page))
}

func cannotPassACommentAsAFix(r resident) {
	text, code := r.compareWithHead(r.shop(filepath.Join(r.home, "shop")))

	require.Equal(r.t, exit.Unmet, code)
	require.Contains(r.t, text, "No clear difference")
	require.Contains(r.t, text, "failed requests 0 0 slowest", "both sides have the page")
	require.NotRegexp(r.t, `failed requests [1-9]`, text)
	r.requireNoCopyLeft()
}

func learnsWhichFolderIsNotShared(r resident) {
	outside := r.shop(r.t.TempDir())
	unseen := "the container engine cannot see " + filepath.Join(outside, "pages")

	_, said, code := r.try("lab", "up", outside)
	require.Equal(r.t, exit.Failed, code, said)
	require.Contains(r.t, said, unseen)
	require.Contains(r.t, said, "such as your home folder")
	require.True(r.t, r.state().Empty())

	text, code := r.compareWithHead(outside)
	require.Equal(r.t, exit.Failed, code)
	require.Contains(r.t, text, unseen)
	r.requireNoCopyLeft()

	r.env = append(r.env, "XDG_CACHE_HOME="+r.t.TempDir())
	text, code = r.compareWithHead(r.shop(filepath.Join(r.home, "shop")))
	require.Equal(r.t, exit.Failed, code)
	require.Contains(r.t, text, "cannot see the private copy in "+os.TempDir())
	require.Contains(r.t, text, "set TMPDIR")
	r.requireNoCopy()
}
