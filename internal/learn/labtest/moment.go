package labtest

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// hasMoments reports whether one of the steps has a moment.
func (t *tester) hasMoments(steps []lesson.Step) bool {
	return slices.ContainsFunc(steps, func(s lesson.Step) bool {
		return lessonrun.DeclarationOf(t.lab.Format,
			s).Moment != nil
	})
}

// concludeStep tests the moment of a step. A recording then goes on for as long as a moment could still come, so that
// one can be declared or changed later.
func (t *tester) concludeStep(ctx context.Context, s lesson.Step, ran bool) []Finding {
	judged, declared := time.Now(), lessonrun.DeclarationOf(t.lab.Format, s)
	found := t.testMoment(ctx, declared, ran)
	if declared.View != "" {
		t.pause(ctx, moment.Patience-time.Since(judged))
	}
	return found
}

// testMoment returns the finding on the moment of a step that has just been played, if it has one. ran reports whether
// the step's commands or its solution have succeeded.
func (t *tester) testMoment(ctx context.Context, s format.LessonStep, ran bool) []Finding {
	declared, name := s.Moment, cmp.Or(s.Show, s.Exercise)
	if declared == nil {
		return nil
	}
	f := Finding{Step: name, Kind: kindMoment, Text: "the view shows: " + declared.Text, Verdict: expect.Unknown}
	if !ran {
		f.Detail = "not tested, because the step did not succeed"
		return []Finding{f}
	}
	begun := t.recorder.Recording().Begun(name)
	seen := func() []telemetry.Snapshot { return t.recorder.Recording().Snapshots }
	found, err := moment.Await(ctx, *declared, seen, begun)
	all := seen()
	failure := "the moment did not come: "
	if err == nil && found.Unhealthy != nil {
		err, failure = found.Unhealthy, "its picture would not begin with a healthy lab: "
	}
	disturbance := hostload.Of(all[len(period.Until(all, begun)):])
	switch {
	case err == nil:
		f.Verdict, f.Detail = expect.Holds, fmt.Sprintf("after %.0f s", found.At.Sub(found.Before).Seconds())
	case hostload.ExcusesLateness(disturbance):
		f.Detail = sentence(err.Error(), disturbance.Warning())
	default:
		f.Verdict, f.Detail = expect.Fails, failure+err.Error()
	}
	return []Finding{f}
}

// missingReadings returns a finding for each row of a step's card that the output of its commands does not have.
func missingReadings(s format.LessonStep, printed string) (found []Finding) {
	for _, r := range s.Readings {
		if _, quoted := moment.Quote(r, printed); r.Match != "" && !quoted {
			found = append(found, Finding{
				Step: s.Show, Kind: kindMoment, Text: "the card shows: " + r.Label, Verdict: expect.Fails,
				Detail: "the output does not match " + r.Match + lastLines(printed),
			})
		}
	}
	return found
}
