package study

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/draw/card"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

var queueIsLong = format.Moment{When: []string{"stat:queue > 10"}, Text: "The queue is long."}

// queueOf returns the next five seconds of a lab with a queue.
func queueOf(length float64) (all []telemetry.Snapshot) {
	for i := range 5 {
		node := telemetry.Node{Name: "web", Stats: map[string]float64{"queue": length}}
		at := time.Now().Add(time.Duration(i) * time.Second)
		all = append(all, telemetry.Snapshot{Time: at, Nodes: []telemetry.Node{node}})
	}
	return all
}

func TestTheTestOfALabChecksAMomentAsAClaim(t *testing.T) {
	for _, c := range []struct {
		command string
		queue   float64
		verdict expect.Verdict
		detail  string
	}{
		{"true", 20, expect.Holds, "after 4 s"},
		{"true", 2, expect.Fails, "the moment did not come: expected stat:queue > 10, measured 2 to 2"},
		{"false", 20, expect.Unknown, "not tested, because the step did not succeed"},
	} {
		synctest.Test(t, func(t *testing.T) {
			test := newTrial(t, newFakeLabs(t))
			declared := format.LessonStep{Show: "A queue", Moment: &queueIsLong}
			test.recorder = &recording.Recorder{}
			test.recorder.Begin(declared.Show)
			test.recorder.Add(queueOf(c.queue)...)
			step := lesson.Step{Title: declared.Show, Commands: []string{c.command}, Declared: &declared}
			found, _ := test.step(t.Context(), step)
			require.Len(t, found, 2)
			assert.Equal(t, Finding{Step: "A queue", Kind: kindMoment, Text: "the view shows: The queue is long.",
				Verdict: c.verdict, Detail: c.detail}, found[1])
		})
	}
}

// heldPage is a page that has seen some Snapshots.
type heldPage struct {
	console.Page
	seen []telemetry.Snapshot
	held *moment.Found
	card *card.Card
}

func (p *heldPage) Progress() io.Writer        { return io.Discard }
func (p *heldPage) Seen() []telemetry.Snapshot { return p.seen }

func (p *heldPage) Hold(result *card.Card, found *moment.Found) {
	p.card = result
	p.held = found
}

func TestALessonShowsTheSentenceOnlyIfItsMomentCameInTheLastTry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var shown strings.Builder
		page, con := &heldPage{seen: queueOf(20)}, console.New(nil, &shown, &shown)
		con.Page = page
		h := holder{ws: workspace.New(workspace.Config{}, con), step: moment.Step{Moment: &queueIsLong}}
		h.lab = &Lab{Lab: &labs.Lab{Format: &format.Lab{}}}
		h.restart()
		h.show(t.Context())
		require.NotNil(t, page.held)
		assert.NotContains(t, shown.String(), "did not come")

		time.Sleep(time.Minute)
		h.restart()
		page.seen = append(page.seen, queueOf(2)...)
		h.show(t.Context())
		assert.Nil(t, page.held)
		assert.Contains(t, shown.String(), "did not come in this run")
		assert.NotContains(t, shown.String(), queueIsLong.Text)
	})
}

func TestACureIsComparedWithTheMomentOfAnEarlierSitting(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFakeLabs(t)
		short := format.Moment{When: []string{"stat:queue < 10"}, Cure: &format.Cure{Of: "long"}}
		f.files.Format.Lesson = []format.LessonStep{
			{Show: "long", Moment: &queueIsLong}, {Show: "short", Moment: &short},
		}
		play := func(step int, queue float64) *moment.Found {
			page, con, declared := &heldPage{seen: queueOf(queue)}, f.env().Console, f.files.Format.Lesson[step]
			con.Page = page
			h := holder{ws: workspace.New(workspace.Config{}, con), lab: &Lab{Lab: f.files}}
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

// holding returns the holder of a step that has just begun, and in which the queue is long.
func holding() (*heldPage, *holder) {
	page, con := &heldPage{seen: queueOf(20)}, console.New(nil, io.Discard, io.Discard)
	con.Page = page
	h := &holder{ws: workspace.New(workspace.Config{}, con), step: moment.Step{Moment: &queueIsLong}}
	h.lab = &Lab{Lab: &labs.Lab{Format: &format.Lab{}}}
	h.restart()
	return page, h
}

func TestAWrongNumberGetsTheFrameOfTheRightOneWithoutItsAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		page, h := holding()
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
		page, h := holding()
		time.Sleep(time.Minute)
		saved := time.Now()
		page.seen = append(page.seen, queueOf(30)...)
		h.follow(recording.Attempt{Evidence: exercise.Evidence{Time: saved, Files: map[string]string{"a": "1"}}})
		h.show(t.Context())
		assert.True(t, page.held.At.After(saved))
	})
}

func (p *heldPage) text() string { return p.card.Canvas(80, 12).Encode(&cell.Palette{Plain: true}) }

func TestAQuestionWithoutADeclarationGetsACardUnlessItsVerdictIsUnknown(t *testing.T) {
	page, h := holding()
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
	lab, err := labs.Open(t.Context(), "../../../../../labs/ch12-coordinated/image-pipeline", labs.Options{})
	require.NoError(t, err)

	synctest.Test(t, func(t *testing.T) {
		page, h := holding()
		h.lab.Format.Lesson = []format.LessonStep{{Show: "long", Moment: &queueIsLong}}
		nextCard := func() string {
			page.seen = queueOf(20)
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
