package rounds

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// minRepeated is the smallest difference in the share of repeated calls that counts.
const minRepeated = 0.05

// storing are the operations of other protocols than HTTP that always change data.
var storing = []workload.OperationKind{workload.Write, workload.Delete, workload.Increment, workload.Produce}

// dataChecks is an example of the invariants that settle a doubt about writes.
const dataChecks = `invariants:
  - text: no confirmed order is lost
    command:
      node: web
      run:
        - sh
        - -c
        - |
          confirmed=$(grep -c 'POST /orders.* 201 ' access.log)
          stored=$(psql -tAc 'select count(*) from orders')
          echo $((confirmed - stored))
      number: {max: 0}
  - text: no order is stored twice
    command:
      node: db
      run: [psql, -tAc, 'select count(*) - count(distinct key) from orders']
      number: {max: 0}`

func speaksHTTP(w workload.Spec) bool {
	hasScheme := func(prefix string) bool { return strings.HasPrefix(w.Target[0], prefix) }
	return len(w.Target) > 0 && (hasScheme("http") || hasScheme("h2"))
}

func isRead(op workload.Operation) bool {
	if op.Method == "" {
		return op.Body == ""
	}
	return slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodOptions}, strings.ToUpper(op.Method))
}

// writes reports whether a workload changes data. A step that only prepares, such as a login, does not count.
func writes(w workload.Spec) bool {
	return slices.ContainsFunc(slices.Concat(w.Mix, w.Steps), func(op workload.Operation) bool {
		stores := slices.Contains(storing, op.Operation)
		return (stores || !isRead(op)) && !op.Prepare
	})
}

// uncheckedWriters returns the names of the workloads that write, unless the project has a check of its data.
func (p Plan) uncheckedWriters() (names []string) {
	for _, w := range p.Workloads {
		if writes(w) && !p.checksData() {
			names = append(names, w.Name)
		}
	}
	return names
}

// writeNotes questions a change that confirms more writes than the control, or repeats more calls. That is what a fix
// does, and also what a change does that drops writes or stores them twice. Only the data can tell these apart.
func (p Plan) writeNotes(control, own Side) (notes []Note) {
	question := func(f Finding, what string) {
		if f > Level {
			notes = append(notes, Note{
				doubt: "confirmed writes may be lost or stored twice", isOpen: f != ClearlyBetter,
				Text: fmt.Sprintf("Under the fault, %s %s. Only a check of the data can show that each confirmed "+
					"write is stored exactly once. Declare one in lab.yaml, for example:", own.Label, what),
				Example: strings.Split(dataChecks, "\n"),
			})
		}
	}

	writers := p.uncheckedWriters()
	for _, name := range writers {
		question(failuresOf(name).rank(control, own, experiment.SlightlyBetter),
			"confirms requests of a workload with writes ("+name+") that fail in the control")
	}
	if writers != nil {
		question(-repeats.rank(control, own, experiment.Better), "repeats more calls than the control")
	}

	if at := slices.IndexFunc(notes, func(n Note) bool { return !n.isOpen }); at >= 0 {
		return notes[at : at+1]
	}
	return notes[:min(len(notes), 1)]
}

// failuresOf returns the metric for the share of a workload's requests that fail.
func failuresOf(name string) metric {
	return metric{of: func(r Round) (experiment.Result, Amount) {
		share := 0.0
		for _, u := range r.Trial.Service.Users {
			if u.Workload == name {
				share = float64(u.Unserved) / float64(max(u.Requests, 1))
			}
		}
		return apart(share, minFailedShare), Amount{}
	}}
}

// repeats is the largest share by which the calls on a link exceed those without the fault. A link with less than one
// call per request counts for less, so that a poll more or less makes no difference.
var repeats = metric{of: func(r Round) (experiment.Result, Amount) {
	most := 0.0
	for at, usual := range r.Healthy.calls {
		most = max(most, (r.calls[at]-usual)/max(usual, 1))
	}
	return apart(most, minRepeated), Amount{}
}}

// link is the way from one service to another one.
type link struct{ from, to string }

// callsIn returns how many calls each link has carried in the window of a trial, per request of a user.
func callsIn(t experiment.Trial) map[link]float64 {
	if len(t.Seen) == 0 {
		return nil
	}

	run, calls := window(t), map[link]float64{}
	requests := float64(max(run.Requests("").Due, 1))
	for _, s := range period.Until(run.Snapshots, run.End) {
		services := map[string]string{}
		for _, n := range s.Nodes {
			services[n.Name] = n.Service
		}

		for _, l := range s.Links {
			if l.Requests != nil && l.Requests.Latest.Sent > 0 {
				calls[link{services[l.From], services[l.To]}] += float64(l.Requests.Latest.Sent) / requests
			}
		}
	}
	return calls
}
