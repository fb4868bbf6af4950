package implement

import (
	"context"
	"io"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/adrg/xdg"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// fakeProgram is a program with its lab. Each stage has one command, whose argument is its name.
type fakeProgram struct {
	program
	recordedLab // nil: a call of any other method is a mistake

	exits                       map[string]int // by command; 0 if missing
	broken, crashed             error
	ran                         []string
	builds, starts, comparisons int
	printed                     string
	shown                       strings.Builder
}

func (f *fakeProgram) restart(_ context.Context, build bool, starting func()) error {
	if build {
		f.builds++
	}
	if f.broken == nil {
		f.starts++
		starting()
	}
	return f.broken
}

func (f *fakeProgram) kill(context.Context) error            { return nil }
func (f *fakeProgram) awaitExit(context.Context) error       { return nil }
func (f *fakeProgram) crash(context.Context) error           { return f.crashed }
func (f *fakeProgram) forget()                               {}
func (f *fakeProgram) recorded() recording                   { return recording{printed: f.printed} }
func (f *fakeProgram) catchUp(context.Context, time.Time)    {}
func (f *fakeProgram) Heal(context.Context, ...string) error { return nil }
func (f *fakeProgram) HealAll(context.Context) error         { return nil }
func (f *fakeProgram) RestoreTraffic(context.Context) error  { return nil }

func (*fakeProgram) Reserve(context.Context) (func(), error)           { return func() {}, nil }
func (*fakeProgram) TrafficRevision(context.Context) (int64, error)    { return 0, nil }
func (*fakeProgram) Faults(context.Context) ([]telemetry.Fault, error) { return nil, nil }

func (f *fakeProgram) disturbance(time.Time) hostload.Disturbance { return hostload.Disturbance{} }

func (f *fakeProgram) compare(context.Context, func(string)) (string, error) {
	f.comparisons++
	return "", nil
}

func (f *fakeProgram) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, time.Second) == nil {
			if !yield(telemetry.Snapshot{Time: time.Now(), Window: time.Second, Busy: new(0.1)}, nil) {
				return
			}
		}
	}
}

// The exit codes of the tester.
const programFails, testerCrashes = 1, 2

func (f *fakeProgram) Run(_ context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	f.ran = append(f.ran, command[1])
	code := f.exits[command[1]]
	f.printed = map[int]string{programFails: "the lock has two owners",
		testerCrashes: "the tester failed: KeyError"}[code]
	_, err := io.WriteString(out, f.printed)
	return code, err
}

func newTester(t *testing.T) (*fakeProgram, *tester) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	t.Setenv("LC_ALL", "C.UTF-8")
	xdg.Reload()
	file := &format.Lab{Implement: &format.Implement{Services: []string{"a"}}}
	for _, id := range []string{"one", "two", "three"} {
		check := format.Check{Text: "rule " + id, Command: &format.Command{Node: "tester", Run: []string{"check", id}}}
		stage := format.Exercise{ID: id, Title: id, Points: 2, Do: &format.Do{Checks: []format.Check{check}}}
		file.Exercises = append(file.Exercises, stage)
	}
	p := &Pattern{Lab: &labs.Lab{Slug: "implement-lock", Format: file}, sheet: score.For("implement-lock", "")}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "main.py"), []byte("pass"), 0o600))
	folder, err := OpenFolder(dir, Language{})
	require.NoError(t, err)
	f := &fakeProgram{exits: map[string]int{}}
	con := console.New(nil, &f.shown, &f.shown)
	return f, &tester{con: con, pattern: p, folder: folder, output: &transcript{}, program: f, lab: f}
}

func scoreOf(t *testing.T, test *tester) Score {
	t.Helper()
	total, err := test.pattern.Score()
	require.NoError(t, err)
	return total
}

// newSession returns a session at the first stage that is not passed.
func newSession(t *testing.T, test *tester) *session {
	t.Helper()
	s := test.newSession()
	require.NoError(t, s.resume())
	return s
}

// textPage collects the texts of a page.
type textPage struct {
	lessonport.WorkbenchScreen // nil: a call of any other method is a mistake
	shown                      string
}

func (p *textPage) Markdown(text string) error {
	p.shown += text
	return nil
}

// enter returns the work that a line asks for.
func enter(t *testing.T, s *session, line string) workbench.Work {
	return s.loop(&textPage{}).React(t.Context(), line)
}

func TestAKeyShowsItsTextAndStartsNothing(t *testing.T) {
	f, test := newTester(t)
	test.pattern.Project = &types.Project{Services: types.Services{"a": {}}}
	test.pattern.Stages()[1].Hints = []format.Hint{{Text: "Count to two."}}
	s := newSession(t, test)
	s.stages.MoveTo(1)
	for line, want := range map[string]string{
		"H": "**Hint 1.** Count to two.", "r": "It stops a stage that is running", "4": "enter one of the keys below",
	} {
		page := &textPage{}
		require.Nil(t, s.loop(page).React(t.Context(), line))
		require.Contains(t, page.shown, want)
	}
	require.Nil(t, enter(t, s, "GET b/"))
	require.Contains(t, f.shown.String(), `the lab has no node "b"`)
}

func TestStagesRunUntilOneFailsAndOnlyPassesAreStored(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		f.exits["two"] = programFails
		require.ErrorIs(t, test.once(t.Context(), "table"), exit.Status(exit.Unmet))
		require.Equal(t, []string{"one", "two"}, f.ran)
		require.Equal(t, 1, f.builds)
		require.Regexp(t, `stage 1 of 3: one +✓\nstage 2 of 3: two +✗  the lock has two owners`, f.shown.String())
		done, err := test.pattern.sheet.Load()
		require.NoError(t, err)
		require.Empty(t, done.Of("two").Attempts)
		text, err := test.pattern.sheet.Evidence("one")
		require.NoError(t, err)
		source, err := exercise.SourceIn(text)
		require.NoError(t, err)
		require.Equal(t, []exercise.SourceFile{{Name: "main.py", Text: "pass"}}, source)
		_, err = test.pattern.Reference(Python)
		require.ErrorContains(t, err, "locked until you pass stage 2")

		clear(f.exits)
		require.NoError(t, test.once(t.Context(), "table"))
		require.Contains(t, f.shown.String(), "all 3 stages pass: you have 6 of 6 points")
		done, err = test.pattern.sheet.Load()
		require.NoError(t, err)
		require.Len(t, done.Of("one").Attempts, 1, "only the first pass")
	})
}

func TestAStageThatCouldNotBeMeasuredIsNotTheLearnersFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		f.exits["two"] = testerCrashes
		result, err := test.all(t.Context(), false)
		require.NoError(t, err)
		require.Equal(t, expect.Unknown, result.Stages[1].Verdict)
		require.Regexp(t, `could not be checked: .*the tester failed`, result.Stages[1].Why)
		require.Equal(t, "not run, because an earlier stage could not be measured", result.Stages[2].Why)

		require.NoError(t, newSession(t, test).advance(t.Context()))
		require.Regexp(t, `(?s)two +\?.*your program has not failed it`, f.shown.String())
		require.NotRegexp(t, "✗|hint", f.shown.String())

		clear(f.exits)
		require.NoError(t, newSession(t, test).advance(t.Context()))
		require.InDelta(t, 6, scoreOf(t, test).Points, 0)
	})
}

func TestAProgramThatDoesNotRunFailsButABrokenLabIsAnError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		f.crashed = failure("your program has crashed")
		result, err := test.all(t.Context(), false)
		require.NoError(t, err)
		require.Equal(t, expect.Fails, result.Stages[0].Verdict, "although its check holds")

		f.broken = engine.ErrUnreachable
		_, err = test.all(t.Context(), false)
		require.ErrorIs(t, err, engine.ErrUnreachable)
		require.Zero(t, scoreOf(t, test).Passed)
	})
}

func TestANewVersionContinuesAtTheOpenStageAndThenRepeatsTheOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		s := newSession(t, test)
		f.exits["two"] = programFails
		require.NoError(t, s.advance(t.Context()))
		f.exits = map[string]int{"one": programFails}
		require.NoError(t, s.advance(t.Context()))
		require.Equal(t, []string{"one", "two", "two", "three", "one"}, f.ran)
		require.Equal(t, 2, f.builds)
		require.NotContains(t, f.shown.String(), "all 3 stages pass")
		require.Equal(t, 3, scoreOf(t, test).Passed, "a pass stays")
		require.Equal(t, 1, s.failing())
	})
}

func TestAChosenStageRunsAloneAndCountsOnlyAfterTheEarlierOnes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		test.Stage = 3
		require.NoError(t, test.once(t.Context(), "table"))
		require.Equal(t, []string{"three"}, f.ran)
		require.Regexp(t, `^stage 3 of 3: three +✓  it counts once the earlier stages pass\n.*--seed 0\n$`,
			f.shown.String())
		require.Zero(t, scoreOf(t, test).Passed)

		f.exits["three"] = programFails
		test.Stage = 0
		require.NoError(t, newSession(t, test).advance(t.Context()))
		require.Equal(t, 2, scoreOf(t, test).Passed, "the early pass was that of another version")
	})
}

func TestAKeyChoosesTheStageToBeginWith(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		s := newSession(t, test)
		require.Nil(t, enter(t, s, "4"))
		require.NoError(t, enter(t, s, "3")(t.Context()))
		require.Equal(t, []string{"three", "one", "two"}, f.ran)
		require.Contains(t, f.shown.String(), "all 3 stages pass: you have 6 of 6 points")

		test.Stage = 2
		require.Equal(t, 1, newSession(t, test).stages.Index())
	})
}

func TestNothingIsComparedUnlessTheLearnerAsks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f, test := newTester(t)
		s := newSession(t, test)
		require.Nil(t, enter(t, s, "m"), "not before all stages pass")
		require.NoError(t, s.advance(t.Context()))
		require.NoError(t, test.once(t.Context(), "table"))
		require.Zero(t, f.comparisons)

		require.NoError(t, enter(t, s, "m")(t.Context()))
		test.Compare = true
		require.NoError(t, test.once(t.Context(), "table"))
		require.Equal(t, 2, f.comparisons)
	})
}

func TestARunForTheAuthorStoresNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, test := newTester(t)
		test.forAuthor = true
		result, err := test.all(t.Context(), false)
		require.NoError(t, err)
		require.True(t, result.Passed)
		require.Zero(t, scoreOf(t, test).Passed)
	})
}
