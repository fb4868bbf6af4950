// Package report renders the records of runs: as a self-contained HTML page without network access or scripts, and as
// separate SVG and PNG pictures. Several runs can be shown side by side with the same scales.
//
//	err := report.HTML(file, run)
//	err = report.HTML(file, without, with) // compared
//	for _, piece := range report.Pieces(run) { err = piece.Scene.PNG(file, 2) }
package report

import (
	_ "embed"
	"errors"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

//go:embed page.html
var page string

// Piece is one picture of a report. Name is safe as a file name.
type Piece struct {
	Name  string
	Scene *vector.Scene
}

// scales are the common maxima of the axes of runs that are shown side by side. If a value is zero, each run uses its
// own.
type scales struct{ rate, latency, errors, links, cpu, memory float64 }

// Pieces returns the pictures of a run, in the order of the report.
func Pieces(run record.Record) []Piece { return pieces(run, scales{}) }

func pieces(run record.Record, s scales) []Piece {
	var all []Piece
	for i, f := range run.Figures {
		all = append(all, Piece{fmt.Sprintf("figure-%d", i+1), figureChart(f)})
	}
	all = append(all, []Piece{
		{"throughput", timeChart("Throughput", run, throughput(run), perSecond, false, s.rate)},
		{"latency", timeChart("Latency from the intended send time", run, percentiles(run), numfmt.Seconds, true, s.latency)},
		{"heatmap", heatMap(run)},
		{"errors", timeChart("Errors by kind", run, errorsByKind(run), perSecond, false, s.errors)},
		{"links", timeChart("Links (both directions)", run, linkRates(run), numfmt.ByteRate, false, s.links)},
		{"topology", topology(run)},
		{"cpu", timeChart("CPU use (cores)", run, nodeFigures(run, cpu), numfmt.PreciseCount, false, s.cpu)},
		{"memory", timeChart("Memory", run, nodeFigures(run, memory), numfmt.Bytes, false, s.memory)},
	}...)
	for _, stat := range statNames(run) {
		lines := nodeFigures(run, func(n telemetry.Node) (float64, bool) { v, ok := n.Stats[stat]; return v, ok })
		all = append(all, Piece{"stat-" + strings.ReplaceAll(stat, "_", "-"), timeChart(strings.ReplaceAll(stat, "_", " "), run, lines, numfmt.PreciseCount, false, 0)})
	}
	return all
}

func cpu(n telemetry.Node) (float64, bool) {
	if n.CPU == nil {
		return 0, false
	}
	return *n.CPU, true
}

func memory(n telemetry.Node) (float64, bool) {
	if n.Memory == nil {
		return 0, false
	}
	return float64(*n.Memory), true
}

func shared(runs []record.Record) scales {
	var s scales
	if len(runs) < 2 {
		return s
	}
	most := func(to *float64, lines []series) {
		for _, l := range lines {
			*to = max(*to, l.largest())
		}
	}
	for _, r := range runs {
		most(&s.rate, throughput(r))
		most(&s.latency, percentiles(r))
		most(&s.errors, errorsByKind(r))
		most(&s.links, linkRates(r))
		most(&s.cpu, nodeFigures(r, cpu))
		most(&s.memory, nodeFigures(r, memory))
	}
	return s
}

// HTML writes a page with one run, or with several side by side.
func HTML(w io.Writer, runs ...record.Record) error {
	if len(runs) == 0 {
		return errors.New("a report needs a run")
	}
	t, err := template.New("page").Parse(page)
	if err != nil {
		return fmt.Errorf("read the report's template: %w", err)
	}
	view := pageView{Title: titleOf(runs), Generated: runs[0].End.UTC().Format(time.RFC1123),
		Theme: template.CSS(vector.Theme())}
	for _, f := range curve.Merge(runs) {
		picture, err := inline(figureChart(f))
		if err != nil {
			return fmt.Errorf("draw %q: %w", f.Title, err)
		}
		view.Curves = append(view.Curves, picture)
	}

	s, names := shared(runs), Names(runs)
	for i, r := range runs {
		r.Figures = nil // all runs share their charts
		column, err := viewOf(r, s)
		if err != nil {
			return err
		}
		if len(runs) > 1 {
			column.Name = names[i]
		}
		view.Runs = append(view.Runs, column)
	}
	view.Rows = rows(view.Runs)
	if len(runs) > 1 {
		view.Names, view.Compared = names, Compare(runs)
	}
	return t.Execute(w, view)
}

// pageView and runView are the data for the page template.
type pageView struct {
	Title, Generated string
	Theme            template.CSS
	Names            []string // of compared runs
	Compared         []Row
	Curves           []template.HTML
	Runs             []runView
	Rows             []pictureRow
}

// pictureRow contains the same kind of picture for each run. It is empty for a run without that picture.
type pictureRow struct {
	Name     string
	Pictures []template.HTML
}

type runView struct {
	record.Record
	Name, Took, Began string
	Symbol            string
	Figures           []number
	Strain            string // a warning if the machine was busy
	ClientLimit       string // a warning if ddsctl's client has made the figures worse
	Traffic           []trafficView
	Links             linksView
	Judged            []judged
	Problems          []problem
	pictures          map[string]template.HTML
	order             []string
}

// judged is an expectation with texts for display.
type judged struct {
	expect.Result
	Symbol, Window string
}

var symbols = map[expect.Verdict]string{expect.Holds: "✓", expect.Fails: "✗", expect.Unknown: "?"}

func viewOf(r record.Record, s scales) (runView, error) {
	name := r.Lab
	if r.Variant != "" {
		name += " (" + r.Variant + ")"
	}
	v := runView{Record: r, Name: name, Took: clock(r.Duration()), Began: r.Start.UTC().Format(time.RFC1123), Symbol: symbols[r.Verdict],
		Figures: headline(r), Strain: hostload.Of(r.Snapshots).Warning(),
		ClientLimit: telemetry.ClientLimitWarning(telemetry.AtClientLimit(r.Snapshots)),
		Traffic:     trafficOf(r), Links: linksOf(r), Problems: problemsOf(r),
		pictures: map[string]template.HTML{}}
	for _, e := range r.Expectations {
		v.Judged = append(v.Judged, judged{e, symbols[e.Verdict], clock(e.From) + " – " + clock(e.To)})
	}
	for _, p := range pieces(r, s) {
		if !measures(r, p.Name) {
			continue
		}
		picture, err := inline(p.Scene)
		if err != nil {
			return v, fmt.Errorf("draw %s: %w", p.Name, err)
		}
		v.pictures[p.Name] = picture
		v.order = append(v.order, p.Name)
	}
	return v, nil
}

// inline returns a picture as a part of the page.
func inline(s *vector.Scene) (template.HTML, error) {
	var b strings.Builder
	err := s.SVG(&b)
	return template.HTML(keepLegible(b.String(), s.Width)), err // the scene escapes its texts
}

func rows(runs []runView) []pictureRow {
	var all []pictureRow
	seen := map[string]bool{}
	for _, r := range runs {
		for _, name := range r.order {
			if seen[name] {
				continue
			}
			seen[name] = true
			row := pictureRow{Name: name}
			for _, other := range runs {
				row.Pictures = append(row.Pictures, other.pictures[name])
			}
			all = append(all, row)
		}
	}
	return all
}

// measures reports whether the run has anything to show in a picture. A run without requests has no latencies, and one
// without a lab has no nodes.
func measures(r record.Record, picture string) bool {
	switch picture {
	case "errors":
		return len(r.Snapshots) == 0 || len(errorsByKind(r)) > 0
	case "throughput", "latency", "heatmap":
		return len(r.Snapshots) == 0 || hasRequests(r)
	case "links", "topology", "cpu", "memory":
		return len(r.Snapshots) == 0 || slices.ContainsFunc(r.Snapshots, func(s telemetry.Snapshot) bool { return len(s.Nodes) > 0 })
	}
	return true
}

// hasRequests reports whether a workload has sent requests during the run. A paused one has figures, too.
func hasRequests(r record.Record) bool {
	return slices.ContainsFunc(r.Snapshots, func(s telemetry.Snapshot) bool {
		return slices.ContainsFunc(s.Traffic, func(t telemetry.Traffic) bool {
			return t.Asked > 0 || t.Achieved > 0 || t.Completed > 0 || t.Latency.Count > 0
		})
	})
}

// number is a value at the top of the page.
type number struct {
	Name, Value string
	raw         float64
	ratio       bool
}

// headline returns the values that summarize the run, without those that were not measured.
func headline(r record.Record) []number {
	figures := []number{}
	if !measures(r, "throughput") {
		return figures
	}
	for _, m := range []struct{ name, text string }{
		{"asked", "asked"}, {"achieved", "achieved"}, {"mean", "mean_latency"}, {"p50", "p50"}, {"p95", "p95"}, {"p99", "p99"}, {"p99.9", "p999"},
		{"max", "max(max_latency)"}, {"errors", "errors"},
	} {
		value, err := expect.CompileValue(m.text)
		if err != nil {
			continue
		}
		if v, ok := value.Measure(r.Run()); ok {
			figures = append(figures, number{m.name, unitOf(value.Dimension())(v), v, value.Dimension() == expect.Ratio})
		}
	}
	return figures
}

// Lab reports whether one of the runs used a lab. `ddsctl traffic run` needs none.
func (v pageView) Lab() bool {
	return slices.ContainsFunc(v.Runs, func(r runView) bool { return r.Project != "" || len(r.Phases)+len(r.Steps) > 0 })
}

// Judges reports whether one of the runs had expectations.
func (v pageView) Judges() bool {
	return slices.ContainsFunc(v.Runs, func(r runView) bool { return len(r.Judged)+len(r.Histories) > 0 })
}

// Clock formats a time since the start of the run.
func (runView) Clock(d time.Duration) string { return clock(d) }
