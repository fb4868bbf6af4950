package grader

import (
	"context"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// simulatedTask is a lesson at a task with a simulated check, and with a live one that holds.
type simulatedTask struct {
	*fakelab.Lab
	grader *Grader
	ex     format.Exercise
	dir    string
	ctrlC  *ctrlCPage
}

// ctrlCPage is the screen of a lesson, of which only Ctrl-C works.
type ctrlCPage struct {
	console.Page
	press func() // nil while Ctrl-C would end the lesson
}

func (p *ctrlCPage) Interruptible(stop func()) func() {
	p.press = stop
	return func() { p.press = nil }
}

func (*ctrlCPage) Measure() func() { return func() {} }

func (*ctrlCPage) Progress() io.Writer { return io.Discard }

// inSimulatedTask runs a test at a task whose simulated check ends with an exit code and an output.
func inSimulatedTask(t *testing.T, exit int, output string, test func(*testing.T, simulatedTask)) {
	t.Helper()
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		script := &format.Command{Node: "web", Run: []string{"python3", "/app/checks.py", "loss"}}
		checks := append([]format.Check{{Text: "nothing is lost", Command: script, Simulated: true}},
			fakelab.PingTask().Do.Checks...)
		ex := format.Exercise{ID: "eject", Title: "Eject", Points: 3,
			Edit: &format.Edit{Files: []string{"twemproxy.yml"}, Checks: checks, All: true}}

		f := fakelab.New(t, ex)
		f.Prints = func() string { return "PONG" }
		f.Simulates = func(context.Context, []string) (int, string) { return exit, output }
		s := simulatedTask{Lab: f, grader: graderOf(f), ex: ex, ctrlC: &ctrlCPage{}}
		s.dir = s.grader.Copy(t.Context(), ex).Dir
		s.save(t)
		test(t, s)
	})
}

func (s simulatedTask) save(t *testing.T) {
	t.Helper()
	fakelab.Replace(t, s.dir, labs.Replacement{File: "twemproxy.yml", New: "# mine\n"})
}

func (s simulatedTask) shown() string { return strings.Join(strings.Fields(s.Shown.String()), " ") }

func TestFilesThatFailASimulatedCheckGetTheirVerdictWithoutTheLab(t *testing.T) {
	inSimulatedTask(t, 1, "order 7 is lost", func(t *testing.T, s simulatedTask) {
		grade, err := s.grader.GradeAfter(t.Context(), s.ex, "", func() { t.Error("it has waited for the lab") })
		require.NoError(t, err)

		assert.Equal(t, Rejected, grade.Ending)
		assert.Empty(t, s.Calls)
		assert.Regexp(t, "saved: checking your change.*✗ nothing is lost found: order 7 is lost "+
			"run it again: ddsctl lab apply .*my-sharded-redis.* && ddsctl lab exec .*0 of 3 points.*not applied",
			s.shown())
		assert.Len(t, s.ProgressIn(t, s.ex).Attempts, 1)
	})
}

func TestFilesThatPassTheSimulatedChecksAreAppliedAfterTheFirstVerdict(t *testing.T) {
	inSimulatedTask(t, 0, "", func(t *testing.T, s simulatedTask) {
		var first string
		grade, err := s.grader.GradeAfter(t.Context(), s.ex, "", func() { first = s.shown() })
		require.NoError(t, err)

		assert.Contains(t, first, "✓ the simulated checks pass")
		assert.Equal(t, []string{"apply", "ping"}, s.Calls)
		assert.InDelta(t, 3, grade.Points, 0)
	})
}

func TestTheLiveChecksDecideWhatACheckCannotSimulate(t *testing.T) {
	for live, points := range map[string]string{"PONG": "3 of 3 points", "nothing": "0 of 3 points"} {
		inSimulatedTask(t, 77, "cannot simulate: on_commit", func(t *testing.T, s simulatedTask) {
			s.Prints = func() string { return live }

			assert.Equal(t, live == "PONG", tries(t, s.grader, s.ex, ""))
			assert.Regexp(t, "cannot simulate on_commit, so the live checks decide.*"+points, s.shown())
			assert.NotRegexp(t, "✗ nothing is lost|simulated checks pass", s.shown())
		})
	}
}

func TestInAClusterTheSimulatedChecksRunInTheNode(t *testing.T) {
	inSimulatedTask(t, 0, "", func(t *testing.T, s simulatedTask) {
		s.Simulates = nil

		assert.True(t, tries(t, s.grader, s.ex, ""))
		assert.Equal(t, []string{"apply", "python3 /app/checks.py loss", "ping"}, s.Calls)
		assert.NotContains(t, s.shown(), "simulated")
	})
}

func TestASaveDuringTheSimulatedChecksStartsThemAgain(t *testing.T) {
	inSimulatedTask(t, 0, "", func(t *testing.T, s simulatedTask) {
		passes := s.Simulates
		s.Simulates = func(ctx context.Context, _ []string) (int, string) {
			s.Simulates = passes
			s.save(t)
			_ = stoppable.Sleep(ctx, 5*time.Second)
			return 1, "about the earlier files"
		}

		assert.True(t, tries(t, s.grader, s.ex, ""))
		assert.NotContains(t, s.shown(), "earlier files")
	})
}

func TestExerciseCheckRunsTheSimulatedChecksOnFilesThatAreNotApplied(t *testing.T) {
	for _, running := range []bool{true, false} {
		inSimulatedTask(t, 1, "order 7 is lost", func(t *testing.T, s simulatedTask) {
			dir, err := filepath.Abs(s.dir)
			require.NoError(t, err)
			l := &Lab{}
			l.Lab, err = workspace.Read(t.Context(), dir)
			require.NoError(t, err)
			if running {
				l.Running, s.Stale = &workspace.Lab{Name: l.Slug, Source: dir}, []string{"web"}
			}

			grade, err := attempt(t.Context(), s.Env(), l, s.ex, "", nil)
			require.NoError(t, err)
			assert.Equal(t, "order 7 is lost", grade.Checks[0].Measured)
			assert.Equal(t, running, len(s.ProgressIn(t, s.ex).Attempts) == 1)
		})
	}
}

func TestCtrlCStopsOnlyTheCheckOfATask(t *testing.T) {
	for _, during := range []string{"simulation", "update", "live check"} {
		inSimulatedTask(t, 0, "", func(t *testing.T, s simulatedTask) {
			s.grader.env.Page = s.ctrlC
			passes := s.Simulates
			switch during {
			case "simulation":
				s.Simulates = func(context.Context, []string) (int, string) { s.ctrlC.press(); return 1, "" }
			case "update":
				s.Startup = time.Minute
				time.AfterFunc(time.Second, func() { s.ctrlC.press() })
			default:
				s.Prints = func() string { s.ctrlC.press(); return "" }
			}

			grade, err := s.grader.Grade(t.Context(), s.ex, "")
			require.NoError(t, err, during)
			assert.Equal(t, Stopped, grade.Ending, during)
			assert.Contains(t, s.shown(), "stopped, which costs no points", during)
			assert.Empty(t, s.ProgressIn(t, s.ex).Attempts, during)
			assert.Nil(t, s.ctrlC.press, "the next Ctrl-C ends the lesson")

			s.Simulates, s.Prints = passes, func() string { return "PONG" }
			assert.True(t, tries(t, s.grader, s.ex, ""), during)
		})
	}
}

func TestCtrlCStopsOnlyTheMeasurementOfAQuestionAndKeepsThePrediction(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex, page := fakelab.CountQuestion(), &ctrlCPage{}
		f := fakelab.New(t, ex)
		grader := graderOf(f)
		grader.env.Page = page
		f.Prints = func() string { page.press(); return "216" }

		grade, err := grader.Grade(t.Context(), ex, "20")
		require.NoError(t, err)
		assert.Equal(t, Stopped, grade.Ending)
		prediction, _ := grader.Recall(t.Context(), ex)
		assert.Equal(t, "20", prediction)
	})
}

func TestATaskThatALessonHasJumpedToIsNotLockedOutsideIt(t *testing.T) {
	for _, output := range []string{"PONG", "nothing"} {
		synctest.Test(t, func(t *testing.T) {
			question, task := fakelab.CountQuestion(), fakelab.PingTask()
			task.Needs = []string{question.ID}
			f := fakelab.New(t, question, task)
			f.Prints = func() string { return output }
			check := func() error {
				l, err := OpenLab(t.Context(), f.Env(), f.Files.Slug)
				require.NoError(t, err)
				_, err = attempt(t.Context(), f.Env(), l, task, "", nil)
				return err
			}
			require.ErrorContains(t, check(), "ping is locked until you pass count")

			require.Equal(t, output == "PONG", tries(t, graderOf(f), task, ""))
			require.NoError(t, check())
		})
	}
}
