package work

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Reader fills a Use from Snapshots. They must contain the Exchanges with their Names.
type Reader struct {
	Use

	nodes    map[string]telemetry.Node // as they were when the fault began
	pools    map[pool][]string         // their services
	readable map[end]bool
	last     map[end]telemetry.Link // in the previous Snapshot
}

// NewReader reads the Snapshots of a trial, from the start of the lab until at least its recovery.
func NewReader(snapshots []telemetry.Snapshot, at Phases) *Reader {
	r := &Reader{nodes: map[string]telemetry.Node{}, readable: map[end]bool{}, last: map[end]telemetry.Link{}}
	r.Use = Use{Phases: at, calls: map[Call]*history{}, links: map[Call]*traits{}, services: map[string]*service{}}
	for _, s := range snapshots {
		r.survey(s)
	}
	r.namePools()

	for _, s := range snapshots {
		r.read(s)
	}
	return r
}

// Add reads the next Snapshot.
func (r *Reader) Add(s telemetry.Snapshot) {
	r.survey(s)
	r.read(s)
}

// End returns the time of the last Snapshot that was read.
func (r *Reader) End() time.Time { return r.end }

func (r *Reader) read(s telemetry.Snapshot) {
	for _, l := range s.Links {
		r.readLink(s, l)
	}
	for _, e := range s.Exchanges {
		r.readExchange(s, e)
	}
	r.end, r.isPartial = s.Time, r.isPartial || (s.ExchangesOmitted > 0 && s.Time.After(r.Healthy))
}

// survey notes the nodes, and which links can be read.
func (r *Reader) survey(s telemetry.Snapshot) {
	for _, n := range s.Nodes {
		if _, isKnown := r.nodes[n.Name]; !isKnown || !s.Time.After(r.Fault) {
			r.nodes[n.Name] = n
		}
		if r.services[serviceOf(n)] == nil {
			r.services[serviceOf(n)] = &service{isOptional: n.Role == roleOptional}
		}
		own := r.services[serviceOf(n)]
		own.hasCompleted = n.Health == telemetry.HealthCompleted
		own.isExercised = own.isExercised || own.hasCompleted
	}

	for _, l := range s.Links {
		if l.Requests != nil && !reqkind.IsOpaque(l.Requests.Protocol) {
			r.readable[end{l.From, l.To, l.Port}] = true
		}
	}
}

func (r *Reader) namePools() {
	r.pools = map[pool][]string{}
	for _, n := range r.nodes {
		r.pools[poolOf(n)] = append(r.pools[poolOf(n)], serviceOf(n))
	}
	for p, services := range r.pools {
		r.pools[p] = slices.Compact(slices.Sorted(slices.Values(services)))
	}
}

// linkBetween returns the link between two nodes. Its traits are nil unless it is a link between two services.
func (r *Reader) linkBetween(fromNode, toNode string) (Call, *traits) {
	from, isInside := r.nodes[fromNode]
	to, isKnown := r.nodes[toNode]
	if !isInside || !isKnown || from.Role == roleClient {
		return Call{}, nil
	}

	link := Call{From: callerOf(from), To: strings.Join(r.pools[poolOf(to)], ", ")}
	if from.RoleReported { // another member can take over its calls
		link.From = strings.Join(r.pools[poolOf(from)], ", ")
	}
	if r.links[link] == nil {
		r.links[link] = &traits{
			kind: to.Kind, targets: r.pools[poolOf(to)], isExcused: to.Role == roleOptional || isCache(from),
		}
	}
	return link, r.links[link]
}

func (r *Reader) readLink(s telemetry.Snapshot, l telemetry.Link) {
	at := end{l.From, l.To, l.Port}
	earlier := r.last[at]
	r.last[at] = l

	isUnread := !r.readable[at] || (l.Requests != nil && l.Requests.Sampled > 0)
	hasData := isUnread && r.end.After(r.Healthy) && carriesData(earlier, l)
	isLongPolling := !isUnread && l.Requests != nil && l.Requests.Waiting > 0 && l.Requests.LongestWait == 0
	if hasData || isLongPolling {
		r.exercise(l.From, l.To)
	}

	link, t := r.linkBetween(l.From, l.To)
	if t == nil {
		return
	}
	t.isDeclared, t.isOpaque = t.isDeclared || l.Declared, t.isOpaque || hasData
	t.wasOpened = t.wasOpened || (l.Observed && !s.Time.After(r.Fault))
	if hasData || isLongPolling {
		r.note(r.historyOf(link), r.end, true)
	}
}

func (r *Reader) readExchange(s telemetry.Snapshot, e telemetry.Exchange) {
	if !isWork(e) {
		return
	}
	if !e.Failed {
		r.exercise(e.From, e.To)
	}

	call, t := r.linkBetween(e.From, e.To)
	if t == nil {
		return
	}
	sent := s.Time.Add(-e.Duration) // the Exchange's own time is that of the engine's machine
	r.note(r.historyOf(call), sent, !e.Failed)
	call.Name = nameOf(e)
	if !call.IsLink() {
		r.note(r.historyOf(call), sent, !e.Failed)
	}
	if isUnnamed(e) {
		r.note(&t.unnamed, sent, !e.Failed)
	}
}

// exercise notes that a node has answered another one. ddsctl's probes come from outside the lab, and do not count.
func (r *Reader) exercise(fromNode, toNode string) {
	from, isInside := r.nodes[fromNode]
	if to, isKnown := r.nodes[toNode]; isInside && isKnown {
		r.services[serviceOf(from)].isExercised, r.services[serviceOf(to)].isExercised = true, true
	}
}

func (r *Reader) historyOf(c Call) *history {
	if r.calls[c] == nil {
		r.calls[c] = &history{}
	}
	return r.calls[c]
}

func (r *Reader) note(h *history, sent time.Time, hasSucceeded bool) {
	switch {
	case sent.After(r.Recovered) && hasSucceeded:
		h.after.add(sent)
	case sent.After(r.Healthy) && sent.Before(r.Fault):
		h.before.add(sent)
	}
}
