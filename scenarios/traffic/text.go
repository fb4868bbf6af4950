package traffic

import (
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Style configures how a report is printed.
type Style struct {
	ASCII bool // use only ASCII characters
	Width int  // columns; 0 for 80
	// Strong and Bad highlight words if colours are available. If they are nil, words stay plain.
	Strong, Bad func(string) string
}

func (s Style) withDefaults() Style {
	plain := func(text string) string { return text }
	if s.Width <= 0 {
		s.Width = 80
	}
	if s.Strong == nil {
		s.Strong = plain
	}
	if s.Bad == nil {
		s.Bad = plain
	}
	return s
}

// Write prints the report as text.
func (r Report) Write(to io.Writer, style Style) error {
	w := &writer{style: style.withDefaults()}
	w.head(r)
	w.requests(r)
	if r.Latency.Count > 0 {
		w.latencies(r)
		w.histogram(r.Histogram)
	}
	w.parts(r.Parts)
	w.parts(r.Operations)
	w.errors(r)
	_, err := io.WriteString(to, w.text.String())
	return err
}

type writer struct {
	text  strings.Builder
	style Style
}

const labelWidth = 11

// line writes a label followed by text.
func (w *writer) line(label, format string, args ...any) {
	fmt.Fprintf(&w.text, "%s%s\n", w.label(label), fmt.Sprintf(format, args...))
}

func (w *writer) label(label string) string {
	if label == "" {
		return strings.Repeat(" ", labelWidth)
	}
	return w.style.Strong(label) + strings.Repeat(" ", max(1, labelWidth-utf8.RuneCountInString(label)))
}

func (w *writer) unit(text string) string {
	if w.style.ASCII {
		return strings.ReplaceAll(text, "µ", "u")
	}
	return text
}

func (w *writer) head(r Report) {
	w.line("target", "%s", strings.Join(r.Targets, " "))
	load := r.Loop + " loop"
	if r.Process != "" {
		load += ", " + r.Process + " arrivals"
	}
	connections := plural.Count(r.Connections, "connection") + each(r.Targets)
	if r.MaxConnections > r.Connections {
		connections += fmt.Sprintf(" (max %d)", r.MaxConnections)
	}
	w.line("load", "%s, %s, seed %d", load, connections, r.Seed)
	took := numfmt.PreciseSeconds(r.Elapsed.Seconds())
	if r.Drained > time.Millisecond {
		took += ", then " + numfmt.PreciseSeconds(r.Drained.Seconds()) + " for the last responses"
	}
	w.line("time", "%s", w.unit(took))
}

func each(targets []string) string {
	if len(targets) > 1 {
		return " to each"
	}
	return ""
}

func (w *writer) requests(r Report) {
	rates := numfmt.PreciseRate(r.Achieved) + " achieved"
	if r.Loop == "open" {
		rates = numfmt.PreciseRate(r.Asked) + " asked, " + rates
	}
	if r.TotalFailed > 0 {
		rates += ", " + numfmt.PreciseRate(r.Succeeded) + " succeeded"
	}
	w.line("rate", "%s", rates)
	counts := fmt.Sprintf("%d sent, %d succeeded", r.Sent, r.TotalSucceeded)
	if r.TotalFailed > 0 {
		counts += ", " + w.style.Bad(fmt.Sprintf("%d failed (%s)", r.TotalFailed, numfmt.PrecisePercent(r.ErrorRate())))
	}
	if r.Dropped > 0 {
		counts += ", " + w.style.Bad(fmt.Sprintf("%d dropped", r.Dropped))
	}
	if r.Canceled > 0 {
		counts += fmt.Sprintf(", %d canceled at the end", r.Canceled)
	}
	if r.InFlight > 0 {
		counts += fmt.Sprintf(", %d in flight", r.InFlight)
	}
	w.line("requests", "%s", counts)
	if r.TotalSucceeded+r.TotalFailed > r.Sent {
		w.line("", "failures without a connection do not count as sent")
	}
	if r.Dropped > 0 {
		w.line("", "dropped: max_in_flight requests were in flight when these were due")
	}
	if r.Queued > 0 {
		w.line("", "%s: %d had to wait, because all %d connections were in use",
			w.style.Bad(telemetry.ClientLimit), r.Queued, r.MaxConnections)
	}
	if r.Resent > 0 {
		w.line("", "%d sent twice: the server had closed an idle connection (--no-resend)", r.Resent)
	}
	if text := statuses(r.Statuses); text != "" {
		w.line("responses", "%s", text)
	}
	if rate, ok := r.HitRate(); ok {
		w.line("reads", "%s found their key", numfmt.PrecisePercent(rate))
	}
}

// statuses lists the responses by HTTP status. It returns "" if all of them were 200.
func statuses(counts map[string]uint64) string {
	var all []string
	for _, status := range slices.Sorted(maps.Keys(counts)) {
		all = append(all, fmt.Sprintf("%d with status %s", counts[status], status))
	}
	if len(all) == 1 && counts["200"] > 0 {
		return ""
	}
	return strings.Join(all, ", ")
}

func (w *writer) latencies(r Report) {
	const column = 10
	w.text.WriteByte('\n')
	var head strings.Builder
	head.WriteString(strings.Repeat(" ", labelWidth))
	for _, name := range []string{"mean", "p50", "p90", "p95", "p99", "p99.9", "max"} {
		head.WriteString(pad(name, column))
	}
	w.text.WriteString(strings.TrimRight(head.String(), " ") + "\n")
	row := func(label string, l telemetry.Latency) {
		if l.Count == 0 {
			return
		}
		var cells strings.Builder
		for _, v := range []float64{l.Mean, l.P50, l.P90, l.P95, l.P99, l.P999, l.Max} {
			cells.WriteString(pad(w.unit(numfmt.PreciseSeconds(v)), column))
		}
		w.line(label, "%s", strings.TrimRight(cells.String(), " "))
	}
	row("latency", r.Latency)
	row("service", r.Service)
	row("delay", r.Delay)
	if r.Loop == "open" {
		w.line("", "latency is measured from the time a request was due,")
		w.line("", "service from the time it was sent, delay between the two")
	}
}

func pad(text string, width int) string {
	return text + strings.Repeat(" ", max(1, width-utf8.RuneCountInString(text)))
}

// histogram draws the latencies as bars with bounds at 1, 2 and 5 times each power of ten.
func (w *writer) histogram(all []telemetry.Bucket) {
	bars := fold(all)
	if len(bars) == 0 {
		return
	}
	var total, most uint64
	for _, b := range bars {
		total += b.Count
		most = max(most, b.Count)
	}
	const figures = 32
	room := min(max(w.style.Width-labelWidth-figures, 10), 50)
	w.text.WriteByte('\n')
	for i, b := range bars {
		if emptyRun(bars, i) {
			if !emptyRun(bars, i-1) {
				fmt.Fprintf(&w.text, "%s\n", "...")
			}
			continue
		}
		bar := w.bar(float64(b.Count)/float64(most), room)
		fmt.Fprintf(&w.text, "%s%s %9d  %s\n", pad("<= "+w.unit(round(b.UpTo)), labelWidth), pad(bar, room), b.Count, numfmt.PrecisePercent(share(b.Count, total)))
	}
}

// emptyRun reports whether bar i is one of at least three consecutive empty bars.
func emptyRun(bars []telemetry.Bucket, i int) bool {
	if i < 0 || bars[i].Count > 0 {
		return false
	}
	run := 1
	for j := i - 1; j >= 0 && bars[j].Count == 0; j-- {
		run++
	}
	for j := i + 1; j < len(bars) && bars[j].Count == 0; j++ {
		run++
	}
	return run >= 3
}

// fold combines buckets into bars, including empty bars between the first and the last. If there would be only one or
// two, the buckets themselves show more.
func fold(all []telemetry.Bucket) []telemetry.Bucket {
	const few, most = 2, 12
	bars := foldWide(all)
	if len(bars) <= few && len(all) <= most {
		return all
	}
	return bars
}

func foldWide(all []telemetry.Bucket) []telemetry.Bucket {
	var bars []telemetry.Bucket
	for _, b := range all {
		for len(bars) == 0 || b.UpTo > bars[len(bars)-1].UpTo*1.01 { // 5.012 is the bucket of 5
			bound := axis.RoundUp(b.UpTo / 1.01)
			if len(bars) > 0 {
				bound = axis.RoundUp(bars[len(bars)-1].UpTo * 1.01)
			}
			bars = append(bars, telemetry.Bucket{UpTo: bound})
		}
		bars[len(bars)-1].Count += b.Count
	}
	return bars
}

// round formats the bound of a bar.
func round(s float64) string {
	switch {
	case s < 0.9e-3:
		return numfmt.PreciseCount(s*1e6) + " µs"
	case s < 0.9:
		return numfmt.PreciseCount(s*1e3) + " ms"
	}
	return numfmt.PreciseCount(s) + " s"
}

// bar returns a bar for a length from 0 to 1. A length above 0 is always visible.
func (w *writer) bar(length float64, room int) string {
	if w.style.ASCII {
		n := int(math.Round(length * float64(room)))
		if n == 0 && length > 0 {
			return "."
		}
		return strings.Repeat("#", n)
	}
	eighths := int(math.Round(length * float64(room) * 8))
	if eighths == 0 && length > 0 {
		eighths = 1
	}
	text := strings.Repeat("█", eighths/8)
	if rest := eighths % 8; rest > 0 {
		text += string([]rune("▏▎▍▌▋▊▉")[rest-1])
	}
	return text
}

func (w *writer) parts(parts []Part) {
	if len(parts) == 0 {
		return
	}
	width := 0
	for _, p := range parts {
		width = max(width, utf8.RuneCountInString(p.Name))
	}
	w.text.WriteByte('\n')
	for _, p := range parts {
		failed := ""
		if p.Failed > 0 {
			failed = "  " + w.style.Bad(fmt.Sprintf("%d failed (%s)", p.Failed, numfmt.PrecisePercent(share(p.Failed, p.Count))))
		}
		latency := ""
		if p.Latency.Count > 0 {
			latency = w.unit("  p50 " + pad(numfmt.PreciseSeconds(p.Latency.P50), 8) + " p99 " + numfmt.PreciseSeconds(p.Latency.P99))
		}
		fmt.Fprintf(&w.text, "%s %8d  %7s%s%s\n", pad(p.Name, width+1), p.Count, numfmt.PrecisePercent(p.Share), latency, failed)
	}
}

func (w *writer) errors(r Report) {
	if len(r.Errors) == 0 {
		return
	}
	w.text.WriteByte('\n')
	for _, e := range r.Errors {
		const before = 35 // columns in front of the example
		example := wordwrap.Paragraph(e.Example, max(w.style.Width-before, 20))
		fmt.Fprintf(&w.text, "%s %9d  %7s  %s\n", pad(w.style.Bad(e.Kind), 14+len(w.style.Bad(e.Kind))-len(e.Kind)), e.Count,
			numfmt.PrecisePercent(share(e.Count, r.TotalSucceeded+r.TotalFailed)), strings.Join(example, "\n"+strings.Repeat(" ", before)))
	}
}
