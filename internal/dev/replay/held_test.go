package replay

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// The tests of this file read result cards, as a learner does.

func (p played) step(t *testing.T, name string) moment.Played {
	at := slices.IndexFunc(p.steps, func(s moment.Played) bool { return s.Name == name && s.Card != nil })
	require.GreaterOrEqual(t, at, 0, name)
	return p.steps[at]
}

// replayed returns the screen of a replay that has stopped at the result of a step.
func (p played) replayed(t *testing.T, step moment.Played) string {
	frame := Frame{Seen: period.Until(p.Snapshots, step.Concluded), Views: p.views, Step: &step, Width: 100, Height: 40}
	text, err := frame.Text(t.Context(), p.lab)
	require.NoError(t, err)
	return text
}

func (p played) held(t *testing.T, step string) string { return p.replayed(t, p.step(t, step)) }

// view returns a step's view at its moment, as a lesson shows it after a wrong prediction.
func (p played) view(t *testing.T, name string) string {
	step := p.step(t, name)
	step.Card = &card.Card{}
	return p.replayed(t, step)
}

// valueOn returns the number and the unit after a label of a card.
func valueOn(t *testing.T, drawn, label string) string {
	found := regexp.MustCompile(`(?m)^  `+regexp.QuoteMeta(label)+`: +([^▇·\n]+)`).FindAllStringSubmatch(drawn, -1)
	require.Len(t, found, 1, "%q in %s", label, drawn)
	return strings.TrimSpace(found[0][1])
}

// showsItsVerdicts grades the evidence of every numeric question again, and compares the verdict with its card, and
// with that of a fix that measures the same.
func showsItsVerdicts(t *testing.T, s Subject, r recording.Recording, frames []Frame) {
	verdicts := map[string][]exercise.Check{}
	for _, ex := range s.Opened.Format.Exercises {
		at := slices.IndexFunc(r.Notes, func(n recording.Note) bool {
			a := n.Attempt
			return n.Step == ex.ID && a != nil && (a.Try == recording.Solution || a.Try == recording.Measured)
		})
		if at >= 0 {
			verdicts[ex.ID] = exercise.Grade(ex, r.Notes[at].Attempt.Evidence).Checks
		}
		if ex.Predict != nil && ex.Predict.Number != nil {
			hasCard := func(f Frame) bool { return f.Lesson && f.Step.Name == ex.ID && f.Step.Question != nil }
			assert.True(t, slices.ContainsFunc(frames, hasCard), "%s has no card", ex.ID)
		}
	}

	for _, f := range frames {
		if s := f.Step; !f.Lesson || (s.Question == nil && s.Result == nil && s.Demonstration == nil) {
			continue
		}
		f.Seen = f.Seen[len(f.Seen)-1:]
		drawn, err := f.Text(t.Context(), s.Lab)
		require.NoError(t, err)
		assert.NotContains(t, drawn, "…")
		assert.Contains(t, drawn, "\n▶ ", "it needs a moment or a conclusion")

		switch step := f.Step; {
		case step.Question != nil:
			measured := verdicts[step.Name][0].Measured
			if measured == "1 "+step.Question.Unit { // the card has the singular
				measured = card.Number(card.Measured, "", 1, step.Question.Unit).Text
			}
			assert.Equal(t, measured, valueOn(t, drawn, "measured"))
			assert.NotEqual(t, step.Title, step.Card.Title, "%s needs a quantity", step.Name)
			assert.Contains(t, drawn, step.Question.Baseline)
		case step.Demonstration != nil:
			showsItsClaims(t, r, step.Step, drawn)
		case step.Result != nil:
			showsItsResult(t, step.Step, verdicts, drawn)
		}
	}
}

func showsItsClaims(t *testing.T, r recording.Recording, step moment.Step, drawn string) {
	assert.Contains(t, drawn, step.Demonstration.Baseline)
	for _, n := range r.Notes {
		if n.Step != step.Name || n.Claim == nil {
			continue
		}
		if claim := step.Demonstration.Claims[n.Claim.Index]; claim.Label != "" {
			verdict := n.Claim.Basis.Judge(t.Context(), check.OfClaim(claim))
			assert.Equal(t, strings.Replace(check.Rounded(verdict), "%", " %", 1), valueOn(t, drawn, claim.Label))
		}
	}
}

func TestAReplayShowsOneNumberForOneFact(t *testing.T) {
	p := lessonOf(t, "mysql-health")
	measured, _ := p.measured(t, "backup")
	percentages := regexp.MustCompile(`[\d.]+ ?%`).FindAllString(p.held(t, "backup"), -1)
	assert.Equal(t, []string{fmt.Sprint(numfmt.Rounded(measured), " %")}, percentages)
}

func TestAProcessIDIsNamedAndHasNoBar(t *testing.T) {
	drawn := lessonOf(t, "topz").held(t, "which-one")
	assert.Contains(t, drawn, "PID")
	assert.NotContains(t, drawn, "▇")
}

// Either of two contenders can be the next owner, so no contender's row can stand for the split brain.
func TestTheMarkOfAnOwnerWithoutAClockIsOnNoBystander(t *testing.T) {
	assert.Regexp(t, `(?m)^▶vault .* stale owner$`, lessonOf(t, "etcd-leases").held(t, "Owners without a clock"))
}
