package main

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// scene is what a lab's page plays: a question, the clip that answers it, and perhaps a cure.
type scene struct {
	lab      *labs.Lab
	script   script
	question question
	asked    []telemetry.Snapshot // for the picture that goes with the question
	answered clip
	cured    clip // if the script has a cure
}

// sceneOf finds the script of a lab in its recording.
func sceneOf(ctx context.Context, entry labs.Entry) (s scene, err error) {
	all, err := scripts()
	if err != nil {
		return s, err
	}
	if s.script = all[entry.Slug]; s.script.Ask == "" {
		return s, fmt.Errorf("it has no scene with a question: add one to %s", scriptsFile)
	}
	subject := replay.Subject{Lab: entry.Slug, Dir: filepath.Join("labs", filepath.FromSlash(entry.Path))}
	if s.lab, err = subject.Open(ctx); err != nil {
		return s, err
	}
	subject.Opened = s.lab
	ex, step, err := s.script.exerciseIn(s.lab.Format)
	if err != nil {
		return s, err
	}
	recorded, err := subject.Load(ctx)
	if err != nil {
		return s, err
	}
	if s.question, err = questionOf(s.script, ex, recorded); err != nil {
		return s, err
	}
	if s.answered, err = clipOf(ctx, s.lab, recorded, moment.StepsOf(s.lab.Format)[step].Name); err != nil {
		return s, err
	}
	for _, c := range s.question.Choices {
		if c.Right {
			s.answered.step.Card = s.answered.step.Card.Answering(c.Text)
		}
	}

	s.asked = replay.AtRest(recorded)
	if played := s.answered.step; played.Variant != "" { // it can have other nodes than the lab at rest
		s.asked = s.answered.until(played.Found.Before)
	}
	if s.script.Cure != nil {
		s.cured, err = clipOf(ctx, s.lab, recorded, s.script.Cure.Step)
	}
	return s, err
}

// asking draws the lab as a visitor sees it before the guess.
func (s scene) asking(ctx context.Context, columns int) (*cell.Canvas, error) {
	return s.answered.draw(ctx, s.asked, columns, s.script.Covered)
}

// film returns the picture that goes with the question, followed by the clip that answers it.
func (s scene) film(ctx context.Context, columns int) (film, error) {
	const poster = 300 * time.Millisecond // the player shows it until the guess
	first, err := s.asking(ctx, columns)
	if err != nil {
		return nil, err
	}
	rest, err := s.answered.film(ctx, columns)
	return append(film{{first, poster}}, rest...), err
}
