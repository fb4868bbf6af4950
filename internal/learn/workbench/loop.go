// Package workbench contains what `ddsctl implement` and `ddsctl design` share: a learner's files, the loop that checks
// them after each save, and the state of their stages.
package workbench

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Work is what a Loop does until it has finished, or the learner saves or enters something else.
type Work func(context.Context) error

// Loop checks a learner's files again and again.
type Loop struct {
	Console *console.Console
	Files   Files
	Stages  *Stages
	Check   Work
	// Choose makes the next Check begin with the stage that has an index.
	Choose func(index int)
	// Page reads the learner's lines. It is nil for scrolling text.
	Page lessonport.WorkbenchScreen
	// Prompt is a format whose argument is the number of stages.
	Prompt string
	// Answer returns the work that a line asks for, or else a text in Markdown. It gets the lines that React does not
	// know.
	Answer func(line string) (Work, string, error)
}

// Run checks the files now and after each save, until ctx ends or the learner quits.
func (l Loop) Run(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	var others sync.WaitGroup
	defer others.Wait()
	defer stop()
	saved, lines, version := make(chan struct{}, 1), make(chan string), l.Files.Version()
	others.Go(func() { l.Files.Watch(ctx, version, saved) })
	others.Go(func() { l.listen(ctx, lines) })
	var err error
	for next := l.Check; next != nil; {
		next, err = l.round(ctx, next, saved, lines)
	}
	return err
}

// round does some work, and returns what the learner wants next. That is nil at the end.
func (l Loop) round(ctx context.Context, do Work, saved <-chan struct{}, lines <-chan string) (Work, error) {
	running, interrupt := context.WithCancel(ctx)
	ended := make(chan error, 1)
	var working sync.WaitGroup
	defer working.Wait()
	defer interrupt()
	working.Go(func() { ended <- do(running) })
	for {
		select {
		case <-ctx.Done():
			return nil, nil
		case <-saved:
			return l.Check, nil
		case err := <-ended:
			if errors.Is(err, engine.ErrUnreachable) {
				return nil, err
			}
			if err != nil && ctx.Err() == nil { // the next round may work
				l.Console.Report(ctx, err)
			}
		case line := <-lines:
			if word := strings.ToLower(strings.TrimSpace(line)); word == "q" || word == "quit" {
				return nil, nil
			}
			if next := l.React(ctx, strings.TrimSpace(line)); next != nil {
				return next, nil
			}
		}
	}
}

// React returns the work that a line asks for. If it asks for none, React answers it on the page and returns nil.
func (l Loop) React(ctx context.Context, line string) (next Work) {
	var text string
	var err error
	number, _ := strconv.Atoi(line) // 0 is no stage
	switch word := strings.ToLower(line); {
	case word == "":
		return l.Check
	case number >= 1 && number <= len(l.Stages.exercises):
		return func(ctx context.Context) error {
			l.Choose(number - 1)
			return l.Check(ctx)
		}
	case word == "h", word == "hint":
		text, err = l.Stages.hint(ctx, l.Console)
	default:
		next, text, err = l.Answer(line)
	}
	if next == nil && err == nil {
		err = l.Page.Markdown(text)
	}
	if err != nil {
		l.Console.Report(ctx, err)
	}
	return next
}

func (l Loop) listen(ctx context.Context, lines chan<- string) {
	for l.Page != nil {
		line, err := l.Page.Ask(ctx, fmt.Sprintf(l.Prompt, len(l.Stages.exercises)))
		if err != nil {
			return
		}
		select {
		case lines <- line:
		case <-ctx.Done():
			return
		}
	}
}
