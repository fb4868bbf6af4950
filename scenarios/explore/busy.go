package explore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// This file keeps what a busy machine does from being blamed on the lab.

const adviceBusy = "close other programs, and try again"

func errBusy(waits hostload.Disturbance) error {
	return hint.Wrap(fmt.Errorf("%w: %s", ErrUnfit, strings.TrimSuffix(waits.Warning(), ".")), adviceBusy)
}

// lastWithTraffic returns the latest Snapshot that has a report of the traffic client. On a busy machine, many lack
// one.
func lastWithTraffic(seen []telemetry.Snapshot) (telemetry.Snapshot, error) {
	for _, s := range slices.Backward(seen) {
		if len(s.Traffic) > 0 {
			return s, nil
		}
	}

	var err error
	switch waits := hostload.Of(seen); {
	case hostload.ExcusesLateness(waits):
		err = errBusy(waits)
	case !slices.ContainsFunc(seen, hasHeardClient):
		err = hint.Wrap(fmt.Errorf("%w: its traffic client has not reported in time", ErrUnfit),
			"`ddsctl lab status` shows whether it is running; if the machine is busy, "+adviceBusy)
	default:
		err = hint.Wrap(ErrNoTraffic, "`ddsctl traffic start --target URL` sends some; "+
			"in an attached project, name the address that its users use")
	}
	return telemetry.Snapshot{}, err
}

// hasHeardClient reports whether the traffic client was reporting. Only labs on an engine have one.
func hasHeardClient(s telemetry.Snapshot) bool {
	is := func(name string) func(telemetry.Source) bool {
		return func(s telemetry.Source) bool { return s.Name == name && s.State != telemetry.SourceAbsent }
	}
	return slices.ContainsFunc(s.Sources, is("traffic")) || !slices.ContainsFunc(s.Sources, is(telemetry.SourceEngine))
}

// isStarved reports whether a workload is unfit for an exploration only because of the machine.
func isStarved(atRest impact.Figures, waits hostload.Disturbance) bool {
	if atRest.Requests == 0 {
		return hostload.ExcusesLateness(waits)
	}

	failed := atRest.FailedShare()
	miss := hostload.Miss(hostload.FailedShare, failed, maxFailing, waits)
	return failed > maxFailing && hostload.Weigh(miss) == hostload.Excused
}

// isMachines reports whether an effect is no larger than what the waits for a processor can have caused.
func (e Effect) isMachines(usual impact.Figures, waits hostload.Disturbance) bool {
	switch e.Level {
	case Slow:
		return e.P50-usual.P50 < waits.Delay(hostload.Latency) && e.P99-usual.P99 < waits.Delay(hostload.TailLatency)
	case Errors:
		return e.TimedOut == 1 && e.Failed-usual.FailedShare() < waits.Stalled
	default:
		return false
	}
}
