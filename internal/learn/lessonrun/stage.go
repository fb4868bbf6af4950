package lessonrun

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// sessionStage is the stage of a Session. It starts on a step while the learner reads it, and shows its result card.
type sessionStage struct {
	perform.Stage
	nextImages *Prefetch
	early      *restoredLab
	cards      *resultCards
	// capture is nil unless the lesson is on a screen.
	capture perform.Capturer
}

// restoredLab is a lab whose files and variant were started while the learner read a step.
type restoredLab struct {
	variant string
	nodes   []string            // nil if that has failed
	watched *perform.WatchedLab // nil if the step has no use for one

	closing sync.WaitGroup // dismissed handles; wait for them before the lab is removed
}

// dismiss stops the WatchedLab, if there is one. Its stream ends in the background, because that can take a second.
func (r *restoredLab) dismiss() {
	if r.watched != nil {
		r.watched.Stop()
		r.closing.Go(r.watched.Release)
		r.watched = nil
	}
}

// Restore implements lesson.Stage. It reports no errors: Establish then does the same again, and reports them.
func (s sessionStage) Restore(ctx context.Context, declared format.LessonStep) (wait func()) {
	s.early.dismiss()
	s.early.nodes = nil
	l, err := grader.OpenLab(ctx, s.Env, s.Project)
	if err != nil || !l.IsOurs() {
		return func() {}
	}
	changed, _ := l.ChangedFiles()
	if note := l.RestoreNote("this step", declared.Variant, len(changed) > 0); note != "" {
		s.Env.Say("%s", note)
	}
	quiet := s.Env.Quiet() // messages and progress would overwrite the prompt
	done := make(chan struct{})
	go func() {
		defer close(done)
		if grader.RestoreLab(ctx, quiet, l, "this step", declared.Variant) != nil {
			return
		}
		s.early.variant, s.early.nodes = declared.Variant, s.nodes(ctx)
		if len(declared.Needs) == 0 && perform.ClaimWindow(declared) == 0 {
			return
		}
		if opened, err := s.Env.Connect(ctx, *l.Running); err == nil {
			s.early.watched = perform.NewWatchedLab(ctx, opened, declared)
		}
	}()
	return func() {
		select {
		case <-done:
		default:
			defer s.Env.Working("restoring the lab")()
			<-done
		}
	}
}

// nodes describes the containers of the lab, so that a change to one of them shows.
func (s sessionStage) nodes(ctx context.Context) (nodes []string) {
	l, _ := s.Env.Find(ctx, s.Project)
	for _, c := range l.State.Containers {
		nodes = append(nodes, fmt.Sprint(c.ID, c.Phase, c.Health))
	}
	slices.Sort(nodes)
	return nodes
}

// Establish implements lesson.Stage. It leaves out what Restore has done, unless the lab has changed since.
func (s sessionStage) Establish(ctx context.Context, declared format.LessonStep) error {
	if len(declared.Needs) > 0 {
		s.nextImages.Pause()
	}
	s.cards.restart()
	early, nodes := s.early, s.early.nodes
	early.nodes = nil
	switch {
	case nodes == nil || early.variant != declared.Variant || !slices.Equal(nodes, s.nodes(ctx)):
		early.dismiss()
		if err := s.RestoreFiles(ctx, declared.Variant); err != nil {
			return err
		}
		s.cards.restart() // its card shows nothing of the restart
		return s.Arrange(ctx, declared.Needs)
	case early.watched == nil:
		return s.Arrange(ctx, declared.Needs)
	}
	return early.watched.Arrange(ctx, s.Stage, declared.Needs)
}

// Perform implements lesson.Stage.
func (s sessionStage) Perform(ctx context.Context, step lesson.Step) error {
	if step.Declared == nil || perform.ClaimWindow(*step.Declared) > 0 {
		s.nextImages.Pause()
	}
	performing := s.Stage
	if s.early.watched != nil {
		defer s.early.dismiss()
		performing = s.early.watched.StageFor(s.Stage, step.Commands)
	}
	var err error
	if s.capture != nil && step.Declared != nil && len(step.Declared.Claims) > 0 {
		var checked perform.Claims
		checked, err = performing.PerformDigested(ctx, step, s.capture)
		s.cards.verdict.Claims, s.cards.verdict.Output = checked.Results, checked.Printed
	} else {
		err = performing.Perform(ctx, step)
	}
	if err == nil && s.cards.step.Comparison != nil {
		s.nextImages.Pause() // a trial follows
	}
	if err == nil {
		s.cards.show(ctx)
	}
	return err
}
