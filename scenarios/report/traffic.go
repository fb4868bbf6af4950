package report

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// trafficView describes a workload on the page.
type trafficView struct{ Name, Target, Load, Connections, Requests string }

func trafficOf(r record.Record) []trafficView {
	var all []trafficView
	for _, spec := range r.Workloads {
		v := trafficView{Name: spec.Name, Target: strings.Join(spec.Target, " "), Load: "closed loop", Connections: fmt.Sprint(spec.Connections)}
		if spec.Loop == workload.LoopOpen {
			v.Load = arrivals(spec.Arrival)
		}
		if limit := spec.ConnectionLimit(); limit > spec.Connections {
			v.Connections += fmt.Sprintf(" to %d", limit)
		}
		v.Connections += ", timeout " + spec.Timeout.String()
		var requests []string
		for _, op := range spec.Requested() {
			text := op.Label()
			if len(spec.Mix) > 1 {
				text = fmt.Sprintf("%g × %s", op.Weight, text)
			}
			requests = append(requests, text)
		}
		v.Requests = strings.Join(requests, ", ")
		if len(spec.Steps) > 0 {
			v.Requests = strings.Join(requests, ", then ")
		}
		all = append(all, v)
	}
	return all
}

// arrivals describes an arrival process.
func arrivals(a workload.Arrival) string {
	text := string(a.Process)
	switch a.Process {
	case workload.ProcessRamp:
		text += fmt.Sprintf(", from %s to %s over %s", perSecond(a.Rate), perSecond(a.To), a.Over)
	case workload.ProcessStep:
		var steps []string
		for _, s := range a.Steps {
			steps = append(steps, fmt.Sprintf("%s for %s", perSecond(s.Rate), s.For))
		}
		text += ": " + strings.Join(steps, ", ")
	case workload.ProcessTrace:
		text += fmt.Sprintf(" of %d arrivals", len(a.At))
		if len(a.Rates) > 0 {
			text = fmt.Sprintf("trace of %d rates, one each %s", len(a.Rates), a.Interval)
		}
	default:
		text += ", " + perSecond(a.Rate)
	}
	if a.Random {
		text += ", random"
	}
	if a.Repeat {
		text += ", repeated"
	}
	return text
}
