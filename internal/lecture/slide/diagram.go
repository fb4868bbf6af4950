package slide

import (
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Diagram draws the nodes and links in some Snapshots below a text. It has no metrics, which could answer a question.
func Diagram(text string, seen []telemetry.Snapshot) Block {
	memory := topology.NewMemory()
	for _, s := range seen {
		memory.Update(s)
	}

	above := Text(text)
	canvas := cell.New(Width, max(Rows/2, Rows-len(above)-1))
	topology.NewView(memory).Draw(canvas.All(), topology.Picture{Still: true, Bare: true})
	return Stack(above, Picture(canvas))
}
