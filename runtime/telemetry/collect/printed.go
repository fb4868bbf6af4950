package collect

import (
	"context"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component/reader"
)

// Printer is a command that prints metrics in Prometheus' text format. They become the Series of its node.
type Printer struct {
	Node    string // the name of a service selects all its nodes
	Command []string
	Every   time.Duration // 0 means two seconds
}

// printout is the latest result of a Printer in one container.
type printout struct {
	id, node string
	reading  assemble.Reading
	err      error
}

// printerReader reads the output of a Printer.
type printerReader []string

func (p printerReader) Command() []string { return p }

func (printerReader) Parse(in io.Reader) (component.Reading, error) { return reader.ParseSeries(in) }

// pollPrinter repeats the i-th Printer.
func (c *collector) pollPrinter(ctx context.Context, i int) {
	p := c.options.Printers[i]
	if p.Every <= 0 {
		p.Every = insideEvery
	}
	for ctx.Err() == nil {
		state, _ := c.latest.current()
		nodes := helper.Nodes(state)
		names := engine.NodeNames(nodes)
		nodes = slices.DeleteFunc(slices.Clone(nodes), func(n engine.Container) bool {
			return n.Phase != engine.PhaseRunning || n.Service != p.Node && names[n.ID] != p.Node
		})
		results := make([]printout, len(nodes))
		var all sync.WaitGroup
		for k, n := range nodes {
			all.Go(func() {
				reading, err := c.read(ctx, n.ID, printerReader(p.Command))
				results[k] = printout{n.ID, names[n.ID], reading, err}
			})
		}
		all.Wait()
		c.latest.set(func() { c.latest.printed[i] = results })
		pause(ctx, p.Every, nil)
	}
}

// addPrintouts adds what the Printers have printed to the inputs, or why they have failed.
func (l *latest) addPrintouts(in *assemble.Inputs, printers int) {
	in.Printed = map[string][]assemble.Reading{}
	for i := range printers {
		for _, p := range l.printed[i] {
			if p.err == nil {
				in.Printed[p.id] = append(in.Printed[p.id], p.reading)
				continue
			}
			in.Sources = append(in.Sources,
				telemetry.Source{Name: telemetry.SourceView, Node: p.node, State: stateAbsent, Text: p.err.Error()})
		}
	}
}
