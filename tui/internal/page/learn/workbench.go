package learn

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// passed reports whether the current version has passed all stages, and nothing runs.
func passed(w *lessonport.Workbench) bool {
	open := func(s lessonport.Stage) bool { return s.Stale || s.Verdict != expect.Holds }
	return w.Doing == "" && len(w.Stages) > 0 && !slices.ContainsFunc(w.Stages, open)
}

// Sizes of the workbench.
const (
	stagesWidth     = 38
	minOutputBeside = 150 // width of the terminal
	textFrame       = 2   // the rows around the text: its title and the prompt
)

// drawWorkbench draws the stages, the lab and the program's output. It returns the region for the text.
func (p *learn) drawWorkbench(r cell.Region, l *lesson.Lesson) cell.Region {
	w, drawLab := l.Workbench, func(r cell.Region) { p.drawLabWithView(r, l) }
	if p.Lab.Absent {
		drawLab = func(r cell.Region) { drawProgress(r, l) }
	}

	if r.W >= minOutputBeside {
		left, top, upper := max(screen.TextWidth, r.W/2), len(w.Stages)+2, r.H*3/5
		p.drawStages(r.Sub(0, 0, left, top), w)
		if w.Output == nil {
			upper = r.H
		} else {
			drawOutput(r.Sub(left+1, upper, r.W-left-1, r.H-upper), w.Output())
		}
		drawLab(r.Sub(left+1, 0, r.W-left-1, upper))
		return r.Sub(0, top, left, r.H-top)
	}
	if w.Output == nil {
		top := max(r.H/2, 1)
		p.drawStagesInRow(r.Sub(0, 0, r.W, 1), w)
		drawLab(r.Sub(0, 1, r.W, top-1))
		return r.Sub(0, top, r.W, r.H-top)
	}

	// A diagram ends with what went wrong. To show it whole, first the output gives way, and then the lab.
	top, spare := max(len(w.Stages)+1, r.H/3), r.H-textFrame-l.Text.DiagramEnd(r.W)
	if spare >= top {
		p.drawStages(r.Sub(0, 0, stagesWidth, top), w)
		drawLab(r.Sub(stagesWidth+1, 0, r.W-stagesWidth-1, top))
	} else {
		top = 1
		p.drawStagesInRow(r.Sub(0, 0, r.W, top), w)
	}

	output := w.Output()
	height := max(min(1+min(len(output), (r.H-top)/3), spare-top), 0)
	drawOutput(r.Sub(0, top, r.W, height), output)
	return r.Sub(0, top+height, r.W, r.H-top-height)
}

func (p *learn) drawStages(r cell.Region, w *lessonport.Workbench) {
	styled.Rule(r, cmp.Or(w.Title, "stages"), w.Doing, cell.Dim)
	for i, s := range w.Stages {
		p.drawStage(r.Sub(1, i+1, r.W-1, 1), w, s, fmt.Sprintf("%d %s", i+1, cell.Sanitize(s.Title)))
	}
}

// drawStagesInRow draws the numbers of the stages, the title of the current one, and the activity.
func (p *learn) drawStagesInRow(r cell.Region, w *lessonport.Workbench) {
	x := 1
	for i, s := range w.Stages {
		text := fmt.Sprint(i + 1)
		if s.Current {
			text += " " + cell.Sanitize(s.Title)
		}
		x += p.drawStage(r.Sub(x, 0, max(r.W-x, 0), 1), w, s, text) + 2
	}
	r.Text(x, 0, cell.Sanitize(w.Doing), cell.In(cell.Dim), max(r.W-x, 0))
}

// drawStage draws the mark of a stage and a text, and returns their width.
func (p *learn) drawStage(r cell.Region, w *lessonport.Workbench, s lessonport.Stage, text string) int {
	mark, ink, title := "·", cell.Dim, cell.In(cell.Dim)
	switch {
	case s.Current && w.Doing != "":
		mark, ink = string(p.Screen.Spinner()), cell.Warn
	case s.Verdict == expect.Holds && s.Stale:
		mark = "✓"
	case s.Stale: // a failure says nothing about the next version
	case s.Verdict == expect.Holds:
		mark, ink, title = "✓", cell.Good, cell.In(cell.Plain)
	case s.Verdict == expect.Fails:
		mark, ink = "✗", cell.Bad
	case s.Verdict == expect.Unknown:
		mark, ink = "?", cell.Warn
	}
	if s.Current {
		title = cell.In(cell.Title).With(cell.Bold)
	}
	r.Text(0, 0, mark, cell.In(ink).With(cell.Bold), 1)
	return 2 + r.Text(2, 0, text, title, r.W-2)
}

func drawOutput(r cell.Region, lines []string) {
	right := ""
	if len(lines) == 0 {
		right = "nothing yet"
	}
	styled.Rule(r, "your program's output", right, cell.Dim)
	for y, line := range screen.KeepLast(lines, max(r.H-1, 0)) {
		r.Text(1, y+1, cell.Sanitize(line), cell.In(cell.Plain), r.W-2)
	}
}
