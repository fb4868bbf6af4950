package tui

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/record"
)

// ofAnimation returns one of the files that `make animation` saves.
func ofAnimation(t *testing.T, extension string) []byte {
	file, err := zstdfile.Open("../testdata/screens/dashboard"+extension+".zst", userfile.Recording)
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	content, err := io.ReadAll(file)
	require.NoError(t, err)
	return content
}

func animationScreens(t *testing.T) []string {
	screens := strings.Split(string(ofAnimation(t, ".ansi")), "\f")
	for i, screen := range screens {
		screens[i] = ansi.Strip(screen)
	}
	return screens
}

func TestTheAnimationShowsAShardThatDiesAndIsEjected(t *testing.T) {
	screens := animationScreens(t)
	assert.Regexp(t, `All \d+ requests/s succeed`, screens[0])
	assert.NotEqual(t, screens[0], screens[3], "the traffic moves")

	failing := regexp.MustCompile(`(?s)[1-9]\d % of requests fail.*✗ redis-1.*a fixed ring +▇+ \d+ +\S+ left`)
	assert.True(t, slices.ContainsFunc(screens, failing.MatchString))
	const cured = `(?s)\[eject\].*✗ redis-1.*empty reads.*▇ \d{3} of 1,\d{3} +0 % +the control` +
		`.* \d\d? of 1,\d{3} +▇+ \d\d % +a trade-off.*\+ auto_eject_hosts: true`
	assert.Regexp(t, cured, screens[len(screens)-1])
	assert.NotContains(t, strings.Join(screens, ""), "busy", "record it on an idle machine")
}

func TestTheAnimationIsShortAndKeepsItsLayout(t *testing.T) {
	screens := animationScreens(t)
	assert.LessOrEqual(t, len(screens), 220, "20 screens take a second")

	for i, screen := range screens {
		require.Equal(t, rowsOfPanels(screens[0]), rowsOfPanels(screen), "screen %d:\n%s", i, screen)
	}
}

// rowsOfPanels returns the rows in which a panel or the box of a shard begins.
func rowsOfPanels(screen string) (rows []int) {
	corner := regexp.MustCompile(`^╭|[╭┏] (\S )?redis-\d`)
	for row, line := range strings.Split(screen, "\n") {
		if corner.MatchString(line) {
			rows = append(rows, row)
		}
	}
	return rows
}

func TestTheAnimationShowsNoErrorsOfARestartAsThoseOfTheFix(t *testing.T) {
	screens := animationScreens(t)
	fixed := slices.IndexFunc(screens, func(screen string) bool { return strings.Contains(screen, "[eject]") })
	require.Positive(t, fixed)

	for _, screen := range screens[fixed:] {
		header, _, _ := strings.Cut(screen, "\n")
		require.Regexp(t, ` <?\d(\.\d+)? % of requests fail| succeed`, header)
	}
	assert.NotContains(t, strings.Join(screens, ""), "no answer")
	assert.NotContains(t, strings.Join(screens, ""), "no response")
}

func TestTheAnimationDoesNotAnswerTheFirstQuestion(t *testing.T) {
	assert.NotRegexp(t, `redis-2 \d+ %`, strings.Join(animationScreens(t), ""))
}

func TestTheAnimationHasTheWordsOfTheDashboard(t *testing.T) {
	// While a command or a trial runs, the screen has its progress, and states that are too brief for the recording.
	runs := regexp.MustCompile(`(?m)^╭─ [◐◓◑◒] |[◐◓◑◒] kill a shard`)
	screens := slices.DeleteFunc(animationScreens(t), runs.MatchString)
	today := replayAnimation(t, screens)
	assert.Empty(t, phrasesMissing(screens, today), "the dashboard no longer says this: run `make animation`")

	for _, changed := range []string{"has been dead", "turn off", "served", "kill a shard", "the control"} {
		assert.NotEmpty(t, phrasesMissing(screens, strings.ReplaceAll(today, changed, "other words")), changed)
	}
}

// replayAnimation returns all frames that the dashboard draws for the Snapshots and the keys of the animation.
func replayAnimation(t *testing.T, screens []string) string {
	recorded, err := record.Read(bytes.NewReader(ofAnimation(t, ".jsonl")))
	require.NoError(t, err)
	slug := recorded.Snapshots[0].Lab
	lab, err := labs.Open(t.Context(), slug, labs.Options{})
	require.NoError(t, err)
	var now time.Time
	session := &Session{Project: slug, Lab: slug, Views: lab.Format.Views, Logs: silentLogs{}}
	session.Outcome = lab.Format.Outcome
	commands := &tryFixture{kept: map[string]experiment.Log{}}
	home := &animatedLab{lab: lab, now: &now, fixture: commands}
	o := Options{Commander: commands, Home: home, Now: func() time.Time { return now }, Still: true, Session: session}
	lines := strings.Split(screens[0], "\n")
	m := shown(t, o, ansi.StringWidth(lines[2]), len(lines), nil)
	m.lab.Design.Use(*home)

	var frames strings.Builder
	run := func(key string) {
		press(m, key)
		fmt.Fprintln(&frames, m.plain())
		press(m, "enter")
	}
	proxy := ""
	for _, s := range recorded.Snapshots {
		now = s.Time
		m.take(s)
		switch n, _ := m.lab.Data().FindNode("twemproxy"); {
		case len(s.Faults) == 0:
		case proxy == "":
			proxy = n.ID
			m.lab.Feed.Snapshot.Faults = nil // the key came before its fault
			run("enter")
			m.lab.Feed.Snapshot.Faults = s.Faults
		case n.ID != proxy && m.lab.Design.Variant == "":
			home.fakeControls = fakeControls{fixture: commands, variant: "eject", first: s}
			commands.variant = "eject"
			run("down")
		}
		fmt.Fprintln(&frames, m.plain())
	}
	return frames.String()
}

// animatedLab has the try list of a real lab. It stands in for the application, whose words are not checked here.
type animatedLab struct {
	fakeControls
	Home

	lab *labs.Lab
	now *time.Time
}

// Try lets each trial begin at once, and last as long as the recorded ones.
func (a animatedLab) Try(
	ctx context.Context, o experiment.Order, report func(experiment.Trial),
) (experiment.Trial, error) {
	const length = 7 * time.Second
	return a.fakeControls.Try(ctx, o, func(trial experiment.Trial) {
		trial.Began, trial.Ended = *a.now, a.now.Add(length)
		report(trial)
	})
}

func (a animatedLab) Controls() Controls { return a }

func (a animatedLab) Open(_ context.Context, project string) (*Session, error) {
	return &Session{Project: project, Source: a}, nil
}

func (a animatedLab) Setup() trylist.Setup {
	f := a.lab.Format
	switched, _ := a.Switch("", a.variant).Apply(context.Background(), nil)
	return trylist.Setup{
		FromControl: map[string][]trylist.Line{f.Experiments[0].Name: switched.Diff},
		About:       trylist.About(f), Entries: trylist.Of(f), Variants: f.Variants, Variant: a.variant,
		Code: trylist.Code{Excerpts: a.lab.Guide()}, Experiments: f.Experiments,
	}
}

func (a animatedLab) Switch(_, to string) trylist.Change {
	apply := func(context.Context, io.Writer) (trylist.Result, error) {
		diff := []trylist.Line{
			{Where: "twemproxy.yml", Text: "auto_eject_hosts: false"},
			{Where: "twemproxy.yml", Text: "auto_eject_hosts: true", Added: true},
		}
		return trylist.Result{Diff: diff, Notes: []string{"healed to switch, then injected again: kill redis-2"}}, nil
	}
	command := "ddsctl lab apply " + a.lab.Slug + " --variant=" + to + " --keep-faults"
	return trylist.Change{Command: command, Variant: to, Apply: apply}
}

var (
	// varying matches what depends on the instant: figures with their units, and a word that is cut off.
	varying = regexp.MustCompile(`[\d.]+ ?(?:[nµm]?s|[kMG]?B|k)?\b|\w*…`)
	phrase  = regexp.MustCompile(`\pL+(?:[,:]? \pL+)*`)
)

// phrasesMissing returns the phrases of the screens that a text does not have.
func phrasesMissing(screens []string, text string) []string {
	phrases := phrase.FindAllString(varying.ReplaceAllString(strings.Join(screens, "\n"), "#"), -1)
	slices.Sort(phrases)
	text = varying.ReplaceAllString(text, "#")
	return slices.DeleteFunc(slices.Compact(phrases), func(p string) bool { return strings.Contains(text, p) })
}
