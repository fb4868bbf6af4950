// Package work decides whether a lab does its work, by the requests on the links between its nodes. Seeing no failure
// is no pass: a service that hides its errors, or does nothing, has none either.
//
// Compare takes the healthy lab as the control, and Lacks another design under the same failure. Stalled is for a check
// that has only the lab as it is now.
package work

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// The roles in lab.yaml that change what is expected of a node.
const (
	roleClient   = "client"
	roleOptional = "optional" // its callers may do without it
	roleCache    = "cache"    // it calls less and less as it warms up
)

const (
	// maxExtraFailures is the fraction of a dependency's requests that may fail beyond the usual ones. Replicas that
	// were taken out still fail their health checks.
	maxExtraFailures = 0.2
	// minPerRequest is how many calls each request of the users causes if a dependency is needed for all of them.
	minPerRequest = 0.7
	// minCalls is the number of usual calls from which their absence is no chance.
	minCalls = 5
)

// pool identifies nodes that can do each other's work, such as the shards of a store.
type pool struct{ kind, role, service string }

func poolOf(n telemetry.Node) pool {
	switch {
	case n.RoleReported: // another member can take the role
		return pool{kind: n.Kind}
	case n.Role == "":
		return pool{kind: n.Kind, service: n.Service}
	}
	return pool{kind: n.Kind, role: n.Role}
}

// dependency is a service with a pool that it calls.
type dependency struct {
	from string
	to   pool
}

// calls counts the requests of a dependency in a period.
type calls struct {
	services          []string // of the pool
	cached            bool     // the caller is a cache
	succeeded, failed float64
	refused           float64 // the failed ones whose node was not running
}

func (c calls) name() string { return strings.Join(c.services, ", ") }

// period is the work of a lab during some Snapshots.
type period struct {
	calls map[dependency]calls
	users float64 // the requests of the users to the pool that gets most of them
}

func nodesOf(s telemetry.Snapshot) map[string]telemetry.Node {
	nodes := map[string]telemetry.Node{}
	for _, n := range s.Nodes {
		nodes[n.Name] = n
	}
	return nodes
}

func periodOf(snapshots []telemetry.Snapshot) period {
	p := period{calls: map[dependency]calls{}}
	users := map[pool]float64{}
	for _, s := range snapshots {
		nodes := nodesOf(s)
		for _, l := range s.Links {
			from, inside := nodes[l.From]
			to, known := nodes[l.To]
			if !inside || !known || l.Requests == nil {
				continue
			}
			if from.Role == roleClient {
				users[poolOf(to)] += float64(l.Requests.Latest.Ended)
				p.users = max(p.users, users[poolOf(to)])
				continue
			}
			d := dependency{cmp.Or(from.Service, from.Name), poolOf(to)}
			p.calls[d] = p.calls[d].plus(from, to, l.Requests.Latest)
		}
	}
	return p
}

func (c calls) plus(from, to telemetry.Node, n telemetry.Counts) calls {
	if service := cmp.Or(to.Service, to.Name); !slices.Contains(c.services, service) {
		c.services = append(c.services, service)
	}
	_, hits := from.Stats["hit_rate"]
	c.cached = c.cached || hits || strings.Contains(from.Role, roleCache)
	c.succeeded += float64(n.Ended) - float64(n.Failed)
	c.failed += float64(n.Failed)
	if to.Phase != engine.PhaseRunning {
		c.refused += float64(n.Failed)
	}
	return c
}

// failures returns the fraction of the requests that failed, and the number of requests. Those to a node that is down
// do not count as long as another one does its work.
func (c calls) failures() (share, total float64) {
	failed := c.failed
	if c.succeeded > 0 {
		failed -= c.refused
	}
	total = c.succeeded + failed
	return failed / max(total, 1), total
}

// Compare returns how the work behind the users' responses is worse now than in the healthy lab, or "" if it is not.
// It is worse if the calls of a service to a dependency fail clearly more often, or if each request of the users needed
// such a call, and none succeeds any more. The work may move to other nodes of the same kind.
func Compare(healthy, now []telemetry.Snapshot) string {
	was, is := periodOf(healthy), periodOf(now)
	byName := func(a, b dependency) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(was.calls[a].name(), was.calls[b].name()))
	}
	for _, d := range slices.SortedFunc(maps.Keys(was.calls), byName) {
		usual, seen := was.calls[d], is.calls[d]
		if d.to.role == roleOptional || usual.succeeded == 0 || is.replaces(d, was) {
			continue
		}
		if failsMore(seen, usual) {
			share, _ := seen.failures()
			return fmt.Sprintf("%s of the requests from %s to %s fail", numfmt.Percent(share), d.from, seen.name())
		}
		needed := !usual.cached && usual.succeeded >= max(minCalls, minPerRequest*was.users)
		if needed && seen.succeeded == 0 {
			return fmt.Sprintf("%s no longer gets answers from %s", d.from, usual.name())
		}
	}
	return ""
}

func failsMore(now, usual calls) bool {
	share, total := now.failures()
	usualShare, usualTotal := usual.failures()
	return share > usualShare+maxExtraFailures && impact.FailuresDiffer(share, total, usualShare, usualTotal)
}

// replaces reports whether the calls of a dependency now go to another pool of the same kind, such as a standby.
func (p period) replaces(d dependency, healthy period) bool {
	perRequest := func(of period, d dependency) float64 { return of.calls[d].succeeded / max(of.users, 1) }
	for other := range p.calls {
		sibling := other != d && other.from == d.from && other.to.kind == d.to.kind
		usual := perRequest(healthy, d)
		if sibling && perRequest(healthy, other) < usual/2 && perRequest(p, other) > minPerRequest*usual {
			return true
		}
	}
	return false
}
