package tap

import (
	"errors"
	"fmt"
	"io"
	"path/filepath"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// maxDrawn is the number of requests in a diagram.
const maxDrawn = 100_000

var writers = map[string]func(sequence.Diagram, io.Writer) error{".svg": sequence.Diagram.SVG, ".mmd": sequence.Diagram.Mermaid}

// drawing collects the requests for a sequence diagram. A nil drawing does nothing.
type drawing struct {
	path      string
	exchanges []telemetry.Exchange
	omitted   uint64
	faults    *history.History
}

// newDrawing checks the name of the file, so that a mistake shows before the wait. It returns nil if path is empty.
func newDrawing(path string) (*drawing, error) {
	if path == "" {
		return nil, nil
	}
	if writers[filepath.Ext(path)] == nil {
		return nil, exit.Usagef("--diagram %s: unknown file type: use .svg, or .mmd for Mermaid", path)
	}
	if err := overwrite.Check("--diagram", path); err != nil {
		return nil, err
	}
	return &drawing{path: path, faults: history.New()}, nil
}

func (d *drawing) add(s telemetry.Snapshot) {
	if d == nil {
		return
	}
	n := min(len(s.Exchanges), maxDrawn-len(d.exchanges))
	d.exchanges, d.omitted = append(d.exchanges, s.Exchanges[:n]...), d.omitted+s.ExchangesOmitted+uint64(len(s.Exchanges)-n)
	d.faults.Add(telemetry.Snapshot{Time: s.Time, Faults: s.Faults})
}

func (d *drawing) save(con *console.Console, title string, finished bool) error {
	if d == nil {
		return nil
	}
	if len(d.exchanges) == 0 {
		return hint.Wrap(errors.New("no request to draw, so "+d.path+" was not written"), "send some with `ddsctl traffic start`, or wait longer")
	}
	if d.omitted > 0 {
		title += fmt.Sprintf(" (%d omitted)", d.omitted)
	}
	diagram := pane.Sequence(title, d.exchanges, d.faults.Faults)
	write := func(w io.Writer) error { return writers[filepath.Ext(d.path)](diagram, w) }
	written, err := overwrite.Save(con, d.path, finished, write)
	if err != nil {
		return fmt.Errorf("write the diagram: %w", err)
	}
	con.Say("wrote %s", written)
	return nil
}
