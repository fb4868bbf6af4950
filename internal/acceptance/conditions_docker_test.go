//go:build linux

package acceptance

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// labUse is what a command does with its lab.
type labUse int

const (
	needsLab    labUse = iota // only works on a running lab
	readsLab                  // also works on a stopped lab, and says that it is stopped
	resumesLab                // resumes a stopped lab, but starts no absent one
	startsLab                 // starts an absent lab, too
	removesLab                // removes a running or stopped lab
	ignoresLab                // does the same in every condition
	refusesLabs               // is only for attached projects
)

type labCommand struct {
	use  labUse
	args string // DIR stands for the lab's folder
}

// labCommands needs a row for each command that has --lab. The kinds of faults get theirs from their examples.
var labCommands = map[string]labCommand{
	"dash":              {needsLab, "--snapshot - --after 1s"},
	"detach":            {refusesLabs, ""},
	"exercise answer":   {needsLab, "failing 0"},
	"exercise check":    {needsLab, "stocked"},
	"exercise export":   {ignoresLab, ""},
	"exercise grade":    {ignoresLab, "missing.json"},
	"exercise hint":     {ignoresLab, "failing"},
	"exercise list":     {ignoresLab, ""},
	"exercise progress": {ignoresLab, ""},
	"exercise show":     {ignoresLab, "failing"},
	"exercise watch":    {needsLab, "stocked"},
	"experiment":        {ignoresLab, "--trust"}, // it runs a private copy
	"explore":           {startsLab, "--only pause --skip store --hold 2s"},
	"fault heal":        {needsLab, "--all"},
	"fault list":        {needsLab, ""},
	"implement":         {ignoresLab, ""}, // its stages run in a project of their own
	"incident":          {startsLab, "--plain"},
	"incident answer":   {ignoresLab, "web down"},
	"incident changes":  {ignoresLab, ""},
	"incident hint":     {ignoresLab, ""},
	"incident reveal":   {ignoresLab, ""},
	"lab apply":         {resumesLab, ""},
	"lab down":          {removesLab, "--dry-run"},
	"lab exec":          {needsLab, "store true"},
	"lab export":        {ignoresLab, "--format mermaid"},
	"lab logs":          {readsLab, ""},
	"lab restart":       {resumesLab, ""},
	"lab scale":         {resumesLab, "store=1"},
	"lab shell":         {needsLab, "store"},
	"lab show":          {ignoresLab, ""},
	"lab status":        {readsLab, ""},
	"lab up":            {startsLab, ""},
	"lab url":           {readsLab, ""},
	"lab watch":         {needsLab, "--once"},
	"learn":             {startsLab, "--plain"},
	"lecture":           {startsLab, "--listen 127.0.0.1:0 --trust"},
	"scenario list":     {ignoresLab, ""},
	"scenario measure":  {resumesLab, "DIR/calm.yaml"},
	"scenario run":      {resumesLab, "DIR/calm.yaml"},
	"tap":               {needsLab, "--for 1s"},
	"traffic set":       {needsLab, "--rate 20"},
	"traffic show":      {needsLab, ""},
	"traffic start":     {needsLab, ""},
	"traffic stop":      {needsLab, ""},
}

// eachLabCommand runs a subtest for each command of the tree that takes a lab.
func eachLabCommand(t *testing.T, folder string, test func(t *testing.T, use labUse, line []string)) {
	eachCommand(func(name string, cmd *cobra.Command) {
		if cmd.Flag("lab") == nil || cmd.Hidden {
			return
		}

		row, ok := labCommands[name]
		if kind, err := fault.Lookup(cmd.Name()); err == nil && cmd.Parent().Name() == "inject" {
			row.args, ok = strings.CutPrefix(strings.ReplaceAll(kind.Help().Example, "'", ""), cmd.Name())
			if cmd.Name() == "request" { // its example has a value with a space
				row.args = "api->db --action error"
			}
		}
		require.True(t, ok, "add `%s` to labCommands", name)

		args := strings.Fields(strings.ReplaceAll(row.args, "DIR", folder))
		line := slices.Concat(strings.Fields(name), []string{"--lab", folder}, args)
		t.Run(name, func(t *testing.T) { test(t, row.use, line) })
	})
}

func TestEveryCommandThatTakesALabHasARow(t *testing.T) {
	eachLabCommand(t, ".", func(*testing.T, labUse, []string) {})
}

// complaints are what commands say about a lab that they cannot use.
const complaints = `is stopped|not running|another user|several labs|which lab|unknown flag`

func TestEveryCommandInEveryConditionOfItsLab(t *testing.T) {
	keeper := newShopkeeper(t, "conditions")
	folder := keeper.shopForEveryCommand()
	keeper.stock(folder)

	// followed remembers the advice that has worked, because most commands print the same.
	followed := map[string]bool{}
	follow := func(u *user, said string) {
		if command := adviceIn(u.t, said); !followed[command] {
			u.run(strings.Fields(command)...)
			require.True(u.t, u.isWhole(), command)
			followed[command] = true
		}
	}

	t.Run("running", func(t *testing.T) {
		eachLabCommand(t, folder, func(t *testing.T, use labUse, line []string) {
			u := keeper.on(t)
			if slices.Contains([]string{"incident", "learn", "lecture"}, line[0]) && use == startsLab { // they wait
				s := u.screen(40, 200, noColor, line...)
				s.pressEnterUntil(func() bool { return s.shows(`already running|is up|web +ready`, 0) })
				s.interrupt()
				return
			}

			out, words, code := u.try(line...)
			require.NotRegexp(t, complaints, out+words)
			switch {
			case line[1] == "inject" && code == 0:
				u.run("fault", "heal", u.name, "--all")
			case line[1] == "inject": // it has reached the lab, which lacks the nodes of the example
				require.Regexp(t, `no node`, words)
			case use != ignoresLab && use != refusesLabs:
				require.Zero(t, code, out+words)
			}
		})
	})

	t.Run("stopped", func(t *testing.T) {
		eachLabCommand(t, folder, func(t *testing.T, use labUse, line []string) {
			u := keeper.on(t)
			u.stopContainers()
			if use == resumesLab || use == startsLab {
				u.bringsUp(line)
				data, _ := u.run("lab", "exec", "--lab", u.name, "store", "cat", "/data/orders", "/cart")
				require.Equal(t, "orders\ncart\n", data)
				return
			}

			out, words, code := u.try(line...)
			if use != needsLab && use != readsLab {
				require.NotRegexp(t, complaints, out+words)
				return
			}
			require.Contains(t, out+words, u.name+" is stopped")
			require.Equal(t, use == readsLab, code == 0, "exit code %d", code)
			follow(u, out+words)
		})
	})

	t.Run("foreign", func(t *testing.T) {
		keeper.on(t).run("lab", "up", folder)
		stranger := keeper.on(t).stranger()
		before := keeper.lives()
		eachLabCommand(t, folder, func(t *testing.T, use labUse, line []string) {
			u := stranger.on(t)
			if use == startsLab {
				s := u.screen(40, 200, noColor, line...)
				s.pressEnterUntil(func() bool { return s.shows(`belongs to another user`, 0) })
				return
			}

			out, words, code := u.try(line...)
			if use == ignoresLab {
				require.NotRegexp(t, complaints, out+words)
				return
			}
			require.Contains(t, words, "belongs to another user")
			require.Equal(t, 1, code)
			follow(u, words)
			if !u.state().Empty() {
				u.run("lab", "down", u.name)
			}
		})
		require.Equal(t, before, keeper.lives())
	})

	for _, down := range []string{"--keep-volumes", "--volumes"} {
		t.Run("absent"+down, func(t *testing.T) {
			eachLabCommand(t, folder, func(t *testing.T, use labUse, line []string) {
				u := keeper.on(t)
				u.run("lab", "down", folder, down)
				remembersFiles := line[1] == "apply" && !u.state().Empty()
				if line[0] == "explore" {
					u.bringsUpACopy(line)
					return
				}
				if use == startsLab || remembersFiles {
					u.bringsUp(line)
					return
				}

				out, words, code := u.try(line...)
				if use == ignoresLab || use == removesLab || use == refusesLabs {
					require.NotRegexp(t, complaints, out+words)
					return
				}
				require.Contains(t, words, "is not running")
				require.Equal(t, 1, code)
				follow(u, words)
			})
		})
	}
}

// shopForEveryCommand returns the shop with a task and an incident, in a folder that every user can read.
func (u *user) shopForEveryCommand() string {
	files := maps.Clone(shopLab)
	files["lab.yaml"] += `
  - id: stocked
    title: Orders
    text: Store the orders.
    do: {checks: [{text: there are orders, command: {node: store, run: [cat, /data/orders]}}]}
    explanation: They are in a volume.
`
	files["incidents.yaml"] = `
version: 1
cases:
  - seed: 1
    level: easy
    fault: [pause, web]
    cause: web was frozen.
    sign: {text: Requests fail., expect: ["errors > 5%"]}
`

	folder := filepath.Join(openFolder(u.t), "shop")
	require.NoError(u.t, os.Mkdir(folder, 0o755))
	for name, text := range files {
		text = strings.ReplaceAll(text, "NAME", u.name)
		require.NoError(u.t, os.WriteFile(filepath.Join(folder, name), []byte(text), 0o644))
	}

	return folder
}

// openFolder returns a temporary folder that other users can read.
func openFolder(t *testing.T) string {
	dir := t.TempDir()
	require.NoError(t, errors.Join(os.Chmod(dir, 0o755), os.Chmod(filepath.Dir(dir), 0o755)))

	return dir
}

// stranger returns another member of the engine's group, whose lab has the name that ddsctl suggests.
func (u user) stranger() *user {
	ostest.NeedsRoot(u.t, "play a second user")
	socket, err := os.Stat(strings.TrimPrefix(u.client.Address(), "unix://"))
	if err != nil {
		u.t.Skip("needs a local engine, to play a second user")
	}

	home := openFolder(u.t)
	require.NoError(u.t, errors.Join(os.Chown(home, nobody, nobody), os.Chmod(filepath.Dir(u.binary), 0o755)))
	script := fmt.Sprintf("#!/bin/sh\ncd && exec setpriv --reuid %d --regid %d --clear-groups %q \"$@\"\n",
		nobody, socket.Sys().(*syscall.Stat_t).Gid, u.binary)
	u.binary = filepath.Join(u.t.TempDir(), "ddsctl")
	require.NoError(u.t, os.WriteFile(u.binary, []byte(script), 0o700))

	u.name += "-nobody"
	u.locks = home
	u.env = []string{"HOME=" + home, "XDG_STATE_HOME=" + home, "XDG_CACHE_HOME=" + home, "XDG_CONFIG_HOME=" + home}
	u.t.Cleanup(func() { leftNothing(u.t, u.client, u.name) })

	return &u
}

// adviceIn returns the arguments of the first command that some output suggests.
func adviceIn(t *testing.T, said string) string {
	found := regexp.MustCompile("`ddsctl ([^`]+)`").FindStringSubmatch(said)
	require.NotNil(t, found, "no advice in:\n%s", said)

	return found[1]
}

// isWhole reports whether the shop's two nodes and the helpers are running.
func (u *user) isWhole() bool {
	all := u.state().Containers
	return len(slices.DeleteFunc(all, func(c engine.Container) bool { return !c.Running() })) >= 4
}

// stopContainers leaves the lab as a reboot does.
func (u *user) stopContainers() {
	var ids []string
	for _, c := range u.state().Containers {
		if c.Running() {
			ids = append(ids, c.ID)
		}
	}
	if len(ids) > 0 {
		dockerOutput(u.t, append([]string{"stop"}, ids...)...)
	}
}

// bringsUp runs a command in a terminal until the lab is running, and then interrupts it.
func (u *user) bringsUp(line []string) {
	u.env = []string{"XDG_STATE_HOME=" + u.t.TempDir()} // a lesson begins anew
	s := u.screen(40, 200, noColor, line...)
	s.pressEnterUntil(u.isWhole)
	if line[0] == "lab" { // it ends by itself
		require.Zero(u.t, s.end(), s.all())
		return
	}

	s.interrupt()
}

// bringsUpACopy runs a test in a terminal until its private copy is running, and then interrupts it.
func (u *user) bringsUpACopy(line []string) {
	s := u.screen(40, 200, noColor, line...)
	s.pressEnterUntil(func() bool { return s.shows(u.name+`-tmp-\w+ is up`, 0) })
	require.Empty(u.t, u.state().Containers)
	s.interrupt()
	u.requireNoCopy()
}

// interrupt ends a command with Ctrl-C. On its slides, a lecture asks first.
func (s *screen) interrupt() {
	s.press(ctrlC)
	if strings.Contains(s.all(), "students vote at") {
		s.press(ctrlC)
	}
	s.end()
}

// pressEnterUntil accepts the defaults of a lesson's prompts until done.
func (s *screen) pressEnterUntil(done func() bool) {
	answered := 0
	for deadline := time.Now().Add(2 * time.Minute); !done(); time.Sleep(200 * time.Millisecond) {
		shown := s.all()
		failed := strings.Contains(shown, "error:") && !done()
		require.True(s.t, !failed && time.Now().Before(deadline), shown)

		if strings.Count(shown, "[Enter") > answered {
			s.press("\n")
			answered++
		}
	}
}

func TestLabDownAsksBeforeItRemovesACopyWithAnotherName(t *testing.T) {
	u := newShopkeeper(t, "asks")
	original := u.name
	folder := filepath.Join(t.TempDir(), original)
	require.NoError(t, os.Rename(u.shop(), folder))
	u.name += "-copy"
	u.up(folder)

	for _, answer := range []string{"", "y"} {
		s := u.screen(24, 200, noColor, "lab", "down", original)
		s.waitFor(`Remove its copy ` + u.name)
		s.press(answer + "\n")
		require.Equal(t, answer == "y", s.end() == 0)
		require.Equal(t, answer == "y", u.state().Empty())
	}
}
