package timeline

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/tui/history"
)

// band is a fault, or several that have begun together. It covers the columns from from up to, but not including, to.
type band struct {
	faults   []history.Span
	from, to int
	// began is false if the fault is older than the axis.
	began, active bool
}

// bands returns the faults on the axis, oldest first.
func (g Grid) bands(faults []history.Span) (all []band) {
	for _, f := range faults {
		b := band{faults: []history.Span{f}, to: g.Width, active: f.End.IsZero()}
		start, first := g.column(f.Start), max(g.column(g.First), 0)
		b.from, b.began = min(max(start, first), g.Width-1), start >= first
		if !b.active {
			b.to = max(g.column(f.End), b.from+1)
		}
		if b.active || g.column(f.End) > first {
			all = append(all, b)
		}
	}
	slices.SortStableFunc(all, func(a, b band) int { return a.from - b.from })
	return all
}

// inkAt returns the background of a column. Only an active fault is red.
func inkAt(bands []band, x int) (ink cell.Ink) {
	for _, b := range bands {
		switch {
		case x < b.from || x >= b.to:
		case b.active:
			return cell.Band
		default:
			ink = cell.Shadow
		}
	}
	return ink
}

func tint(field cell.Region, bands []band) {
	for x := range field.W {
		if ink := inkAt(bands, x); ink != cell.Plain {
			field.Tint(x, 0, 1, field.H, ink)
		}
	}
}

// drawEdges marks where the bands begin and end in the cells that are still empty, for terminals without colours.
// With colours, the marks disappear in the band.
func drawEdges(field cell.Region, bands []band) {
	edge := func(x int, ink cell.Ink) {
		for y := range field.H {
			if isEmpty(field.Sub(0, y, field.W, 1), x-1, 3) {
				field.Set(x, y, '┊', cell.In(ink).On(ink))
			}
		}
	}

	for _, b := range bands {
		if b.began {
			edge(b.from, inkAt(bands, b.from))
		}
		if !b.active {
			edge(b.to-1, inkAt(bands, b.to-1))
		}
	}
}

// together merges the bands that overlap, and begin too close to each other for a name.
func together(bands []band) (merged []band) {
	const shortName = 12
	for _, b := range bands {
		last := len(merged) - 1
		isClose := last >= 0 && b.from < min(merged[last].from+shortName, merged[last].to)
		isInstant := !b.active && len(b.endings()) == 0
		if !isClose || (b.active != merged[last].active && !isInstant) {
			merged = append(merged, b)
			continue
		}
		merged[last].faults = slices.Concat(merged[last].faults, b.faults)
		merged[last].to = max(merged[last].to, b.to)
	}
	return merged
}

// names returns the ways to name a band, the longest first.
func (b band) names() []string {
	var whole, sized, aimed, kinds []string
	for _, f := range b.faults {
		size := f.Brief
		if size == "" && !fault.TraitsOf(f.Kind).Instant {
			size = f.Detail
		}
		whole = append(whole, strings.TrimSpace(f.Kind+" "+f.Target+" "+size))
		aimed = append(aimed, f.Kind+" "+f.Target)
		sized = append(sized, strings.TrimSpace(f.Kind+" "+size))
		kinds = append(kinds, noun(f))
	}

	var names []string
	for _, words := range [][]string{whole, sized, aimed} {
		name := strings.Join(words, ", ")
		if name != strings.Join(kinds, ", ") { // without a size, the target says more
			names = append(names, cell.Sanitize(name))
		}
	}
	if len(kinds) > 1 {
		return append(names, cell.Sanitize(strings.Join(kinds, ", ")), strconv.Itoa(len(kinds))+" faults")
	}
	return append(names, cell.Sanitize(kinds[0]))
}

// noun returns the shortest name of a fault. The word "request" alone would mean one request.
func noun(f history.Span) string {
	if fault.TraitsOf(f.Kind).Scope == fault.ScopeRequests {
		return f.Kind + " fault"
	}
	return f.Kind
}

// endings returns the ways to label the end of a band. A restart has none: it ends by itself when the process runs,
// often before the trouble begins.
func (b band) endings() []string {
	lasting := slices.IndexFunc(b.faults, func(f history.Span) bool { return !fault.TraitsOf(f.Kind).Instant })
	switch {
	case b.active || lasting < 0:
		return nil
	case len(b.faults) > 1:
		return []string{"ended"}
	}
	return []string{cell.Sanitize(noun(b.faults[lasting])) + " ended", "ended"}
}

// drawNames writes the name of each band at its start, and labels its end. The row r begins where the axis does.
func drawNames(r cell.Region, bands []band) {
	bands = together(bands)
	for i, b := range bands {
		end := r.W
		if i+1 < len(bands) {
			end = bands[i+1].from - 1
		}
		style, reserve := cell.In(cell.Warn).With(cell.Bold), 0
		if !b.active {
			style = cell.In(cell.Dim)
		}
		if len(b.endings()) > 0 {
			reserve = len(" ended")
		}

		name := b.name(end-b.from, reserve)
		x := b.from
		if name != "" {
			x += r.Text(x, 0, name+" ", style, end+1-x)
		}
		b.drawEnding(r, x, end)
	}
}

// name returns the fullest name for a width, of which it tries to leave some columns free. The target of a fault
// matters more than those columns, even if it has to be shortened.
func (b band) name(width, reserve int) string {
	const leastTarget = 7
	names, first := b.names(), b.faults[0]
	name := cmp.Or(fitting(names, width-reserve), fitting(names, width))
	if len(b.faults) == 1 && name == noun(first) && width >= len(name)+leastTarget {
		return first.Kind + " " + cell.Middle(cell.Sanitize(first.Target), width-len(first.Kind)-1)
	}
	return name
}

// drawOnAxis repeats the lines of the bands between the labels of the axis, in place of their background.
func drawOnAxis(r cell.Region, bands []band) {
	free := make([]bool, r.W)
	for x := range free {
		free[x] = isEmpty(r, x-1, 3)
	}

	for _, b := range bands {
		line, style := b.line()
		for x := b.from; x < min(b.to, r.W); x++ {
			if free[x] {
				r.Set(x, 0, line, style)
			}
		}
	}
}

func (b band) line() (rune, cell.Style) {
	if b.active {
		return '━', cell.In(cell.Warn)
	}
	return '─', cell.In(cell.Faint)
}

func (b band) drawLine(r cell.Region) {
	line, style := b.line()
	for x := b.from; x < b.to; x++ {
		r.Set(x, 0, line, style)
	}
}

// drawEnding labels the end of a band, between the columns from and end. After a name that reaches beyond the band,
// one word is enough.
func (b band) drawEnding(r cell.Region, from, end int) {
	endings, x := b.endings(), max(from, b.to+1)
	if from > b.to && len(endings) > 1 {
		endings = endings[1:]
	}
	r.Text(x, 0, fitting(endings, end-x), cell.In(cell.Plain), end-x)
}

// fitting returns the first text that fits into a width, or "".
func fitting(texts []string, width int) string {
	for _, text := range texts {
		if cell.Width(text) <= width {
			return text
		}
	}
	return ""
}
