package mechanism

import (
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Cure is a view at the same fault, without and with a fix.
type Cure struct {
	Without, With Outcome
	// Figure names the value that the fix has changed.
	Figure string

	at time.Time
}

// Outcome is one half of a Cure.
type Outcome struct {
	Picture
	Fault string // the most recent fault, or "" if there is none
	Value string // with its unit, or "" if it was not measured
}

// scales are the amounts that fill a picture.
type scales struct {
	span  time.Duration // of a waterfall
	level float64
	tops  map[scale]float64 // of curves
}

// Cured returns the pictures of a moment that has a scene to be compared with.
func (v *View) Cured(snapshots []telemetry.Snapshot, found moment.Found) Cure {
	if v.cure.at.Equal(found.At) {
		return v.cure
	}
	without, with := New(v.View), New(v.View)
	with.palette = without.palette // a part looks the same in both
	with.Archive = v.Archive
	draw := func(view *View, scene *moment.Scene, title string) Outcome {
		o := Outcome{Picture: view.Held(scene.Seen, scene.Found)}
		o.Title = title
		if faults := scene.Faults(); len(faults) > 0 {
			f := faults[len(faults)-1]
			strength := f.Detail
			if strings.Contains(strength, " ") { // it would crowd out the rest
				strength = ""
			}
			o.Fault = cell.Sanitize(strings.TrimSpace(f.Kind + " " + f.Target + " " + strength))
		}
		counted := *scene
		if showsLatest := v.overTime() || v.Window == 0; showsLatest && !strings.HasSuffix(found.Cure.Unit, "/s") {
			counted.Seen = scene.Seen[max(len(scene.Seen)-1, 0):]
		}
		if value, measured := counted.Measure(found.Cure.Value); measured {
			unit, _ := baseUnit(found.Cure.Value, found.Cure.Unit)
			o.Value = withUnit(value, unit)
		}
		return o
	}
	v.cure = Cure{Figure: cell.Sanitize(found.Cure.Figure), at: found.At}
	v.cure.Without = draw(without, found.Without, "without the fix")
	with.least = v.cure.Without.scales // what has become less must look like it
	v.cure.With = draw(with, found.In(snapshots), "with the fix")
	return v.cure
}
