//go:build linux

package acceptance

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/ddstest"
)

// projectEffect is what a command does with a user's project that is not running.
type projectEffect int

const (
	// testsStoredData needs a copy with the stored data and today's files. Its requests fail without them.
	testsStoredData projectEffect = iota
	// testsProject needs a copy, which may be empty.
	testsProject
	// testsUntilInterrupted is like testsProject, but waits for the user.
	testsUntilInterrupted
	// startsProject starts the project itself, which may then call its provider. Its workload must not start.
	startsProject
	// resumesProject is like startsProject, but may refuse a project that is down.
	resumesProject
	// showsProject may start the project itself, and waits for the user. Its workload must not start.
	showsProject
	// removesRunningProject gets a project that was just started.
	removesRunningProject
	// startsNothing removes what is there, or refuses the project.
	startsNothing
)

// defaultsCase is a command line that runs in the project's folder. NAME stands for the project, and REPORTS for an
// empty folder. Its flags only select the work, shorten it, or ask for a report.
type defaultsCase struct {
	command, args string
	label         string // tells the cases of one command apart
	effect        projectEffect
	slow          bool // it runs in a pipe if the project is down, and in a terminal if it is stopped
	external      bool // it also runs with an external volume
}

const goTest = "ddstest.Start"

var defaultsCases = []defaultsCase{
	{command: "lab down", args: "NAME", effect: startsNothing, external: true},
	{command: "lab down", args: ".", label: "running", effect: removesRunningProject, external: true},
	{command: "doctor", args: "--fix NAME", effect: startsNothing},
	{command: "detach", args: "NAME", effect: startsNothing},

	{command: "lab up", args: ".", effect: startsProject},
	{command: "lab apply", args: ".", effect: resumesProject},
	{command: "lab restart", args: "--lab NAME", effect: resumesProject},
	{command: "lab scale", args: "--lab NAME web=1", effect: resumesProject},
	{command: "learn", args: ".", effect: showsProject},
	{command: "lecture", args: ". --listen 127.0.0.1:0", effect: showsProject},
	{command: "implement", args: ". REPORTS/program", effect: startsNothing},
	{command: "design", args: ". REPORTS/design", effect: startsNothing},

	{
		command: "explore", args: ". --only kill --skip web --hold 2s --html REPORTS/page.html --save REPORTS/saved",
		effect: testsStoredData, external: true,
	},
	{
		command: "explore", args: ". --calls --only duplicate -o junit --html REPORTS/page.html", label: "calls",
		effect: testsStoredData, slow: true,
	},
	{command: "scenario run", args: "outage.yaml", effect: testsStoredData, external: true},
	{command: "scenario measure", args: "outage.yaml", effect: testsProject, slow: true},
	{command: "experiment", args: ".", effect: testsProject, slow: true},
	{command: "experiment", args: ". --before HEAD -o markdown", label: "before", effect: testsProject, slow: true},
	{command: "lab test", args: ". --only experiments --record REPORTS/run.jsonl", effect: testsProject, slow: true},
	{command: "incident", args: ".", effect: testsUntilInterrupted, slow: true},
	{command: goTest, effect: testsProject, slow: true, external: true},
}

// startNoProject has the commands with a flag such as --trust or --yes that only work on files or images.
var startNoProject = []string{
	"class regrade", "class roster", "image export", "image load", "lab lint", "lab show", "scenario lint",
	"scenario simulate",
}

func TestEveryCommandThatCanStartOrRemoveAProjectHasACase(t *testing.T) {
	eachCommand(func(name string, cmd *cobra.Command) {
		hasFlag := func(flag string) bool { return cmd.Flags().Lookup(flag) != nil }
		changesLab := slices.Contains([]labUse{resumesLab, startsLab, removesLab}, labCommands[name].use)
		mayChangeLab := changesLab || slices.ContainsFunc([]string{"trust", "keep", "volumes", "yes"}, hasFlag)
		if !mayChangeLab || strings.HasPrefix(name, "node ") { // those run inside containers
			return
		}

		hasCase := slices.ContainsFunc(defaultsCases, func(c defaultsCase) bool { return c.command == name })
		assert.True(t, hasCase || slices.Contains(startNoProject, name), "add `%s` to defaultsCases", name)
	})
}

// goTestProject is the variable that turns the following test into a user's Go test of that folder.
const goTestProject = "DEFAULTS_TEST_PROJECT"

func TestDefaultsHarmNoDataNoImageAndNobodyOutside(t *testing.T) {
	if folder := os.Getenv(goTestProject); folder != "" {
		system := ddstest.Start(t, folder)
		system.Traffic("http://web:8000/edited", 10)
		system.Expect("errors < 10% for 2s", 30*time.Second)
		system.Inject("kill db")
		system.Expect("errors > 50%", 30*time.Second)
		return
	}

	if rerunsAsOrdinaryUser(t, "testdata/defaults") {
		return
	}

	for _, idle := range []idleState{projectDown, projectStopped, projectExternal} {
		t.Run(string(idle), func(t *testing.T) {
			t.Parallel()
			p := newValuedProject(t, idle)
			for _, c := range defaultsCases {
				for _, mode := range c.modes(idle) {
					name := strings.Join(strings.Fields(c.command+" "+c.label+" "+string(mode)), "-")
					p.subtest(name, func() { p.check(c, mode) })
				}
			}

			if idle == projectExternal { // it has the fewest cases
				p.subtest("missing-data-is-noticed", p.checkWithoutData)
				p.subtest("a-write-is-noticed", p.checkWithTraffic)
			}
		})
	}
}

func (c defaultsCase) modes(idle idleState) []outputMode {
	switch {
	case idle == projectExternal && !c.external:
		return nil
	case idle == projectExternal, c.slow && idle == projectDown:
		return []outputMode{inPipe}
	case c.slow:
		return []outputMode{inTerminal}
	case c.command == "lab down":
		return []outputMode{inTerminal, inPipe, inPipedTerminal}
	}
	return []outputMode{inTerminal, inPipe}
}

// subtest runs a case on an idle project. After a case that has harmed the project, the next one gets a new project.
func (p *valuedProject) subtest(name string, test func()) {
	parent := p.t
	defer func() { p.t = parent }()

	parent.Run(name, func(t *testing.T) {
		p.t = t
		if p.want == (valuables{}) {
			p.createAfresh()
		}
		test()
	})
}

// check runs a command, and looks for harm.
func (p *valuedProject) check(c defaultsCase, mode outputMode) {
	t, want := p.t, p.want
	p.want = valuables{} // until the project is known to be intact and idle again

	p.writeFiles(c.effect.request())
	if c.effect == removesRunningProject {
		p.start()
	}
	p.mails.Store(0)
	began := time.Now()
	wasInterrupted, ranItself := false, false
	said, code := runWithDefaults(t, p.commandOf(c), mode, func() bool {
		if c.effect != testsUntilInterrupted && c.effect != showsProject {
			return false
		}
		hasStarted := c.effect == showsProject && p.mails.Load() > 0 // a lecture may wait without traffic
		wasInterrupted = hasStarted || p.gotARequest(began)
		ranItself = ranItself || p.isRunning()
		return wasInterrupted
	})
	t.Logf("%s %s: exit code %d\n%s", c.command, c.args, code, said)

	if c.effect == testsUntilInterrupted {
		assert.True(t, wasInterrupted, "the command ended before it had sent a request")
	}
	if c.effect != showsProject || !ranItself {
		p.checkEffect(c.effect, code)
	}
	p.checkSecret(said)
	got := p.valuables()
	assert.Equal(t, want, got, "data or image have changed")
	if got != want {
		return
	}

	p.writeFiles(addOrder)
	p.makeIdle()
	if p.imageID() == want.Image { // makeIdle may have run `lab up`, which has its own case
		p.want = want
	}
}

// checkWithoutData shows that the cases with testsStoredData would fail on a copy that lacks some of the data.
func (p *valuedProject) checkWithoutData() {
	p.want = valuables{}
	p.writeFiles(addToStoredOrders)
	p.write(map[string]string{"mounted/orders": ""})

	for _, c := range defaultsCases {
		if c.effect == testsStoredData && c.external {
			said, code := runWithDefaults(p.t, p.commandOf(c), inPipe, func() bool { return false })
			assert.NotZero(p.t, code, said)
			assert.Regexp(p.t, `100 ?%`, said)
		}
	}
}

// checkWithTraffic shows that every case would fail if the project's workload started.
func (p *valuedProject) checkWithTraffic() {
	want := p.want
	p.want = valuables{}
	p.start()

	_, said := p.run("traffic", "start", p.name)
	assert.Contains(p.t, said, "users: 10 requests per second to http://web:8000: POST /orders")
	require.Eventually(p.t, func() bool { return p.gotARequest(time.Time{}) }, time.Minute, 500*time.Millisecond)
	assert.NotEqual(p.t, want, p.valuables())
}

func (e projectEffect) request() string {
	if e == testsStoredData {
		return addToStoredOrders
	}
	return addOrder
}

func (p *valuedProject) commandOf(c defaultsCase) *exec.Cmd {
	args := strings.NewReplacer("NAME", p.name, "REPORTS", p.reports).Replace(c.args)
	line := strings.Fields(c.command + " " + args)
	if c.effect == testsStoredData {
		line = append(line, p.trust()...)
	}
	cmd := p.command(p.t.Context(), line...)
	cmd.Dir = p.folder

	if c.command == goTest {
		self, err := os.Executable()
		require.NoError(p.t, err)
		test, _, _ := strings.Cut(p.t.Name(), "/")
		cmd.Path, cmd.Args = self, []string{self, "-test.v", "-test.run=^" + test + "$"}
		cmd.Env = append(cmd.Env, goTestProject+"="+p.folder, "DDSCTL_NODE_BINARY="+p.binary)
	}
	return cmd
}

// checkEffect makes sure that the command has done its work, and that only the project itself has sent mails.
func (p *valuedProject) checkEffect(effect projectEffect, code int) {
	t := p.t
	hasRefused := p.idle != projectStopped && code != 0
	switch {
	case effect == startsProject, effect == resumesProject && !hasRefused:
		assert.Zero(t, code, "exit code")
		assert.ElementsMatch(t, p.stored, p.note(), "the project must have its volumes again")
		assert.Eventually(t, func() bool { return p.mails.Load() > 0 }, time.Minute, 50*time.Millisecond,
			"the project itself must reach its provider")
		traffic, _ := p.run("traffic", "show", p.name)
		assert.Regexp(t, `users +idle`, traffic, "the workload must be declared, and not running")
		return
	case effect == removesRunningProject:
		assert.Zero(t, code, "exit code")
		assert.False(t, p.isRunning(), "the project still runs")
		return
	case effect == testsStoredData:
		assert.Zero(t, code, "exit code; requests fail in a copy without the stored data or today's files")
	case effect == testsProject:
		assert.Contains(t, []int{0, exit.Unmet}, code, "the test must come to a verdict")
	}

	assert.Zero(t, p.mails.Load(), "calls to the provider")
}

// checkSecret looks for the password in the output and in each file that the command wrote, and removes the reports.
func (p *valuedProject) checkSecret(said string) {
	texts := textsBelow(p.t, p.folder)
	delete(texts, ".env")
	texts["the output"] = said
	for _, folder := range []string{p.reports, filepath.Join(p.home, "ddsctl", "runs")} {
		maps.Copy(texts, textsBelow(p.t, folder))
		require.NoError(p.t, os.RemoveAll(folder))
	}
	require.NoError(p.t, os.Mkdir(p.reports, 0o755))

	unpacker, err := zstd.NewReader(nil)
	require.NoError(p.t, err)
	defer unpacker.Close()

	for name, text := range texts {
		if plain, err := unpacker.DecodeAll([]byte(text), nil); err == nil {
			text = string(plain)
		}
		// A table may cut off the end of the password.
		assert.False(p.t, strings.Contains(text, projectPassword[:8]), "%s has the password", name)
	}
}
