package grader

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// SayResult prints the result of an attempt.
func SayResult(con *console.Console, l *Lab, ex format.Exercise, grade Grade) error {
	done, err := l.Sheet().Load()
	if err != nil {
		return err
	}
	r, state := grade.Result, done.Of(ex.ID)
	if con.Format != output.Table {
		r = r.WithoutSolution(ex)
		return con.Print(struct {
			exercise.Result
			Best float64 `json:"best"`
			Paid int     `json:"paid_for_hints"`

			Misconception string `json:"misconception,omitempty"`
		}{r, l.Sheet().Points(ex, state), state.Paid, r.Misconception(ex)}, nil, nil)
	}
	state, err = tellResult(con, l, ex, grade, listChecks)
	if err == nil && r.Passed() {
		err = sayWhy(con, ex)
	}
	if err == nil && r.Passed() {
		if next, ok := l.Next(done); ok {
			con.Say("next: ddsctl exercise show %s", next.ID)
		} else {
			con.Say("you have solved every exercise of %s", l.Slug)
		}
	}
	if err == nil && !r.Passed() {
		l.sayWorth(con, ex, r, state, fmt.Sprintf("ddsctl exercise answer %s --reveal shows the explanation", ex.ID))
		if state.Hints < len(ex.Hints) {
			con.Say("need a hint? ddsctl exercise hint %s", ex.ID)
		}
	}
	return err
}

// tellResult prints the result of an attempt, with the sentence for a wrong answer. It returns the learner's progress
// in the exercise.
func tellResult(
	con *console.Console, l *Lab, ex format.Exercise, grade Grade, tellChecks checkPrinter,
) (progress.Exercise, error) {
	done, err := l.Sheet().Load()
	state := done.Of(ex.ID)
	if err != nil {
		return state, err
	}
	r := grade.WithoutSolution(ex)
	if hasSeenResult(ex, r, state) {
		r.Checks = slices.Clone(r.Checks)
		r.Checks[0] = r.Checks[0].AsNewAnswer()
	}
	con.Tell("%s  %s", con.Mark(r.Verdict), ex.Title)
	tellChecks(con, ex, withFindings(ex, r, grade.Evidence, l.repeater(ex, grade)))
	for _, text := range r.Obstacles {
		con.Tell("   this may be in the way: %s", text)
	}
	if warning := telemetry.ClientLimitWarning(grade.Evidence.AtClientLimit()); warning != "" {
		con.Tell("   %s", warning)
	}
	if r.Strain != "" {
		con.Tell("   %s", r.Strain)
	}
	if r.Strain != "" && r.Verdict == expect.Unknown {
		again := "check again"
		if ex.Predict != nil {
			again = "repeat your answer: it stays until it has a verdict"
		}
		advice := hostload.Advice
		if r.Strain == exercise.StrainDisturbed {
			advice = trial.Advice
		}
		con.Tell("   %s", advice(again))
	}
	if points := l.Sheet().Points(ex, state); points > 0 || r.Verdict != expect.Unknown {
		con.Tell("   %s of %d points%s", console.Points(points), r.Worth, paidWords(state))
	}
	if comment := l.Sheet().Comment(ex.ID); comment != "" {
		con.Tell("   your instructor's comment: %s", comment)
	}
	if sentence := r.Misconception(ex); sentence != "" {
		return state, con.Markdown(sentence)
	}
	return state, nil
}

// hasSeenResult reports whether a number follows one that has had its verdict, so that it is no prediction any more.
// state includes the attempt, unless that has no verdict.
func hasSeenResult(ex format.Exercise, r exercise.Result, state progress.Exercise) bool {
	earlier := len(state.Attempts)
	if r.Verdict != expect.Unknown {
		earlier--
	}
	return ex.Predict != nil && ex.Predict.Number != nil && len(r.Checks) > 0 && earlier > 0
}

// sayWorth prints how many points the next answer to a question can earn, or what to do if it is none.
func (l *Lab) sayWorth(con *console.Console, ex format.Exercise, r exercise.Result, state progress.Exercise,
	otherwise string,
) {
	if r.Verdict == expect.Unknown && r.Strain != "" && state.Passed == nil && state.Revealed == nil {
		con.Say("to go on without the points: %s", otherwise)
	}
	if ex.Predict == nil || r.Verdict != expect.Fails || state.Passed != nil || state.Revealed != nil {
		return
	}
	if worth := l.Sheet().NextAnswer(ex, state); worth > 0 {
		con.Say("your next answer can earn %s of %d points", console.Points(worth), r.Worth)
	} else {
		con.Say("further answers earn no points: %s", otherwise)
	}
}

func sayWhy(con *console.Console, ex format.Exercise) error {
	text, err := ex.Explanation.Open(ex.ID)
	if err != nil || text == "" {
		return err
	}
	return con.Markdown(text)
}

func paidWords(e progress.Exercise) string {
	switch {
	case e.Revealed != nil:
		return " (the answer was revealed)"
	case e.Paid > 0:
		return fmt.Sprintf(" (hints cost %d)", e.Paid)
	}
	return ""
}
