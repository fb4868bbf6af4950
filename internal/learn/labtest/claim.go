package labtest

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

const heldBeforeFault = "it also holds before the fault, so it does not show the fault's effect. " +
	"That is in order if the step is about a fault that does no harm"

// beforeFault returns the changes of the traffic that precede the first fault of a step. It returns false if the step
// has no fault, or if not all of its claims are about figures.
func beforeFault(s lesson.Step) (traffic []format.Step, ok bool) {
	unmeasured := func(c format.Claim) bool { return c.Expect == "" }
	if s.Declared == nil || len(s.Declared.Claims) == 0 || slices.ContainsFunc(s.Declared.Claims, unmeasured) {
		return nil, false
	}
	for _, need := range s.Declared.Needs {
		if need.Inject != nil {
			return traffic, true
		}
		if need.Traffic != nil {
			traffic = append(traffic, need)
		}
	}
	return traffic, slices.ContainsFunc(s.Commands, guidetext.InjectsFault)
}

// holdsBeforeFault reports whether all claims of a step hold without its fault. It ignores errors, which the step
// itself reports. A recording shows only what a learner sees, so it is not tried in one.
func (t *tester) holdsBeforeFault(ctx context.Context, s lesson.Step) (holds bool) {
	traffic, ok := beforeFault(s)
	if !ok || t.paced || s.Withheld != "" {
		return false
	}
	if t.stage.Establish(ctx, format.LessonStep{Variant: s.Declared.Variant, Needs: traffic}) != nil {
		return false
	}
	running, err := t.stage.Env.Find(ctx, t.stage.Project)
	if err != nil {
		return false
	}
	_ = t.stage.Env.Using(ctx, running, "measuring", func(lab labenv.LiveLab, _ func(activity.Activity)) error {
		judge := check.Lab{Seen: observe.Watch(ctx, lab, observe.Options{})}
		defer judge.Seen.Close()
		var checks []check.Check
		for _, claim := range s.Declared.Claims {
			checks = append(checks, check.Check{Expect: []string{claim.Expect, claim.And}})
		}
		results, err := judge.Await(ctx, checks, perform.DefaultClaimWindow, 0)
		holds = err == nil && check.Hold(results...)
		return nil
	})
	return holds
}
