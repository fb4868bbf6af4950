package repotest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// checkout is a repository with .ci/pick-labs and thirty labs, lab0 to lab29.
type checkout struct {
	t   *testing.T
	dir string
}

func newCheckout(t *testing.T) checkout {
	if runtime.GOOS != "linux" {
		t.Skip("CI plays labs only on Linux")
	}
	script, err := os.ReadFile(root + "/.ci/pick-labs")
	require.NoError(t, err)
	c := checkout{t, t.TempDir()}
	c.run("git", "init", "--quiet", "--initial-branch", "main")
	c.write(".ci/pick-labs", string(script))
	for n := range 30 {
		c.write(fmt.Sprintf("labs/ch02/lab%d/lab.yaml", n), "")
	}
	c.change()
	return c
}

func (c checkout) write(name, text string) {
	path := filepath.Join(c.dir, name)
	require.NoError(c.t, os.MkdirAll(filepath.Dir(path), 0o700))
	require.NoError(c.t, os.WriteFile(path, []byte(text), 0o600))
}

func (c checkout) run(program string, args ...string) (stdout, stderr string) {
	var out, problems strings.Builder
	cmd := exec.CommandContext(c.t.Context(), program, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = c.dir, &out, &problems
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + c.dir,
		// With fixed dates, the commits have the same hashes in every run.
		"GIT_AUTHOR_DATE=2020-01-01T00:00:00Z", "GIT_COMMITTER_DATE=2020-01-01T00:00:00Z",
	}
	require.NoError(c.t, cmd.Run(), problems.String())
	return strings.TrimSpace(out.String()), problems.String()
}

// change makes a commit that changes the files.
func (c checkout) change(files ...string) {
	for _, name := range files {
		c.write(name, "changed")
	}
	c.run("git", "add", "--all")
	c.run("git", "-c", "user.name=test", "-c", "user.email=test@example.com", "commit", "--quiet", "--allow-empty", "--message", "change")
}

func (c checkout) pick(args ...string) (labs []string, warning string) {
	list, warning := c.run("bash", append([]string{".ci/pick-labs"}, args...)...)
	return strings.Split(list, ","), warning
}

func TestTheCommitChoosesTheLabsOfCI(t *testing.T) {
	c := newCheckout(t)
	first, _ := c.pick()
	require.Len(t, first, 2)
	again, _ := c.pick()
	require.Equal(t, first, again)

	c.change("README.md")
	next, _ := c.pick()
	require.Len(t, next, 2)
	require.NotEqual(t, first, next)
}

func TestCIPlaysTheLabsWhoseFilesChanged(t *testing.T) {
	c := newCheckout(t)
	c.change("labs/ch02/lab1/guide.md")
	c.run("git", "switch", "--quiet", "--create", "topic")
	c.change("scenarios/library/lab2.yaml")
	c.change("cmd/ddsctl/internal/acceptance/testdata/labs/lab3.txtar")

	for since, changed := range map[string][]string{
		"":                      {"lab2", "lab3"},
		strings.Repeat("0", 40): {"lab2", "lab3"}, // what GitHub passes for a new branch
		"HEAD^":                 {"lab3"},
	} {
		labs, warning := c.pick(since)
		require.Len(t, labs, 2, since)
		require.ElementsMatch(t, changed, labs[:len(changed)], since)
		require.Empty(t, warning, since)
	}
	labs, _ := c.pick("main^")
	require.Subset(t, []string{"lab1", "lab2", "lab3"}, labs)
}

func TestCINamesTheChangedLabsThatItHasNoTimeFor(t *testing.T) {
	c := newCheckout(t)
	var files, changed []string
	for n := range 8 {
		files = append(files, fmt.Sprintf("labs/ch02/lab%d/lab.yaml", n))
		changed = append(changed, fmt.Sprint("lab", n))
	}
	c.change(files...)

	labs, warning := c.pick()
	_, rest, _ := strings.Cut(warning, "DDSCTL_LABS=")
	rest, _, _ = strings.Cut(rest, " ")
	require.Len(t, labs, 2)
	require.ElementsMatch(t, changed, append(labs, strings.Split(rest, ",")...))
}
