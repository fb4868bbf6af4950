//go:build unix

package acceptance

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// shopLab is a small lab with a volume, a guide, an exercise and a scenario.
var shopLab = map[string]string{
	"compose.yaml": `
name: NAME
services:
  web: {image: ddsctl/node, command: [node, web]}
  store: {image: "debian:trixie-slim", init: true, command: sleep infinity, volumes: ["data:/data"]}
volumes: {data: {}}
`,
	"lab.yaml": `
version: 1
title: Shop
disposable: true
services:
  web: {kind: web, ready: [{http: {port: 8080, path: /readyz}}]}
links:
  - {from: client, to: web, port: 8080}
workloads:
  - {name: visitors, target: "http://web:8080/", arrival: {rate: 20}, timeout: 5s}
exercises:
  - id: failing
    title: Failing requests
    text: What percentage of the requests fails?
    predict:
      number:
        unit: "%"
        measure: {settle: 1s, window: 2s, value: "errors{workload=visitors}", scale: 100}
        tolerance: {absolute: 20}
    explanation: Nothing is broken.
`,
	"guide.md": "# Shop\n\nA shop.\n\n## Do\n\nStart it.\n\n```sh\n$ ddsctl lab up NAME\n```\n\n" +
		"Look at it.\n\n```sh\n$ ddsctl lab status\n```\n",
	"calm.yaml": `
version: 1
title: Calm
lab: .
settle: 1s
phases: [{name: calm, for: 2s}]
expect: ["errors < 50% during calm"]
`,
}

// noColor keeps ddsctl from asking for the colour of a terminal that does not answer.
var noColor = []string{"NO_COLOR=1"}

// shop writes the lab into a new folder, with the user's name for it, and returns the folder.
func (u *user) shop() string {
	folder := u.t.TempDir()
	for name, text := range shopLab {
		require.NoError(u.t, writeFile(filepath.Join(folder, name), strings.ReplaceAll(text, "NAME", u.name)))
	}
	return folder
}

// stock starts the lab, and stores data in its volume and in a container.
func (u *user) stock(folder string) {
	u.run("lab", "up", folder)
	u.run("lab", "exec", "--lab", u.name, "store", "sh", "-c", "echo orders >/data/orders; echo cart >/cart")
}

// newShopkeeper returns a user with their own progress, whose lab is removed at the end of the test.
func newShopkeeper(t *testing.T, name string) *user {
	u := newUser(t, name)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name, "--volumes").Run() })
	return u
}

// finishLesson presses Enter through the lesson until its last prompt.
func (s *screen) finishLesson() {
	s.t.Helper()
	for prompts := 1; ; prompts++ {
		s.waitFor(fmt.Sprintf(`(?s)((help|stop)\] .*){%d}`, prompts))
		shown := ansi.Strip(s.all())
		prompt := shown[strings.LastIndex(shown, "["):]
		switch {
		case strings.HasPrefix(prompt, "[Enter: remove this lab and continue, k: keep it"):
			return
		case strings.Contains(prompt, "Enter"):
			s.press("\n")
		default:
			s.press("0\n")
		}
	}
}

func TestCommandsThatCanStartALabKeepTheDataOfARunningOne(t *testing.T) {
	owner := newShopkeeper(t, "keeps")
	folder, copied := owner.shop(), owner.shop()
	owner.stock(folder)
	succeeds := func(args ...string) func(*user) { return func(u *user) { u.run(args...) } }
	refusesTheCopy := func(args ...string) func(*user) {
		return func(u *user) {
			_, words, code := u.try(args...)
			require.Equal(u.t, 1, code)
			require.Contains(u.t, words, u.name+" is already running, but it was started from "+folder)
		}
	}
	for _, c := range []struct {
		name string
		use  func(*user)
	}{
		{"lab up", succeeds("lab", "up", folder)},
		{"lab apply", succeeds("lab", "apply", folder)},
		{"lab scale", succeeds("lab", "scale", "--lab", owner.name, "store=1")},
		{"scenario run", succeeds("scenario", "run", filepath.Join(folder, "calm.yaml"))},
		{"scenario measure", succeeds("scenario", "measure", filepath.Join(folder, "calm.yaml"))},
		{"explore", succeeds("explore", folder, "--only", "pause", "--skip", "store", "--hold", "2s")},
		{"explore a copy", refusesTheCopy("explore", copied)},
		{"explore a copy in a dry run", refusesTheCopy("explore", copied, "--dry-run")},
		{"learn", func(u *user) {
			s := u.screen(40, 120, noColor, "learn", "--plain", folder)
			s.finishLesson()
			s.press("\n")
			s.waitFor(`may hold your data(?s).*Enter or k: keep it.*stop\] `)
			s.press("\n")
			s.waitFor(u.name + ` keeps running(?s).*help\] `)
			s.press("q\n")
			require.Zero(u.t, s.end())
		}},
		{"exercise answer", succeeds("exercise", "answer", "--lab", owner.name, "failing", "0")},
		{"scenario run on a copy", succeeds("scenario", "run", filepath.Join(copied, "calm.yaml"))},
	} {
		t.Run(c.name, func(t *testing.T) {
			u := owner.on(t)
			c.use(u)
			data, _ := u.run("lab", "exec", "--lab", u.name, "store", "cat", "/data/orders", "/cart")
			require.Equal(t, "orders\ncart\n", data)
		})
	}
}

func TestACommandRemovesOnlyWhatItStarted(t *testing.T) {
	u := newShopkeeper(t, "started")
	folder := u.shop()
	scenario := filepath.Join(folder, "calm.yaml")
	u.run("scenario", "run", scenario)
	require.True(t, u.state().Empty(), "the scenario started the lab")

	s := u.screen(40, 120, noColor, "learn", "--plain", folder)
	s.finishLesson()
	s.press("\n")
	s.waitFor(`remove this lab(?s).*1/\d+.*help\] `)
	s.press("q\n")
	require.Zero(t, s.end())
	require.True(t, u.state().Empty(), "the lesson started the lab")

	u.stock(folder)
	u.run("lab", "down", u.name, "--keep-volumes")
	t.Setenv("DDSCTL_LAB", u.name)
	_, words, code := u.try("explore")
	require.Equal(t, 1, code)
	require.Contains(t, words, u.name+`" is not running`)
	for _, args := range [][]string{
		{"scenario", "run", scenario},
		{"explore", folder, "--only", "pause", "--skip", "store", "--hold", "2s"},
	} {
		u.run(args...)
		require.Empty(t, u.state().Containers, args)
	}
	u.run("lab", "up", folder)
	data, _ := u.run("lab", "exec", "--lab", u.name, "store", "cat", "/data/orders")
	require.Equal(t, "orders\n", data, "the volume was there before")
}

// lives returns everything that changes if a part of the lab is created, removed or restarted.
func (u *user) lives() string {
	text, err := livesOf(u.t.Context(), u.client, u.name)
	require.NoError(u.t, err)
	return text
}

func TestADryRunChangesNothing(t *testing.T) {
	u := newShopkeeper(t, "dry")
	folder := u.shop()
	out, words := u.run("explore", folder, "--dry-run")
	require.Regexp(t, `kill +web`, out)
	require.NotContains(t, words, "is up")
	u.run("lab", "up", folder, "--dry-run")
	require.True(t, u.state().Empty())

	u.stock(folder)
	commands := map[string][]string{
		"lab up":      {folder, "--force-recreate"},
		"lab apply":   {folder, "--force-recreate"},
		"lab scale":   {u.name, "store=2"},
		"lab restart": {u.name},
		"lab down":    {u.name},
		"explore":     {folder},
		"doctor":      {"--fix", "--yes", u.name},
	}
	before := u.lives()
	eachCommand(func(name string, cmd *cobra.Command) {
		// These need no engine: see TestTheRosterOfALecturerBecomesAClass, TestAWrongAnswerKeyIsRepaired,
		// TestEveryCommandSaysWhoseGradesChangeAndHasADryRun and the scripts class-files.txtar and lecture.txtar.
		testedElsewhere := []string{"class roster", "class regrade", "class import", "class assign", "class mark",
			"class accept", "class serve", "lecture"}
		if cmd.Flag("dry-run") == nil || slices.Contains(testedElsewhere, name) {
			return
		}
		require.Contains(t, commands, name, "add the command to this test")
		u.run(slices.Concat(strings.Fields(name), commands[name], []string{"--dry-run"})...)
		require.Equal(t, before, u.lives(), name)
	})
}

func TestTheDashboardAndLessonsUseTheEngineThatHostNames(t *testing.T) {
	u := newShopkeeper(t, "host")
	folder := u.shop()
	u.run("lab", "up", folder)
	elsewhere := []string{"DOCKER_HOST=" + noEngine(t), "DDSCTL_RUNTIME=neither", noColor[0]}
	flags := []string{"--host", u.client.Address(), "--runtime", "docker"}

	s := u.screen(40, 120, elsewhere, append(flags, "dash", u.name)...)
	s.waitFor(firstTab + `(?s).*╭ ?store`)
	s.press(":")
	s.press("fault inject pause store --for 2s\r")
	require.Eventually(t, func() bool {
		return slices.ContainsFunc(u.state().Containers, func(c engine.Container) bool { return c.Phase == engine.PhasePaused })
	}, time.Minute, 50*time.Millisecond, "the fault reaches the engine")
	require.NoError(t, s.cmd.Process.Kill())
	require.Eventually(t, func() bool {
		return !slices.ContainsFunc(u.state().Containers, func(c engine.Container) bool { return c.Phase == engine.PhasePaused })
	}, time.Minute, 50*time.Millisecond, "so does the process that heals it")

	s = u.screen(40, 120, elsewhere, append(flags, "learn", "--plain", "--trust", folder)...)
	s.finishLesson()
	require.NotContains(t, s.all(), "The command failed")
	require.Regexp(t, `store +running`, ansi.Strip(s.all()), "the output of the guide's `lab status`")
}
