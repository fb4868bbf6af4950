package replay

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/incident"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Judgement is what today's code says about a recording.
type Judgement struct {
	// Lines has each verdict with its figures.
	Lines []string
	// Mistakes are the verdicts that differ from those on the running lab, and the parts that were not recorded.
	Mistakes []string
}

func (j *Judgement) say(format string, args ...any) {
	j.Lines = append(j.Lines, fmt.Sprintf(format, args...))
}

func (j *Judgement) mistake(format string, args ...any) {
	j.Mistakes = append(j.Mistakes, fmt.Sprintf(format, args...))
}

// sayResult adds the line for a result, and a mistake if its verdict is not the one that the running lab got.
func (j *Judgement) sayResult(what string, r expect.Result, live expect.Verdict) {
	details := slices.DeleteFunc([]string{r.Expected, r.Measured, r.Why}, func(text string) bool { return text == "" })
	line := strings.TrimSuffix(fmt.Sprintf("%-7s %s: %s", r.Verdict, what, strings.Join(details, " | ")), ": ")
	j.say("  %s", line)
	if r.Verdict != live {
		j.mistake("the verdict on the running lab was %q, and is now: %s", live, line)
	}
}

// Judge judges the claims, moments, attempts and incidents in a recording again, by the lab's files as they are now.
func (s Subject) Judge(ctx context.Context, r recording.Recording) (Judgement, error) {
	var j Judgement
	if s.Experiment != "" {
		declared, _, err := s.Declared(ctx)
		if err == nil {
			j.experiment(declared.Experiment, r)
		}
		return j, err
	}
	if s.Case != 0 {
		c, err := s.incident(ctx)
		if err == nil {
			j.incident(ctx, c, r)
		}
		return j, err
	}
	lab, err := s.Open(ctx)
	if err != nil {
		return j, err
	}
	for _, step := range lab.Format.Lesson {
		j.claims(ctx, step, r.Notes)
	}
	for _, ex := range lab.Format.Exercises {
		if err := j.exercise(ex, r.Notes); err != nil {
			return j, err
		}
	}
	j.moments(r.Played(moment.StepsOf(lab.Format)))
	return j, nil
}

// moments judges the moment of each step as a claim.
func (j *Judgement) moments(steps []moment.Played) {
	for _, step := range steps {
		switch found := step.Found; {
		case found != nil && found.Unhealthy != nil:
			j.mistake("%s: its picture does not begin with a healthy lab: %v", step.Name, found.Unhealthy)
		case found != nil:
			j.say("moment of %s: after %.0f s", step.Name, found.At.Sub(found.Before).Seconds())
		case step.Moment != nil:
			j.mistake("%s: its moment does not come: %v", step.Name, step.Missed)
		}
	}
}

// claims judges the claims of a step. All of them held on the running lab.
func (j *Judgement) claims(ctx context.Context, step format.LessonStep, notes []recording.Note) {
	if len(step.Claims) > 0 {
		j.say("step %s", step.Show)
	}
	for i, claim := range step.Claims {
		at := slices.IndexFunc(notes, func(n recording.Note) bool {
			return n.Step == step.Show && n.Claim != nil && n.Claim.Index == i
		})
		if at < 0 {
			j.mistake("%s: claim %d was not recorded", step.Show, i+1)
			continue
		}
		j.sayResult(fmt.Sprint("claim ", i+1), notes[at].Claim.Basis.Judge(ctx, check.OfClaim(claim)), expect.Holds)
	}
}

// exercise grades the attempts at an exercise. A choice needs no lab, so it has none.
func (j *Judgement) exercise(ex format.Exercise, notes []recording.Note) error {
	measured := ex.Predict != nil && ex.Predict.Number == nil
	for _, n := range notes {
		if n.Step != ex.ID || n.Attempt == nil {
			continue
		}
		measured = measured || n.Attempt.Try == recording.Solution || n.Attempt.Try == recording.Measured
		if err := j.attempt(ex, *n.Attempt); err != nil {
			return err
		}
	}
	if !measured {
		j.mistake("%s: its solution was not recorded", ex.ID)
	}
	return nil
}

func (j *Judgement) attempt(ex format.Exercise, a recording.Attempt) (err error) {
	name := fmt.Sprintf("%s, %s", ex.ID, a.Try)
	if a.Try == recording.Wrong {
		name += fmt.Sprint(" ", a.Index+1)
	}
	if a.Evidence.Seed != "" {
		name += ", personal"
		if ex, err = ex.For(a.Evidence.Seed); err != nil {
			return err
		}
	}
	a.Evidence.Lab = "" // otherwise the criteria of a released version could pass what today's fail
	now := exercise.Grade(ex, a.Evidence)
	j.say("exercise %s: %s, %g of %d points", name, now.Verdict, now.Points, now.Worth)
	if now.Verdict != a.Result.Verdict || now.Points != a.Result.Points || len(now.Checks) != len(a.Result.Checks) {
		j.mistake("%s: the running lab got %q and %g points, and now gets %q and %g",
			name, a.Result.Verdict, a.Result.Points, now.Verdict, now.Points)
	}
	for i, c := range now.Checks[:min(len(now.Checks), len(a.Result.Checks))] {
		r := expect.Result{Verdict: c.Verdict, Expected: c.Expected, Measured: c.Measured, Why: c.Why}
		j.sayResult(fmt.Sprint(ex.ID, " check ", i+1), r, a.Result.Checks[i].Verdict)
	}
	return nil
}

// incident returns the case that the subject is about.
func (s Subject) incident(ctx context.Context) (cases.Case, error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return cases.Case{}, err
	}
	all, err := cases.Of(lab)
	if err != nil {
		return cases.Case{}, err
	}
	at := slices.IndexFunc(all, func(c cases.Case) bool { return c.Seed == s.Case })
	if at < 0 {
		return cases.Case{}, fmt.Errorf("%s has no incident %d", s.Lab, s.Case)
	}
	return all[at], nil
}

// incident judges a case. All of its results held on the running lab.
func (j *Judgement) incident(ctx context.Context, c cases.Case, r recording.Recording) {
	moments := incidentIn(r)
	if moments == nil {
		j.mistake("incident %d was not recorded", c.Seed)
		return
	}
	j.say("incident %d", c.Seed)
	for _, result := range incident.Replay(ctx, c, r.Snapshots, *moments) {
		j.sayResult(result.Text, result, expect.Holds)
	}
}
