package tap

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Widths of columns. A longer text moves the rest of its line.
const (
	operationWidth = 26
	statusWidth    = 10
)

// printer prints the requests, faults and notes of Snapshots.
type printer struct {
	con     *console.Console
	names   int // the width of a node's name
	started bool
	printed bool
	missing string // the last reason for missing requests
}

func newPrinter(con *console.Console, nodes []telemetry.Node) *printer {
	p := &printer{con: con}
	for _, n := range nodes {
		p.names = max(p.names, len(n.Name))
	}
	return p
}

func clock(t time.Time) string { return t.Local().Format("15:04:05.000") }

func (p *printer) print(s telemetry.Snapshot) error {
	var b bytes.Buffer
	if !p.started {
		if p.con.Format == output.Table {
			b.WriteString(p.line("TIME", "FROM", "TO", "OPERATION", "STATUS", "DURATION") + "\n")
		}
		for _, f := range s.Faults {
			p.mark(&b, s.Time, strings.TrimSpace("active fault: "+f.Kind+" "+f.Target+" "+f.Detail))
		}
	}
	for _, e := range s.Exchanges {
		if err := p.exchange(&b, e); err != nil {
			return err
		}
	}
	for _, e := range s.Events {
		if e.Kind == "fault" && p.started {
			p.mark(&b, e.Time, e.Text)
		}
	}
	p.started, p.printed = true, p.printed || len(s.Exchanges) > 0
	if _, err := b.WriteTo(p.con.Stdout); err != nil {
		return err
	}
	if s.ExchangesOmitted > 0 {
		p.con.Say("note: %d requests were omitted beyond %d per second: name a node or link, or use --failed or --slower", s.ExchangesOmitted, limit)
	}
	if why := s.RequestsMissing(); why != p.missing && why != "" {
		p.con.Say("note: %s", output.Plain(why))
	} else if why != p.missing {
		p.con.Say("note: all requests are read again")
	}
	p.missing = s.RequestsMissing()
	return nil
}

func (p *printer) exchange(b *bytes.Buffer, e telemetry.Exchange) error {
	switch p.con.Format {
	case output.JSON:
		return output.WriteJSON(b, e)
	case output.YAML:
		b.WriteString("---\n")
		return output.Print(b, output.YAML, e, output.Rows{})
	}
	line := p.line(clock(e.Time), e.From, e.To, e.Operation, e.Status, p.plain(numfmt.Seconds(e.Duration.Seconds())))
	if e.Failed {
		line = p.con.Paint(line+"  failed", lipgloss.NewStyle().Foreground(lipgloss.Red))
	}
	if e.Fault != "" {
		line += p.con.Paint(p.plain("  ↯ "+cell.Sanitize(e.Fault)), lipgloss.NewStyle().Foreground(lipgloss.Yellow))
	}
	b.WriteString(line + "\n")
	return nil
}

func (p *printer) line(at, from, to, operation, status, duration string) string {
	return fmt.Sprintf("%-12s  %-*s  %-*s  %-*s  %-*s  %8s", at, p.names, cell.Sanitize(from), p.names, cell.Sanitize(to),
		operationWidth, cell.Sanitize(operation), statusWidth, cell.Sanitize(status), duration)
}

// mark prints the beginning or the end of a fault: between the rows of a table, or else to standard error.
func (p *printer) mark(b *bytes.Buffer, at time.Time, text string) {
	line := clock(at) + p.plain("  ↯ "+cell.Sanitize(text))
	if p.con.Format != output.Table {
		p.con.Say("%s", line)
		return
	}
	b.WriteString(p.con.Paint(line, lipgloss.NewStyle().Foreground(lipgloss.Yellow).Bold(true)) + "\n")
}

// plain replaces the characters that the terminal cannot show.
func (p *printer) plain(text string) string {
	if !p.con.ASCII() {
		return text
	}
	return strings.Map(func(r rune) rune { return rune(cell.ASCII(r)) }, text)
}

// finish explains an empty result.
func (p *printer) finish(length time.Duration) {
	if !p.printed {
		p.con.Say("no matching request ended in %v", length)
	}
}
