package watch

import (
	"io"
	"strings"

	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// View determines how Snapshots are printed.
func View(con *console.Console, once bool) func(telemetry.Snapshot) error {
	if con.Format == output.JSON {
		return func(s telemetry.Snapshot) error { return output.WriteJSON(con.Stdout, s) }
	}
	if con.Format == output.YAML {
		return func(s telemetry.Snapshot) error {
			if _, err := io.WriteString(con.Stdout, "---\n"); err != nil {
				return err
			}
			return con.Print(s, nil, nil)
		}
	}
	table := table{ascii: con.ASCII(), color: con.Color(con.Stdout)}
	file, live := console.Terminal(con.Stdout)
	live = live && !once
	first := true
	return func(s telemetry.Snapshot) error {
		table.width = 0
		if _, ok := console.Terminal(con.Stdout); ok {
			table.width = con.Width(con.Stdout)
		}
		text := table.draw(s)
		if !live {
			_, err := io.WriteString(con.Stdout, text+"\n")
			return err
		}
		if _, height, err := term.GetSize(int(file.Fd())); err == nil && height > 1 {
			lines := strings.SplitAfter(text, "\n")
			text = strings.Join(lines[:min(len(lines), height-1)], "")
		}
		begin := "\x1b[H"
		if first {
			begin, first = "\x1b[2J\x1b[H", false
		}
		// Clear each line as it is written, instead of the whole screen, to avoid flicker.
		_, err := io.WriteString(con.Stdout, begin+strings.ReplaceAll(text, "\n", "\x1b[K\n")+"\x1b[J")
		return err
	}
}

// Brief prints the figures that belong beside a lesson.
func Brief(con *console.Console) func(telemetry.Snapshot) error {
	table := table{ascii: con.ASCII(), color: con.Color(con.Stdout), width: con.Width(con.Stdout)}
	return func(s telemetry.Snapshot) error {
		_, err := io.WriteString(con.Stdout, table.brief(s))
		return err
	}
}
