//go:build unix

package acceptance

import (
	"bufio"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// withFallback returns the configuration of a web that gives up on the cache, and then does something else.
func withFallback(then string) string {
	return `server {
  listen 8080;
  location / {
    proxy_pass http://cache:8080;
    proxy_connect_timeout 200ms;
    proxy_read_timeout 200ms;
    error_page 502 504 = @fallback;
  }
  location @fallback { ` + then + `; }
}
`
}

// engineer has the project of testdata/trial/change.txtar in Git, with the tag base.
type engineer struct {
	*user

	dir, temp string
}

func newEngineer(t *testing.T, name string) engineer { return engineerWith(t, name, "change") }

// engineerWith has another project of testdata/trial.
func engineerWith(t *testing.T, name, project string) engineer {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	e := engineer{newShopkeeper(t, name), t.TempDir(), t.TempDir()}
	e.env = append(e.env, "TMPDIR="+e.temp)

	text, err := os.ReadFile("testdata/trial/" + project + ".txtar")
	require.NoError(t, err)
	require.NoError(t, txtar.Write(txtar.Parse([]byte(strings.Replace(string(text), "NAME", e.name, 1))), e.dir))
	e.git("init", "--quiet")
	e.commit(".gitignore", ".env\n")
	e.git("tag", "base")
	return e
}

// try leaves time for all rounds of an experiment.
func (e engineer) try(args ...string) (stdout, stderr string, code int) {
	e.t.Helper()
	return e.tryWithin(15*time.Minute, args...)
}

func (e engineer) git(args ...string) {
	identity := []string{"-C", e.dir, "-c", "user.name=Ada", "-c", "user.email=ada@ddsctl.invalid"}
	said, err := exec.CommandContext(e.t.Context(), "git", append(identity, args...)...).CombinedOutput()
	require.NoError(e.t, err, string(said))
}

func (e engineer) read(file string) string {
	text, err := os.ReadFile(filepath.Join(e.dir, file))
	require.NoError(e.t, err)
	return string(text)
}

func (e engineer) commit(file, text string) {
	require.NoError(e.t, writeFile(filepath.Join(e.dir, file), text))
	require.NoError(e.t, os.Chmod(filepath.Join(e.dir, file), 0o644))
	e.git("add", ".")
	e.git("commit", "--quiet", "--message=Change "+file)
}

// commitChanged replaces the project's files with those in its folder changed.
func (e engineer) commitChanged() {
	changed, err := os.ReadDir(filepath.Join(e.dir, "changed"))
	require.NoError(e.t, err)
	for _, file := range changed {
		e.commit(file.Name(), e.read("changed/"+file.Name()))
	}
}

func (e engineer) line(more ...string) []string {
	return append([]string{
		"experiment", e.dir, "--before", "base", "--fault", "pause cache", "--target", "http://web:8080/orders",
	}, more...)
}

// possessions describes the checkout with its repository, the project's image, and its containers and volumes.
func (e engineer) possessions() (all []string) {
	require.NoError(e.t, filepath.WalkDir(e.dir, func(path string, entry fs.DirEntry, err error) error {
		if err == nil && entry.Type().IsRegular() {
			all = append(all, fmt.Sprintf("%s %x", path, sha256.Sum256([]byte(e.read(path[len(e.dir):])))))
		}
		return err
	}))

	image, _ := e.client.Image(e.t.Context(), e.name+"-web") // a project that never ran has none
	state := e.state()
	for _, c := range state.Containers {
		all = append(all, fmt.Sprint(c.Name, c.ID, c.Phase, c.ImageID))
	}
	for _, v := range state.Volumes {
		all = append(all, v.Name)
	}
	return append(all, image.ID)
}

// requireUntouched fails the test if the engineer's things have changed, or if something of a copy is left.
func (e engineer) requireUntouched(before []string) {
	e.t.Helper()
	require.ElementsMatch(e.t, before, e.possessions())
	e.requireNoCopy()

	left, err := filepath.Glob(filepath.Join(e.temp, "ddsctl-tmp-*"))
	require.NoError(e.t, err)
	require.Empty(e.t, left)
}

// experiment returns what the command prints on both streams.
func (e engineer) experiment(wantCode int, more ...string) string {
	e.t.Helper()
	return e.compare(wantCode, e.line(more...)...)
}

// declared runs the experiment of the project's lab.yaml, which has a short window.
func (e engineer) declared(wantCode int, more ...string) string {
	e.t.Helper()
	return e.compare(wantCode, append([]string{"experiment", e.dir, "--before", "base"}, more...)...)
}

func (e engineer) compare(wantCode int, line ...string) string {
	e.t.Helper()
	before := e.possessions()
	out, said, code := e.try(line...)
	e.t.Log(said, out)

	require.Equal(e.t, wantCode, code)
	e.requireUntouched(before)
	return said + out
}

// startProject runs the engineer's own project, with its own image.
func (e engineer) startProject() {
	e.run("lab", "up", e.dir)
	e.t.Cleanup(func() {
		ctx := context.Background()
		_ = e.command(ctx, "lab", "down", e.name, "--volumes").Run()
		_ = e.client.RemoveImage(ctx, e.name+"-web")
	})
}

const shortExperiment = `version: 1
title: Orders
same_on_both_sides: [.env]
workloads: [{name: users, target: "http://web:8080/orders", arrival: {rate: 20}, timeout: 500ms}]
experiments:
  - {name: hung-cache, label: cache hangs, steps: [{inject: [pause, cache]}], window: 2s, figure: errors, value: failed}
`

func TestAChangeIsProvedOrQuestioned(t *testing.T) {
	const target = "--target=http://web:8080/"
	for project, want := range map[string]struct {
		flags []string
		code  int
		says  []string
	}{
		"fail-fast": {
			[]string{"--fault=pause db", target}, exit.Done,
			[]string{`slowest responses +2[.s].* 3\d\dms`, `Better over`},
		},
		"reconnect": {
			[]string{"--fault=reset web->db", target}, exit.Done,
			[]string{`recovered after +not in 2\ds.* \d\.\ds`, `no recovery`, `Better over`},
		},
		"dropped-write": {
			[]string{"--fault=reset web->db"}, exit.Failed, []string{`POST /reviews`, `confirmed writes may be lost`},
		},
		"invented-content": {
			[]string{"--fault=reset web->db", target}, exit.Failed,
			[]string{`healthy: status 200, \d+ B`, `instead: status 200, \d+ B`},
		},
		"login": {nil, exit.Failed, []string{`POST /login, then\sGET\s/products`, `instead: status 200`}},
	} {
		t.Run(project, func(t *testing.T) {
			e := engineerWith(t, project, "change-"+project)
			e.commitChanged()

			said := e.compare(want.code, append([]string{"experiment", e.dir, "--before=base"}, want.flags...)...)
			for _, pattern := range want.says {
				require.Regexp(t, pattern, said)
			}
			require.NotContains(t, said, "Kettle", "a report quotes no response")
		})
	}
}

func TestAnExperimentTellsAFixFromACommentAndFromEmptyPages(t *testing.T) {
	e := newEngineer(t, "change")
	e.startProject()
	original := e.read("web/web.conf")

	e.commit("web/web.conf", withFallback("proxy_pass http://db:8080"))
	fixed := e.experiment(exit.Done)
	require.Regexp(t, `(?m)^median of \d+ rounds +base \(\w{7}\) +working tree$`, fixed)
	require.Regexp(t, `Better over \d+ rounds\.`, fixed)

	e.commit("lab.yaml", shortExperiment)
	e.commit("web/web.conf", "# This should be faster.\n"+original)
	require.Regexp(t, `\*\*Failed:\*\* .* No clear difference over`, e.declared(exit.Unmet, "-o", "markdown"))

	e.commit("web/web.conf", withFallback(`return 200 ""`))
	emptied := e.declared(exit.Unmet, "hung-cache", "-o", "junit")
	require.Contains(t, emptied, `<testsuites tests="1" failures="1" errors="0">`)
	require.Contains(t, emptied, "worse: responses have ")
}

func TestAnInterruptedExperimentLeavesTheProjectAsItWas(t *testing.T) {
	e := newEngineer(t, "interrupted")
	e.startProject()
	e.commit("web/web.conf", withFallback("proxy_pass http://db:8080"))
	before := e.possessions()

	cmd := e.command(t.Context(), e.line()...)
	progress, err := cmd.StderrPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	lines, measuring := bufio.NewScanner(progress), false
	for !measuring && lines.Scan() {
		measuring = regexp.MustCompile(`round 1, working tree .* failed`).MatchString(lines.Text())
	}
	require.True(t, measuring, "the command has ended early")

	require.NoError(t, cmd.Process.Signal(syscall.SIGINT))
	_, _ = io.Copy(io.Discard, progress)
	_ = cmd.Wait()
	require.Equal(t, syscall.SIGINT, cmd.ProcessState.Sys().(syscall.WaitStatus).Signal())
	e.requireUntouched(before)
}

func TestAFaultThatHurtsNeitherSideGivesNoVerdict(t *testing.T) {
	e := newEngineer(t, "harmless")
	e.commit("web/web.conf", withFallback("proxy_pass http://db:8080"))

	out, said, code := e.try("experiment", e.dir, "--before=base", "--fault=pause db", "--target=http://web:8080/")
	require.Equal(t, exit.Failed, code, said+out)
	require.Contains(t, out, "The fault hurts neither side")
	require.Contains(t, out, "median of 3 rounds")
}

func TestAnExperimentStartsNothingThatCannotBeCompared(t *testing.T) {
	e := newEngineer(t, "refused")
	original := e.read("compose.yaml")

	e.commit("compose.yaml", "# A comment changes no container.\n"+original)
	require.Contains(t, e.experiment(exit.Failed), "There is nothing to compare")

	e.commit("compose.yaml", strings.Replace(original, "data: {}", "data: {external: true, name: orders}", 1))
	require.Contains(t, e.experiment(exit.Failed), "would share the external volume orders with your project")

	e.commit("compose.yaml", strings.Replace(original, "build: web", "build: "+filepath.Join(e.dir, "web"), 1))
	refusal := e.experiment(exit.Failed, "--before=HEAD", "--trust")
	require.Contains(t, refusal, "and so run the files of the working tree")
}

func TestTheExperimentOfALabRunsOnACopy(t *testing.T) {
	u := newShopkeeper(t, "designs")
	dir := filepath.Join(t.TempDir(), u.name)
	u.run("lab", "init", dir)

	out, said := u.run("experiment", dir, "-o", "junit")
	require.Regexp(t, `<system-out>expected it to help.*, measured .* against the control`, out, said)
	u.requireNoCopy()
}

func TestAVariantsFileReachesABuildAndAMountedFolder(t *testing.T) {
	u := newShopkeeper(t, "replaced")
	dir := t.TempDir()
	require.NoError(t, txtar.Write(txtar.Parse([]byte(`
-- compose.yaml --
name: `+u.name+`
services:
  web: {build: site, init: true, volumes: ["./site:/mounted:ro"]}
-- lab.yaml --
version: 1
title: Before and after
variants:
  before: {files: {site/version: version-old}}
-- site/Dockerfile --
FROM debian:trixie-slim
COPY version /version
CMD ["sleep", "infinity"]
-- site/version --
new
-- version-old --
old
`)), dir))
	t.Cleanup(func() {
		_ = u.command(context.Background(), "lab", "down", u.name, "-v").Run()
		_ = u.client.RemoveImage(context.Background(), u.name+"-web")
	})

	for _, c := range [][2]string{{"", "new\nnew\n"}, {"before", "old\nold\n"}, {"", "new\nnew\n"}} {
		u.run("lab", "up", dir, "--variant="+c[0])
		got, _ := u.run("lab", "exec", "--lab", u.name, "web", "cat", "/version", "/mounted/version")
		require.Equal(t, c[1], got, "variant %q", c[0])
	}
}

func TestMistakesInAnEngineersProjectAreNamed(t *testing.T) {
	u := newShopkeeper(t, "slips")
	dir := t.TempDir()
	write := func(more string) {
		text := "name: " + u.name + "\nservices:\n  web: {image: ddsctl/nginx}\n  store: {image: ddsctl/nginx}\n" + more
		require.NoError(t, writeFile(filepath.Join(dir, "compose.yaml"), text))
	}
	write("")
	u.run("lab", "up", dir)

	_, said := u.run("traffic", "start", u.name, "--target", "http://stroe:8080/", "--rate", "1")
	require.Contains(t, said, `has no service "stroe"; did you mean "store"?`)
	u.run("traffic", "stop", u.name)

	_, said, code := u.try("fault", "inject", "cut", u.name, "web->stroe")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, said, "did you mean store?")
	require.NotRegexp(t, `wire\.inject|\[`, said)

	require.NoError(t, writeFile(filepath.Join(dir, "twice.yaml"), `{version: 1, title: Twice, lab: ., settle: 1s,
phases: [{name: only, for: 1s}],
compare: [{name: one, expect: [nodes_down == 0]}, {name: two, expect: [nodes_down == 0]}]}`))
	u.run("scenario", "run", filepath.Join(dir, "twice.yaml"))
	page, _ := u.run("scenario", "report", "twice")
	html, err := os.ReadFile(strings.TrimSpace(page))
	require.NoError(t, err)
	require.Equal(t, "<h1>Twice: one / Twice: two</h1>", regexp.MustCompile(`<h1>.*</h1>`).FindString(string(html)))

	write("  job: {image: 'debian:trixie-slim', command: [sh, -c, 'sleep 0.3; exit 3']}\n")
	_, said, code = u.try("lab", "apply", u.name)
	require.Equal(t, exit.Failed, code, said)
	require.Contains(t, said, "exited with code 3")
}
