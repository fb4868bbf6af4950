package tui

import (
	"slices"
	"strings"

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
	shortenHeadings(r.W, &without, &with)
	draw := func(r cell.Region, p mechanism.Picture, ink cell.Ink) {
		rule(r, p.Title, "", ink)
		if p.Aside != "" {
			r.Right(r.W-1, 0, " "+p.Aside+" ", cell.In(ink).With(cell.Bold), r.W)
		}
		p.Draw(r.Sub(0, 1, r.W, r.H-1))
	}
	draw(r.Sub(0, 0, r.W, 1+upper), without, cell.Bad)
	draw(r.Sub(0, 1+upper, r.W, 1+lower), with, cell.Good)
	return titles + upper + lower
}

// shortenHeadings makes room for the values that have changed. It drops the faults, and then the name of the value.
func shortenHeadings(width int, pictures ...*mechanism.Picture) {
	const margins = 7
	tooWide := func(p *mechanism.Picture) bool { return cell.Width(p.Title)+cell.Width(p.Aside)+margins > width }
	if slices.ContainsFunc(pictures, tooWide) {
		for _, p := range pictures {
			p.Title, _, _ = strings.Cut(p.Title, " (")
		}
	}
	if slices.ContainsFunc(pictures, tooWide) {
		for _, p := range pictures {
			p.Aside = strings.TrimSpace(p.Aside[strings.LastIndex(p.Aside, ":")+1:])
		}
	}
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
