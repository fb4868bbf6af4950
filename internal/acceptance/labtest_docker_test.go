//go:build unix

package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// storeLab writes the lab of testdata/trial/store.txtar, with pairs of old and new texts replaced.
func (u *user) storeLab(changes ...string) string {
	text, err := os.ReadFile("testdata/trial/store.txtar")
	require.NoError(u.t, err)
	changed := strings.NewReplacer(append(changes, "name: NAME", "name: "+u.name)...).Replace(string(text))
	dir := u.t.TempDir()
	require.NoError(u.t, txtar.Write(txtar.Parse([]byte(changed)), dir))
	return dir
}

// labTest returns "VERDICT: DETAIL" by "STEP KIND".
func (u *user) labTest(wantCode int, args ...string) map[string]string {
	u.t.Helper()
	out, words, code := u.try(append([]string{"lab", "test", "-o", "json"}, args...)...)
	require.Equal(u.t, wantCode, code, out+words)
	var report labtest.Report
	require.NoError(u.t, json.Unmarshal([]byte(out), &report), words)
	found := map[string]string{}
	for _, f := range report.Findings {
		found[f.Step+" "+f.Kind] = string(f.Verdict) + ": " + f.Detail
	}
	return found
}

func onlyInAuthorTest(t *testing.T) {
	if os.Getenv("DDSCTL_AUTHOR_TEST") == "" {
		t.Skip("starts a lab once more; run it with make author-test")
	}
}

func TestALabPassesItsTestAndNothingOfTheAuthorChanges(t *testing.T) {
	u := newShopkeeper(t, "trial")
	dir := u.storeLab()
	t.Chdir(dir)
	file := filepath.Join(t.TempDir(), "store.jsonl.zst")
	require.Equal(t, map[string]string{
		"Ask it commands": "holds: ", "Ask it claim": "holds: ", "letter solution": "holds: ",
		"sum untouched": "holds: ", "sum solution": "holds: measured 42, accepts 39 to 44",
		"sum term=a untouched": "holds: ", "sum term=a solution": "holds: measured 1, accepts 0 to 3",
		"set untouched": "holds: ", "set solution": "holds: ", "motto untouched": "holds: ", "motto solution": "holds: ",
	}, u.labTest(exit.Done, ".", "--trust", "--record", file))
	frame, _ := u.run("dash", "--replay", file, "--snapshot", "-")
	require.Contains(t, frame, u.name)
	require.NotContains(t, frame, "-tmp-")
	recorded, err := recording.Load(file)
	require.NoError(t, err)
	var attempts []string
	for _, n := range recorded.Notes {
		if n.Step == "motto" && n.Attempt != nil {
			attempts = append(attempts, fmt.Sprint(n.Attempt.Try, " ", n.Attempt.Result.Verdict))
		}
	}
	require.Equal(t, []string{"untouched fails", "solution holds"}, attempts)
	_, refusal, _ := u.try("lab", "test", ".", "--record", "motto.txt")
	require.Contains(t, refusal, "would overwrite")
	motto, err := os.ReadFile("motto.txt")
	require.NoError(t, err)
	require.Equal(t, "be slow\n", string(motto))
	require.NoFileExists(t, "notes.txt")
	require.NoDirExists(t, filepath.Join(os.Getenv("XDG_STATE_HOME"), "ddsctl"))
	u.requireNoCopy()
}

// requireNoCopy fails the test if a private copy of the user's project, or one of its images, is left.
func (u *user) requireNoCopy() {
	u.t.Helper()
	projects, err := u.client.Projects(u.t.Context())
	require.NoError(u.t, err)
	images, err := u.client.Images(u.t.Context(), engine.LabelImage)
	require.NoError(u.t, err)

	names := slices.Collect(maps.Keys(projects))
	for _, image := range images {
		names = append(names, image.Labels[engine.LabelImage])
	}
	for _, name := range names {
		require.NotContains(u.t, name, u.name+"-tmp-")
	}
}

func TestTheCommandsOfAGuideReachTheCopyAndNotTheAuthorsRunningLab(t *testing.T) {
	u := newShopkeeper(t, "beside")
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	require.NoError(t, listener.Close())

	commands := "$ redis-cli -p " + port + " set owner test\n" +
		"$ ddsctl lab exec " + u.name + " store redis-cli get owner"
	const edit = "edits: [{file: motto.txt, old: slow, new: quick}]"
	dir := u.storeLab("    image: ddsctl/redis", "    image: ddsctl/redis\n    ports: ['"+port+":6379']",
		"$ ddsctl lab exec store redis-cli ping", commands, "prints: PONG", "prints: test",
		"$ ddsctl exercise answer letter a\n", "",
		edit, "commands: [ddsctl lab down "+u.name+"]\n    then: [{"+edit+"}]")
	u.run("lab", "up", dir)
	u.run("lab", "exec", u.name, "store", "redis-cli", "set", "owner", "author")

	found := u.labTest(exit.Done, dir, "--trust", "--only", "walkthrough")
	require.Equal(t, "holds: ", found["Ask it claim"])
	owner, _ := u.run("lab", "exec", u.name, "store", "redis-cli", "get", "owner")
	require.Equal(t, "author\n", owner)
	u.requireNoCopy()
}

func TestTheTestOfALabNamesEachMistake(t *testing.T) {
	onlyInAuthorTest(t)
	u := newShopkeeper(t, "mistakes")
	found := u.labTest(exit.Unmet, "--trust", u.storeLab("prints: PONG", "prints: PING", "absolute: 2", "absolute: 60",
		"match: value", "match: '^'", "all: true", "all: false", "new: quick", "new: late"))
	require.Regexp(t, `^fails: the output does not match PING`, found["Ask it claim"])
	require.Regexp(t, `^fails: every valid answer passes`, found["sum untouched"])
	require.Regexp(t, `^fails: it passes all checks`, found["set untouched"])
	require.Regexp(t, `^fails: it earns 0.5 of 1 points`, found["motto untouched"])
	require.Regexp(t, `^fails: the store has the new motto: .*be late`, found["motto solution"])
}

func TestWithoutTrustTheTestOfALabRunsNoCommands(t *testing.T) {
	u := newShopkeeper(t, "untrusted")
	mark := filepath.Join(t.TempDir(), "ran")
	found := u.labTest(exit.Unmet, u.storeLab("> notes.txt", "> "+mark, "ddsctl lab exec store redis-cli set key value", "echo > "+mark,
		`number: "41"`, `number: "50"`, "edits: [{file: motto.txt, old: slow, new: quick}]", "{}"))
	require.NoFileExists(t, mark)
	require.Regexp(t, `^unknown: .*--trust`, found["Ask it commands"])
	require.Regexp(t, `^unknown: not tested`, found["Ask it claim"])
	require.Regexp(t, `^unknown: .*--trust`, found["set solution"])
	require.Regexp(t, `^fails: the lab measured 42, which is too far from 50`, found["sum solution"])
	require.Regexp(t, "^unknown: not tested: add a `solution` to answers.yaml", found["motto solution"])
}

func TestTheTestOfALabTriesItsProgram(t *testing.T) {
	onlyInAuthorTest(t)
	g := newGreeter(t, "stages")
	require.NoError(t, os.Remove(filepath.Join(g.lab, "implement/solution/main.go")))
	slow := g.answering(`body = urlopen("http://names:8080" + self.path).read()`)
	require.NoError(t, writeFile(filepath.Join(g.lab, "implement/solution/main.py"), slow))
	found := g.labTest(exit.Unmet, g.lab)
	require.Regexp(t, `^holds: .* was not greeted`, found["greets untouched"])
	require.Equal(t, "holds: ", found["greets solution"])
	require.Regexp(t, `^fails: `, found["alone solution"])
	require.NoDirExists(t, filepath.Join(os.Getenv("XDG_STATE_HOME"), "ddsctl", "progress"))
}
