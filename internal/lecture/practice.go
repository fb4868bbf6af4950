package lecture

import (
	"context"
	"fmt"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

const needsEngine = "The checks run your code only in a container, so they need Docker. Start or install it " +
	"(`ddsctl doctor` shows what is missing), and save again."

// practice runs the simulated checks of a task on the learner's own files, beside a recording.
type practice struct {
	env     labenv.Env
	dir     string // of the learner's copy, or "" if it could not be made
	verdict atomic.Pointer[slide.Block]

	cancel   func() // nil unless the files are being watched
	watching sync.WaitGroup
}

func (l *lecture) canPractise() bool {
	ex := l.item().Exercise
	return l.practice != nil && l.run == nil && ex != nil && len(exercise.SimulatedNodes(*ex)) > 0
}

// practise covers the task on display with the learner's own attempt at it.
func (l *lecture) practise(ctx context.Context) {
	l.coverWith(ownSolution)
	l.practice.start(ctx, l.item().lab, *l.item().Exercise)
}

// start makes a copy of the lab if the learner has none. It checks the copy now and after each save, until stop is
// called.
func (p *practice) start(ctx context.Context, lab *labs.Lab, ex format.Exercise) {
	own, err := labcopy.Ensure(ctx, lab, ex.Edit.Files...)
	p.dir = own.Dir
	if err != nil {
		p.show(problem(err))
		return
	}

	files := workbench.Files{Dir: own.Dir, Absolute: own.Absolute}
	for _, name := range ex.Edit.Files {
		files.Patterns = append(files.Patterns, filepath.Base(name))
	}
	saved, version := make(chan struct{}, 1), files.Version()
	saved <- struct{}{}
	p.show(nil)

	ctx, p.cancel = context.WithCancel(ctx)
	p.watching.Go(func() { files.Watch(ctx, version, saved) })
	p.watching.Go(func() {
		for {
			select {
			case <-ctx.Done():
				return
			case <-saved:
				p.show(slide.Text("Running the simulated checks ..."))
				p.show(p.check(ctx, own.Absolute, lab.Slug, ex))
			}
		}
	})
}

// stop ends the checks, and waits until their container is removed. p may be nil.
func (p *practice) stop() {
	if p != nil && p.cancel != nil {
		p.cancel()
		p.watching.Wait()
		p.cancel = nil
	}
}

func (p *practice) show(verdict slide.Block) { p.verdict.Store(&verdict) }

// check returns the verdict of the simulated checks, or what they need.
func (p *practice) check(ctx context.Context, dir, slug string, ex format.Exercise) (verdict slide.Block) {
	simulation, err := grader.Simulate(ctx, p.env, workspace.Request{Ref: dir}, slug, ex)
	if err != nil {
		return problem(err)
	}

	var told strings.Builder
	grader.TellSimulation(console.New(nil, &told, &told), ex, simulation)
	for line := range strings.Lines(told.String()) {
		verdict = append(verdict, slide.Plain(strings.TrimRight(line, "\n"), cell.Plain)...)
	}
	if simulation.Rejects() {
		return verdict
	}
	return slide.Stack(verdict, slide.Text("The other checks need the live lab."))
}

// problem words an error that keeps the checks from running.
func problem(err error) slide.Block {
	if exit.Code(err) == exit.Unreachable {
		return slide.Text(needsEngine)
	}
	return slide.Stack(slide.Plain("Nothing was checked: "+err.Error(), cell.Warn), slide.Text(hint.Of(err)))
}

// body returns the files to edit, the latest verdict, and the text of the task.
func (p *practice) body(it *item) slide.Block {
	verdict := *p.verdict.Load()
	if p.dir == "" {
		return verdict
	}

	var files []string
	for _, name := range it.Exercise.Edit.Files {
		files = append(files, "`"+filepath.Join(p.dir, name)+"`")
	}
	instructions := fmt.Sprintf("**Edit** %s in any editor. Each save is checked, for no points.",
		strings.Join(files, ", "))
	task := (&lesson.Copy{Dir: p.dir}).Adapt(it.Text)
	return slide.Stack(slide.Text(instructions), verdict, slide.Text(task))
}
