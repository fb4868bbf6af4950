package study

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/member"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/hint"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Attempt collects evidence, grades it and stores the attempt.
func Attempt(ctx context.Context, ws *workspace.Workspace, l *Lab, ex format.Exercise, answer string) (exercise.Result, error) {
	if err := l.requireUnlocked(ex); err != nil {
		return exercise.Result{}, err
	}
	options := exercise.Options{Slug: l.Slug, Folder: l.Folder()}
	var lab exercise.Lab
	if needsLab(ex) {
		if l.running == nil {
			return exercise.Result{}, hint.Wrap(fmt.Errorf("%s needs the running lab, and %s is not running", ex.ID, l.Slug), "start it with `ddsctl lab up %s`", l.Slug)
		}
		if ex.Predict != nil { // an answer that makes no sense must not change the lab
			if err := exercise.CheckAnswer(ex, answer); err != nil {
				return exercise.Result{}, err
			}
		}
		if err := prepare(ctx, ws, l, ex); err != nil {
			return exercise.Result{}, err
		}
		options.Folder = l.Folder()
		opened, err := ws.OpenLive(ctx, *l.running)
		if err != nil {
			return exercise.Result{}, err
		}
		defer func() { _ = opened.Close() }()
		lab = opened
	}
	show := ws.Progress()
	options.Progress = func(text string) { show.Update(ex.ID, ex.ID, output.Working, text) }
	evidence, err := exercise.Collect(ctx, lab, ex, answer, options)
	show.Drop(ex.ID)
	show.Close()
	if err != nil {
		return exercise.Result{}, err
	}
	result := exercise.Grade(ex, evidence)
	if result.Verdict != expect.Unknown { // a check that could not be evaluated does not count as an attempt
		_, err = l.store.Attempt(l.Slug, ex.ID, progress.Attempt{Answer: evidence.Answer, Passed: result.Passed(), Points: result.Points, Verdict: string(result.Verdict)})
	}
	if err == nil && result.Passed() {
		err = keepEvidence(l.store, evidence)
	}
	if result.Verdict == expect.Fails {
		result.Obstacles = obstacles(ctx, ws, l, ex)
	}
	return result, err
}

// keepEvidence stores the evidence of a passed attempt for `ddsctl class submit`.
func keepEvidence(store progress.Store, e exercise.Evidence) error {
	text, err := json.Marshal(e)
	if err != nil {
		return err
	}
	return store.KeepEvidence(e.Lab, e.Exercise, text)
}

// needsLab reports whether an exercise measures the running lab.
func needsLab(ex format.Exercise) bool {
	if ex.Predict != nil {
		return ex.Predict.Number != nil
	}
	return true
}

// Reveal prints the answer and the explanation. With keep, it does not tell the learner's class.
func Reveal(ctx context.Context, con *console.Console, l *Lab, ex format.Exercise, keep bool) error {
	if _, err := l.store.Reveal(l.Slug, ex.ID); err != nil {
		return err
	}
	defer member.SubmitTries(ctx, con, l.Slug, keep)
	if p := ex.Predict; p != nil && p.Number == nil {
		if choice, ok := p.Answer.Reveal(ex.ID, p.Choices); ok {
			con.Tell("%s: %s", choice.Key, choice.Text)
		}
	}
	return sayWhy(con, ex)
}

// Hint takes the next hint of an exercise and prints it.
func Hint(ctx context.Context, con *console.Console, l *Lab, ex format.Exercise) error {
	number, state, err := l.store.Hint(l.Slug, ex)
	if err != nil {
		return fmt.Errorf("%s: %w", ex.ID, err)
	}
	text := ex.Hints[number-1].Text
	if err := con.Markdown(text + FilesNote(l.Lab, text)); err != nil {
		return err
	}
	con.Say("hint %d of %d%s", number, len(ex.Hints), paidWords(state))
	member.SubmitTries(ctx, con, l.Slug, false)
	return nil
}
