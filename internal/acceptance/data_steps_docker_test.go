//go:build linux

package acceptance

import (
	"bytes"
	"io"
	"maps"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
)

// projectState is who runs a project.
type projectState int

const (
	absent projectState = iota
	running
	stopped
	withCompose // Docker Compose has started it
	attached    // the same, and ddsctl is attached

	unchanged // as the result of a step
)

// projectStep is one thing that a user does with ddsctl, and with Docker Compose alone.
type projectStep struct {
	name    string
	from    []projectState
	to      projectState
	ddsctl  func(p *twin)
	compose func(p *twin)
}

// Command lines for the project's folder.
const (
	upLine       = "lab up . --profile full --trust"
	applyLine    = "lab apply ."
	keepLine     = "lab down . --keep-volumes"
	testLine     = "lab test . --only experiments --trust"
	variantsLine = "scenario run proof.yaml --trust"
	exploreLine  = "explore . --only kill --hold 1s --trust"
)

var (
	anyState    = []projectState{absent, running, stopped, withCompose, attached}
	whenRunning = []projectState{running}
	whenAbsent  = []projectState{absent}

	nothing   = all()
	upAndDown = all(composes("up --detach"), composes("down"))
)

var projectSteps = []projectStep{
	{"start", []projectState{absent, stopped}, running, runs(upLine), composes("up --detach")},
	{"interrupt the start", []projectState{absent, stopped}, running,
		all(kills(upLine), runs(upLine)), composes("up --detach")},
	{"edit a variable", whenRunning, running,
		all(editVariable, runs(applyLine)), all(editVariable, composes("up --detach"))},
	{"edit the build", whenRunning, running,
		all(editBuild, runs(applyLine)), all(editBuild, composes("up --detach --build"))},
	{"interrupt an edit", whenRunning, running,
		all(editVariable, kills(applyLine), runs(upLine)), all(editVariable, composes("up --detach"))},
	{"recreate", whenRunning, running,
		runs(applyLine + " --force-recreate"), composes("up --detach --force-recreate")},
	{"scale", whenRunning, running, all(runs("lab scale . web=2"), runs("lab scale . web=1")), nothing},
	{"stop", whenRunning, stopped, stopAll, stopAll},

	{"switch the variant and back", whenRunning, running,
		all(runs(applyLine+" --variant old"), runs(applyLine+" --variant=")), nothing},
	{"down in a variant", whenRunning, absent, all(runs(applyLine+" --variant old"), runs(keepLine)), composes("down")},
	{"compare variants", whenRunning, running, runs(variantsLine), nothing},
	{"compare variants from nothing", whenAbsent, absent, runs(variantsLine), upAndDown},
	{"interrupt a run", whenRunning, running, interrupts(variantsLine, variantsLine, exploreLine), nothing},
	{"interrupt a run from nothing", whenAbsent, absent, interrupts(variantsLine, exploreLine), upAndDown},
	{"run a scenario", []projectState{running, attached}, unchanged, runs("scenario run calm.yaml --trust"), nothing},
	{"test", anyState, unchanged, runs(testLine), nothing},
	{"interrupt the test", anyState, unchanged, interrupts(testLine), nothing},
	{"other commands", whenRunning, running, runOtherCommands, nothing},

	{"down with the volumes kept", []projectState{running, stopped}, absent, runs(keepLine), composes("down")},
	{"down with the volumes", []projectState{running, stopped}, absent,
		runs("lab down . --volumes"), all(composes("down --volumes"), removeOrphanedVolumes)},
	{"attach", []projectState{absent, withCompose}, attached,
		all(composes("up --detach"), runs("attach NAME")), composes("up --detach")},
	{"detach", []projectState{attached}, withCompose, runs("detach NAME"), nothing},
	{"down with both", []projectState{withCompose}, absent,
		all(composes("down"), runs("lab down .")), composes("down")},
}

// randomSteps returns a sequence of steps that are possible one after another. None of them has the result unchanged.
func randomSteps(seed uint64, count int) (steps []projectStep) {
	random := rand.New(rand.NewPCG(seed, 0))
	for state := absent; len(steps) < count; {
		step := oneOf(random, projectSteps...)
		if step.to == unchanged {
			step.to = state
		}

		isIdle := len(steps) == 0 && step.to == absent // there is nothing to lose yet
		if slices.Contains(step.from, state) && !isIdle {
			steps, state = append(steps, step), step.to
		}
	}

	return steps
}

func all(actions ...func(*twin)) func(*twin) {
	return func(p *twin) {
		for _, action := range actions {
			action(p)
		}
	}
}

func runs(line string) func(*twin) {
	return func(p *twin) { p.run(strings.Fields(strings.ReplaceAll(line, "NAME", p.name))...) }
}

func composes(line string) func(*twin) { return func(p *twin) { p.compose(strings.Fields(line)...) } }

func editVariable(p *twin) { replaceIn(p.t, filepath.Join(p.folder, "compose.yaml"), ":-", ":-more-") }
func editBuild(p *twin)    { replaceIn(p.t, filepath.Join(p.folder, "compose.yaml"), `"v1`, `"v11`) }

// stopAll stops the containers as a reboot does.
func stopAll(p *twin) { p.stopContainers() }

// removeOrphanedVolumes removes the anonymous volumes that an earlier `docker compose down` has left.
func removeOrphanedVolumes(p *twin) {
	for name, place := range p.placeOf {
		if place != outsideVolume {
			require.NoError(p.t, p.client.RemoveVolume(p.t.Context(), name))
		}
	}
}

// interruptions end a command with its cleanup. SIGPIPE stands for closing the pipe.
var interruptions = []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGPIPE}

// interrupts returns an action that interrupts one of the commands at a random moment.
func interrupts(lines ...string) func(*twin) {
	return func(p *twin) {
		after := time.Duration(p.random.Int64N(int64(15 * time.Second)))
		p.interrupt(strings.Fields(oneOf(p.random, lines...)), after, oneOf(p.random, interruptions...))
	}
}

// kills is like interrupts for a short command, which may also get no chance to clean up.
func kills(line string) func(*twin) {
	return func(p *twin) {
		after := time.Duration(p.random.Int64N(int64(3 * time.Second)))
		p.interrupt(strings.Fields(line), after, oneOf(p.random, syscall.SIGKILL, oneOf(p.random, interruptions...)))
	}
}

// interrupt runs a command, signals it after some time unless it has ended, and returns what it has printed.
func (p *twin) interrupt(args []string, after time.Duration, signal syscall.Signal) string {
	cmd, pipe := p.startInPipe(args...)
	timer := time.AfterFunc(after, func() {
		if signal == syscall.SIGPIPE {
			_ = pipe.Close()
		} else {
			_ = cmd.Process.Signal(signal) // it may have just ended
		}
	})
	defer timer.Stop()

	var said bytes.Buffer
	_, _ = io.Copy(&said, pipe) // it fails if the pipe is closed
	_ = cmd.Wait()
	p.t.Logf("ddsctl %s, with %q after %s: %s\n%s", strings.Join(args, " "), signal, after, cmd.ProcessState, &said)
	return said.String()
}

// folderCommands has the arguments of each command that takes a folder but not --lab, and is not a step of its own.
// OUT stands for a new path.
var folderCommands = map[string]string{
	"attach":       ".",
	"design":       "none .",
	"image export": ". --file OUT --trust",
	"image load":   ".",
	"lab init":     ". OUT",
	"lab lint":     ".",
	"lab migrate":  ".",
}

// otherCommands returns a command line for each command that takes a running project, in a fixed order.
func otherCommands() []string {
	lines := []string{
		"fault inject kill store", "fault inject stop store", "fault inject restart web", "fault inject pause web",
		"fault inject io store --fail eio", "fault inject clock store --offset 1h", "scenario lint proof.yaml",
	}
	for _, name := range slices.Sorted(maps.Keys(labCommands)) {
		lines = append(lines, name+" --lab . "+strings.ReplaceAll(labCommands[name].args, "DIR", "."))
	}
	for _, name := range slices.Sorted(maps.Keys(folderCommands)) {
		lines = append(lines, name+" "+folderCommands[name])
	}
	return lines
}

// runOtherCommands runs some commands, whether or not the project has what they need. It ends those that wait.
func runOtherCommands(p *twin) {
	lines := otherCommands()
	for _, i := range p.random.Perm(len(lines))[:8] {
		line := strings.Replace(lines[i], "OUT", filepath.Join(p.t.TempDir(), "new"), 1)
		line = strings.Replace(line, "fault inject", "fault inject --lab .", 1)

		said := p.interrupt(strings.Fields(line), 15*time.Second, syscall.SIGINT)
		require.NotRegexp(p.t, complaints, said)
		if strings.HasPrefix(line, "fault inject") {
			p.run("fault", "heal", p.name, "--all")
		}
	}
}

func TestEveryCommandThatTakesAFolderIsComparedWithCompose(t *testing.T) {
	eachCommand(func(name string, cmd *cobra.Command) {
		changesFiles := name == "lab seal" // that is its purpose
		if cmd.Hidden || !strings.Contains(cmd.Use, "DIR") || changesFiles || strings.HasPrefix(testLine, name) {
			return
		}

		isCommand := func(line string) bool { return strings.HasPrefix(line, name+" ") }
		require.True(t, slices.ContainsFunc(otherCommands(), isCommand), "add `%s` to folderCommands", name)
	})
}
