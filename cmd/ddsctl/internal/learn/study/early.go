package study

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// hostStage is the stage of a host.
type hostStage struct {
	stage
	ahead  *ahead
	early  *restored
	holder *holder
	// capture is nil unless the lesson is on a screen.
	capture capturer
}

var _ lesson.Restorer = hostStage{}

// restored is a lab whose files and variant were started while the learner read a step.
type restored struct {
	variant string
	nodes   []string    // nil if that has failed
	watched *watchedLab // nil if the step has no use for one

	closing sync.WaitGroup // dismissed handles; wait for them before the lab is removed
}

// dismiss stops the watchedLab, if there is one. Its stream ends in the background, because that can take a second.
func (r *restored) dismiss() {
	if r.watched != nil {
		r.watched.stop()
		r.closing.Go(r.watched.release)
		r.watched = nil
	}
}

// Restore implements lesson.Restorer. It reports no errors: Establish then does the same again, and reports them.
func (s hostStage) Restore(ctx context.Context, declared format.LessonStep) (wait func()) {
	s.early.dismiss()
	s.early.nodes = nil
	l, err := openLab(ctx, s.env, s.project)
	if err != nil || !l.isOurs() {
		return func() {}
	}
	changed, _ := l.ChangedFiles()
	if note := l.restoreNote("this step", declared.Variant, len(changed) > 0); note != "" {
		s.env.Say("%s", note)
	}
	quiet := environment{s.env.Muted(), s.env.runner} // messages and progress would overwrite the prompt
	done := make(chan struct{})
	go func() {
		defer close(done)
		if restoreLab(ctx, quiet, l, "this step", declared.Variant) != nil {
			return
		}
		s.early.variant, s.early.nodes = declared.Variant, s.nodes(ctx)
		if len(declared.Needs) == 0 && claimWindow(declared) == 0 {
			return
		}
		if opened, err := s.env.connect(ctx, *l.running); err == nil {
			s.early.watched = newWatchedLab(ctx, opened, declared)
		}
	}()
	return func() {
		select {
		case <-done:
		default:
			defer s.env.working("restoring the lab")()
			<-done
		}
	}
}

// nodes describes the containers of the lab, so that a change to one of them shows.
func (s stage) nodes(ctx context.Context) (nodes []string) {
	l, _ := s.env.find(ctx, s.project)
	for _, c := range l.State.Containers {
		nodes = append(nodes, fmt.Sprint(c.ID, c.Phase, c.Health))
	}
	slices.Sort(nodes)
	return nodes
}

// Establish implements lesson.Stage. It leaves out what Restore has done, unless the lab has changed since.
func (s hostStage) Establish(ctx context.Context, declared format.LessonStep) error {
	if len(declared.Needs) > 0 {
		s.ahead.pause()
	}
	s.holder.restart()
	early, nodes := s.early, s.early.nodes
	early.nodes = nil
	switch {
	case nodes == nil || early.variant != declared.Variant || !slices.Equal(nodes, s.nodes(ctx)):
		early.dismiss()
		if err := s.restoreFiles(ctx, declared.Variant); err != nil {
			return err
		}
		s.holder.restart() // its card shows nothing of the restart
		return s.arrange(ctx, declared.Needs)
	case early.watched == nil:
		return s.arrange(ctx, declared.Needs)
	}
	return early.watched.arrange(ctx, s.stage, declared.Needs)
}

// Perform implements lesson.Stage.
func (s hostStage) Perform(ctx context.Context, step lesson.Step) error {
	if step.Declared == nil || claimWindow(*step.Declared) > 0 {
		s.ahead.pause()
	}
	performing := s.stage
	if s.early.watched != nil {
		defer s.early.dismiss()
		performing = s.early.watched.stageFor(s.stage, step.Commands)
	}
	var err error
	if s.capture != nil && step.Declared != nil && len(step.Declared.Claims) > 0 {
		var checked checkedClaims
		checked, err = performing.digested(ctx, step, s.capture)
		s.holder.verdict.Claims, s.holder.verdict.Output = checked.results, checked.printed
	} else {
		err = performing.Perform(ctx, step)
	}
	if err == nil && s.holder.step.Comparison != nil {
		s.ahead.pause() // a trial follows
	}
	if err == nil {
		s.holder.show(ctx)
	}
	return err
}
