package lessonrun

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// typist is a labDriver whose command lines are only noted.
type typist struct {
	*labDriver
	lab *fakelab.Lab
}

func newTypist(f *fakelab.Lab) typist {
	return typist{&labDriver{env: f.Env(), project: f.Files.Slug}, f}
}

func (t typist) RunLine(_ context.Context, line string, _ io.Writer) error {
	t.lab.Calls = append(t.lab.Calls, line)
	return nil
}

// afterReading lets a learner read a step for some time and press Enter. It returns what the lab was told before that
// and in all, and how long the learner has waited.
func afterReading(
	t *testing.T, reading time.Duration, command string, needs ...format.Step,
) (before, all []string, waited time.Duration) {
	t.Helper()
	declared := format.LessonStep{Show: "It", Needs: needs, Window: workload.Duration(10 * time.Second),
		Claims: []format.Claim{{Text: "active faults", Expect: "faults == 0"}}}
	f := fakelab.New(t)
	synctest.Test(t, func(t *testing.T) {
		cards := &resultCards{ws: &workspace.Workspace{Console: f.Env().Console}}
		s := sessionStage{perform.Stage{Env: f.Env(), Project: f.Files.Slug, Performer: newTypist(f)}, nil,
			&restoredLab{}, cards, nil}
		s.Restore(t.Context(), declared)()
		time.Sleep(reading)
		synctest.Wait()
		before = f.Calls
		enter := time.Now()
		step := lesson.Step{Commands: []string{command}, Declared: &declared}
		require.NoError(t, lesson.Perform(t.Context(), s, step))
		waited = time.Since(enter)
	})
	require.Contains(t, f.Shown.String(), "✓  active faults: 0")
	return before, f.Calls, waited
}

func TestTheTimeOfReadingCountsForClaimsOnlyIfTheCommandsChangeNothing(t *testing.T) {
	const get, post = "curl -s http://127.0.0.1/", "curl -s -X POST http://127.0.0.1/"
	_, _, waited := afterReading(t, time.Minute, get)
	require.LessOrEqual(t, waited, time.Second)

	_, _, waited = afterReading(t, 4*time.Second, get)
	require.InDelta(t, 7, waited.Seconds(), 1, "the window is as long as ever")

	_, _, waited = afterReading(t, time.Minute, post)
	require.GreaterOrEqual(t, waited, 10*time.Second)
}

func TestEachOfSeveralCommandsIsShownAboveItsOutput(t *testing.T) {
	f := fakelab.New(t)
	s := perform.Stage{Env: f.Env(), Project: f.Files.Slug, Performer: newTypist(f)}
	require.NoError(t, s.Perform(t.Context(), lesson.Step{Commands: []string{"alone"}}))
	require.NoError(t, s.Perform(t.Context(), lesson.Step{Commands: []string{"set", "tidy > /dev/null", "get"}}))
	require.Equal(t, "$ set\n$ get\n", f.Shown.String())
}

func TestWhatAStepNeedsIsRehearsedUnlessItWouldShow(t *testing.T) {
	const get = "curl http://127.0.0.1/"
	reset := format.Step{Run: &format.Command{Node: "web", Run: []string{"reset"}}}
	before, all, _ := afterReading(t, time.Minute, get, reset)
	require.Equal(t, []string{"up", "reset"}, before)
	require.Equal(t, []string{"up", "reset", "reset", get}, all, "the time of reading must not change the result")

	_, all, _ = afterReading(t, time.Second, get, reset, format.Step{Wait: workload.Duration(5 * time.Second)})
	require.Equal(t, []string{"up", "reset", get}, all, "it has only just ended")

	before, all, waited := afterReading(t, time.Minute, get, reset, format.Step{Inject: []string{"kill", "web"}})
	require.Equal(t, []string{"up"}, before)
	require.Equal(t, []string{"up", "reset", "kill", get}, all)
	require.GreaterOrEqual(t, waited, 10*time.Second)
}
