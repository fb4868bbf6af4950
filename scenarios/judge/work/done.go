package work

import (
	"fmt"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Done is the work that a pool of nodes has done for other nodes in a period. Unlike Snapshots, it is small enough to
// be stored, and it does not say who has called: two designs may bring the same work there in different ways.
type Done struct {
	Services  []string `json:"services"`
	Succeeded float64  `json:"succeeded"`
	Failed    float64  `json:"failed,omitempty"`
	// Idle names the nodes that should have brought it work, if it has served no request.
	Idle string `json:"idle,omitempty"`
}

// Summarize returns the work during some Snapshots. It leaves out the pools that a design may keep away from: optional
// ones, those behind a cache, and those with a node that a fault affects.
func Summarize(snapshots []telemetry.Snapshot) (all []Done) {
	sums, excused := map[pool]calls{}, map[pool]bool{}
	for d, c := range periodOf(snapshots).calls {
		sum := sums[d.to]
		sums[d.to] = calls{succeeded: sum.succeeded + c.succeeded, failed: sum.failed + c.failed - c.refused}
		excused[d.to] = excused[d.to] || c.cached
	}

	services := map[pool][]string{}
	for _, s := range snapshots {
		for _, n := range s.Nodes {
			p := poolOf(n)
			services[p] = append(services[p], serviceOf(n))

			affects := func(f telemetry.Fault) bool { return slices.Contains(f.Nodes, n.Name) }
			isOutside := n.Role == roleOptional || n.Role == roleClient
			excused[p] = excused[p] || isOutside || slices.ContainsFunc(s.Faults, affects)
		}
	}
	maps.DeleteFunc(services, func(p pool, _ []string) bool { return excused[p] })

	for p, names := range services {
		slices.Sort(names)
		done := Done{Services: slices.Compact(names), Succeeded: sums[p].succeeded, Failed: sums[p].failed}
		if stall, stalled := Stalled(snapshots, done.Services[0]); stalled {
			done.Idle = stall.callers()
		}
		if done.Succeeded+done.Failed > 0 || done.Idle != "" {
			all = append(all, done)
		}
	}
	slices.SortFunc(all, func(a, b Done) int { return slices.Compare(a.Services, b.Services) })
	return all
}

// minKept is the share of the control's successes with which a pool still does its work.
const minKept = 0.8

// Lacks returns which of the control's work is not done any more, or "" if all of it is. With mayFail, an error is a
// right result, so only work that no longer arrives counts.
func Lacks(control, now []Done, mayFail bool) string {
	for _, seen := range now {
		at := slices.IndexFunc(control, seen.overlaps)
		if at < 0 || control[at].Succeeded < minCalls {
			continue
		}

		is := calls{services: seen.Services, succeeded: seen.Succeeded, failed: seen.Failed}
		was := calls{succeeded: control[at].Succeeded, failed: control[at].Failed}
		completesLess := seen.Succeeded < minKept*was.succeeded // shedding the excess leaves the work done
		switch share, _ := is.failures(); {
		case !mayFail && failsMore(is, was) && completesLess:
			return fmt.Sprintf("%s of the requests to %s fail", numfmt.Percent(share), is.name())
		case seen.Idle == "" || seen.Succeeded > 0: // requests can also come on undeclared links
		case seen.Failed == 0:
			return fmt.Sprintf("%s sent nothing to %s", seen.Idle, is.name())
		case !mayFail:
			return fmt.Sprintf("all requests to %s fail", is.name())
		}
	}
	return ""
}

func (d Done) overlaps(other Done) bool {
	return slices.ContainsFunc(d.Services, func(name string) bool { return slices.Contains(other.Services, name) })
}
