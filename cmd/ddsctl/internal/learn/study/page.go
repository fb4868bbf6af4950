package study

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui"
)

// host adds to a teacher what happens around a lesson: the live lab and the chart on its screen, and the next lab's images.
type host struct {
	*teacher
	course   *course
	ahead    *ahead
	early    restored
	steps    []lesson.Step
	holder   holder
	subject  tui.Subject // of the current step
	question bool        // the current step asks for a number, which the lab may measure at any time
	judged   string      // the ID of the question whose prediction has got its verdict in the current step, or ""
}

func (h *host) turn(number, steps int) {
	h.holder.trials.stop()
	h.early.dismiss()
	h.judged, h.holder.ended = "", false
	ex := h.steps[number-1].Exercise
	if h.question = ex != nil && ex.Predict != nil && ex.Predict.Number != nil; h.question {
		h.ahead.pause()
	}
	if page := h.ws.Page; page != nil {
		page.Turn(number, steps)
		h.subject = subjectOf(h.steps, number-1)
		page.Present(h.subject)
		h.holder.turn(h.steps[number-1])
	}
}

// Ask implements lesson.Screen. On a screen, the lab starts while the learner reads the first step.
func (h *host) Ask(ctx context.Context, prompt string) (string, error) {
	if h.ws.Page != nil && !h.prepared {
		if err := h.Start(ctx); err != nil {
			return "", err
		}
		h.prepared = true
	}
	follow(ctx, h.ws, h.lab.Project.Name) // the learner's last command may have changed it
	if !h.question && !h.holder.trials.busy() {
		h.ahead.resume(ctx)
	}
	return h.teacher.Ask(ctx, prompt)
}

// Start implements lesson.Lab.
func (h *host) Start(ctx context.Context) error {
	follow(ctx, h.ws, h.lab.Project.Name)
	h.course.ahead.finish(h.ws.Console, h.building)
	err := h.teacher.Start(ctx)
	follow(ctx, h.ws, h.lab.Project.Name)
	return err
}

// showUp shows that a lab has started or changed: beside the lesson if that is on a screen, otherwise in words.
func showUp(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured) {
	if ws.Page == nil {
		up.SayUp()
	}
	follow(ctx, ws, up.Lab.Name)
}

// follow shows a lab beside the lesson, if the lesson is on a screen. A lab that cannot be opened does not end the lesson.
func follow(ctx context.Context, ws *workspace.Workspace, project string) {
	if ws.Page == nil {
		return
	}
	running, err := ws.Running(ctx)
	if err != nil {
		return // the screen shows that the engine does not respond
	}
	name, version := "", ""
	for _, l := range running {
		if l.Name != project || len(l.State.Containers) == 0 {
			continue
		}
		name, version = l.Name, l.Source+" "+l.Asked().Variant+" "+instanceOf(l)
	}
	if err := ws.Page.Follow(ctx, name, version); err != nil && ctx.Err() == nil {
		ws.Warn("cannot show the lab: " + err.Error())
	}
}

// Attempt implements lesson.Tasks.
func (h *host) Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	if ex.ID == h.judged {
		return h.attemptAgain(ctx, ex, answer)
	}

	h.holder.trials.stop()
	h.showView(ex)
	if needsLab(ex) {
		h.ahead.pause()
	}
	if number, ok := lesson.Predicted(ex, answer); ok && h.ws.Page != nil {
		n := ex.Predict.Number
		h.holder.predicted = new(h.firstPrediction(ctx, ex, number))
		h.ws.Page.Predict(tui.Prediction{Answer: *h.holder.predicted, Unit: n.Unit, Value: figureOf(n.Measure)})
	}
	if h.question { // the measurement is the answer, whether the learner's number is right or not
		h.answered()
	}
	if ex.Edit != nil { // what the lab did with the earlier files does not count
		h.holder.restart()
	}
	grade, err := h.Grade(ctx, ex, answer)
	h.holder.follow(recording.Attempt{Evidence: grade.Evidence, Result: grade.Result})
	switch {
	case grade.Passed():
		h.answered()
		h.holder.show(ctx)
	case h.question: // the sentence must wait for the right number, which may get this measurement again
		h.holder.showUnexplained(ctx)
	default:
		h.holder.restart()
	}
	return grade.Passed(), err
}

// firstPrediction returns the number that the learner has predicted before seeing a result: an earlier answer, or else
// the one just entered. A later answer may be copied from the card.
func (h *host) firstPrediction(ctx context.Context, ex format.Exercise, entered float64) float64 {
	l, err := h.exercises(ctx)
	if err != nil {
		return entered // the attempt reports it
	}

	for _, a := range l.Done.Of(ex.ID).Attempts {
		if first, err := strconv.ParseFloat(a.Answer, 64); err == nil {
			return first
		}
	}
	if open, ok := lesson.Predicted(ex, l.openPrediction(ex)); ok {
		return open
	}
	return entered
}

// chart lets the learner watch a measurement until done is called, if the lesson is on a screen.
func chart(con *console.Console) (done func()) {
	if con.Page != nil {
		return con.Page.Measure()
	}
	return func() {}
}

// smoothing is the period that each point of a prediction's chart covers.
const smoothing = 3 * time.Second

// figureOf returns how to read the figure of a question from the latest Snapshots, or nil if they do not contain it.
func figureOf(m format.Measure) func([]telemetry.Snapshot) (float64, bool) {
	value, err := expect.CompileValue(m.Value)
	if m.Value == "" || err != nil {
		return nil
	}
	period := smoothing
	if function, _, _ := strings.Cut(m.Value, "("); function == "increase" || function == "count" {
		period = time.Hour // a total grows for the whole measurement
	}
	return func(all []telemetry.Snapshot) (float64, bool) {
		end := all[len(all)-1].Time
		first := slices.IndexFunc(all, func(s telemetry.Snapshot) bool { return end.Sub(s.Time) <= period })
		v, ok := value.Measure(expect.Run{Start: all[first].Time.Add(-time.Nanosecond), End: end, Snapshots: all[first:]})
		return v * cmp.Or(m.Scale, 1), ok
	}
}
