package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/tui/markdown"
)

// The README and the home page show the scene of one lab as a film in which a visitor makes the usual mistake.
const (
	showcaseLab   = "sharded-redis"
	showcaseFilm  = "showcase"
	showcaseGuess = 33
)

// showcase draws the question, a guess that is too low, the run, and the result.
func (s scene) showcase(ctx context.Context, columns int) (film, error) {
	const reading, typing = 6 * time.Second, 400 * time.Millisecond
	q := s.question
	if q.Number == nil || showcaseGuess >= q.Number.Low {
		return nil, fmt.Errorf("%d must be too low an answer to its question: change showcaseGuess", showcaseGuess)
	}
	run, err := s.film(ctx, columns)
	if err != nil {
		return nil, err
	}
	typed := strconv.Itoa(showcaseGuess)
	guess := typed + " " + q.Number.Unit
	asked := func(answer string) []markdown.Line {
		return caption(q.Text+"\n\n## Your guess: "+answer, columns)
	}
	verdict := markdown.Line{{
		Text:  fmt.Sprintf("✗ %s is too low. The whole run measured %s.", guess, q.Number.Measured),
		Style: cell.In(cell.Bad).With(cell.Bold),
	}}
	result := append([]markdown.Line{verdict, nil}, caption(q.Replies[format.TooLow], columns)...)

	_, labRows := run.size()
	rows := labRows + 1 + max(len(asked(guess)), len(result)) + 1
	var all film
	add := func(lab *cell.Canvas, lines []markdown.Line, stays time.Duration) {
		all = append(all, shot{captioned(lab, lines, labRows+1, rows), stays})
	}
	add(run[0].Canvas, asked("▌"), reading)
	for i := range typed {
		add(run[0].Canvas, asked(typed[:i+1]+"▌"), typing)
	}
	for _, frame := range run[1 : len(run)-1] {
		add(frame.Canvas, asked(guess), frame.stays)
	}
	add(run[len(run)-1].Canvas, result, reading)
	return all, nil
}
