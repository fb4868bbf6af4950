package main

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/tui/record"
)

// shot is a picture, and how long it stays.
type shot struct {
	*cell.Canvas
	stays time.Duration
}

// film is a sequence of pictures with the same width.
type film []shot

// drawer draws a film with a number of columns.
type drawer func(ctx context.Context, columns int) (film, error)

// size returns the size in which all pictures fit.
func (f film) size() (columns, rows int) {
	for _, s := range f {
		width, height := s.Size()
		columns, rows = max(columns, width), max(rows, height)
	}
	return columns, rows
}

// look returns the colours of the site's pictures.
func look() *theme.Theme {
	t := theme.New(theme.Options{})
	// Faint text has less contrast than WCAG AA requires.
	t.Palette.FG[cell.Faint], t.Colors[cell.Faint] = t.Palette.FG[cell.Dim], t.Colors[cell.Dim]
	return t
}

const hideCursor, noWrap, clearScreen = "\x1b[?25l", "\x1b[?7l", "\x1b[H\x1b[2J"

// screenOf returns what a terminal needs to show a picture.
func screenOf(c *cell.Canvas) string {
	return hideCursor + noWrap + clearScreen + strings.ReplaceAll(c.Encode(&look().Palette), "\n", "\r\n")
}

// cast returns the film as an asciicast.
func (f film) cast(title string) ([]byte, error) {
	var file bytes.Buffer
	now := time.Unix(0, 0)
	columns, rows := f.size()
	cast, err := record.NewCast(&file, columns, rows, title, func() time.Time { return now })
	if err != nil {
		return nil, err
	}
	if _, err := cast.Write([]byte(hideCursor)); err != nil {
		return nil, err
	}
	now = now.Add(50 * time.Millisecond) // after its poster, the player does not draw what comes at the time 0
	for _, s := range f {
		if _, err := cast.Write([]byte(screenOf(s.Canvas))); err != nil {
			return nil, err
		}
		now = now.Add(s.stays)
	}
	_, err = cast.Write([]byte(hideCursor)) // the player ends with the last event
	return file.Bytes(), errors.Join(err, cast.Err())
}

func textOf(c *cell.Canvas) string { return c.Encode(&cell.Palette{Plain: true}) }
