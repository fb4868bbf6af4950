package assemble

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// The severities and kinds of events.
const (
	info    = "info"
	warning = "warning"
	failure = "error"

	kindContainer = "container"
	kindFault     = "fault"
	kindTraffic   = "traffic"
	kindRole      = "role"
	kindDdsctl    = "ddsctl"
)

// lives describes the container events that are shown. All others are ignored.
var lives = map[string]struct{ severity, words string }{
	"start":   {info, "started"},
	"die":     {warning, "ended"},
	"oom":     {failure, "ran out of memory"},
	"pause":   {warning, "paused"},
	"unpause": {info, "resumed"},
	"destroy": {info, "removed"},
	"update":  {info, "has new resource limits"},

	crashlog.ActionNoTasks: {failure, atTaskLimit},
}

const atTaskLimit = "has reached its limit of processes and threads (pids_limit)"

func (a *Assembler) containerEvents(in Inputs) []telemetry.Event {
	var events []telemetry.Event
	for _, e := range in.Events {
		life, known := lives[e.Action]
		// These do not tell what happened to a node, but what a fault has done to it.
		telling := a.concealed && slices.Contains([]string{"pause", "unpause", "update"}, e.Action)
		if e.Kind != engine.KindContainer || !known || telling {
			continue
		}
		event := telemetry.Event{Time: e.Time, Severity: life.severity, Kind: kindContainer, Node: a.names[e.ID]}
		if event.Node == "" {
			event.Node = e.Service
		}
		words := life.words
		if e.Action == "die" {
			words = fmt.Sprintf("exited with code %d", e.ExitCode)
			event.ExitCode = &e.ExitCode
			if e.ExitCode == 0 {
				event.Severity = info
			}
		}
		event.Text = event.Node + " " + words
		if e.Labels[engine.LabelHelper] == engine.HelperWire {
			event.Kind, event.Node, event.Text = kindDdsctl, "", "the wire helper "+words
		}
		events = append(events, event)
	}
	return events
}

// roleEvents returns the role changes of nodes. The first role of a node is not a change.
func (a *Assembler) roleEvents(node telemetry.Node, now time.Time) []telemetry.Event {
	if !node.RoleReported {
		return nil
	}
	before := a.roles[node.ID]
	a.roles[node.ID] = node.Role
	if before == "" || before == node.Role {
		return nil
	}
	return []telemetry.Event{{Time: now, Severity: info, Kind: kindRole, Node: node.Name, Text: fmt.Sprintf("%s is now %s (was %s)", node.Name, node.Role, before)}}
}

// taskLimitEvents reports that a node can start no more processes or threads. The engine has no event for that.
func (a *Assembler) taskLimitEvents(node telemetry.Node, in Inputs) []telemetry.Event {
	usage, known := in.Usage[node.ID]
	if !known {
		return nil
	}
	reported := a.atLimit[node.ID]
	a.atLimit[node.ID] = usage.AtTaskLimit
	if reported || !usage.AtTaskLimit {
		return nil
	}
	return []telemetry.Event{{Time: in.Time, Severity: failure, Kind: kindContainer, Node: node.Name,
		Text: node.Name + " " + atTaskLimit}}
}

// faultEvents returns the start and the end of faults. Faults that were active before the first Snapshot cause no
// event. If the journal cannot be read, no fault is known to have started or ended.
func (a *Assembler) faultEvents(in Inputs, faults []telemetry.Fault) []telemetry.Event {
	if in.Records == nil {
		return nil
	}
	now := in.Time
	var events []telemetry.Event
	standing := map[string]bool{}
	for _, f := range faults {
		standing[f.ID] = true
		if _, known := a.faults[f.ID]; !known && a.journal {
			events = append(events, faultEvent(f, now, warning, "fault: "))
		}
		a.faults[f.ID] = f
	}
	for id, f := range a.faults {
		if !standing[id] {
			delete(a.faults, id)
			events = append(events, faultEvent(f, now, info, "healed: "))
		}
	}
	a.journal = true
	slices.SortStableFunc(events, func(x, y telemetry.Event) int { return strings.Compare(x.Fault, y.Fault) })
	return events
}

func faultEvent(f telemetry.Fault, now time.Time, severity, words string) telemetry.Event {
	event := telemetry.Event{Time: now, Severity: severity, Kind: kindFault, Fault: f.ID, Text: strings.TrimSpace(words + f.Kind + " " + f.Target + " " + f.Detail)}
	if len(f.Nodes) == 1 {
		event.Node = f.Nodes[0]
	}
	return event
}

// trafficEvents returns the workloads that started and ended, as reported by the client.
func (a *Assembler) trafficEvents(traffic []telemetry.Traffic, now time.Time) []telemetry.Event {
	if traffic == nil {
		return nil
	}
	var events []telemetry.Event
	running := map[string]bool{}
	for _, t := range traffic {
		running[t.Workload] = true
		if _, known := a.workloads[t.Workload]; !known && a.client {
			events = append(events, telemetry.Event{Time: now, Severity: info, Kind: kindTraffic, Node: t.Client, Text: fmt.Sprintf("traffic %s started: %s", t.Workload, t.Target)})
		}
		a.workloads[t.Workload] = t
	}
	for name, t := range a.workloads {
		if !running[name] {
			delete(a.workloads, name)
			events = append(events, telemetry.Event{Time: now, Severity: info, Kind: kindTraffic, Node: t.Client, Text: fmt.Sprintf("traffic %s ended", name)})
		}
	}
	a.client = true
	slices.SortStableFunc(events, func(x, y telemetry.Event) int { return strings.Compare(x.Text, y.Text) })
	return events
}
