package mechanism

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// piece is a section of a bar.
type piece struct {
	size   float64
	look   look
	part   string
	labels []string // the first one that fits is shown
}

// drawBar draws pieces into one row, scaled so that full fills it, and returns the columns used. Their legends begin
// with the name of the row if they have a number.
func drawBar(r cell.Region, name string, pieces []piece, full float64, key *legend) (used int) {
	pieces = slices.DeleteFunc(slices.Clone(pieces), func(p piece) bool { return p.size <= 0 })
	sum := 0.0
	for i, p := range pieces {
		p.look = p.look.thin()
		sum += p.size
		// The smallest piece still gets a column: one dead item matters.
		end := max(min(int(math.Round(sum/full*float64(r.W))), r.W-(len(pieces)-1-i)), used+1)
		label := drawPiece(r.Sub(used, 0, end-used, 1), p)
		// The number of a single piece is that of its row.
		lostNumber := len(pieces) > 1 && len(p.labels) > 0 && label != p.labels[0]
		if lostNumber && p.look.severity() > 0 {
			key.explain(p.look, strings.TrimPrefix(name+": "+p.labels[0], ": "))
		} else {
			key.note(p.look, p.part, label)
		}
		used = end
	}
	return used
}

// drawPiece fills a row, and returns the label that fits, or "".
func drawPiece(r cell.Region, p piece) (label string) {
	style := cell.In(p.look.textInk())
	margin := 2
	if p.look.solid() {
		style = style.With(cell.Reverse)
		if p.look.severity() > 0 { // its name matters more than its pattern
			margin = 0
		}
	}
	for x := range r.W {
		r.Set(x, 0, p.look.fill, p.look.style())
	}
	fitting := slices.IndexFunc(p.labels, func(l string) bool { return l != "" && cell.Width(l)+margin <= r.W })
	if fitting < 0 {
		return ""
	}
	label = p.labels[fitting]
	text := label
	if cell.Width(label)+4 <= r.W {
		text = " " + label + " "
	}
	r.Text(min(r.W-cell.Width(text), 1), 0, text, style, r.W)
	return label
}

// shortName returns the end of a name such as shard-2, for a piece that is too small for all of it.
func shortName(name string) string {
	if end := name[strings.LastIndexByte(name, '-')+1:]; len(end) <= 2 {
		return end
	}
	return ""
}

// nameWidth returns the width of the column with the names of rows, including the space after it.
func nameWidth(names []string, total int) (width int) {
	for _, name := range names {
		if name != "" {
			width = max(width, min(cell.Width(name), total/3)+1)
		}
	}
	return width
}

func drawName(r cell.Region, y, width int, name string, ink cell.Ink) {
	if width > 1 {
		r.Text(0, y, cell.Middle(name, width-1), cell.In(ink), width-1)
	}
}

// moreRows begins the remark about rows that were left out, which matters even if they are healthy.
const moreRows = "and "

// fitRows returns the rows for which there is room, and a remark about the others. It keeps those with the highest
// severity.
func fitRows[Row any](rows []Row, room int, severity func(Row) int) ([]Row, []remark) {
	if len(rows) <= room {
		return rows, nil
	}

	severities, order := make([]int, len(rows)), make([]int, len(rows))
	for i, row := range rows {
		severities[i], order[i] = severity(row), i
	}
	slices.SortStableFunc(order, func(a, b int) int { return severities[b] - severities[a] })

	var kept []Row
	for _, i := range slices.Sorted(slices.Values(order[:max(room, 0)])) {
		kept = append(kept, rows[i])
	}

	left, failing := order[len(kept):], 0
	for _, i := range left {
		if severities[i] == severe {
			failing++
		}
	}
	text := moreRows + numfmt.ExactCount(float64(len(left))) + " more"
	switch {
	case failing > 0:
		return kept, []remark{{text + ", " + numfmt.ExactCount(float64(failing)) + " with failures", cell.Bad}}
	case len(left) > 0 && severities[left[0]] > 0:
		return kept, []remark{{text, cell.Warn}}
	}
	return kept, []remark{{text, cell.Dim}}
}

// withUnit formats a value in a unit that a lab has declared.
func withUnit(value float64, unit string) string { return numfmt.WithUnit(value, cell.Sanitize(unit)) }

// has reports whether one of the view's series is of a kind.
func (v *View) has(kind series.Kind) bool {
	for i, p := range v.series {
		if p.query.Kind(cmp.Or(v.Series[i].Unit, v.Unit)) == kind {
			return true
		}
	}
	return false
}

// covered returns the time that the numbers of shares and levels cover, or 0 if they are those of one moment.
func (v *View) covered() time.Duration {
	switch {
	case v.Window == 0 && !v.has(series.Rate) && !v.has(series.Quantile):
		return 0
	case !v.before.IsZero():
		return v.averaging
	case v.Window == 0:
		return 3 * time.Second
	}
	return v.Window.Std()
}

// averaged returns the period over which their tables are averaged. A table of quantiles covers the period itself.
func (v *View) averaged() time.Duration {
	if v.has(series.Quantile) {
		return 0
	}
	return v.covered()
}

func ago(now, then time.Time) string {
	return numfmt.Duration(now.Sub(then).Round(time.Second)) + " ago"
}
