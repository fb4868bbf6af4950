package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
)

// draw prints the frames of recordings, and saves them as NAME-NUMBER.png.
func draw(ctx context.Context, folder string, names []string) error {
	subjects, err := choose(ctx, names)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}
	for _, s := range subjects {
		if err := drawFrames(ctx, folder, s); err != nil {
			return fmt.Errorf("%s: %w", s.Name(), err)
		}
	}
	return nil
}

func drawFrames(ctx context.Context, folder string, s replay.Subject) error {
	if s.Scenario != "" {
		return errors.New("a curve has no frames of its own: name the lab whose lesson shows it")
	}

	r, err := s.Load(ctx)
	if len(r.Snapshots) == 0 {
		return err
	}
	if err != nil {
		fmt.Println(err)
	}
	steps, err := s.Steps(ctx, r)
	if err != nil {
		return err
	}
	for _, step := range steps {
		if step.Missed != nil {
			fmt.Printf("%s: %s: its moment does not come: %v\n", s.Name(), step.Name, step.Missed)
		}
		if step.Found != nil && step.Found.Unhealthy != nil {
			fmt.Printf("%s: %s: its lab is not healthy before: %v\n", s.Name(), step.Name, step.Found.Unhealthy)
		}
	}
	frames, err := s.Frames(ctx, r)
	if err != nil {
		return err
	}
	curves, err := s.CurveFrames(ctx, r)
	if err != nil {
		return err
	}

	for i, frame := range append(frames, curves...) {
		canvas, look, err := frame.Draw(ctx, s.Lab)
		if err != nil {
			return err
		}
		fmt.Print(frame.TextOf(canvas))
		name := filepath.Join(folder, fmt.Sprintf("%s-%d.png", s.Name(), i+1))
		write := func(w io.Writer) error { return picture.PNG(w, canvas, look) }
		if err := atomicfile.Write(name, 0o644, write); err != nil {
			return err
		}
	}
	return nil
}
