package perform

import (
	"context"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// WatchedLab is a handle on a lab that is opened while the learner reads a step. It watches the lab, so that the step
// need not wait for a new stream of Snapshots. It also rehearses what the step needs, which is then quick the second
// time.
type WatchedLab struct {
	labenv.LiveLab
	seen   *observe.Buffer
	cancel func()

	rehearsed chan struct{} // closed after ready is set
	ready     time.Time     // when the lab had what the step needs; zero if that was not tried, or has failed
	since     time.Time     // from when the step's claims may be measured; zero means after its commands
}

// NewWatchedLab takes over a handle. The caller must call stop and release.
func NewWatchedLab(ctx context.Context, lab labenv.LiveLab, step format.LessonStep) *WatchedLab {
	ctx, cancel := context.WithCancel(ctx)
	w := &WatchedLab{LiveLab: lab, cancel: cancel, rehearsed: make(chan struct{})}
	w.seen = observe.Watch(ctx, lab, observe.Options{Keep: ClaimWindow(step) + 2*claimPatience})
	go func() {
		defer close(w.rehearsed)
		if slices.ContainsFunc(step.Needs, disturbs) {
			return
		}
		if exercise.Arrange(ctx, w, step.Needs, exercise.Options{}) == nil {
			w.ready = time.Now()
		}
	}()
	return w
}

// disturbs reports whether a step does more than run a command or wait. Its effect would show too early.
func disturbs(s format.Step) bool { return s.Run == nil && s.Until == "" && s.Wait == 0 }

// Snapshots implements labenv.LiveLab with the stream that is already open.
func (w *WatchedLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return w.seen.Snapshots(ctx)
}

// Close does nothing, because several parts of a step use the handle.
func (*WatchedLab) Close() error { return nil }

// Stop returns when the WatchedLab no longer changes the lab.
func (w *WatchedLab) Stop() {
	w.cancel()
	<-w.rehearsed
}

// Release closes the stream and the handle.
func (w *WatchedLab) Release() {
	w.seen.Close()
	_ = w.LiveLab.Close()
}

// Arrange is like that of the stage. If the rehearsal ends only now, it is not repeated.
func (w *WatchedLab) Arrange(ctx context.Context, s Stage, needs []format.Step) error {
	select {
	case <-w.rehearsed:
	default:
		done := s.Env.Working("preparing")
		<-w.rehearsed
		done()
		if !w.ready.IsZero() {
			return nil
		}
	}
	return w.attend(s).Arrange(ctx, needs)
}

// replacesLab matches the commands after which a handle may describe other nodes than those that run.
var replacesLab = lazyre.New(`ddsctl lab (up|apply|down)\b`)

// StageFor returns the stage that runs the commands of a step. If they only read, the claims are about the lab as it
// has been since the rehearsal, so that time counts for their window.
func (w *WatchedLab) StageFor(s Stage, commands []string) Stage {
	if slices.ContainsFunc(commands, replacesLab.MatchString) {
		return s
	}
	if !slices.ContainsFunc(commands, func(line string) bool { return !shell.OnlyReads(line) }) {
		w.since = w.ready
	}
	return w.attend(s)
}

// attend returns a stage that uses the WatchedLab instead of a new handle.
func (w *WatchedLab) attend(s Stage) Stage {
	s.Env.Runner = attendedRunner{s.Env.Runner, w}
	return s
}

type attendedRunner struct {
	labenv.Runner
	watched *WatchedLab
}

func (r attendedRunner) Connect(context.Context, workspace.Lab) (labenv.LiveLab, error) {
	return r.watched, nil
}
