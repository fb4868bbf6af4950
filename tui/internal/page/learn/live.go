package learn

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Sizes for the live lab on the page.
const (
	minChartBeside = 110
	minChartHeight = 7
	minGraphRows   = 3 // for a topology with boxes
	borrowedRows   = 1 // that the text gives up so that the topology stays above a step's view
)

func (p *learn) showsLab() bool { return p.Screen.Height >= screen.LiveHeight }

// labBeside reports whether the lab is next to the lesson, and not above it. It only moves there if the topology loses
// no names or figures.
func (p *learn) labBeside() bool {
	columns, _ := p.Lab.Graph.Wishes()
	return p.Screen.Wide() && p.Screen.Width > screen.TextWidth+columns
}

// data leaves out the project, so that no panel advises to restore containers that the lesson is recreating.
func (p *learn) data() pane.Data {
	d := p.Lab.Data()
	d.Snapshot.Project = ""
	return d
}

// isStarting reports whether a lesson is busy with something that drawProgress can show.
func isStarting(l *lesson.Lesson) bool {
	return l != nil && l.Prompt == "" && (len(l.Finished) > 0 || l.Activity() != "")
}

// drawLive draws the lab of a lesson, and the chart of a prediction. It returns the region for the lesson.
func (p *learn) drawLive(r cell.Region, l *lesson.Lesson) cell.Region {
	if !p.showsLab() || (p.Lab.Absent && !isStarting(l)) {
		return r
	}
	if p.labBeside() {
		p.drawLiveBeside(r.Sub(screen.TextWidth+1, 0, r.W-screen.TextWidth-1, r.H), l)
		return r.Sub(0, 0, screen.TextWidth, r.H)
	}

	height, draw := p.liveAbove(r, l)
	if mayCover(l) && l.Front == lesson.Unchosen && !l.Text.Fits(r.W, r.H-height-textFrame) {
		p.covers = true
		return r
	}
	draw()
	return r.Sub(0, height, r.W, r.H-height)
}

// mayCover reports whether the text can take the place of the lab. It cannot while something runs, or while the lab
// is what the learner works with.
func mayCover(l *lesson.Lesson) bool {
	return l != nil && l.Prompt != "" && l.Workbench == nil && !l.OnCall
}

// drawLiveBeside draws the topology, the figures and the chart of a prediction in a column.
func (p *learn) drawLiveBeside(r cell.Region, l *lesson.Lesson) {
	if p.Lab.Absent {
		drawProgress(r, l)
		return
	}

	viewRows := min(p.Lab.ViewRows(), r.H/3)
	upper := (r.H - viewRows) / 2
	p.drawLab(r.Sub(0, 0, r.W, upper))

	lower := r.Sub(0, upper, r.W, r.H-upper)
	if l == nil || !l.Measured.Begun {
		p.figures(l).draw(lower)
		return
	}
	p.figures(l).drawView(lower.Sub(0, 0, r.W, viewRows))
	p.drawMeasurement(lower.Sub(0, viewRows, r.W, lower.H-viewRows), &l.Measured)
}

// lessonLabRows returns the rows for the topology and its notices above a lesson, or 0 if the whole topology does not
// fit. They are the same for all steps, whatever view they show, so that no box moves.
func (p *learn) lessonLabRows(r cell.Region) int {
	reserve := p.Lab.ViewRows()
	if reserve == 0 || p.Lab.Feed.Snapshot.FiguresOnly { // an incident has no steps, and shows no views
		return 0
	}
	const notices = 1
	least := minGraphRows + notices
	if p.Screen.Height >= screen.TabsHeight {
		reserve, least = reserve+outcomeRows, max(least, p.rowsForBoxes()+notices)
	}
	if r.W >= minChartBeside {
		reserve = max(reserve, minChartHeight)
	}

	most := r.H * 2 / 5
	for rows := min(max(r.H/2-reserve, least), most); rows <= most; rows++ {
		if p.whole.Fits(r.W, rows-notices) {
			return rows
		}
	}
	return 0
}

// rowsForBoxes returns the height that the topology keeps before the timeline gets any.
func (p *learn) rowsForBoxes() int {
	const folded = 8 // enough if replicas share their boxes
	_, wished := p.whole.Wishes()
	return min(wished, folded)
}

// liveAbove arranges as much of the topology, the view and a chart as fits above a lesson. It returns their height, and
// a function that draws them. What the step points to comes first.
func (p *learn) liveAbove(r cell.Region, l *lesson.Lesson) (height int, draw func()) {
	live := r.Sub(0, 0, r.W, r.H*2/5)
	shown := p.figures(l)
	named := shown.named
	charted := l != nil && l.Measured.Begun
	most := live.H
	if named || p.Screen.Height >= screen.TabsHeight { // the text can give up some rows
		most = r.H / 2
	}
	borrowed := 0
	if named {
		borrowed = borrowedRows
	}
	labRows, viewRows := p.lessonLabRows(r), min(shown.rows(), r.H/2-1)
	viewed := shown.view != nil || (shown.timeline != nil && p.rowsForBoxes() < most-viewRows)
	if charted && r.W >= minChartBeside {
		viewRows = max(viewRows, minChartHeight)
	}

	left := r.W * 3 / 5
	drawView := func(r cell.Region) {
		switch {
		case charted && r.W >= minChartBeside:
			p.drawMeasurement(r.Sub(left, 0, r.W-left, r.H), &l.Measured)
			shown.drawView(r.Sub(0, 0, left-1, r.H))
		case charted:
			shown.view.Aside = summary(&l.Measured)
			shown.drawView(r)
		default:
			shown.draw(r)
		}
	}

	switch {
	case p.Lab.Absent:
		return live.H, func() { drawProgress(live, l) }
	case viewed && (named || !charted) && labRows > 0 && labRows+viewRows <= most+borrowed:
		viewRows = max(viewRows, most-labRows)
		return labRows + viewRows, func() {
			p.drawLab(r.Sub(0, 0, r.W, labRows))
			drawView(r.Sub(0, labRows, r.W, viewRows))
		}
	case labRows > 0 && !named && !charted:
		return labRows, func() { p.drawLab(r.Sub(0, 0, r.W, labRows)) }
	case viewed && (named || !charted) && p.labFits(r.W, most-viewRows):
		return most, func() {
			p.drawLab(r.Sub(0, 0, r.W, most-viewRows))
			drawView(r.Sub(0, most-viewRows, r.W, viewRows))
		}
	case viewed && !charted && r.W >= minChartBeside && p.labFits(r.W-panel.MinViewWidth-1, live.H):
		return live.H, func() {
			p.drawLab(live.Sub(0, 0, r.W-panel.MinViewWidth-1, live.H))
			drawView(live.Sub(r.W-panel.MinViewWidth, 0, panel.MinViewWidth, live.H))
		}
	case named:
		return viewRows + 1, func() {
			drawView(r.Sub(0, 0, r.W, viewRows))
			pane.Notices(r.Sub(0, viewRows, r.W, 1), p.data(), "")
		}
	case charted && r.W >= minChartBeside:
		return live.H, func() {
			p.drawLab(live.Sub(0, 0, left-1, live.H))
			p.drawMeasurement(live.Sub(left, 0, live.W-left, live.H), &l.Measured)
		}
	case charted:
		return live.H, func() { p.drawMeasurement(live, &l.Measured) }
	}
	return live.H, func() { p.drawLab(live) }
}

// drawLabWithView draws the topology and, if that leaves room, the figures beside or below it.
func (p *learn) drawLabWithView(r cell.Region, l *lesson.Lesson) {
	shown := p.figures(l)
	switch rows := shown.rows(); {
	case shown.view != nil && p.labFits(r.W, r.H-rows):
		p.drawLab(r.Sub(0, 0, r.W, r.H-rows))
		shown.draw(r.Sub(0, r.H-rows, r.W, rows))
	case shown.view != nil && p.labFits(r.W-panel.MinViewWidth-1, r.H):
		p.drawLab(r.Sub(0, 0, r.W-panel.MinViewWidth-1, r.H))
		shown.draw(r.Sub(r.W-panel.MinViewWidth, 0, panel.MinViewWidth, r.H))
	default:
		p.drawLab(r)
	}
}

// labFits reports whether drawLab can show the topology in a size.
func (p *learn) labFits(width, height int) bool { return p.Lab.Graph.Fits(width, height-1) }

// drawProgress draws what has happened so far while a lesson's lab starts.
func drawProgress(r cell.Region, l *lesson.Lesson) {
	styled.Rule(r, "progress", "", cell.Dim)
	for y, line := range screen.KeepLast(l.Finished, r.H-1) {
		r.Text(1, y+1, line, cell.In(cell.Dim), r.W-2)
	}
}

// drawLab draws the topology above its notices or, if it does not fit, a table of the nodes.
func (p *learn) drawLab(r cell.Region) {
	d := p.data()
	graph := r.Sub(0, 0, r.W, r.H-1)
	note := p.whyNoFigures()
	bare := note != ""
	if bare || len(d.Snapshot.Nodes) == 0 || p.Lab.Graph.Fits(graph.W, graph.H) {
		panel.Graph{Env: p.Env, Bare: bare}.Draw(graph)
	} else {
		isClient := func(n telemetry.Node) bool { return n.Role == engine.HelperClient } // it is in the header
		nodes := slices.DeleteFunc(p.nodes.Shown(), isClient)
		pane.Nodes(graph, d, nodes, "", &pane.Scroll{})
	}

	if bare {
		r.Text(1, r.H-1, note, cell.In(cell.Faint), r.W-2)
		return
	}
	pane.Notices(r.Sub(0, r.H-1, r.W, 1), d, p.Lab.Graph.Selected())
}
