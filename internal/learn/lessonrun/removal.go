package lessonrun

import (
	"context"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

// HasNoLab reports whether the lab of the lesson is known not to exist.
func (d *labDriver) HasNoLab(ctx context.Context) bool {
	l, _, err := d.running(ctx)
	return err == nil && l.Name == ""
}

// HasStartedLab reports whether this sitting has started the lab.
func (d *labDriver) HasStartedLab() bool { return d.started != nil }

// OwnsLab reports whether this sitting or an earlier one has started the lab that is running.
func (d *labDriver) OwnsLab(ctx context.Context) bool {
	if d.started != nil {
		return true
	}
	started := string(note.Read(d.Lab.Slug, "started"))
	return started != "" && started == d.instance(ctx)
}

// RemoveLab removes the lab of the lesson.
func (d *labDriver) RemoveLab(ctx context.Context) error {
	labenv.Follow(ctx, d.ws, "")
	if started := d.started; started != nil {
		d.started = nil
		return started.Cleanup(ctx)
	}

	result, err := d.ws.Down(ctx, d.Lab.Project.Name, lifecycle.DownOptions{})
	if err == nil {
		d.ws.SayDown(result)
	}
	return err
}

// Vacate leaves the lab to an incident. It removes a lab that this sitting has started, and heals the faults of any
// other.
func (d *labDriver) Vacate(ctx context.Context) error {
	d.prepared, d.begun = false, true // a later step repairs it without asking
	if d.HasStartedLab() {
		return d.RemoveLab(ctx)
	}

	l, running, err := d.running(ctx)
	if err != nil || !running {
		return err
	}
	return d.ws.HealAll(ctx, l)
}
