package lecture

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	trials "github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// cardRows is the height of a result card at most. It leaves room for the right choice above it.
const cardRows = slide.Rows - 4

// outcome is what a run has shown.
type outcome struct {
	Source  poll.Source  `json:"source,omitempty"`  // "" if nothing has run
	Result  *poll.Result `json:"result,omitempty"`  // of a question
	Card    *card.Card   `json:"card,omitempty"`    // if it has bars, to which the room's prediction is added
	Picture slide.Block  `json:"picture,omitempty"` // any other card, or else the checks that have passed
	Asks    bool         `json:"asks,omitempty"`    // the card has the question in its own words
	Details slide.Block  `json:"details,omitempty"`

	seen recording.Recording
}

// conclude ends a run with its result, or with why it has none.
func (l *lecture) conclude(ctx context.Context, it *item, r recording.Recording, err error) {
	o := outcome{Source: l.run.source, seen: r}
	l.stop()
	defer l.publish()

	if err == nil {
		err = o.judge(ctx, it)
	}
	if err != nil && o.Source == recorded {
		l.failedReplay = it
	}

	switch {
	case err == nil:
		l.illustrate(ctx, it, &o)
		it.show(o)
		l.turn(resolved)
	case it.Phase == resolved:
		l.notice = "? That run gave no result, so this is still the earlier one."
	default:
		it.Problem = check.FirstLine(err.Error()) + "\n" + hint.Of(err)
		l.turn(undecided)
	}
}

// illustrate adds the result card and the details to an outcome.
func (l *lecture) illustrate(ctx context.Context, it *item, o *outcome) {
	r := o.seen
	step := stepIn(r.Played(builtin.StepsOf(ctx, it.lab)), it)
	if step == nil {
		return
	}

	output := transcript(r, it, time.Time{})
	switch {
	case step.Card.HasBars():
		o.Card = step.Card
		o.Asks = step.Card.Question != ""
	case step.Card != nil:
		if canvas, err := r.DrawCard(ctx, *step, it.lab.Format.Views, slide.Width, cardRows); err == nil {
			o.Picture = slide.Picture(canvas)
			o.Asks = step.Card.Question != ""
		}
	case it.isDemonstration():
		o.Picture = slide.Stack(output, o.Picture)
		output = nil
	}

	if step.Found != nil {
		o.Details = it.frame(ctx, it.scene, sinceSetUp(r, it, period.Until(r.Snapshots, step.Found.At)))
	}
	o.Details = slide.Stack(o.Details, output)
}

// addRecordedTable makes the recorded trials the card of a question that names an experiment as its answer. They take
// too long for a lecture.
func (o *outcome) addRecordedTable(ctx context.Context, it *item) {
	by := answeredby.By(it.lab.Format, it.Exercise.ID)
	if by.Kind != answeredby.Experiment {
		return
	}

	e := it.lab.Format.Experiments[by.Index]
	comparison := trials.Comparison{Recorded: builtin.Table(ctx, it.lab, e)}
	if table := moment.TableCard(it.lab.Format, "", comparison); table != nil {
		o.Source, o.Card, o.Asks = recorded, table, table.Question != ""
	}
}

// judge sets the checks and the result. It returns an error if the lab has not shown what the lesson says.
func (o *outcome) judge(ctx context.Context, it *item) (err error) {
	notes := slices.DeleteFunc(slices.Clone(o.seen.Notes), func(n recording.Note) bool {
		return n.Step != it.scene.Name
	})
	var checks []exercise.Check
	switch ex, at := it.demo.Exercise, slices.IndexFunc(notes, isCommonAttempt); {
	case ex == nil:
		checks = claimsIn(ctx, notes, it)
	case at < 0:
		return errors.New("nothing was measured")
	case ex.Predict != nil:
		o.Result, err = it.question.Measured(notes[at].Attempt.Evidence, o.Source)
		return err
	default:
		checks = exercise.Grade(*ex, notes[at].Attempt.Evidence).Checks
	}

	for _, c := range checks {
		switch {
		case c.Verdict == expect.Holds:
			o.Picture = append(o.Picture, slide.Plain("✓ "+c.Text, cell.Good)...)
		case it.isQuestion(): // the check would give the answer away
			return errors.New("the lab did not show what the lesson says")
		default:
			return fmt.Errorf("not confirmed: %s", c.Text)
		}
	}

	if it.isQuestion() {
		o.Result, err = it.question.Known()
	}
	return err
}

// isCommonAttempt reports whether a note has a solved task, or the measurement for a question that is not personal.
func isCommonAttempt(n recording.Note) bool {
	a := n.Attempt
	return a != nil && a.Evidence.Seed == "" && (a.Try == recording.Solution || a.Try == recording.Measured)
}

// quantity matches a number with its unit, but no output of a command.
var quantity = lazyre.New(`^[\d.]+ ?[\pL%/]{0,5}$`)

func claimsIn(ctx context.Context, notes []recording.Note, it *item) (checks []exercise.Check) {
	if it.demo.Declared == nil {
		return nil
	}
	for i, claim := range it.demo.Declared.Claims {
		r := expect.Result{Verdict: expect.Unknown}
		for _, n := range notes {
			if n.Claim != nil && n.Claim.Index == i {
				r = n.Claim.Basis.Judge(ctx, check.OfClaim(claim))
			}
		}

		text := claim.Text
		if quantity.MatchString(r.Measured) { // the text of such a claim only names it
			text += ": " + r.Measured
		}
		checks = append(checks, exercise.Check{Text: text, Verdict: r.Verdict})
	}
	return checks
}

// transcript returns the commands of an item that have ended before a time, with their output. Zero means all.
func transcript(r recording.Recording, it *item, until time.Time) (lines slide.Block) {
	const longestOutput = 12
	begun := r.Begun(it.scene.Name)
	for _, n := range r.Notes {
		if !until.IsZero() && n.Time.After(until) {
			break
		}
		if n.Step != it.scene.Name || n.Command == nil || n.Time.Before(begun) {
			continue
		}
		lines = append(lines, slide.Plain("$ "+n.Command.Line, cell.Accent)...)
		output := slide.Plain(n.Command.Output, cell.Plain)
		if len(output) > longestOutput {
			output = append(output[:longestOutput], slide.Plain("…", cell.Dim)...)
		}
		if !guidetext.OnlyConfirms(n.Command.Line) {
			lines = append(lines, output...)
		}
	}
	return lines
}
