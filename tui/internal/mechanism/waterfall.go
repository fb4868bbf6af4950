package mechanism

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// waterfallRows is the height of a waterfall with its remarks. Requests differ, so it cannot follow their size.
const waterfallRows = 7

// track is a row of a waterfall: the calls from one node to another.
type track struct {
	from, to string
	depth    int
	calls    []*call
	others   int // tracks that are folded into this one
}

// waterfall draws one recent request, and the calls that it has caused, on a common time axis.
func (v *View) waterfall(recent []telemetry.Snapshot) Picture {
	root := v.chosen(recent)
	if root == nil {
		p := v.saying(cmp.Or(recent[len(recent)-1].RequestsMissing(),
			"no request to "+v.Request.To+" in the last minute"))
		p.Rows = waterfallRows
		return p
	}
	end, late, inferred := root.end(), false, false
	for _, c := range root.all() {
		late, inferred = late || c.end().Sub(root.end()) > root.Duration/20, inferred || c.inferred
		if c.end().After(end) {
			end = c.end()
		}
	}
	picks := map[string]string{"typical": "a typical request", "most-calls": "a request with many calls"}
	p := Picture{Rows: waterfallRows, Aside: cmp.Or(picks[v.Request.Pick], "a slow request") + ", " +
		ago(recent[len(recent)-1].Time, root.end()), Tallest: len(tracksOf(root)) + 1}
	if late {
		p.remarks = append(p.remarks, remark{"▒ after " + root.From + " stopped waiting", cell.Warn})
	}
	switch {
	case root.doubtful():
		p.remarks = append(p.remarks, remark{"calls inferred from times; requests overlap", cell.Warn})
	case inferred:
		p.remarks = append(p.remarks, remark{"calls inferred from times", cell.Dim})
	case len(root.calls) > 0:
		p.remarks = append(p.remarks, remark{"calls related by trace ID", cell.Dim})
	}
	sampled := func(s telemetry.Snapshot) bool { return s.ExchangesOmitted > 0 }
	if slices.ContainsFunc(since(recent, candidatesPeriod), sampled) {
		p.remarks = append(p.remarks, remark{"a sample: calls may be missing", cell.Dim})
	}
	span := end.Sub(root.Time)
	p.body = func(r cell.Region) []remark { return drawTracks(r, root, span) }
	return p
}

// tracksOf returns the tracks of a request, in the order of a tree.
func tracksOf(root *call) (tracks []*track) {
	var visit func(c *call, depth int)
	visit = func(c *call, depth int) {
		i := slices.IndexFunc(tracks, func(t *track) bool { return t.from == c.From && t.to == c.To })
		if i < 0 {
			i, tracks = len(tracks), append(tracks, &track{from: c.From, to: c.To, depth: depth})
		}
		tracks[i].calls = append(tracks[i].calls, c)
		// Calls that are sent together would change places with every request.
		together := max(c.Duration/10, time.Nanosecond)
		for _, below := range slices.SortedStableFunc(slices.Values(c.calls), func(a, b *call) int {
			return cmp.Or(int(a.Time.Sub(c.calls[0].Time)/together-b.Time.Sub(c.calls[0].Time)/together),
				naturally(a.To, b.To))
		}) {
			visit(below, depth+1)
		}
	}
	visit(root, 0)
	return tracks
}

func (t *track) longest() *call {
	return slices.MaxFunc(t.calls, func(a, b *call) int { return cmp.Compare(a.Duration, b.Duration) })
}

func (t *track) failures() (failed int) {
	for _, c := range t.calls {
		if c.Failed {
			failed++
		}
	}
	return failed
}

// folded merges the tracks that end first into one, until there are no more than room. Failures often end first, so it
// takes those last.
func folded(tracks []*track, room int) []*track {
	if len(tracks) <= room || room < 2 {
		return tracks
	}
	quickest := slices.SortedStableFunc(slices.Values(tracks[1:]), func(a, b *track) int {
		return cmp.Or(min(a.failures(), 1)-min(b.failures(), 1), a.longest().end().Compare(b.longest().end()))
	})[:len(tracks)-room+1]
	rest := &track{depth: quickest[0].depth, others: len(quickest)}
	for _, t := range quickest {
		rest.calls = append(rest.calls, t.calls...)
	}
	return append(slices.DeleteFunc(tracks, func(t *track) bool { return slices.Contains(quickest, t) }), rest)
}

func (t *track) name() string {
	switch {
	case t.others > 0:
		return fmt.Sprintf("%s↳ %d others", strings.Repeat(" ", t.depth-1), t.others)
	case t.depth == 0:
		return cell.Sanitize(t.from + " → " + t.to)
	}
	return cell.Sanitize(strings.Repeat(" ", t.depth-1) + "↳ " + t.to)
}

// result sums up the calls of a track.
func (t *track) result() remark {
	failed, longest := t.failures(), t.longest()
	took := numfmt.Seconds(longest.Duration.Seconds())
	switch {
	case t.others > 0 && failed > 0:
		return remark{fmt.Sprintf("≤ %s, %d ✗", took, failed), cell.Bad}
	case t.others > 0:
		return remark{"≤ " + took, cell.Dim}
	case len(t.calls) > 1 && failed > 0:
		return remark{fmt.Sprintf("%d calls, %d ✗", len(t.calls), failed), cell.Bad}
	case len(t.calls) > 1:
		return remark{fmt.Sprintf("%d calls", len(t.calls)), cell.Plain}
	case longest.cancelled:
		return remark{"cancelled", cell.Dim}
	case failed > 0:
		return remark{took + " ✗ " + cell.Sanitize(longest.Status), cell.Bad}
	}
	return remark{took, cell.Plain}
}

func drawTracks(r cell.Region, root *call, span time.Duration) []remark {
	severity := func(t *track) int { return min(t.failures(), 1) * severe }
	tracks, remarks := fitRows(folded(tracksOf(root), r.H), r.H, severity)
	var names []string
	right := 0
	for _, t := range tracks {
		names, right = append(names, t.name()), max(right, cell.Width(t.result().text))
	}
	left := nameWidth(names, r.W)
	axis := timeAxis{root.Time, span, max(r.W-left-right-1, 1)}
	for y, t := range tracks {
		drawName(r, y, left, names[y], cell.Title)
		result := t.result()
		r.Right(r.W, y, result.text, cell.In(result.ink), right)
		for _, c := range t.calls {
			for x := axis.column(c.Time); x <= axis.column(c.end()); x++ {
				l := look{cell.First, '━'}
				switch {
				case x > axis.column(root.end()):
					l = toneLooks["warn"]
				case c.Failed:
					l = look{cell.Bad, '▇'}
				case t.others > 0, c.cancelled:
					l = idle.thin()
				}
				r.Set(left+x, y, l.fill, l.style())
			}
		}
		// Calls in a row would look like one.
		for _, c := range t.calls {
			if x := left + axis.column(c.end()); c.Failed {
				r.Set(x, y, '✗', cell.In(cell.Bad).With(cell.Bold))
			} else if len(t.calls) > 1 && t.others == 0 && !c.cancelled && r.Rune(x, y) != '✗' {
				r.Set(x, y, '✓', cell.In(cell.Good))
			}
		}
	}
	return remarks
}

// timeAxis maps the time of a request to columns.
type timeAxis struct {
	start time.Time
	span  time.Duration
	width int
}

func (a timeAxis) column(t time.Time) int {
	return min(max(int(float64(a.width)*float64(t.Sub(a.start))/float64(max(a.span, 1))), 0), a.width-1)
}
