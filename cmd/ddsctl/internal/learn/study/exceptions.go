package study

import (
	"context"
	"errors"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/slip"
	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/internal/judge/check"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// awaitSlip prints the exceptions in the learner's files as they occur. It returns the first one that makes the checks
// pointless, or nil if ctx ends first: they would only wait for their timeouts, and then report its consequences. Any
// other exception may be due to one odd request, so the checks go on. Checks that run the program themselves report an
// exception within seconds, and with the program's prints, so only a crash ends them.
func (t *tutor) awaitSlip(ctx context.Context, b *bench, ex format.Exercise) (mistake *complaint) {
	runsProgram := func(c format.Check) bool { return check.RunsProgram(c.Command) }
	leftToChecks := slices.ContainsFunc(ex.Checks(), runsProgram)

	t.watchExceptions(ctx, b, ex, nil, func(c complaint) bool {
		switch {
		case c.crashed:
			mistake = &c
		case leftToChecks:
		case misspelt.MatchString(c.Text):
			mistake = &c
		default:
			t.tellException(b, c)
		}
		return mistake == nil
	})
	return mistake
}

// tellExceptionsOfNew prints the exceptions of the nodes that replace the present ones, until stop is called. An update
// waits a long time for a node that never becomes ready.
func (t *tutor) tellExceptionsOfNew(
	ctx context.Context, b *bench, ex format.Exercise, present []engine.Container,
) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var watching sync.WaitGroup
	watching.Go(func() {
		if stoppable.Sleep(ctx, logInterval) != nil { // most updates end by then, and report an exit themselves
			return
		}
		t.watchExceptions(ctx, b, ex, present, func(c complaint) bool {
			t.tellException(b, c)
			return true
		})
	})

	return func() {
		cancel()
		watching.Wait()
	}
}

// watchExceptions passes the exceptions in the learner's files to found, until it returns false or ctx ends.
func (t *tutor) watchExceptions(
	ctx context.Context, b *bench, ex format.Exercise, ignored []engine.Container, found func(complaint) bool,
) {
	files := slices.DeleteFunc(b.editedFiles(ex), func(f slip.File) bool { return !f.IsPython() })
	logs := &logReader{env: t.env, project: t.project, ignored: ignored}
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
func (t *tutor) tellException(b *bench, c complaint) {
	b.telling.Lock()
	defer b.telling.Unlock()

	if !slices.Contains(b.told, c.place) {
		b.told = append(b.told, c.place)
		t.env.Tell("%s", c)
	}
}

// crashBehind returns the exception in the learner's files that has made an update fail, or nil. The error itself has
// only the innermost frame of a long traceback.
func (t *tutor) crashBehind(ctx context.Context, err error, b *bench, files []slip.File) error {
	exited, ok := errors.AsType[*ready.ExitError](err)
	if !ok {
		return nil
	}

	for _, c := range t.complaints(ctx, files, b.changed) {
		if c.crashed && c.service == exited.Service {
			return errors.New(c.String())
		}
	}
	return nil
}
