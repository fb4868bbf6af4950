package grader

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// awaitSlip prints the exceptions in the learner's files as they occur. It returns the first one that makes the checks
// pointless, or nil if ctx ends first: they would only wait for their timeouts, and then report its consequences. Any
// other exception may be due to one odd request, so the checks go on. Checks that run the program themselves report an
// exception within seconds, and with the program's prints, so only a crash ends them.
func (g *Grader) awaitSlip(ctx context.Context, b *taskCopy, ex format.Exercise) (mistake *complaint) {
	runsProgram := func(c format.Check) bool { return check.RunsProgram(c.Command) }
	leftToChecks := slices.ContainsFunc(ex.Checks(), runsProgram)

	g.watchExceptions(ctx, b, ex, nil, func(c complaint) bool {
		switch {
		case c.crashed:
			mistake = &c
		case leftToChecks:
		case misspelt.MatchString(c.Text):
			mistake = &c
		default:
			g.tellException(b, c)
		}
		return mistake == nil
	})
	return mistake
}

// tellExceptionsOfNew prints the exceptions of the nodes that replace the present ones, until stop is called. An update
// waits a long time for a node that never becomes ready.
func (g *Grader) tellExceptionsOfNew(
	ctx context.Context, b *taskCopy, ex format.Exercise, present []engine.Container,
) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		if stoppable.Sleep(ctx, logInterval) != nil { // most updates end by then, and report an exit themselves
			return
		}
		g.watchExceptions(ctx, b, ex, present, func(c complaint) bool {
			g.tellException(b, c)
			return true
		})
	})

	return func() {
		cancel()
		watching.Wait()
	}
}

// watchExceptions passes the exceptions in the learner's files to found, until it returns false or ctx ends.
func (g *Grader) watchExceptions(
	ctx context.Context, b *taskCopy, ex format.Exercise, ignored []engine.Container, found func(complaint) bool,
) {
	files := slices.DeleteFunc(b.editedFiles(ex), func(f labcopy.File) bool { return !f.IsPython() })
	logs := &logReader{env: g.env, project: g.project, ignored: ignored}
	defer logs.close()

	for len(files) > 0 && stoppable.Sleep(ctx, logInterval) == nil {
		for _, c := range logs.complaints(ctx, files, b.changed) {
			if c.place != "" && !found(c) {
				return
			}
		}
	}
}

// tellException prints an exception, unless one at the same line was printed for this version of the files.
func (g *Grader) tellException(b *taskCopy, c complaint) {
	b.telling.Lock()
	defer b.telling.Unlock()

	if !slices.Contains(b.told, c.place) {
		b.told = append(b.told, c.place)
		g.env.Tell("%s", c)
	}
}

// crashBehind returns the exception in the learner's files that has made an update fail, or nil. The error itself has
// only the innermost frame of a long traceback.
func (g *Grader) crashBehind(ctx context.Context, err error, b *taskCopy, files []labcopy.File) error {
	exited, ok := errors.AsType[*ready.ExitError](err)
	if !ok {
		return nil
	}

	for _, c := range g.complaints(ctx, files, b.changed) {
		if c.crashed && c.service == exited.Service {
			return errors.New(c.String())
		}
	}
	return nil
}
