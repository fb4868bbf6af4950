package lessonrun

import (
	"context"
	"io"
	"iter"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// triedLab is a lab with a healthy node, whose command `break` takes five seconds.
type triedLab struct{ *fakelab.Lab }

func (l triedLab) Connect(context.Context, workspace.Lab) (labenv.LiveLab, error) { return l, nil }

func (l triedLab) Labs(ctx context.Context) ([]workspace.Lab, error) {
	all, err := l.Lab.Labs(ctx)
	for name, service := range l.Files.Project.Services {
		node := l.Node()
		node.Service = name
		for range service.GetScale() {
			all[0].State.Containers = append(all[0].State.Containers, node)
		}
	}
	return all, err
}

func (l triedLab) Run(ctx context.Context, node string, command []string, user string, out io.Writer) (int, error) {
	if command[0] == "break" {
		if err := stoppable.Sleep(ctx, 5*time.Second); err != nil {
			return 0, err
		}
	}
	return l.Lab.Run(ctx, node, command, user, out)
}

func (l triedLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s := range l.Lab.Snapshots(ctx) {
			s.Nodes = []telemetry.Node{{Name: "web", ID: "1", Health: telemetry.HealthReady}}
			if !yield(s, nil) {
				return
			}
		}
	}
}

// interruptiblePage keeps what Ctrl-C would call.
type interruptiblePage struct {
	heldPage

	interrupt func()
}

func (p *interruptiblePage) Interruptible(stop func()) func() {
	p.interrupt = stop
	return func() { p.interrupt = nil }
}

// fixing is a lesson at a task whose card is the table of an experiment.
type fixing struct {
	*fakelab.Lab

	page  *interruptiblePage
	cards *resultCards
	task  format.Exercise
}

func beforeFixing(t *testing.T, controlVariant string) fixing {
	task := format.Exercise{ID: "fix", Edit: &format.Edit{}}
	f := fixing{Lab: fakelab.New(t, task), page: &interruptiblePage{}, task: task}
	running := func(name string) []format.Step {
		return []format.Step{{Run: &format.Command{Node: "web", Run: []string{name}}}}
	}
	f.Files.Format.Lesson = []format.LessonStep{{Exercise: "fix", Experiment: "loss", Conclusion: "Nothing is lost."}}
	f.Files.Format.Experiments = []format.Experiment{{
		Name: "loss", Label: "break it", Figure: "lost items", Needs: running("mend"), Steps: running("break"),
		Command: &format.Command{Node: "web", Run: []string{"count"}},
		Designs: []format.Candidate{
			{Label: "careless", Variant: controlVariant},
			{Label: "careful", Variant: "eject", Should: format.EffectHelp},
		},
	}}

	env := labenv.Env{Console: f.Env().Console, Runner: triedLab{f.Lab}}
	env.Page = f.page
	f.cards = &resultCards{ws: workspace.New(workspace.Config{}, env.Console), lab: &grader.Lab{Lab: f.Files}}
	f.cards.trials = trialRunner{env: env, project: f.Files.Slug, slug: f.Files.Slug}
	f.cards.turn(lesson.Step{Exercise: &task})

	f.Prints = func() string { return "100" }
	return f
}

// newFixing returns a lesson that has begun to measure the control.
func newFixing(t *testing.T, controlVariant string) fixing {
	f := beforeFixing(t, controlVariant)
	f.cards.trials.measureControl(t.Context(), f.Files.Format.Experiments[0], f.task)
	return f
}

// pass shows the card of a solution that loses nothing.
func (f fixing) pass(t *testing.T) {
	f.cards.restart()
	f.Prints = func() string { return "0" }
	f.cards.show(t.Context())
}

func TestTheCardOfAFixHasTheLearnersRowBesideTheControlOfThisMachine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixing(t, "off")
		time.Sleep(time.Minute)
		synctest.Wait()
		assert.Equal(t, []string{"up off", "mend", "break", "count", "mend", "up"}, f.Calls)

		f.pass(t) // the prompt follows
		assert.Regexp(t, `careless +▇+ 100 +the control *\n +your solution +0 +better *\n▶ Nothing is lost`,
			f.page.text())
		assert.NotContains(t, f.page.text(), "recorded", "the recording is of another experiment")
		assert.Nil(t, f.page.interrupt)

		lookBack := review.Tables(t.Context(), []*labs.Lab{f.Files})
		assert.Regexp(t, `(?s)\(your trials\).*careless +▇+ 100 +the control *\nyour solution +0 +better`, lookBack)
	})
}

func TestATableShowsTheQuestionThatItAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixing(t, "off")
		time.Sleep(time.Minute)
		synctest.Wait()

		lab := f.Files.Format
		lab.Exercises = append(lab.Exercises, format.Exercise{ID: "loses", Text: "Is anything lost?"})
		lab.Lesson = slices.Insert(lab.Lesson, 0, format.LessonStep{Exercise: "loses", AnsweredBy: "fix"})
		f.pass(t)
		assert.Regexp(t, `(?s)Is anything lost\?.*your solution +0`, f.page.text())
	})
}

func TestAnAttemptFindsTheLabAsItWasBeforeTheControl(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixing(t, "off")
		time.Sleep(5 * time.Second) // in the middle of the command
		f.cards.restart()
		assert.Equal(t, []string{"up off", "mend", "break", "mend", "up"}, f.Calls)

		f.pass(t)
		time.Sleep(time.Minute)
		synctest.Wait()
		assert.Regexp(t, `careless +not measured *\n +your solution +0 *\n`, f.page.text())
	})
}

func TestCtrlCSkipsTheTrialOfASolution(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixing(t, "")
		time.Sleep(time.Minute)
		go f.pass(t)
		time.Sleep(10 * time.Second)
		synctest.Wait()
		assert.Regexp(t, `(?s)your solution +measuring.*Your solution is being measured`, f.page.text())

		f.page.interrupt()
		time.Sleep(2 * time.Second)
		synctest.Wait()
		assert.False(t, f.cards.trials.busy())
		assert.Regexp(t, `your solution +no result: the trial was skipped`, f.page.text())
		assert.NotContains(t, f.page.text(), "Nothing is lost")
	})
}

func TestATuningTaskShowsTheLearnersNumberBesideThatOfAnEarlierSitting(t *testing.T) {
	question := format.Exercise{ID: "gap", Predict: &format.Predict{Number: &format.Number{Unit: "ms"}}}
	gap := format.Check{Command: &format.Command{Number: &format.Range{}}}
	task := format.Exercise{ID: "faster", Edit: &format.Edit{Checks: []format.Check{gap}}}
	f := fakelab.New(t, question, task)
	f.Files.Format.Lesson = []format.LessonStep{{Exercise: "gap"}, {
		Exercise: "faster", Quantity: "outage", Baseline: "a long timeout",
		Result: &format.TaskResult{Check: 1, Label: "a short timeout", Unit: "ms", Scale: 1000, Before: "gap"},
	}}
	play := func(ex format.Exercise, a recording.Attempt) string {
		page, h := beginStep()
		h.lab = &grader.Lab{Lab: f.Files}
		h.turn(lesson.Step{Exercise: &ex})
		h.follow(a)
		h.show(t.Context())
		require.NotNil(t, page.card)
		return page.text()
	}

	var asked, tuned recording.Attempt
	asked.Evidence.Measure = &exercise.Sample{}
	asked.Result = exercise.Result{Verdict: expect.Holds, Checks: []exercise.Check{{Measured: "3617 ms"}}}
	tuned.Evidence.Checks, tuned.Result.Verdict = []exercise.Sample{{Output: "1.25"}}, expect.Holds

	assert.NotContains(t, play(task, tuned), "a long timeout", "the learner has skipped the question")
	play(question, asked)
	assert.Regexp(t, `(?s)a long timeout: 3617 ms.*with your solution: 1250 ms`, play(task, tuned))
}

// sit returns a Session at the task, and a function that saves the learner's file.
func (f fixing) sit(t *testing.T) (s *Session, save func()) {
	f.task.Edit.Files, f.task.Edit.Checks = []string{"twemproxy.yml"}, fakelab.PingTask().Do.Checks
	env := f.cards.trials.env
	s = &Session{labDriver: &labDriver{ws: f.cards.ws}, Grader: grader.NewGrader(env, f.Files.Slug)}
	s.cards.ws, s.cards.lab = f.cards.ws, f.cards.lab
	s.cards.trials = trialRunner{env: env, project: f.Files.Slug, slug: f.Files.Slug}
	s.cards.turn(lesson.Step{Exercise: &f.task})

	dir := s.Copy(t.Context(), f.task).Dir
	return s, func() { fakelab.Replace(t, dir, labs.Replacement{File: "twemproxy.yml", New: "# mine\n"}) }
}

func (*interruptiblePage) Measure() func() { return func() {} }

func TestASaveIsAcknowledgedBeforeTheTrialOfTheControlHasEnded(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f := beforeFixing(t, "")
		s, save := f.sit(t)
		require.NoError(t, s.Prepare(t.Context(), f.task))
		time.Sleep(4 * time.Second) // in the middle of a command, which cannot be interrupted

		save()
		go func() { _, _ = s.Attempt(t.Context(), f.task, "") }()
		time.Sleep(time.Second)
		synctest.Wait()
		assert.True(t, s.cards.trials.busy())
		assert.Contains(t, f.Shown.String(), "saved: applying your change")

		time.Sleep(time.Hour)
		assert.Equal(t, 1, strings.Count(f.Shown.String(), "saved"))
	})
}

func TestASaveAfterAPassEndsTheTrialOfTheSolution(t *testing.T) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		f := beforeFixing(t, "")
		f.Prints = func() string { return "PONG" }
		s, save := f.sit(t)
		save()
		go func() { _, _ = s.Attempt(t.Context(), f.task, "") }()
		time.Sleep(10 * time.Second)
		synctest.Wait()
		require.Contains(t, f.page.text(), "Your solution is being measured")

		save()
		time.Sleep(time.Second)
		synctest.Wait()
		assert.Equal(t, 2, strings.Count(f.Shown.String(), "saved: applying your change"))
		time.Sleep(time.Hour)
		assert.Contains(t, f.page.text(), "the trial was skipped")
	})
}

func TestEveryTableOfAStepIsIntroducedBeforeItAppears(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	introduced := map[string]string{}
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)

		for _, step := range StepsOf(lab) {
			if step.Declared == nil || step.Declared.Experiment == "" {
				continue
			}
			_, cards := beginStep()
			cards.lab = &grader.Lab{Lab: lab}
			cards.turn(step)

			r := &reader{}
			player := lesson.Player{Screen: r, Lab: r, Tasks: r, Bookmark: r}
			player.Stage = silentStage{introducer: sessionStage{cards: cards}}
			require.ErrorIs(t, player.Play(t.Context(), []lesson.Step{step}), io.EOF)
			assert.Contains(t, r.read.String(), cards.step.Comparison.Recorded.Experiment.Label, step.Title)
			introduced[step.Title] = r.read.String()
		}
	}
	assert.Regexp(t, `(?s)an \*empty read\*.*designs "one server" and "three shards".*64 MB.*\*empty reads\*`,
		introduced["One address for three shards"])
}

// silentStage only introduces a step.
type silentStage struct {
	lesson.Stage // nil: a call of any other method is a mistake
	introducer   sessionStage
}

func (s silentStage) Introduction() string { return s.introducer.Introduction() }

func (silentStage) Takes(s lesson.Step) time.Duration { return perform.Stage{}.Takes(s) }

func (silentStage) Restore(context.Context, format.LessonStep) func() { return func() {} }
