package telemetry

import (
	"strings"
	"time"
)

// Migrate completes a Snapshot from a recording of an earlier ddsctl, in place. Those had a fault's jitter only as part
// of its Detail.
func Migrate(s Snapshot) {
	for i, f := range s.Faults {
		if delay, _, hasJitter := strings.Cut(f.Detail, " ±"); hasJitter && f.Brief == "" {
			s.Faults[i].Brief = delay
		}
	}
}

// Delays returns the amounts of a fault that delays every packet, or zeros. An earlier ddsctl has stored them only in
// the Detail, such as "100ms ±10ms, port 80", and evidence is graded as it was stored.
func (f Fault) Delays() (delay, jitter time.Duration) {
	if f.Kind != "delay" || f.Delay != 0 {
		return f.Delay, f.Jitter
	}

	amounts, _, _ := strings.Cut(f.Detail, ",")
	mean, deviation, _ := strings.Cut(strings.TrimSuffix(amounts, " uniform"), " ±")
	delay, _ = time.ParseDuration(mean) // 0 stands for an unknown amount
	jitter, _ = time.ParseDuration(deviation)
	return delay, jitter
}
