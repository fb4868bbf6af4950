package console

import (
	"fmt"
	"strings"
	"time"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Points formats points without trailing zeros.
func Points(v float64) string {
	return strings.TrimSuffix(strings.TrimRight(fmt.Sprintf("%.2f", v), "0"), ".")
}

// ShortID returns the start of an image's or a container's ID.
func ShortID(id string) string {
	id = strings.TrimPrefix(id, "sha256:")
	return id[:min(12, len(id))]
}

// Seconds formats a duration for people.
func Seconds(d time.Duration) string { return fmt.Sprintf("%.1f s", d.Seconds()) }

// ClockTime formats a time of today.
func ClockTime(t time.Time) string { return t.Local().Format("15:04:05") }

var verdictStyles = map[expect.Verdict]lipgloss.Style{
	expect.Holds:   lipgloss.NewStyle().Foreground(lipgloss.Green),
	expect.Fails:   lipgloss.NewStyle().Foreground(lipgloss.Red).Bold(true),
	expect.Unknown: lipgloss.NewStyle().Foreground(lipgloss.Yellow),
}

// Verdict returns a verdict in its colour.
func (c *Console) Verdict(v expect.Verdict) string { return c.Paint(string(v), verdictStyles[v]) }

// Mark returns the symbol of a verdict in its colour.
func (c *Console) Mark(v expect.Verdict) string {
	symbols := map[expect.Verdict]string{expect.Holds: "✓", expect.Fails: "✗", expect.Unknown: "?"}
	if c.ASCII() {
		symbols[expect.Holds], symbols[expect.Fails] = "+", "x"
	}
	return c.Paint(symbols[v], verdictStyles[v])
}

// Untried is the symbol for a check that was left out. Mark has another one for a check without a verdict.
const Untried = "-"

// OrNothing returns text, or "nothing" if it is empty.
func OrNothing(text string) string {
	if text == "" {
		return "nothing"
	}
	return text
}

// Verified returns what the column VERIFIED shows for a fault. Its effect is unknown until traffic has met it.
func Verified(verdict string) string {
	if verdict == "unknown" {
		return "not yet"
	}
	return verdict
}

// Effect returns the column VERIFIED of an active fault, with the hits or the refusal of a fault on requests.
func Effect(f telemetry.Fault) string {
	if f.Hits == 0 && f.Refused == "" {
		return Verified(f.Verified)
	}
	return Verified(f.Verified) + ": " + f.Outcome()
}
