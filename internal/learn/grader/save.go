package grader

import (
	"context"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// AcknowledgeSave tells the learner at once that a file of a task has changed, unless they know that already. Call it
// before anything slow that precedes an attempt.
func (g *Grader) AcknowledgeSave(ex format.Exercise) {
	if b := g.copyOf(ex); b != nil {
		g.announceSave(b, b.files.Version())
	}
}

// WhenSaved acknowledges the next save of a task's files and then calls interrupt, unless stop is called first. Until
// then, the caller must not use the Grader.
func (g *Grader) WhenSaved(ctx context.Context, ex format.Exercise, interrupt func()) (stop func()) {
	b := g.copyOf(ex)
	if b == nil {
		return func() {}
	}
	return b.whenSaved(ctx, func() {
		g.AcknowledgeSave(ex)
		interrupt()
	})
}

// announceSave separates what follows from the results for the previous files, once for each new version.
func (g *Grader) announceSave(b *taskCopy, version string) {
	if version == b.taken || version == b.announced {
		return
	}
	b.announced = version

	text := "saved: applying your change"
	if b.simulates {
		text = "saved: checking your change"
	}
	if page, ok := g.env.Page.(interface{ Interject(line string) }); ok {
		page.Interject(text)
		return
	}
	g.env.Say("\n%s", text)
}

// whenSaved calls do in the background if the files come to differ from the applied ones before stop is called. The
// prompt still learns of that save.
func (b *taskCopy) whenSaved(ctx context.Context, do func()) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	saved, taken := make(chan struct{}, 1), b.taken

	var watching sync.WaitGroup
	watching.Go(func() { b.files.Watch(ctx, taken, saved) })
	watching.Go(func() {
		select {
		case <-saved:
			do()
		case <-ctx.Done():
		}
	})
	return func() {
		cancel()
		watching.Wait()
	}
}
