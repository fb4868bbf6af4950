package explore

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
)

// loads contains the number of requests that each node has received and each link has carried in the same period. If a node
// receives none, it is the number that it has sent.
type loads map[string]float64

func loadsOf(requests map[link]float64) loads {
	all, sent := loads{}, loads{}
	for l, count := range requests {
		all[l.from+arrow+l.to] = count
		all[l.to] += count
		sent[l.from] += count
	}
	for node, count := range sent {
		all[node] = cmp.Or(all[node], count)
	}
	return all
}

// loadsIn returns the loads according to one Snapshot.
func loadsIn(s telemetry.Snapshot) loads {
	period, requests := math.Inf(1), map[link]float64{}
	for _, l := range s.Links {
		if l.Requests != nil && l.Requests.Rate > 0 {
			period = min(period, l.Requests.Period.Seconds())
		}
	}
	for _, l := range s.Links {
		if l.Requests != nil && l.Requests.Rate > 0 {
			requests[link{l.From, l.To}] += l.Requests.Rate * period
		}
	}
	return loadsOf(requests)
}

// restLoads returns the loads of the healthy lab. A simulation counts requests only at its nodes, so a link gets the
// load of the node that it leads to.
func (e *explorer) restLoads() loads {
	if !e.watcher.Simulated() {
		return loadsOf(e.use.requests)
	}

	all := loads{}
	for _, n := range e.healthy.Nodes {
		all[n.Name] = n.Stats["requests"]
	}
	for _, l := range e.healthy.Links {
		all[l.From+arrow+l.To] = all[l.To]
	}
	return all
}

// similar reports whether two numbers of requests differ by at most a quarter, or by no more than chance explains.
func similar(a, b float64) bool {
	const factor = 1.25
	return max(a, b) <= factor*min(a, b) || !impact.CountsDiffer(a, b, 1)
}

// byLoad returns a trial for each group of its targets that carry a similar load, the heaviest first. The shard with the most
// popular keys does not stand for the others. Each node in checked is killed itself: no other one has its data.
func (t Trial) byLoad(load loads, checked []string) []Trial {
	if len(t.Like) == 0 || t.Role != "" || t.Kind == pairKind {
		return []Trial{t}
	}
	targets := append([]string{t.Target}, t.Like...)
	slices.SortStableFunc(targets, func(a, b string) int { return cmp.Compare(load[b], load[a]) })
	together := func(a, b string) bool {
		ownData := t.killsOne() && (slices.Contains(checked, a) || slices.Contains(checked, b))
		return !ownData && similar(load[a], load[b])
	}
	var trials []Trial
	for len(targets) > 0 {
		end := 1
		for end < len(targets) && together(targets[0], targets[end]) {
			end++
		}
		trials = append(trials, t.on(slices.Sorted(slices.Values(targets[:end]))))
		targets = targets[end:]
	}
	return trials
}

// byLoad splits all trials.
func byLoad(trials []Trial, load loads, checked ...string) []Trial {
	all := make([]Trial, 0, len(trials))
	for _, t := range trials {
		all = append(all, t.byLoad(load, checked)...)
	}
	return all
}

// minPackets is the number of packets at rest from which a link carries something. Fewer only keep a connection alive.
const minPackets = 3

// busiestFirst sorts the trials on links by their packets at rest, within each kind. It leaves out the links that carry
// nothing, because a fault there shows nothing, and returns their names.
func (u usage) busiestFirst(trials []Trial) (sorted []Trial, unused []string) {
	packets := func(t Trial) float64 {
		most := 0.0
		for _, target := range slices.Concat([]string{t.Target}, t.Like, t.alternatives) {
			from, to, _ := strings.Cut(target, arrow)
			most = max(most, u.packets[link{from, to}], minPackets*u.requests[link{from, to}])
		}
		return most
	}
	counted := slices.ContainsFunc(u.links(), func(l link) bool { return u.packets[l] > 0 })
	for _, t := range trials {
		if !counted || !strings.Contains(t.Target, arrow) {
			sorted = append(sorted, t)
			continue
		}
		if packets(t) < minPackets && !t.selection.names(t) {
			unused = append(unused, t.Target)
			continue
		}
		at := len(sorted)
		for at > 0 && sorted[at-1].Kind == t.Kind && clearlyMore(packets(t), packets(sorted[at-1])) {
			at--
		}
		sorted = slices.Insert(sorted, at, t)
	}
	return sorted, slices.Compact(slices.Sorted(slices.Values(unused)))
}

func clearlyMore(a, b float64) bool { return a > b && !similar(a, b) }
