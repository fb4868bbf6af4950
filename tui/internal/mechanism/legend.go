package mechanism

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// remark is a piece of the line below a picture.
type remark struct {
	text string
	ink  cell.Ink
}

// legend collects the parts of a picture, to explain those whose name does not appear in it.
type legend struct {
	entries []remark
	named   []remark
}

// swatch returns the entry of a legend.
func swatch(l look, text string) remark { return remark{string(l.fill) + " " + text, l.textInk()} }

func (k *legend) add(entry remark) {
	if !slices.Contains(k.entries, entry) {
		k.entries = append(k.entries, entry)
	}
}

func (k *legend) explain(l look, text string) { k.add(swatch(l, text)) }

// note records that a part was drawn with a label, which may be "".
func (k *legend) note(l look, part, label string) {
	if strings.Contains(label, part) {
		k.named = append(k.named, swatch(l, part))
		return
	}
	k.explain(l, part)
}

func (k *legend) remarks() []remark {
	return slices.DeleteFunc(k.entries, func(entry remark) bool { return slices.Contains(k.named, entry) })
}

// importance orders remarks: failures, warnings, colours that need a name, what is good, and the rest.
func (r remark) importance() int {
	if r.ink == cell.Dim && strings.HasPrefix(r.text, moreRows) {
		return 1
	}
	return map[cell.Ink]int{cell.Bad: 2, cell.Warn: 1, cell.Good: -1, cell.Dim: -2}[r.ink]
}

// The columns between two remarks, and for the count of those that do not fit.
const remarkGap, counterWidth = 3, len(" +9")

// drawRemarksRight draws remarks at the right end of a line, where they do not look like a part of a timeline.
func drawRemarksRight(r cell.Region, all []remark) {
	width := -remarkGap
	for _, note := range all {
		width += cell.Width(cell.Sanitize(note.text)) + remarkGap
	}
	width = min(width, r.W)
	drawRemarks(r.Sub(r.W-width, 0, width, 1), all)
}

// drawBriefly draws the remarks that are words alone, as far as they fit whole.
func drawBriefly(r cell.Region, all []remark) {
	slices.SortStableFunc(all, func(a, b remark) int { return b.importance() - a.importance() })
	x := 0
	for _, note := range all {
		first, _ := utf8.DecodeRuneInString(note.text)
		if text := cell.Sanitize(note.text); first < utf8.RuneSelf && x+cell.Width(text) <= r.W {
			x += r.Text(x, 0, text, cell.In(note.ink), r.W-x) + remarkGap
		}
	}
}

// drawRemarks draws the most important remarks first. It counts those for which there is no room.
func drawRemarks(r cell.Region, all []remark) {
	slices.SortStableFunc(all, func(a, b remark) int { return b.importance() - a.importance() })
	x, y := 0, 0
	for i, note := range all {
		text := cell.Sanitize(note.text)
		if x > 0 && x+cell.Width(text) > r.W-counterWidth && y+1 < r.H {
			x, y = 0, y+1
		}
		room := r.W - x
		if i+1 < len(all) && y+1 == r.H {
			room -= counterWidth
		}
		if x > 0 && cell.Width(text) > room {
			r.Right(r.W, y, fmt.Sprintf("+%d", len(all)-i), cell.In(note.ink), r.W)
			return
		}
		used := r.Text(x, y, text, cell.In(note.ink), room)
		if fill, _ := utf8.DecodeRuneInString(text); used > 1 && (look{fill: fill}).solid() {
			r.Set(x, y, fill, look{note.ink, fill}.style())
		}
		x += used + remarkGap
	}
}
