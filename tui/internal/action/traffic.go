package action

import (
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/act"
)

// SetRate changes the rate of a workload.
type SetRate struct {
	Opaque

	Workload string // "" for all
	Rate     float64
}

// NewSetRate returns the change from one rate to another.
func NewSetRate(l act.Lab, workload string, from, to float64) SetRate {
	set := func(rate float64, back Change) SetRate {
		return SetRate{Opaque{Plain{Act: l.Rate(workload, rate, rate)}, back}, workload, rate}
	}
	return set(to, set(from, nil))
}

// Observable returns true.
func (SetRate) Observable() bool { return true }

// InEffect reports whether the workload is set to the rate.
func (r SetRate) InEffect(s telemetry.Snapshot) State {
	return settingOf(s, r.Workload, func(set telemetry.Setting) bool { return set.Rate != nil && *set.Rate == r.Rate })
}

// Pause pauses a workload, or resumes it.
type Pause struct {
	Opaque

	Workload string // "" for all
	Paused   bool
}

// Observable returns true.
func (Pause) Observable() bool { return true }

// InEffect reports whether the workload is paused, or running, as asked.
func (p Pause) InEffect(s telemetry.Snapshot) State {
	return settingOf(s, p.Workload, func(set telemetry.Setting) bool { return set.Paused == p.Paused })
}

// settingOf returns whether a workload has a setting, or all workloads for "". It is Unknown if none is running.
func settingOf(s telemetry.Snapshot, workload string, has func(telemetry.Setting) bool) State {
	state := Unknown
	for _, t := range s.Traffic {
		switch {
		case (workload != "" && t.Workload != workload) || t.Setting == nil:
		case !has(*t.Setting):
			return Off
		default:
			state = On
		}
	}
	return state
}
