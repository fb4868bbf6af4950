package labenv

import (
	"context"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// ShowUp shows that a lab has started or changed: beside the lesson if that is on a screen, otherwise in words.
func ShowUp(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured) {
	if ws.Page == nil {
		up.SayUp()
	}
	Follow(ctx, ws, up.Lab.Name)
}

// Follow shows a lab beside the lesson, if the lesson is on a screen. A lab that cannot be opened does not end the
// lesson.
func Follow(ctx context.Context, ws *workspace.Workspace, project string) {
	if ws.Page == nil {
		return
	}
	running, err := ws.Running(ctx)
	if err != nil {
		return // the screen shows that the engine does not respond
	}
	name, version := "", ""
	for _, l := range running {
		if l.Name != project || len(l.State.Containers) == 0 {
			continue
		}
		name, version = l.Name, l.Source+" "+l.Asked().Variant+" "+InstanceOf(l)
	}
	if err := ws.Page.Follow(ctx, name, version); err != nil && ctx.Err() == nil {
		ws.Warn("cannot show the lab: " + err.Error())
	}
}

// Chart lets the learner watch a measurement until done is called, if the lesson is on a screen.
func Chart(con *console.Console) (done func()) {
	if con.Page != nil {
		return con.Page.Measure()
	}
	return func() {}
}

// InstanceOf returns an ID that changes if a lab is removed and started again.
func InstanceOf(l workspace.Lab) string {
	for _, c := range l.State.Containers {
		if c.Helper() == engine.HelperWire {
			return c.ID
		}
	}
	return ""
}
