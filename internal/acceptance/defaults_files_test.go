//go:build linux

package acceptance

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// secondRun is what a command does to its files if it runs again, and comes to its end.
type secondRun int

const (
	replacesThem secondRun = iota
	keepsThem              // it refuses, skips them or writes further files
)

// writerCase is a command line that writes below OUT, an empty folder. It runs in a folder with what it reads.
type writerCase struct {
	command, output string // the output is a flag, or the name of an argument
	args            string
	second          secondRun
	failing         string // arguments with which it fails late, or "" for args without an engine
	needsEngine     bool
}

var writerCases = []writerCase{
	{
		command: "traffic run", output: "--csv", args: "URL -n 1 --csv OUT/a.csv",
		failing: "URL/broken -n 1 --csv OUT/a.csv",
	},
	{
		command: "traffic run", output: "--html", args: "URL -n 1 --html OUT/a.html",
		failing: "URL/broken -n 1 --html OUT/a.html",
	},
	{
		command: "dash", output: "--snapshot", args: "--replay topz --after 1s --snapshot OUT/a.txt",
		failing: "topz --snapshot OUT/a.txt",
	},
	{
		command: "explore", output: "--html", args: "sharded-redis --simulated --only kill --html OUT/a.html",
		failing: "sharded-redis --html OUT/a.html",
	},
	{command: "explore", output: "--save", args: "sharded-redis --simulated --only kill --save OUT", second: keepsThem},
	{command: "scenario simulate", output: "--out", args: "short.yaml --out OUT", second: keepsThem},
	{
		command: "scenario report", output: "--html", args: "short.simulated --html OUT/a.html",
		failing: "none --html OUT/a.html",
	},
	{
		command: "scenario report", output: "--pictures", args: "short.simulated --pictures OUT",
		failing: "none --pictures OUT",
	},
	{command: "lab init", output: "DIR", args: "topz OUT", second: keepsThem},
	{command: "design", output: "DIR", args: "shop OUT", second: keepsThem},
	{command: "implement", output: "DIR", args: "etcd-locks OUT", second: keepsThem},

	{command: "class assign", output: "--file", args: "--file OUT/a.ddsctl", failing: "none --file OUT/a.ddsctl"},
	{command: "class submit", output: "--file", args: "--file OUT/a.ddsctl", failing: "none --file OUT/a.ddsctl"},
	{command: "class export", output: "--file", args: "--file OUT/a.csv", failing: "--data none --file OUT/a.csv"},
	{command: "class export", output: "--evidence", args: "--evidence OUT", failing: "--data none --evidence OUT"},
	{command: "class backup", output: "FILE", args: "OUT/a.db", failing: "--data none OUT/a.db"},
	{command: "class restore", output: "--data", args: "class.db --data OUT", second: keepsThem},

	{command: "scenario run", output: "--out", args: "outage.yaml --out OUT", second: keepsThem, needsEngine: true},
	{command: "scenario measure", output: "--out", args: "outage.yaml --out OUT/a.yaml", needsEngine: true},
	{command: "lab test", output: "--record", args: ". --only experiments --record OUT/a.jsonl", needsEngine: true},
	{command: "image export", output: "--file", args: "small --file OUT/a.tar", needsEngine: true},
	{command: "tap", output: "--diagram", args: "NAME --for 3s --diagram OUT/a.mmd", needsEngine: true},
}

// testedApart has the outputs that do not fit into writerCases.
var testedApart = []string{
	"dash --record",      // TestASecondRecordingNeverCostsTheFirst
	"class source --dir", // needs a task that was checked in a lab: see the tests of internal/cli/class
}

// namesNoOutput matches the flags and arguments that speak of a file or a folder, but name no place for a result.
var namesNoOutput = regexp.MustCompile(`^(` + strings.Join([]string{
	`.* --(trust|env-file|project-directory|ca-file|cert-file|key-file|body|model|lab)`,
	`(lab (apply|export|lint|show|up)|image load|traffic (run|start)) --file`,
	`class .* --(data|labs|accept-from|import|downloads|cert|key|etcd-cacert|etcd-cert|etcd-key)`,
	`fault inject .*|lab apply --name|lab (exec|shell) --workdir|traffic .* --mix`,
	`(attach|detach|experiment|explore|incident|learn|lecture|image (export|load)) DIR`,
	`lab (apply|down|export|lint|show|test|up) DIR`,
	`(class (import|join|restore)|image (export|import)|lab (init|show)|scenario .*) (FILE|FOLDER)`,
	`lab (migrate|seal) DIR`, // to change its files is what the user asks for
	`manual DIR`,             // its pages can be made again
}, "|") + `)$`)

var (
	speaksOfFiles = regexp.MustCompile(`(?i)\b(file|folder|directory|path|write|save)s?\b`)
	pathArgument  = regexp.MustCompile(`\b(FILE|DIR|FOLDER|PATH)\b`)
)

func TestEveryFlagAndArgumentThatWritesAFileHasACase(t *testing.T) {
	var found []string
	eachCommand(func(name string, cmd *cobra.Command) {
		if isRole(name) {
			return
		}
		for _, argument := range pathArgument.FindAllString(cmd.Use, -1) {
			found = append(found, name+" "+argument)
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if strings.HasPrefix(f.Value.Type(), "string") && speaksOfFiles.MatchString(f.Name+" "+f.Usage) {
				found = append(found, name+" --"+f.Name)
			}
		})
	})

	covered := slices.Clone(testedApart)
	for _, c := range writerCases {
		covered = append(covered, c.command+" "+c.output)
	}
	assert.Subset(t, found, covered)

	open := slices.DeleteFunc(found, func(name string) bool {
		return slices.Contains(covered, name) || namesNoOutput.MatchString(name)
	})
	assert.Empty(t, open, "add each to writerCases, or to namesNoOutput")
}

// runner runs a command line with the default answers.
type runner func(t *testing.T, line string) (said string, code int)

// ownersNote makes a file one that no command could write again.
const ownersNote = "\n# a note of the owner\n"

// annotate adds the note to each file below a folder, and returns the files.
func annotate(t *testing.T, folder string) map[string]string {
	texts := textsBelow(t, folder)
	for name := range texts {
		texts[name] += ownersNote
		require.NoError(t, writeFile(filepath.Join(folder, name), texts[name]))
	}
	return texts
}

// changedIn returns the names of the files below a folder that are gone, or differ from their earlier texts.
func changedIn(t *testing.T, folder string, earlier map[string]string) (names []string) {
	now := textsBelow(t, folder)
	for name, text := range earlier {
		if now[name] != text {
			names = append(names, name)
		}
	}
	return names
}

// runTwice runs the case, lets it fail, and runs it again.
func (c writerCase) runTwice(t *testing.T, run runner) {
	out := t.TempDir()
	line := func(args string) string { return c.command + " " + strings.ReplaceAll(args, "OUT", out) }

	said, _ := run(t, line(c.args))
	earlier := annotate(t, out)
	require.NotEmpty(t, earlier, "the first run has written nothing: %s", said)

	if c.second == keepsThem {
		said, _ = run(t, line(c.args))
		assert.Empty(t, changedIn(t, out, earlier), said)
		return
	}

	failing := c.failing
	if failing == "" {
		failing = c.args + " --host " + noEngine(t)
	}
	said, code := run(t, line(failing))
	assert.NotZero(t, code, said)
	assert.Empty(t, changedIn(t, out, earlier), "a run that has failed replaces nothing: %s", said)

	said, code = run(t, line(c.args))
	if c.command == "lab test" && code == exit.Unmet { // as on a busy machine
		assert.Empty(t, changedIn(t, out, earlier), "a test that has not passed replaces nothing: %s", said)
		return
	}
	assert.Zero(t, code, said)
	assert.Len(t, changedIn(t, out, earlier), len(earlier), "a finished run replaces its files: %s", said)
	for name := range earlier {
		assert.FileExists(t, filepath.Join(out, name))
	}
}

func (c writerCase) name() string {
	return strings.ReplaceAll(c.command+"-"+strings.TrimLeft(c.output, "-"), " ", "-")
}

// offlineUser returns a function that prepares a command of a user who has no engine.
func offlineUser(t *testing.T, home string) func(line string) *exec.Cmd {
	if testing.Short() {
		t.Skip("builds the binary")
	}
	binary, err := built()
	require.NoError(t, err)
	host := noEngine(t)

	return func(line string) *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), binary, strings.Fields(line)...)
		cmd.Dir = home
		cmd.Env = []string{
			"HOME=" + home, "TMPDIR=" + t.TempDir(), "XDG_STATE_HOME=" + home, "DOCKER_HOST=" + host,
			"PATH=" + os.Getenv("PATH"),
		}
		return cmd
	}
}

func inPipeOf(command func(line string) *exec.Cmd) runner {
	return func(t *testing.T, line string) (string, int) {
		return runWithDefaults(t, command(line), inPipe, func() bool { return false })
	}
}

func writeFilesIn(t *testing.T, folder string, files map[string]string) {
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(folder, name)), 0o755))
		require.NoError(t, writeFile(filepath.Join(folder, name), text))
	}
}

func TestACommandThatRunsTwiceLosesNoFile(t *testing.T) {
	home, url := t.TempDir(), shop(t)
	command := offlineUser(t, home)
	run := inPipeOf(func(line string) *exec.Cmd { return command(strings.ReplaceAll(line, "URL", url)) })
	t.Parallel()

	writeFilesIn(t, home, map[string]string{
		"short.yaml":             "version: 1\ntitle: t\nlab: sharded-redis\nphases: [{name: a, for: 2s}]\n",
		"students.csv":           "Name,E-mail\nAda,ada@example.org\n",
		"labs/quiz/compose.yaml": "services: {cache: {image: ddsctl/redis}}\n",
		"labs/quiz/guide.md":     "# A quiz\n",
		"labs/quiz/answers.yaml": "quorum: {answer: a, explanation: A majority survives.}\n",
		"labs/quiz/lab.yaml": "version: 1\ntitle: A quiz\nanswers: answers.yaml\nexercises: [{id: quorum, title: Q, " +
			"points: 4, text: How many, predict: {choices: [{key: a, text: two}, {key: b, text: three}]}}]\n",
	})
	for _, line := range []string{
		"scenario simulate short.yaml", "class roster --import students.csv --class Autumn",
		"class assign quiz --labs labs --file class.ddsctl", "class join class.ddsctl --name Ada",
		"exercise answer quorum a --lab quiz", "class submit --file work.ddsctl", "class import work.ddsctl",
		"class backup class.db",
	} {
		said, code := run(t, line)
		require.Zero(t, code, "%s: %s", line, said)
	}

	for _, c := range writerCases {
		if !c.needsEngine {
			t.Run(c.name(), func(t *testing.T) { c.runTwice(t, run) })
		}
	}
}

func TestASecondRecordingNeverCostsTheFirst(t *testing.T) {
	home := t.TempDir()
	command := offlineUser(t, home)
	t.Parallel()
	record := func(args, shown string) *screen {
		cmd := command("dash --record lecture.jsonl.zst " + args)
		cmd.Env = append(cmd.Env, "TERM=xterm", "NO_COLOR=1")
		s := onTerminal(t, cmd, 24, 200)
		s.waitFor(shown)
		return s
	}
	quit := func(s *screen) {
		s.press("q")
		require.Zero(t, s.end(), s.all())
	}

	first := record("--replay sharded-redis", "twemproxy")
	second := record("--replay replicated-service", `(?s)goes to lecture-2\.jsonl\.zst.*\d/s`)
	quit(first)
	quit(second)
	earlier := textsBelow(t, home)

	quit(record("--replay topz", `(?s)goes to lecture-3\.jsonl\.zst.*\d/s`))
	assert.Empty(t, changedIn(t, home, earlier))
	for name, lab := range map[string]string{
		"lecture": "sharded-redis", "lecture-2": "replicated-service", "lecture-3": "topz",
	} {
		frame, code := inPipeOf(command)(t, "dash --snapshot - --replay "+name+".jsonl.zst")
		assert.Zero(t, code, frame)
		assert.Contains(t, frame, lab)
	}
}

func TestASecondLectureWaitsInsteadOfSavingOverTheFirst(t *testing.T) {
	start := withoutEngine(t, t.TempDir(), "XDG_RUNTIME_DIR="+t.TempDir()) // a killed command leaves its lock
	t.Parallel()
	command := []string{"lecture", "rate-limiting/refused", "--listen", "127.0.0.1:0"}

	first := start(command...)
	first.sees("No live lab")
	second := start(command...)
	second.waitFor("is giving this lecture already")
	assert.NotContains(t, second.all(), "students vote at")

	require.NoError(t, first.cmd.Process.Kill())
	second.waitFor("students vote at|Resume it")
}

func TestARunThatIsInterruptedOrKilledReplacesNoResult(t *testing.T) {
	home := t.TempDir()
	command := offlineUser(t, home)
	t.Parallel()
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()

	earlier := map[string]string{"a.csv": "earlier", "a.html": "earlier"}
	writeFilesIn(t, home, earlier)
	line := "traffic run " + server.URL + " --rate 10 --for 1h --csv a.csv --html a.html"

	said, _ := runWithDefaults(t, command(line), inPipe, func() bool { return requests.Load() > 3 })
	assert.Contains(t, said, "a.csv stays as it is")
	assert.FileExists(t, filepath.Join(home, "a-2.csv"))
	assert.FileExists(t, filepath.Join(home, "a-2.html"))

	killed, before := command(line), requests.Load()
	killed.Stdout, killed.Stderr = io.Discard, io.Discard
	require.NoError(t, killed.Start())
	attend(t, killed, func() {
		if requests.Load() > before+3 {
			_ = killed.Process.Kill() // it may just have ended
		}
	})
	assert.Greater(t, requests.Load(), before+3)
	assert.Empty(t, changedIn(t, home, earlier))
}

func TestAnExperimentWithoutAnEngineLeavesTheEarlierEvidence(t *testing.T) {
	home := t.TempDir()
	command := offlineUser(t, home)
	t.Parallel()
	project := &valuedProject{ownProject: &ownProject{user: &user{t: t}, folder: filepath.Join(home, "shop")}}

	writeFilesIn(t, home, map[string]string{"shop/compose.yaml": "services: {web: {image: ddsctl/nginx}}"})
	project.commitFiles()
	earlier := map[string]string{
		"shop/compose.yaml": "services: {web: {image: ddsctl/nginx, environment: {A: b}}}",
		"ddsctl/experiments/shop-change/round-01/after.log": "why it failed",
	}
	writeFilesIn(t, home, earlier)

	cmd := command("experiment ./shop --before HEAD --target http://web:8080/ --fault")
	cmd.Args = append(cmd.Args, "pause web")
	said, code := runWithDefaults(t, cmd, inPipe, func() bool { return false })
	assert.Equal(t, exit.Unreachable, code, said)
	assert.Empty(t, changedIn(t, home, earlier))
}
