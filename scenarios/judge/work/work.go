// Package work decides whether a lab does its work, by the requests on the links between its nodes. Seeing no failure
// is no pass: a service that hides its errors, or does nothing, has none either.
//
// Compare, Failing and Unanswered take the healthy lab as the control, and Lacks another design under the same failure.
// Use follows single calls through a fault, in two labs side by side. Stalled is for a check that has only the lab as
// it is now.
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
	roleClient    = "client"
	roleOptional  = "optional"  // its callers may do without it
	roleCache     = "cache"     // it calls less and less as it warms up
	roleContender = "contender" // it competes with others for one job, and any of them may get it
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

// dependency is a caller with a pool that it calls.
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
	isAnswered        bool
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

func serviceOf(n telemetry.Node) string { return cmp.Or(n.Service, n.Name) }

// callerOf returns the name for the calls of a node. The replicas of a service share one, and so do all contenders.
func callerOf(n telemetry.Node) string {
	if n.Role == roleContender {
		return "the owner"
	}
	return serviceOf(n)
}

func isCache(n telemetry.Node) bool {
	_, hasHits := n.Stats["hit_rate"]
	return hasHits || strings.Contains(n.Role, roleCache)
}

func periodOf(snapshots []telemetry.Snapshot) period {
	p := period{calls: map[dependency]calls{}}
	users, replies := map[pool]float64{}, replyPackets{}
	for _, s := range snapshots {
		nodes := nodesOf(s)
		for _, l := range s.Links {
			from, inside := nodes[l.From]
			to, known := nodes[l.To]
			latest, isAnswered := replies.read(l)
			if !inside || !known || (l.Requests == nil && !isAnswered) {
				continue
			}

			if from.Role == roleClient {
				users[poolOf(to)] += float64(latest.Ended)
				p.users = max(p.users, users[poolOf(to)])
				continue
			}

			d := dependency{callerOf(from), poolOf(to)}
			c := p.calls[d].plus(from, to, latest)
			c.isAnswered = c.isAnswered || isAnswered
			p.calls[d] = c
		}
	}
	return p
}

// end identifies a link.
type end struct {
	from, to string
	port     uint16
}

// replyPackets contains the number of packets that have come back on each link so far.
type replyPackets map[end]uint64

// read takes a link of the next Snapshot. It returns its latest requests, and whether one was answered. If they are not
// counted, as in the first seconds of an encrypted connection, packets that come back stand for an answer.
func (r replyPackets) read(l telemetry.Link) (latest telemetry.Counts, isAnswered bool) {
	link := end{l.From, l.To, l.Port}
	before, known := r[link]
	if l.Observed {
		r[link] = l.Backward.Packets
	}

	if l.Requests == nil {
		return telemetry.Counts{}, known && l.Protocol == "tcp" && l.Backward.Packets > before
	}
	return l.Requests.Latest, l.Requests.Latest.Ended > l.Requests.Latest.Failed
}

func (c calls) plus(from, to telemetry.Node, n telemetry.Counts) calls {
	if service := serviceOf(to); !slices.Contains(c.services, service) {
		c.services = append(c.services, service)
	}
	c.cached = c.cached || isCache(from)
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

// Lack is work that is not done. The zero value means that all of it is.
type Lack struct {
	Text string
	// Service is the one that does not get the work, or fails it.
	Service string
}

// Compare returns how the work behind the users' responses is worse now than in the healthy lab, or "" if it is not.
// It is worse if the calls of a service to a dependency fail clearly more often, or if each request of the users needed
// such a call, and none succeeds any more. The work may move to other nodes of the same kind.
func Compare(healthy, now []telemetry.Snapshot) string {
	was, is := periodOf(healthy), periodOf(now)
	return cmp.Or(is.failing(was), is.unanswered(was)).Text
}

// Failing returns a dependency whose calls fail clearly more often now than in the healthy lab.
func Failing(healthy, now []telemetry.Snapshot) Lack { return periodOf(now).failing(periodOf(healthy)) }

// Unanswered returns a dependency that the healthy lab has called for each request of its users, but that has not
// answered a single call now. Rarer calls need another lab as their yardstick: see Use.
func Unanswered(healthy, now []telemetry.Snapshot) Lack {
	return periodOf(now).unanswered(periodOf(healthy))
}

func (p period) failing(healthy period) Lack {
	for _, d := range p.expected(healthy) {
		usual, seen := healthy.calls[d], p.calls[d]
		if usual.succeeded > 0 && failsMore(seen, usual) {
			share, _ := seen.failures()
			text := fmt.Sprintf("%s of the requests from %s to %s fail", numfmt.Percent(share), d.from, seen.name())
			return Lack{text, seen.services[0]}
		}
	}
	return Lack{}
}

func (p period) unanswered(healthy period) Lack {
	for _, d := range p.expected(healthy) {
		if usual := healthy.calls[d]; !usual.cached && healthy.servesUsers(d) && !p.calls[d].isAnswered {
			return Lack{fmt.Sprintf("%s no longer gets answers from %s", d.from, usual.name()), usual.services[0]}
		}
	}
	return Lack{}
}

// expected returns the dependencies of the healthy lab that are neither optional nor replaced in p, by name.
func (p period) expected(healthy period) []dependency {
	byName := func(a, b dependency) int {
		return cmp.Or(cmp.Compare(a.from, b.from), cmp.Compare(healthy.calls[a].name(), healthy.calls[b].name()))
	}
	return slices.DeleteFunc(slices.SortedFunc(maps.Keys(healthy.calls), byName), func(d dependency) bool {
		return d.to.role == roleOptional || p.replaces(d, healthy)
	})
}

// servesUsers reports whether each request of the users needs a call of a dependency.
func (p period) servesUsers(d dependency) bool {
	return p.calls[d].succeeded >= max(minCalls, minPerRequest*p.users)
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
