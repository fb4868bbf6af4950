package mechanism

import (
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

// shares draws each row as a whole that its parts divide. If that has changed, the earlier division is above it.
func (v *View) shares(past history) Picture {
	names := past.rows()
	var lines []line
	var remarks []remark
	for _, name := range names {
		now := past.mean(name, v.averaged())
		switch {
		case now == nil:
			lines = append(lines, line{name: name, absent: past.now().absence(name, past.source(name))})
		case len(past.now().rows[name].owners) > 0:
			lines = append(lines, v.movedKeys(past, name)...)
		default:
			if then, at := v.otherDivision(past, name, now); then != nil {
				lines = append(lines, v.divided(name, then, nil).earlier(v.when(past, at)))
			}
			parts := past.partsOf(name)
			l := v.divided(name, now, v.holes(past, name, parts))
			l.pieces = failuresInPlace(l.pieces, parts, past.now())
			lines, remarks = append(lines, l), append(remarks, v.negative(now)...)
		}
	}
	body := func(r cell.Region) []remark { return drawLines(r, lines, 0) }
	return Picture{Rows: v.height(len(names)), body: body, remarks: append(remarks, silentParts(past)...)}
}

// holes returns what the nodes of a row had before they went out of action. A rate goes to other parts, but what a node
// has stored is missing, and the other parts must not close the gap.
func (v *View) holes(past history, name string, parts *row) (holes []piece) {
	if strings.HasSuffix(v.Unit, "/s") {
		return nil
	}
	now := past.now()
	for _, a := range parts.amounts {
		why := now.absence(a.part, "")
		if a.source != a.part || why == noData || now.rows[name].index(a.part) >= 0 {
			continue
		}
		symbol, word, _ := strings.Cut(why.text, " ")
		labels := []string{symbol + " " + a.part + " " + word, why.text, symbol}
		holes = append(holes, piece{past.lastValue(name, a.part), look{why.ink, '·'}, a.part, labels})
	}
	return holes
}

// failuresInPlace sorts pieces, and puts the failures where the part of a node that is out of action was.
func failuresInPlace(pieces []piece, parts *row, now *table) []piece {
	gone := slices.IndexFunc(parts.amounts, func(a amount) bool { return now.absence(a.part, "") != noData })
	place := func(p piece) int {
		if gone >= 0 && p.look == toneLooks["bad"] {
			return gone
		}
		return parts.index(p.part)
	}
	slices.SortStableFunc(pieces, func(a, b piece) int { return place(a) - place(b) })
	return pieces
}

// divided returns a line with a piece for each amount of a row, labelled with its share.
func (v *View) divided(name string, r *row, holes []piece) line {
	l, whole := line{name: name, result: remark{withUnit(r.total(), v.Unit), cell.Plain}}, r.length()
	if whole == 0 {
		l.absent = remark{"none", cell.Dim}
	}
	for _, hole := range holes {
		whole += hole.size
	}
	for _, a := range r.amounts {
		share := numfmt.Percent(a.value / whole)
		labels := []string{a.part + " " + share, a.part, shortName(a.part)}
		l.pieces = append(l.pieces, piece{a.value, v.palette.looks[a.part], a.part, labels})
	}
	l.pieces = append(l.pieces, holes...)
	return l
}

// negative names the parts of a row that a bar cannot show.
func (v *View) negative(r *row) (all []remark) {
	for _, a := range r.amounts {
		if a.value < 0 && a.part != "" {
			all = append(all, remark{a.part + ": " + withUnit(a.value, v.Unit), cell.Warn})
		}
	}
	return all
}

// notable is the part of a whole that must have changed hands for the earlier division to be shown.
const notable = 0.12

// otherDivision returns the division of a row before its latest notable change, or nil if there was none.
func (v *View) otherDivision(past history, name string, now *row) (*row, time.Time) {
	// Moments on a fixed grid keep the earlier bar still.
	const grid = 5 * time.Second
	end := past.now().time
	at := func(t time.Time) *row { return past.until(t).mean(name, v.averaged()) }
	if !v.before.IsZero() {
		if then := at(v.before); !v.uneventful && changedHands(then, now) >= notable {
			return then, v.before
		}
		return nil, time.Time{}
	}
	if faults := past.now().faults; len(faults) > 0 { // the time before them explains more than a later change
		t := faults[0].Start.Add(-time.Second)
		if t.After(past[0].time) && changedHands(at(t), now) >= notable {
			return at(t), t
		}
	}
	for t := end.Add(-time.Second).Truncate(grid); !t.Before(past[0].time.Add(v.averaged())); t = t.Add(-grid) {
		then := at(t)
		if changedHands(then, now) < notable {
			continue
		}
		// The change may have been under way at that moment.
		if earlier := at(t.Add(-grid)); changedHands(earlier, now) > changedHands(then, now)+notable/2 {
			return earlier, t.Add(-grid)
		}
		return then, t
	}
	return nil, time.Time{}
}

// changedHands returns the part of the whole that has another owner in b than in a, at least.
func changedHands(a, b *row) (changed float64) {
	if a == nil || b == nil || a.total() == 0 || b.total() == 0 {
		return 0
	}
	differences := map[string]float64{}
	for _, x := range a.amounts {
		differences[x.part] += x.value / a.total()
	}
	for _, x := range b.amounts {
		differences[x.part] -= x.value / b.total()
	}
	for _, d := range differences {
		changed += math.Abs(d) / 2
	}
	return changed
}

// silentParts names the nodes that had a part, and are out of action now or no longer report it.
func silentParts(past history) (all []remark) {
	now, sources := past.now(), map[string]string{}
	for _, t := range past {
		for _, r := range t.rows {
			for _, a := range r.amounts {
				sources[a.part] = a.source
			}
		}
	}
	for _, part := range slices.SortedFunc(maps.Keys(sources), naturally) {
		why := now.absence(part, "")
		if why.ink != cell.Dim || part != "" && sources[part] == part && !now.reads(part) {
			all = append(all, remark{part + ": " + why.text, why.ink})
		}
	}
	return all
}
