package dash

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/internal/run/trials"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/tui"
)

// editableSource is the Source of a lab that ddsctl has started. An edit may have made its files unreadable.
type editableSource struct {
	dashSource

	design reconfigure.Lab
}

// LastEdit returns the change that undoes the lab's last edit, or nil, and whether that edit has failed.
func (s editableSource) LastEdit() (undo *trylist.Change, failed bool) { return s.design.LastEdit() }

// controlledSource is the Source of a lab that has a try list, and whose design can be changed.
type controlledSource struct{ editableSource }

// Controls returns the lab's controls.
func (s controlledSource) Controls() tui.Controls {
	return trials.Of(s.design)
}

// sourceOf returns the Source of a running lab, with the means to change it that its files allow.
func (h *dashHome) sourceOf(ctx context.Context, running workspace.Lab, handle *live.Lab) tui.Source {
	if running.Attached() {
		return dashSource{lab: handle}
	}

	source := editableSource{dashSource{lab: handle}, h.controls(ctx, running, handle.Definition)}
	if handle.Definition == nil {
		return source
	}
	return controlledSource{source}
}

// controls returns the controls of a lab. lab is nil if its files cannot be read.
func (h *dashHome) controls(ctx context.Context, running workspace.Lab, lab *labs.Lab) reconfigure.Lab {
	config := h.ws.WithLab(running.Name)
	connect := func(out io.Writer) *workspace.Workspace { return workspace.New(config, plainConsole(out)) }
	controls := reconfigure.Lab{Running: running, Definition: lab, Connect: connect}
	if lab == nil {
		return controls
	}

	controls = controls.Traced(ctx)
	if lab.Format != nil {
		controls.Entries = trylist.Of(lab.Format)
	}
	if running.Asked().FreePorts {
		declared := controls.Entries
		controls.EntriesOf = func(ctx context.Context, ws *workspace.Workspace, now workspace.Lab) []format.Try {
			return workspace.AtFreePorts(ctx, lab, declared, ws.AddressesOf(ctx, now))
		}
		controls.Entries = controls.EntriesOf(ctx, h.ws, running)
	}
	return controls
}
