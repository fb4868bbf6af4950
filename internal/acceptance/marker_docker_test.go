//go:build linux

package acceptance

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// markedProject is a user's own project whose service prints the marker.
type markedProject struct{ engineer }

func newMarkedProject(t *testing.T, name string) markedProject {
	p := markedProject{engineerWith(t, name, "marker")}
	t.Chdir(p.dir)
	return p
}

func (p markedProject) state() string { return filepath.Join(os.Getenv("XDG_STATE_HOME"), "ddsctl") }

func (p markedProject) breakService() {
	require.NoError(p.t, os.WriteFile(filepath.Join(p.dir, "app", "broken"), nil, 0o644))
}

func joinedTexts(t *testing.T, folder string) (all string) {
	texts := textsBelow(t, folder)
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		all += texts[name]
	}
	return all
}

// search looks for the marker in what a command has shown, and in every file except the private logs.
func (p markedProject) search(t *testing.T, shown string) {
	t.Helper()
	assert.NotContains(t, shown, marker)
	for _, folder := range []string{p.dir, p.temp, p.state()} {
		for name, text := range textsBelow(t, folder) {
			if folder != p.state() || !strings.HasPrefix(name, "logs/") {
				assert.NotContains(t, text, marker, name)
			}
		}
	}
}

// savedLog matches the name of a log in a message.
var savedLog = regexp.MustCompile(`log is in (/\S+\.log)`)

func (p markedProject) runAll(cases []markerCase) {
	for _, c := range cases {
		p.t.Run(c.command, func(t *testing.T) {
			out, args := t.TempDir(), strings.Fields(c.command+" "+c.args)
			for i, word := range args {
				args[i] = strings.NewReplacer("NAME", p.name, "OUT", out, "_", " ").Replace(word)
			}
			stdout, stderr, _ := p.on(t).tryWithin(15*time.Minute, args...)
			shown := stdout + stderr + joinedTexts(t, out)
			t.Logf("%.600s%.600s", stdout, stderr)

			assert.Regexp(t, strings.ReplaceAll(c.proof, "NAME", p.name), unwrapped(shown), args)
			p.search(t, shown)
			for _, named := range savedLog.FindAllStringSubmatch(unwrapped(stdout+stderr), -1) {
				requirePrivateLog(t, strings.ReplaceAll(named[1], `\_`, "_")) // Markdown escapes it
			}
		})
	}
}

func requirePrivateLog(t *testing.T, file string) {
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	require.Contains(t, string(text), marker)
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.Equal(t, os.FileMode(0o600), info.Mode())
}

func (p markedProject) requireMarkerInLog() {
	log, _ := p.run("lab", "logs", p.name)
	require.Contains(p.t, log, "starting with "+marker)
}

// openLogs shows the logs in the dashboard until they match a pattern, and returns all that the screen has shown.
func (p markedProject) openLogs(t *testing.T, pattern string, args ...string) string {
	s := p.on(t).screen(40, 140, nil, append([]string{"dash", p.name}, args...)...)
	s.waitFor(`web`)
	p.search(t, s.all())

	s.press("6")
	s.waitFor(pattern)
	s.press("q")
	require.Zero(t, s.end())
	return s.all()
}

func (p markedProject) recordDashboard(t *testing.T) {
	out := t.TempDir()
	p.search(t, p.openLogs(t, `withheld`, "--record", filepath.Join(out, "a.cast")))
	p.openLogs(t, marker, "--record", filepath.Join(out, "b.jsonl"))
	recorded := joinedTexts(t, out)
	assert.Regexp(t, `(?s)withheld.*"nodes"`, recorded)
	p.search(t, recorded)

	asked := t.TempDir()
	p.openLogs(t, marker, "--record", filepath.Join(asked, "a.cast"), "--show-logs")
	assert.Contains(t, joinedTexts(t, asked), marker)
}

func (p markedProject) playIncident(t *testing.T) {
	var said bytes.Buffer
	incident := p.command(t.Context(), "incident", p.name, "--level", "easy", "--seed", "1")
	incident.Stdout, incident.Stderr = &said, &said
	require.NoError(t, incident.Start())

	var hint string
	hasBegun := assert.Eventually(t, func() bool {
		out, err := p.command(t.Context(), "incident", "hint", "--lab", p.name).CombinedOutput()
		hint += string(out)
		return err == nil
	}, 3*time.Minute, 3*time.Second)
	if hasBegun {
		p.user = p.on(t)
		p.runAll(duringIncident)
	} else {
		_ = incident.Process.Signal(os.Interrupt)
	}

	_ = incident.Wait() // it ends unsolved
	require.True(t, hasBegun, said.String())
	p.search(t, hint+said.String())
}

func TestWhatAServicePrintsStaysOnTheMachine(t *testing.T) {
	t.Run("in a private copy", func(t *testing.T) {
		p := newMarkedProject(t, "marker-copy")
		p.commit("app/web.py", p.read("app/web.py")+"# a harmless change\n")
		p.runAll(whileDown)
		require.Contains(t, p.evidence("*/after.log")[0], marker)
		p.breakService()
		p.runAll(whileDownAndBroken)
	})

	t.Run("in the project", func(t *testing.T) {
		p := newMarkedProject(t, "marker")
		p.runAll(whileUp)
		p.requireMarkerInLog()
		t.Run("dash --record", p.recordDashboard)
		t.Run("incident", p.playIncident)
		p.breakService()
		p.runAll(whileUpAndBroken)
	})

	t.Run("in attached containers", func(t *testing.T) {
		p := newMarkedProject(t, "marker-attached")
		dockerOutput(t, "network", "create", p.name)
		t.Cleanup(func() { dockerOutput(t, "network", "rm", p.name) })
		id := dockerOutput(t, "run", "--detach", "--network", p.name, "--network-alias", "web",
			"--entrypoint", "sh", "ddsctl/python", "-c", "echo marked$(echo heron)word; exec sleep 900")
		t.Cleanup(func() { dockerOutput(t, "rm", "--force", id) })

		p.runAll(whileAttached)
		require.Contains(t, dockerOutput(t, "logs", id), marker)
	})
}

func TestAFailedStartShowsItsLogOnATerminalOrWithTheFlag(t *testing.T) {
	p := newMarkedProject(t, "marker-shown")
	p.breakService()
	const quoted = `from its log:\s+\| starting with ` + marker

	s := p.screen(40, 140, nil, "lab", "up", ".")
	s.end()
	s.waitFor(quoted)
	require.NotContains(t, s.all(), "withheld")

	_, said, _ := p.try("lab", "up", ".", "--show-logs")
	require.Regexp(t, quoted, said)
}
