package bar

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	drawn "github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// headline summarizes the lab: nodes, faults, outcome and traffic. Without words, only symbols say what is counted.
func (b Bars) headline(words bool) styled.Row {
	f := b.Lab.Feed
	if f.Ended() && !f.Session.Replay && !f.Paused() { // the figures of a lab that no longer runs
		return nil
	}

	ready, trouble, rest, _ := f.Memory.Summary()
	var out styled.Row
	count := func(symbol string, n int, word string, ink cell.Ink) {
		out = append(out, styled.Bold(fmt.Sprintf("%s %d", symbol, n), ink))
		if words {
			out = append(out, styled.Text(" "+word, cell.Dim))
		}
	}
	count(" ●", ready, "up", cell.Good)
	if trouble > 0 {
		count("  ✗", trouble, "failed", cell.Bad)
	}
	if rest > 0 {
		count("  ◐", rest, "not ready", cell.Warn)
	}
	if n := len(f.Snapshot.Faults); n > 0 {
		count("  ↯", n, plural.Noun(n, "fault"), cell.Bad)
	}
	if b.Status.NoFigures {
		return out
	}

	// A narrow header loses its end, so bad news comes first.
	traffic := f.Snapshot.Traffic
	rate, failures, healthy := requestPieces(traffic)
	result, latency := b.outcomePieces(), latencyPieces(traffic, f.Period)
	switch {
	case len(result) == 0:
		return slices.Concat(out, rate, failures, latency)
	case healthy:
		return slices.Concat(out, result, rate, failures, latency)
	}
	return slices.Concat(out, failures, result, rate, latency)
}

func labelled(label, value string, ink cell.Ink) styled.Row {
	return styled.Row{styled.Text("  "+label+" ", cell.Dim), styled.Bold(value, ink)}
}

// outcomePieces returns the result of a lab with a queue or a lock. Like a view, it could give an answer away.
func (b Bars) outcomePieces() (out styled.Row) {
	if b.Lab.ViewsWithheld() {
		return nil
	}

	for _, f := range b.Lab.Feed.Outcome.Figures() {
		out = append(out, labelled(f.Name, f.Text(), styled.OutcomeInk(f.State()))...)
	}
	return out
}

// requestPieces returns the rate and the failures of all workloads together.
func requestPieces(all []telemetry.Traffic) (rate, failures styled.Row, healthy bool) {
	if len(all) == 0 {
		return nil, nil, true
	}

	var sum telemetry.Traffic
	var unsent float64
	var stalled []string
	limited := false
	for _, t := range all {
		if drawn.Stalled(t) {
			stalled = append(stalled, t.Workload)
		}
		t = t.Steadied()
		sum.Achieved += t.Achieved
		sum.Succeeded += t.Succeeded
		limited = limited || t.AtClientLimit()
		unsent += symptom.Unsent(t) - t.Dropped
	}
	rate = styled.Row{styled.Bold("   "+numfmt.Rate(sum.Achieved), cell.First)}

	if len(stalled) > 0 {
		who := styled.Text(" for "+strings.Join(stalled, ", "), cell.Bad)
		return rate, styled.Row{styled.Bold("  no answer", cell.Bad), who}, false
	}

	share := sum.ErrorRate()
	failures = labelled("errors", numfmt.Percent(share), styled.ErrorInk(share))
	if limited {
		return rate, append(failures, styled.Text(" ("+telemetry.ClientLimit+")", cell.Warn)), false
	}
	if unsent > sum.Achieved/100 { // these errors are on no link
		failures = append(failures, styled.Text(" ("+numfmt.Percent(unsent/sum.Achieved)+" unsent)", cell.Warn))
	}
	return rate, failures, share == 0
}

// latencyPieces returns the p99 of the slowest workload, and the period of all figures.
func latencyPieces(all []telemetry.Traffic, period time.Duration) (out styled.Row) {
	var p99 float64
	for _, t := range all {
		p99 = max(p99, t.Steadied().Latency.P99)
	}

	if p99 > 0 {
		text := numfmt.Seconds(p99)
		if len(all) > 1 {
			text = "≤" + text
		}
		out = labelled("p99", text, cell.Third)
	}
	if period > 0 && slices.ContainsFunc(all, func(t telemetry.Traffic) bool { return t.Steady != nil }) {
		out = append(out, styled.Text("  "+styled.Period(period), cell.Dim))
	}
	return out
}
