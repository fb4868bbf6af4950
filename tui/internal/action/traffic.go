package action

import "github.com/ddsctl/ddsctl/tui/act"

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
