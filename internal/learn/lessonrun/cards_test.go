package lessonrun

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// heldPage is a page that has seen some Snapshots.
type heldPage struct {
	console.Page
	seen []telemetry.Snapshot
	held *moment.Found
	card *card.Card
}

func (p *heldPage) Progress() io.Writer        { return io.Discard }
func (p *heldPage) Seen() []telemetry.Snapshot { return p.seen }

func (p *heldPage) Markdown(string) error { return nil }

func (p *heldPage) Hold(result *card.Card, found *moment.Found) {
	p.card = result
	p.held = found
}

func TestALessonShowsTheSentenceOnlyIfItsMomentCameInTheLastTry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var shown strings.Builder
		page, con := &heldPage{seen: fakelab.QueueOf(20)}, console.New(nil, &shown, &shown)
		con.Page = page
		h := resultCards{ws: workspace.New(workspace.Config{}, con), step: moment.Step{Moment: &fakelab.QueueIsLong}}
		h.lab = &grader.Lab{Lab: &labs.Lab{Format: &format.Lab{}}}
		h.restart()
		h.show(t.Context())
		require.NotNil(t, page.held)
		assert.NotContains(t, shown.String(), "did not come")

		time.Sleep(time.Minute)
		h.restart()
		page.seen = append(page.seen, fakelab.QueueOf(2)...)
		h.show(t.Context())
		assert.Nil(t, page.held)
		assert.Contains(t, shown.String(), "did not happen in this run")
		assert.NotContains(t, shown.String(), fakelab.QueueIsLong.Text)
	})
}

func TestACureIsComparedWithTheMomentOfAnEarlierSitting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := fakelab.New(t)
		short := format.Moment{When: []string{"stat:queue < 10"}, Cure: &format.Cure{Of: "long"}}
		f.Files.Format.Lesson = []format.LessonStep{
			{Show: "long", Moment: &fakelab.QueueIsLong}, {Show: "short", Moment: &short},
		}
		play := func(step int, queue float64) *moment.Found {
			page, con, declared := &heldPage{seen: fakelab.QueueOf(queue)}, f.Env().Console, f.Files.Format.Lesson[step]
			con.Page = page
			h := resultCards{ws: workspace.New(workspace.Config{}, con), lab: &grader.Lab{Lab: f.Files}}
			h.turn(lesson.Step{Declared: &declared})
			h.show(t.Context())
			return page.held
		}
		require.Nil(t, play(1, 2).Without, "the learner has skipped the earlier step")
		play(0, 20)
		queue, _ := play(1, 2).Without.Measure("stat:queue", "")
		assert.InDelta(t, 20, queue, 0)
	})
}

// beginStep returns the cards of a step that has just begun, and in which the queue is long.
func beginStep() (*heldPage, *resultCards) {
	page, con := &heldPage{seen: fakelab.QueueOf(20)}, console.New(nil, io.Discard, io.Discard)
	con.Page = page
	h := &resultCards{ws: workspace.New(workspace.Config{}, con), step: moment.Step{Moment: &fakelab.QueueIsLong}}
	h.lab = &grader.Lab{Lab: &labs.Lab{Format: &format.Lab{}}}
	h.restart()
	return page, h
}

func TestAWrongNumberGetsTheFrameOfTheRightOneWithoutItsAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		page, h := beginStep()
		h.step.Question = &moment.Question{Quantity: "queue length", Unit: "items"}
		h.predicted = new(19.0)
		var a recording.Attempt
		end := page.seen[len(page.seen)-1].Time
		a.Evidence.Measure = &exercise.Sample{From: page.seen[1].Time, To: end, Snapshots: page.seen[2:]}
		a.Result = exercise.Result{Verdict: expect.Fails, Checks: []exercise.Check{{Measured: "20 items"}}}
		time.Sleep(time.Until(end))
		h.follow(a)
		h.showUnexplained(t.Context())
		assert.Equal(t, end, page.held.At)
		assert.Equal(t, &card.Card{}, page.card)

		a.Result.Verdict = expect.Holds
		h.follow(a)
		h.show(t.Context())
		assert.Equal(t, end, page.held.At)
		assert.Regexp(t, `(?s)queue length.*your prediction: 19 items.*measured: 20 items.*is long`, page.text())
	})
}

func TestTheMomentOfATaskComesAfterItsLastSave(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		page, h := beginStep()
		time.Sleep(time.Minute)
		saved := time.Now()
		page.seen = append(page.seen, fakelab.QueueOf(30)...)
		h.follow(recording.Attempt{Evidence: exercise.Evidence{Time: saved, Files: map[string]string{"a": "1"}}})
		h.show(t.Context())
		assert.True(t, page.held.At.After(saved))
	})
}

func (p *heldPage) text() string { return p.card.Canvas(80, 12).Encode(&cell.Palette{Plain: true}) }

func TestAQuestionWithoutADeclarationGetsACardUnlessItsVerdictIsUnknown(t *testing.T) {
	page, h := beginStep()
	asks := &format.Predict{Number: &format.Number{Unit: "ms"}}
	h.turn(lesson.Step{Exercise: &format.Exercise{ID: "gap", Title: "The gap", Predict: asks}})
	var a recording.Attempt
	a.Evidence.Measure = &exercise.Sample{}
	a.Result = exercise.Result{Verdict: expect.Unknown, Checks: []exercise.Check{{Measured: "837 ms"}}}
	h.follow(a)
	h.show(t.Context())
	assert.Nil(t, page.card)

	a.Result.Verdict = expect.Holds
	h.follow(a)
	h.show(t.Context())
	assert.Regexp(t, `(?s)The gap.*measured: 837 ms`, page.text())
}

func TestACardStatesTheRightChoiceOnlyAfterItsQuestionIsSolved(t *testing.T) {
	lab, err := labs.Open(t.Context(), "../../../labs/ch12-coordinated/image-pipeline", labs.Options{})
	require.NoError(t, err)

	synctest.Test(t, func(t *testing.T) {
		page, h := beginStep()
		h.lab.Format.Lesson = []format.LessonStep{{Show: "long", Moment: &fakelab.QueueIsLong}}
		nextCard := func() string {
			page.seen = fakelab.QueueOf(20)
			h.turn(lesson.Step{Declared: &h.lab.Format.Lesson[0]})
			h.show(t.Context())
			return page.card.Canvas(80, 10).Encode(&cell.Palette{Plain: true})
		}

		assert.NotContains(t, nextCard(), "Answer")
		h.stateAnswer(lab.Format.Exercises[1])
		assert.Contains(t, page.text(), "Answer: about half of them wait, even while counted-2 is idle")
		assert.NotContains(t, nextCard(), "Answer")
	})
}
