//go:build unix

package acceptance

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// effectTime is how long a change may act before its result is printed.
const effectTime = 8 * time.Second

// smallDashboard is dashboardOf for a lab with a try list.
func (u *user) smallDashboard(dir string, up ...string) dashScreen {
	s := u.dashboardOf(dir, up...)
	s.shows("the try list", `(?s)● live.*enter try`)
	return s
}

// dashboardOf starts a lab, and opens its dashboard at 80x24 in a folder.
func (u *user) dashboardOf(dir string, up ...string) dashScreen {
	t := u.t
	t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name).Run() }) // newUser checks the result
	up = append([]string{"lab", "up", "--name", u.name, "--free-ports"}, up...)
	_, messages, code := u.tryWithin(30*time.Minute, up...) // it may build images
	require.Zero(t, code, messages)
	return u.openDashboard(dir)
}

// openDashboard opens the dashboard of the user's running lab at 80x24 in a folder.
func (u *user) openDashboard(dir string) dashScreen {
	env := append([]string{"env", "LC_ALL=C.UTF-8", "XDG_STATE_HOME=" + dir, "XDG_RUNTIME_DIR=" + u.locks}, u.env...)
	dash := quote.Words(append(env, u.binary, "dash", u.name, "--still")...)
	s := newDashScreen(u.t, "cd "+quote.Word(dir)+" && "+dash)
	s.tmux("resize-window", "-x", "80", "-y", "24")
	return s
}

// TestTryLists runs the entries of each lab's try list in its dashboard, with their undo lines, except for those of
// experiments. It fails if a command does, and prints the screens. `make entries-test` runs it.
func TestTryLists(t *testing.T) {
	if os.Getenv("DDSCTL_TRY_TEST") == "" {
		t.Skip("takes long: make entries-test")
	}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	wanted := wantedLabs(t)
	for _, e := range catalogue {
		if wanted(e) {
			t.Run(e.Slug, func(t *testing.T) { playTryList(t, e.Slug) })
		}
	}
}

// playTryList reads the lab from its folder, so that a changed list needs no new build.
func playTryList(t *testing.T, slug string) {
	folders, err := filepath.Glob(repository + "labs/ch*/" + slug)
	require.NoError(t, err)
	require.Len(t, folders, 1)
	lab, err := labs.Open(t.Context(), folders[0], labs.Options{Inspect: true})
	require.NoError(t, err)
	entries := trylist.Of(lab.Format)
	for _, e := range lab.Format.Experiments {
		entries = slices.DeleteFunc(entries, func(entry format.Try) bool {
			isEntry := func(own format.Try) bool { return own.Label == entry.Label }
			return slices.ContainsFunc(trylist.OfExperiment(e), isEntry)
		})
	}

	s := newUser(t, "try").smallDashboard(t.TempDir(), folders[0], "--trust")
	if slices.ContainsFunc(lab.Workloads(), func(w workload.Spec) bool { return !waits(w) }) {
		// The top line describes the requests, or has a figure of the lab's outcome.
		s.shows("measured traffic", `\A.*(succeed|fail|no response| \d)`)
	}
	<-time.After(effectTime / 2)
	lasts := func(e format.Try) bool { return e.Variant == "" && s.isOn(e) }
	for _, e := range entries {
		s.runEntry(e)
	}

	// Later faults may be in the way of an undo command.
	if first := slices.IndexFunc(entries, func(e format.Try) bool { return e.Undo != "" }); first >= 0 {
		for _, e := range slices.Backward(entries[first:]) {
			s.chooseEntry(e.Label) // the list may have no room for all entries
			if lasts(e) {
				s.pressEntry(e.Label)
			} else if e.Undo != "" && strings.Contains(s.text(), "$ "+e.Label) { // u undoes the last command
				s.pressEntry(e.Label)
				s.undo(e.Label)
			}
		}
	}
}

// entryPattern matches a label, and none that only begins with it.
func entryPattern(label string) string { return regexp.QuoteMeta(label) + `(?m: *$)` }

func (s dashScreen) isOn(e format.Try) bool {
	return regexp.MustCompile(`● ` + entryPattern(e.Label)).MatchString(s.text())
}

func (s dashScreen) runEntry(e format.Try) {
	began := time.Now()
	s.pressEntry(e.Label)
	took := time.Since(began).Round(time.Second / 10)

	screen := s.text()
	if s.isOn(e) {
		<-time.After(effectTime)
		screen = s.text()
	} else {
		screen = resultPanel.FindString(screen)
	}
	fmt.Printf("== %s (%s)\n%s", e.Label, took, screen)
}

// resultPanel matches the panel that shows how an action has ended.
var resultPanel = regexp.MustCompile(`(?m)^╭─ [✓✗] .*\n(│.*\n)+╰.*\n`)

// failedPanel begins the panel of an action that has failed.
const failedPanel = "\n╭─ ✗ "

// pressEntry moves the cursor to an entry, runs it, and waits for its end.
func (s dashScreen) pressEntry(label string) {
	s.startEntry(label)
	s.shows("the result of "+label, resultPanel.String()+`(?s:.*)↑↓ choose`)
	if screen := s.text(); strings.Contains(screen, failedPanel) {
		s.t.Errorf("%q has failed:\n%s", label, screen)
	}
}

// startEntry moves the cursor to an entry, and runs it.
func (s dashScreen) startEntry(label string) {
	s.chooseEntry(label)
	s.keys("Enter")
}

// chooseEntry opens the list without an earlier result, and moves the cursor to an entry.
func (s dashScreen) chooseEntry(label string) {
	if strings.Contains(s.text(), "↑↓ choose") {
		s.keys("i")
		s.hides("open list", "↑↓ choose")
	}
	s.keys("i")
	s.shows("the open list", "↑↓ choose")

	cursor := regexp.MustCompile(`▸[├└]?\S (.+)`)
	for range 2 * trylist.MaxEntries { // with two experiments
		s.shows("the cursor", cursor.String())
		at := strings.TrimSpace(cursor.FindStringSubmatch(s.text())[1])
		if at == label {
			break
		}
		s.keys("Down")
		s.hides("cursor on "+at, `▸[├└]?\S `+entryPattern(at))
	}
	require.Regexp(s.t, `▸[├└]?\S `+entryPattern(label), s.text())
}

// undo presses u after an entry that is no switch, and waits for the end of its undo line.
func (s dashScreen) undo(label string) {
	s.keys("u")
	s.hides("result of "+label, "u undoes it")
	s.shows("the end of the undo", resultPanel.String())
	assert.NotContains(s.t, s.text(), failedPanel, "undoing %q has failed", label)
}

func TestSwitchesFollowTheLabAndAnEditorWindowIsNotAwaited(t *testing.T) {
	u, dir := newUser(t, "state"), t.TempDir()
	editor := filepath.Join(dir, "editor")
	require.NoError(t, writeFile(editor, "echo opened; sleep 600"))
	u.env = []string{"VISUAL=sh " + editor}
	s := u.smallDashboard(dir, "replicated-service")

	u.run("lab", "scale", u.name, "dictionary=4")
	u.run("traffic", "set", u.name, "readers", "--rate", "350")
	s.shows("the changes from elsewhere", `(?s)● overload the replicas.*● add a replica`)
	u.run("traffic", "set", u.name, "readers", "--rate", "20")
	s.shows("the lower rate", `○ overload the replicas`)

	s.keys("-l", ":edit haproxy.cfg")
	s.keys("Enter")
	s.shows("what ddsctl waits for", `(?s)Waiting for your editor to close \S+haproxy.cfg.*opened`)
	s.keys("C-c")
	s.shows("the dashboard again", `haproxy.cfg is applied whenever you save it`)

	path := filepath.Join(dir, "my-replicated-service", "haproxy.cfg")
	for _, change := range [][2]string{{"maxconn 10 ", "maxconn 11 "}, {"maxconn 11 ", "maxconn 12 "}} {
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.NoError(t, writeFile(path, strings.Replace(string(text), change[0], change[1], 1)))
		s.shows("the saved line", `(?s)\[copy\].*● add a replica.*- [^\n]*`+change[0]+`.*\+ [^\n]*`+change[1])
	}
	s.shows("the replicas that were kept", "dictionary stays scaled to 4")
}

func TestAFixBeatsACommentUnderTheSameDeadShard(t *testing.T) {
	const control = `a fixed ring +▇+ \d{3} of [\d,]+ +0 % +the control`
	const cured = ` +(▏ |▇ )?\d\d? of [\d,]+ +▇+ \d+ % +a trade-off`
	u, dir := newUser(t, "fix"), t.TempDir()
	editor := filepath.Join(dir, "editor")
	u.env = []string{"VISUAL=sh " + editor}
	s := u.smallDashboard(dir, "sharded-redis")
	enter := func(line string) {
		s.keys("-l", ":"+line)
		s.keys("Enter")
	}
	edit := func(value string) {
		require.NoError(t, writeFile(editor, `sed -i.old 's/\(auto_eject_hosts:\) false/\1 `+value+`/' "$1"`))
		enter("edit twemproxy.yml")
	}

	s.startEntry("kill a shard")
	s.shows("the first row", control)
	s.startEntry("eject dead shards")
	s.shows("the fix", `(?s)\[eject\].*redis-1 (is|has been) dead.*`+control+`.*eject dead shards`+cured+
		`.*\+ auto_eject_hosts: true`)
	s.keys("u")
	s.shows("the control's second trial", `a fixed ring .* left`)
	s.shows("its end", control)

	edit("perhaps")
	s.shows("the proxy's error", `(?s)╭─ ✗ ddsctl lab apply.*auto_eject_hosts`)
	s.keys("u")
	s.shows("the lab as it was", `a fixed ring .* left`)
	s.shows("the end of its trial", control)
	kept, err := os.ReadFile(filepath.Join(dir, "my-sharded-redis", "twemproxy.yml.undone"))
	require.NoError(t, err)
	require.Contains(t, string(kept), "auto_eject_hosts: perhaps")

	edit("false # a note")
	s.shows("that a comment is no design", `(?s)\[copy\].*redis-1 (is|has been) dead.*Your edit has no effect`)
	edit("true")
	s.shows("the user's fix", `(?s)\[copy\].*redis-1 (is|has been) dead.*auto_eject_hosts false → true`+cured+
		`.*\+ auto_eject_hosts: true`)
	s.pressEntry("write a key") // the copy has the catalogue's commands, so they need no trust
	enter("lab exec redis-2 redis-cli ping")
	s.shows("the output beside the picture", `(?s)twemproxy.*PONG`)

	u.run("lab", "apply", u.name, "--variant", "eject")
	s.shows("a switch from elsewhere", `\[eject, copy\]`)
}
