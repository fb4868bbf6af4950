package lecture

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/slide"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/base/text/chore"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// outcome is what a demonstration has shown.
type outcome struct {
	source  poll.Source // "" if nothing has run
	seen    recording.Recording
	problem error        // why it has no result
	result  *poll.Result // of a question
	frame   slide.Block
	checks  slide.Block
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
		o.result, err = it.question.Measured(notes[at].Attempt.Evidence, o.source)
		return err
	default:
		checks = exercise.Grade(*ex, notes[at].Attempt.Evidence).Checks
	}
	for _, c := range checks {
		line := strings.TrimSuffix(c.Text+": "+check.FirstLine(c.Measured), ": ")
		if c.Verdict == expect.Holds {
			o.checks = append(o.checks, slide.Plain("✓ "+line, cell.Good)...)
			continue
		}
		err = errors.New("the lab did not show what the lesson says")
		o.checks = append(o.checks, slide.Plain("not shown: "+line+"\n"+c.Why, cell.Warn)...)
	}
	if err == nil && it.question != nil {
		o.result, err = it.question.Known()
	}
	return err
}

// isCommonAttempt reports whether a note has a solved task, or the measurement for a question that is not personal.
func isCommonAttempt(n recording.Note) bool {
	a := n.Attempt
	return a != nil && a.Evidence.Seed == "" && (a.Try == recording.Solution || a.Try == recording.Measured)
}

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
		checks = append(checks, exercise.Check{Text: claim.Text, Verdict: r.Verdict, Measured: r.Measured, Why: r.Why})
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
		if !chore.Confirms(n.Command.Line) {
			lines = append(lines, output...)
		}
	}
	return lines
}
