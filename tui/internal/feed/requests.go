package feed

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Selection limits a list of single requests.
type Selection struct {
	Node     string // at either end
	From, To string // a link of that node
	Failed   bool
	Slower   time.Duration
	Text     string
}

// Selects returns a function that reports whether a request is selected.
func (s Selection) Selects() func(telemetry.Exchange) bool {
	tap := telemetry.Tap{From: strings.Fields(s.From), To: strings.Fields(s.To), Nodes: strings.Fields(s.Node),
		Failed: s.Failed, Slower: s.Slower}
	text := strings.ToLower(s.Text)
	hasText := func(e telemetry.Exchange) bool {
		return strings.Contains(strings.ToLower(e.From+" "+e.To+" "+e.Operation+" "+e.Status+" "+e.Trace), text)
	}

	return func(e telemetry.Exchange) bool { return tap.Selects(e) && (text == "" || hasText(e)) }
}

// target returns the link or the node as `ddsctl tap` takes it, or "".
func (s Selection) target() string {
	if s.From != "" {
		return s.From + "->" + s.To
	}
	return s.Node
}

// Title describes the selected requests.
func (s Selection) Title() string {
	title := "requests"
	if s.Failed {
		title = "failed requests"
	}
	if s.target() != "" {
		title += " of " + s.target()
	}
	if s.Slower > 0 {
		title += " that took " + numfmt.Seconds(s.Slower.Seconds()) + " or more"
	}
	return title
}

// Between returns the Snapshots of a period, up to the moment on display.
func (f *Feed) Between(from, to time.Time) []telemetry.Snapshot {
	shown := f.timeline.shown
	index := func(t time.Time) int {
		compare := func(s telemetry.Snapshot, t time.Time) int { return s.Time.Compare(t) }
		i, _ := slices.BinarySearchFunc(shown, t, compare)
		return i
	}
	first := index(from)
	return shown[first:min(max(index(to), first)+1, len(shown))]
}

// Requests returns the single requests of some Snapshots.
func (f *Feed) Requests(snapshots []telemetry.Snapshot) (all []telemetry.Exchange) {
	for _, s := range snapshots {
		all = append(all, f.timeline.archive.Requests(s)...)
	}
	return all
}

// NoRequests explains why a selection is empty.
func (f *Feed) NoRequests(selected Selection) string {
	hasRequests := func(s telemetry.Snapshot) bool { return len(f.timeline.archive.Requests(s)) > 0 }
	if f.Session.Replay && !slices.ContainsFunc(f.timeline.all, hasRequests) {
		return "this recording contains no single requests"
	}
	return "no " + selected.Title() + " until now"
}

// MissingRequests explains why some Snapshots lack requests, or returns "" if they are complete.
func (f *Feed) MissingRequests(selected Selection, snapshots []telemetry.Snapshot) string {
	var omitted, kept uint64
	why := ""
	for _, s := range f.timeline.archive.Whole(snapshots...) {
		omitted, kept, why = omitted+s.ExchangesOmitted, kept+uint64(len(s.Exchanges)), s.RequestsMissing()
	}
	if why != "" || omitted == 0 {
		return why
	}
	return fmt.Sprintf("the dashboard keeps only %s of this lab's requests; for all of them, run: ddsctl tap %s",
		numfmt.Percent(float64(kept)/float64(kept+omitted)), quote.Word(selected.target()))
}
