package mechanism

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

const (
	// trendPeriod is the age of the level that a changing one is compared with.
	trendPeriod = 10 * time.Second
	// maxLevels is the number of rows that levels ask for at most.
	maxLevels = 8
)

// levels draws each row as a stack of its parts. All rows have the same scale.
func (v *View) levels(past history) Picture {
	now, highest, rows := past.now(), 0.0, 1
	for i, t := range past {
		rows = max(rows, len(t.rows))
		for name := range t.rows {
			if v.Of == 0 {
				highest = max(highest, past[:i+1].mean(name, v.averaged()).length())
			}
		}
	}
	var lines []line
	full, remarks := max(v.Of, highest), silentParts(past)
	for _, name := range past.rows() {
		r := past.mean(name, v.averaged())
		if r != nil {
			var earlier *row
			if v.before.IsZero() { // a result has no trend: the earlier level may be a transient of its set-up
				earlier = past.until(now.time.Add(-trendPeriod)).mean(name, v.averaged())
			}
			lines, full = append(lines, v.level(name, r, earlier)), max(full, r.length())
			remarks = append(remarks, v.negative(r)...)
		} else if why, missing := past.missing(name); missing {
			lines = append(lines, line{name: name, absent: why})
		}
	}
	if len(lines) == 0 {
		lines = []line{{absent: remark{"none", cell.Dim}}}
	}
	body := func(r cell.Region) []remark { return drawLines(r, lines, max(full, math.SmallestNonzeroFloat64)) }
	p := Picture{Rows: v.height(max(rows, len(lines))), Tallest: len(lines) + 1, body: body, remarks: remarks}
	if v.Of > 0 {
		p.Aside = "scale: 0 to " + withUnit(full, v.Unit)
	}
	return p
}

// length returns the sum of the parts that a bar can show.
func (r *row) length() (sum float64) {
	for _, a := range r.amounts {
		sum += max(a.value, 0)
	}
	return sum
}

// missing reports whether a row that has no numbers now should have some, and why it has none. Other rows have simply
// gone, like an item that is done.
func (h history) missing(name string) (remark, bool) {
	now, source := h.now(), h.source(name)
	_, isNode := now.states[name]
	_, exists := now.states[source]
	isSilent := exists && !now.reporting[source]
	return now.absence(name, source), isNode || (isSilent && !h.hadGone(name, source))
}

// hadGone reports whether the last rows that a node has measured were without a row.
func (h history) hadGone(name, source string) bool {
	for _, t := range slices.Backward(h) {
		if t.reads(source) {
			return t.rows[name] == nil
		}
	}
	return false
}

func (v *View) level(name string, r, earlier *row) line {
	l, total := line{name: name}, r.total()
	for _, a := range r.amounts {
		p := piece{size: a.value, look: v.palette.looks[a.part], part: a.part}
		// A condition that holds for one thing has no amount worth showing.
		if label := a.part; a.part != "" {
			if !v.isCondition(a) || a.value != 1 {
				label += " " + timeline.Brief(a.value, v.Unit)
			}
			p.labels = []string{label, a.part, shortName(a.part)}
		}
		l.pieces = append(l.pieces, p)
	}
	if v.isCondition(r.amounts[0]) && v.Unit == "" {
		return l
	}
	l.result = remark{withUnit(total, v.Unit) + v.trend(earlier, total), cell.Plain}
	return l
}

// isCondition reports whether an amount counts the things for which a comparison holds.
func (v *View) isCondition(a amount) bool {
	return a.series < len(v.series) && v.series[a.series].query.Compares()
}

// trend returns an arrow and the earlier level if the level has changed by more than its usual noise.
func (v *View) trend(earlier *row, total float64) string {
	if earlier == nil || math.Abs(total-earlier.total()) <= 0.3*max(math.Abs(total), earlier.length()) {
		return ""
	}
	arrow := "↑"
	if total < earlier.total() {
		arrow = "↓"
	}
	return " " + arrow + " from " + timeline.Brief(earlier.total(), v.Unit)
}
