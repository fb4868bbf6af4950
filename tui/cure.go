package tui

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/mechanism"
)

// heldCure returns the pictures of the moment on display, if that is a cure and has a moment to be compared with.
func (m *Model) heldCure() (mechanism.Cure, bool) {
	found, at := m.held(), slices.IndexFunc(m.views.all, m.isStepView)
	if found == nil || found.Without == nil || at < 0 {
		return mechanism.Cure{}, false
	}
	return m.views.all[at].Cured(m.timeline.shown, *found), true
}

// drawCure draws the view without the fix above the one with it, and returns their height. Remarks get the rows that
// the widgets leave.
func drawCure(r cell.Region, cure mechanism.Cure) int {
	const titles, remark = 2, 1
	without, upper, upperRemarks := cure.Without.Trimmed(r.W, (r.H-titles)/2+remark)
	alike := max(upper+remark, cure.With.Rows) // curves would grow into all the rows that they get
	with, lower, lowerRemarks := cure.With.Trimmed(r.W, min(r.H-titles-upper+remark, alike))
	lower = min(lower+lowerRemarks, r.H-titles-upper)
	upper = min(upper+upperRemarks, r.H-titles-lower)
	headings := cureHeadings(cure, r.W)
	draw := func(r cell.Region, h cureHeading, p mechanism.Picture, ink cell.Ink) {
		rule(r, h.title, "", ink)
		if h.aside != "" {
			r.Right(r.W-1, 0, " "+h.aside+" ", cell.In(ink).With(cell.Bold), r.W)
		}
		p.Draw(r.Sub(0, 1, r.W, r.H-1))
	}
	draw(r.Sub(0, 0, r.W, 1+upper), headings[0], without, cell.Bad)
	draw(r.Sub(0, 1+upper, r.W, 1+lower), headings[1], with, cell.Good)
	return titles + upper + lower
}

// cureHeading is the line above one half of a cure.
type cureHeading struct{ title, aside string }

// cureHeadings returns the headings of both halves. If either is too wide, it drops the faults from both, and then the
// name of the value, so that the values stay readable.
func cureHeadings(cure mechanism.Cure, width int) []cureHeading {
	const margins = 7
	tooWide := func(h cureHeading) bool { return cell.Width(h.title)+cell.Width(h.aside)+margins > width }
	var headings []cureHeading
	for _, with := range []struct{ fault, name bool }{{true, true}, {false, true}, {false, false}} {
		headings = nil
		for _, o := range []mechanism.Outcome{cure.Without, cure.With} {
			h := cureHeading{title: o.Title, aside: o.Value}
			if with.fault && o.Fault != "" {
				h.title += " (" + o.Fault + ")"
			}
			if with.name && o.Value != "" {
				h.aside = cure.Figure + ": " + o.Value
			}
			headings = append(headings, h)
		}
		if !slices.ContainsFunc(headings, tooWide) {
			break
		}
	}
	return headings
}

// drawCureAbove draws a cure above a lesson, and the topology if both fit. It returns their height.
func (m *Model) drawCureAbove(r cell.Region, cure mechanism.Cure) int {
	const cureRows = 13
	most, labRows := r.H*3/5, m.lessonLabRows(r)
	if labRows+cureRows > most {
		labRows = 0
	}
	if labRows > 0 {
		m.drawLab(r.Sub(0, 0, r.W, labRows))
	}
	return labRows + drawCure(r.Sub(0, labRows, r.W, most-labRows), cure)
}
