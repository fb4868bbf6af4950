package implement

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/logs"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// containers is the running lab of a pattern, with the learner's program in it. It implements program.
type containers struct {
	ws      *workspace.Workspace
	pattern *Pattern
	folder  Folder
	output  *transcript

	engine workspace.Engine
	held   *lock.Lock
	up     *workspace.Ensured
	lab    *recorder

	original bool      // the real component runs in place of the program
	hasImage bool      // the learner's Dockerfile was built
	started  time.Time // when the program last started
	stop     context.CancelFunc
	watching sync.WaitGroup
	swapping sync.Mutex // the traffic client is changing its address
}

// withTester starts the lab, calls use with a tester for it, and removes the lab if it has started it.
func withTester(
	ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder, o Options, use func(*tester) error,
) (err error) {
	r := &containers{ws: ws, pattern: p, folder: f, output: &transcript{}}
	defer func() { err = errors.Join(r.close(ctx), err) }()
	if err := r.open(ctx, o.Seed); err != nil {
		return err
	}
	return use(&tester{Options: o, con: ws.Console, pattern: p, folder: f, output: r.output, program: r, lab: r.lab})
}

func (r *containers) open(ctx context.Context, seed uint64) (err error) {
	ws, p := r.ws, r.pattern
	if err := ws.RequireContainerEngine("implement", "use Docker or Podman on this machine: --runtime docker"); err != nil {
		return err
	}
	if r.engine, err = ws.Reach(ctx); err != nil {
		return err
	}
	if r.held, err = lock.Try(lock.Dir(), r.engine.Address()+" "+r.project()+" implement"); err != nil {
		return err
	}
	if r.held == nil {
		return hint.Wrap(fmt.Errorf("another `ddsctl implement` is using %s", r.project()),
			"stop it, or wait until it has ended")
	}
	if left, err := ws.Find(ctx, r.project()); err == nil && left.Slug == p.Slug { // by a command that was killed
		if err := ws.HealAll(ctx, left); err != nil {
			return err
		}
	}
	if r.up, err = r.ensure(ctx, false); err != nil {
		return err
	}
	running, err := ws.Find(ctx, r.project())
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, running)
	if err != nil {
		return err
	}
	r.watch(ctx)
	r.lab = newRecorder(ctx, lab, seed, p.Format.Implement.Services)
	r.lab.awaitStart = func(ctx context.Context, services []string) {
		_ = r.awaitAll(ctx, services) // the check finds out if it is missing
	}
	return ctx.Err()
}

func (r *containers) project() string { return r.pattern.Project.Name }

// ensure starts the lab, or takes the real component out of it again, and waits for the program's neighbours. A Dockerfile
// is built later, because a mistake in it is no reason to give up.
func (r *containers) ensure(ctx context.Context, quiet bool) (*workspace.Ensured, error) {
	request := r.pattern.request()
	if r.folder.Language.image != "" {
		request = r.pattern.requestWith(r.folder)
	}
	request.Quiet, request.NeedsDisposable = quiet, true
	up, err := r.ws.Ensure(ctx, request)
	if exited, ok := errors.AsType[*ready.ExitError](err); ok && slices.Contains(r.pattern.Format.Implement.Services, exited.Service) {
		return up, nil // an earlier version of the program
	}
	return up, err
}

func (r *containers) runsProgram(c engine.Container) bool {
	return slices.Contains(r.pattern.Format.Implement.Services, c.Service)
}

// watch follows the program's output until close is called.
func (r *containers) watch(ctx context.Context) {
	ctx, r.stop = context.WithCancel(ctx)
	r.watching.Go(func() {
		for ctx.Err() == nil { // it ends if the containers are recreated
			options := logs.Options{Follow: true, Select: r.runsProgram}
			_ = logs.Copy(ctx, r.engine, r.project(), options, func(c engine.Container) io.Writer { return r.output.writer(r.prefix(c)) })
			sleep(ctx, 100*time.Millisecond)
		}
	})
}

// prefix returns what tells the lines of a container from those of the program's other containers.
func (r *containers) prefix(c engine.Container) string {
	if len(r.pattern.Format.Implement.Services) == 1 {
		return ""
	}
	return c.Service + " | "
}

// close removes the lab if open has started it.
func (r *containers) close(ctx context.Context) (err error) {
	if r.lab != nil {
		r.lab.stopRules()
		r.stop()
		r.watching.Wait()
		r.lab.buffer.Close()
		err = r.lab.Close()
	}
	if r.up != nil {
		err = errors.Join(err, r.up.Cleanup(ctx))
	}
	if r.lab != nil && !r.up.Started() {
		r.ws.Say("%s was running before, and keeps running; `ddsctl lab down %[1]s` removes it", r.project())
	}
	if r.hasImage {
		r.ws.Say("the image of your program stays for the next build; `docker image rm %s` removes it",
			programImage(r.project()))
	}
	if r.held != nil {
		err = errors.Join(err, r.held.Release())
	}
	return err
}
