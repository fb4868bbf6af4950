package lessonrun

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Prefetch does a job in the background while the learner reads. The job is interrupted before the lab is measured, and
// starts again later. The zero value does nothing.
type Prefetch struct {
	job    func(context.Context) // nil once it has ended by itself
	delay  time.Duration
	cancel context.CancelFunc
	ended  chan struct{}
	show   atomic.Pointer[func(engine.ImageProgress)] // nil until a lesson waits for the job
}

// reading is how long a learner stays at a prompt before a build is worth starting.
const reading = 2 * time.Second

// PrefetchImages provides the images of a lab. BuildKit keeps the finished steps of an interrupted build, so each step
// of an image must be shorter than the reading of a page. An error is not reported, because it occurs again when that
// lab starts.
func PrefetchImages(ctx context.Context, ws *workspace.Workspace, slug string) *Prefetch {
	images, err := ws.Supply(ctx)
	if slug == "" || err != nil {
		return &Prefetch{}
	}
	a := &Prefetch{delay: reading}
	a.job = func(ctx context.Context) {
		if lab, err := (workspace.Source{}).Open(ctx, slug); err == nil { // a build needs the permission to start it
			_, _ = images.Ensure(ctx, supply.Requests(lab.Project), func(p engine.ImageProgress) {
				if show := a.show.Load(); show != nil {
					(*show)(p)
				}
			})
		}
	}
	return a
}

// Resume starts the job, unless it is running or done.
func (a *Prefetch) Resume(ctx context.Context) {
	if a.cancel != nil || a.job == nil {
		return
	}
	ctx, a.cancel = context.WithCancel(ctx)
	a.ended = make(chan struct{})
	go func() {
		defer close(a.ended)
		if stoppable.Sleep(ctx, a.delay) != nil {
			return
		}
		a.job(ctx)
		if ctx.Err() == nil {
			a.job = nil
		}
	}()
}

// finish lets a running job end, because starting again would repeat the longest step of a build. It shows the job's
// progress, and also passes it to building.
func (a *Prefetch) finish(con *console.Console, building func(engine.ImageProgress)) {
	if a == nil || a.cancel == nil {
		return
	}
	const label = "images"
	progress := con.Progress()
	defer progress.Close()
	defer progress.Drop(label)
	progress.Update(label, label, output.Working, "finishing what was prepared during the last lesson")
	image := console.Steps(progress).Image
	a.show.Store(new(func(p engine.ImageProgress) {
		image(p)
		building(p)
	}))
	<-a.ended
	a.Pause()
}

// Pause interrupts the job, and waits until it has ended.
func (a *Prefetch) Pause() {
	if a != nil && a.cancel != nil {
		a.cancel()
		<-a.ended
		a.cancel = nil
	}
}
