package implement

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/logs"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// rig is the running lab of a pattern, with the learner's program in it.
type rig struct {
	ws      *workspace.Workspace
	pattern *Pattern
	folder  Folder
	seed    uint64
	output  transcript

	engine  workspace.Engine
	held    *lock.Lock
	up      *workspace.Ensured
	lab     *live.Lab
	witness *witness

	source []exercise.SourceFile // of the program that was last built
	trial  bool                  // no learner is at work, so nothing is stored

	loaded      bool      // the containers have the current version of the program
	original    bool      // the real component runs in place of the program
	unsubmitted bool      // a stage was passed since the last submission
	started     time.Time // when the program last started
	stop        context.CancelFunc
	watching    sync.WaitGroup
}

// startRig starts the lab. Close the rig afterwards, also after an error.
func startRig(ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder, seed uint64) (r *rig, err error) {
	r = &rig{ws: ws, pattern: p, folder: f, seed: seed}
	if err := ws.RequireContainerEngine("implement", "use Docker or Podman on this machine: --runtime docker"); err != nil {
		return r, err
	}
	if r.engine, err = ws.Engine(ctx); err != nil {
		return r, err
	}
	if r.held, err = lock.Try(lock.Dir(), r.engine.Address()+" "+r.project()+" implement"); err != nil {
		return r, err
	}
	if r.held == nil {
		return r, hint.Wrap(fmt.Errorf("another `ddsctl implement` is using %s", r.project()), "stop it, or wait until it has ended")
	}
	if left, err := ws.Find(ctx, r.project()); err == nil && left.Slug == p.Slug { // by a command that was killed
		if err := ws.HealAll(ctx, left); err != nil {
			return r, err
		}
	}
	if r.up, err = r.ensure(ctx, false); err != nil {
		return r, err
	}
	running, err := ws.Find(ctx, r.project())
	if err != nil {
		return r, err
	}
	if r.lab, err = ws.OpenLive(ctx, running); err != nil {
		return r, err
	}
	r.witness = newWitness(r.lab, seed)
	r.watch(ctx)
	r.witness.awaitLinks(ctx)
	return r, ctx.Err()
}

func (r *rig) project() string { return r.pattern.Project.Name }

// ensure starts the lab, or takes the real component out of it again, and waits for the program's neighbours. A Dockerfile
// is built later, because a mistake in it is no reason to give up.
func (r *rig) ensure(ctx context.Context, quiet bool) (*workspace.Ensured, error) {
	request := r.pattern.request()
	if r.folder.Language.image != "" {
		request = r.pattern.requestWith(r.folder)
	}
	request.Quiet = quiet
	up, err := r.ws.Ensure(ctx, request)
	if exited, ok := errors.AsType[*ready.ExitError](err); ok && slices.Contains(r.pattern.Format.Implement.Services, exited.Service) {
		return up, nil // an earlier version of the program
	}
	return up, err
}

func (r *rig) runsProgram(c engine.Container) bool {
	return slices.Contains(r.pattern.Format.Implement.Services, c.Service)
}

// watch follows the program's output and the lab's requests until the rig is closed.
func (r *rig) watch(ctx context.Context) {
	ctx, r.stop = context.WithCancel(ctx)
	r.watching.Go(func() { r.witness.follow(ctx) })
	r.watching.Go(func() {
		for ctx.Err() == nil { // it ends if the containers are recreated
			options := logs.Options{Follow: true, Select: r.runsProgram}
			_ = logs.Copy(ctx, r.engine, r.project(), options, func(c engine.Container) io.Writer { return r.output.writer(r.prefix(c)) })
			sleep(ctx, 100*time.Millisecond)
		}
	})
}

// prefix returns what tells the lines of a container from those of the program's other containers.
func (r *rig) prefix(c engine.Container) string {
	if len(r.pattern.Format.Implement.Services) == 1 {
		return ""
	}
	return c.Service + " | "
}

// close removes the lab if the rig has started it.
func (r *rig) close(ctx context.Context) (err error) {
	if r.stop != nil {
		r.stop()
		r.watching.Wait()
	}
	if r.lab != nil {
		err = r.lab.Close()
	}
	if r.up != nil {
		err = errors.Join(err, r.up.Cleanup(ctx))
	}
	if r.lab != nil && !r.up.Started() {
		r.ws.Say("%s was running before, and keeps running; `ddsctl lab down %[1]s` removes it", r.project())
	}
	if r.held != nil {
		err = errors.Join(err, r.held.Release())
	}
	return err
}
