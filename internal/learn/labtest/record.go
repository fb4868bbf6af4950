package labtest

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

const (
	// recordedInterval is the time between the Snapshots of a recording. It is chosen to keep recordings small.
	recordedInterval = time.Second
	// recordedRest is how long a recording shows the lab before its first step, as a learner sees it while reading.
	recordedRest = 10 * time.Second
	// warmUp is how long the lab runs before that, because its first requests are slow or fail.
	warmUp = 20 * time.Second
	// recordedCalm is the pause after the lab is restored, so that the time before a fault shows the healthy lab.
	recordedCalm = 3 * time.Second
)

// recordSnapshots records the lab in the background until stop is called. Without a recorder, it only does so if that
// is needed to find the moments of the steps.
func (t *tester) recordSnapshots(ctx context.Context, steps []lesson.Step) (stop func()) {
	given := t.recorder
	if given == nil && !t.hasMoments(steps) {
		return func() {}
	}
	t.recorder, t.paced = cmp.Or(given, &recording.Recorder{}), given != nil
	if t.lab.Format != nil {
		t.recorder.Describe(t.lab.Format, builtin.StepsOf(ctx, t.lab))
	}

	// A recording has only every second traffic report, so it can miss a rare request that a learner sees.
	var interval time.Duration // the default, as in a lesson
	if t.paced {
		interval = recordedInterval
	}

	t.followVariant("")
	t.pause(ctx, warmUp)
	ctx, cancel := context.WithCancel(ctx)
	var following sync.WaitGroup
	following.Go(func() {
		for ctx.Err() == nil { // a command of the lesson may remove the lab and start it again
			t.followLab(ctx, interval)
			_ = stoppable.Sleep(ctx, recordedInterval)
		}
	})
	t.pause(ctx, recordedRest)
	return func() {
		cancel()
		following.Wait()
		t.recorder, t.paced = given, false
	}
}

// beginTry notes that the lab is ready for the current step. Its moment can only come after that.
func (t *tester) beginTry(ctx context.Context) {
	t.pause(ctx, recordedCalm)
	t.recorder.Note(recording.Note{})
}

// pause waits if the lesson is recorded for a replay.
func (t *tester) pause(ctx context.Context, d time.Duration) {
	if t.paced {
		_ = stoppable.Sleep(ctx, d)
	}
}

// followLab records Snapshots until their stream ends. It ignores errors, because the steps report what is wrong with
// the lab.
func (t *tester) followLab(ctx context.Context, interval time.Duration) {
	views := t.viewsOf.Load()
	running, err := t.stage.Env.Find(ctx, t.stage.Project)
	if err != nil {
		return
	}
	lab, err := t.quiet.OpenLive(ctx, running)
	if err != nil {
		return
	}
	defer func() { _ = lab.Close() }()
	lab.SetInterval(interval)
	for s, err := range lab.TapWithViews(ctx, *recording.TapFor(lab.Views())) {
		if err == nil {
			t.recorder.Add(s)
		}
		if t.viewsOf.Load() != views {
			return
		}
	}
}

// followVariant restarts the stream of Snapshots if the lab has other views now, which may run other commands.
func (t *tester) followVariant(variant string) {
	if t.lab.Format == nil || t.lab.Format.Variants[variant].Views == nil {
		variant = ""
	}
	t.viewsOf.Store(variant)
}

// recordClaims notes the verdicts on the claims of the last step.
func (t *tester) recordClaims() {
	for i, basis := range t.checked.Bases {
		claim := recording.Claim{Index: i, Basis: basis, Verdict: t.checked.Results[i].Verdict}
		t.recorder.Note(recording.Note{Claim: &claim})
	}
}

// recordAttempt notes the last attempt at an exercise. index is that of a wrong solution.
func (t *tester) recordAttempt(try recording.Try, index int, result exercise.Result) {
	attempt := recording.Attempt{Try: try, Index: index, Evidence: t.evidence, Result: result}
	t.recorder.Note(recording.Note{Attempt: &attempt})
}
