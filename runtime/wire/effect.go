package wire

import (
	"cmp"
	"maps"
	"net/netip"
	"slices"
	"time"
)

// Pair is a directed link between two addresses. The zero address represents Outside.
type Pair struct{ From, To netip.Addr }

// Reverse returns the pair for the other direction.
func (p Pair) Reverse() Pair { return Pair{p.To, p.From} }

// IPv6 reports whether the pair's addresses are IPv6 addresses.
func (p Pair) IPv6() bool {
	if p.From.IsValid() {
		return p.From.Is6()
	}
	return p.To.Is6()
}

// Compare orders pairs.
func (p Pair) Compare(q Pair) int { return cmp.Or(p.From.Compare(q.From), p.To.Compare(q.To)) }

// Effect is the combined effect of all faults on a pair.
type Effect struct {
	Cut       bool
	Reset     bool    // responses reset their connection
	Loss      float64 // combined probability
	Rate      int64   // the lowest rate in bits per second; 0 means unlimited
	Delays    []Hold  // they add up
	Reorders  []Hold  // each selects its packets independently
	Duplicate float64 // combined probability
	Selective []Fault // faults for which each packet has to be examined
}

// Hold is a random delay with the given Distribution. For a reordering, it only applies to some packets (Probability).
type Hold struct {
	Delay, Jitter time.Duration
	Distribution  Distribution
	Probability   float64
}

// Queued reports whether packets have to wait or be changed, which nftables rules alone cannot do.
func (e Effect) Queued() bool {
	return e.Reset || e.Rate > 0 || len(e.Delays) > 0 || len(e.Reorders) > 0 || len(e.Selective) > 0
}

// None reports whether packets pass unaffected.
func (e Effect) None() bool { return !e.Cut && e.Loss == 0 && e.Duplicate == 0 && !e.Queued() }

// Equal reports whether two effects are the same.
func (e Effect) Equal(f Effect) bool {
	return e.Cut == f.Cut && e.Reset == f.Reset && e.Loss == f.Loss && e.Rate == f.Rate && e.Duplicate == f.Duplicate &&
		slices.Equal(e.Delays, f.Delays) && slices.Equal(e.Reorders, f.Reorders) &&
		slices.EqualFunc(e.Selective, f.Selective, func(g, h Fault) bool { return g.ID == h.ID })
}

// Selective reports whether each packet has to be examined to decide whether the fault affects it.
func (f Fault) Selective() bool {
	if f.Kind == Request {
		return false
	}
	return f.Selection.selective() || f.Burst > 1 || f.Kind == Corrupt || f.Kind == SlowClose
}

// Effect returns the effect of the fault alone.
func (f Fault) Effect() Effect { return Effect{}.with(f) }

// Queued reports whether the fault makes packets wait or changes them, which nftables rules alone cannot do.
func (f Fault) Queued() bool { return f.Effect().Queued() }

func (e Effect) with(f Fault) Effect {
	if f.Selective() {
		e.Selective = append(slices.Clip(e.Selective), f)
		return e
	}
	switch f.Kind {
	case Cut:
		e.Cut = true
	case Reset:
		e.Reset = true
	case Loss:
		e.Loss = either(e.Loss, f.Probability)
	case Duplicate:
		e.Duplicate = either(e.Duplicate, f.Probability)
	case Rate:
		if e.Rate == 0 || f.Rate < e.Rate {
			e.Rate = f.Rate
		}
	case Delay:
		e.Delays = append(slices.Clip(e.Delays), Hold{f.Delay, f.Jitter, f.distribution(), 1})
	case Reorder:
		e.Reorders = append(slices.Clip(e.Reorders), Hold{f.reorderDelay(), f.Jitter, f.distribution(), f.Probability})
	}
	return e
}

// either returns the probability that at least one of two independent events happens.
func either(p, q float64) float64 { return 1 - (1-p)*(1-q) }

func (f Fault) distribution() Distribution {
	if f.Distribution == "" {
		return Normal
	}
	return f.Distribution
}

// Effects combines faults and returns the effect on each pair of addresses that can communicate. It ignores names that
// the topology does not know (any more), because a removed node has no links.
func Effects(t Topology, faults []Fault) map[Pair]Effect {
	effects := map[Pair]Effect{}
	for _, f := range faults {
		if f.Kind == Request { // it leaves packets as they are
			continue
		}
		for _, pair := range Pairs(t, f) {
			effects[pair] = effects[pair].with(f)
		}
	}
	return effects
}

// Pairs returns the directed pairs of addresses that a fault affects, sorted. Two addresses form a pair if one network
// contains both. Outside forms pairs with the addresses of nodes. A reset affects the opposite direction, because it
// changes responses.
func Pairs(t Topology, f Fault) []Pair {
	if f.Network != "" {
		i, ok := t.network(f.Network)
		if !ok {
			return nil
		}
		t.Networks = t.Networks[i : i+1]
	}
	places := t.places()
	pairs := map[Pair]bool{}
	link := func(from, to []string) {
		for _, a := range from {
			for _, b := range to {
				switch {
				case a == b:
				case f.Kind == Reset:
					places.pairs(b, a, pairs)
				default:
					places.pairs(a, b, pairs)
				}
			}
		}
	}
	if len(f.Sets) > 0 {
		for i, a := range f.Sets {
			for j, b := range f.Sets {
				if i != j {
					link(t.known(a), t.known(b))
				}
			}
		}
	} else {
		from, to := t.known(f.From), t.known(f.To)
		link(from, to)
		if f.Both {
			link(to, from)
		}
	}
	return slices.SortedFunc(maps.Keys(pairs), Pair.Compare)
}

// known expands the names that exist in the topology.
func (t Topology) known(names []string) []string {
	var nodes []string
	for _, name := range names {
		if expanded, err := t.Expand([]string{name}); err == nil {
			nodes = append(nodes, expanded...)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// place is an address with the index of its network. Outside has the zero address.
type place struct {
	address netip.Addr
	network int
}

type places map[string][]place

func (t Topology) places() places {
	all := places{Outside: {{network: -1}}}
	for i, network := range t.Networks {
		for _, gateway := range network.Gateways {
			all[Host] = append(all[Host], place{gateway, i})
		}
		for name, addresses := range t.Nodes {
			for _, address := range addresses {
				if slices.ContainsFunc(network.Subnets, func(s netip.Prefix) bool { return s.Contains(address) }) {
					all[name] = append(all[name], place{address, i})
				}
			}
		}
	}
	return all
}

func (all places) pairs(a, b string, into map[Pair]bool) {
	for _, from := range all[a] {
		for _, to := range all[b] {
			switch {
			case a == Host && b == Outside, a == Outside && b == Host:
				continue // not traffic of the lab
			case a == Outside:
				into[Pair{netip.Addr{}, to.address}] = true
			case b == Outside:
				into[Pair{from.address, netip.Addr{}}] = true
			case from.network == to.network && from.address.Is6() == to.address.Is6():
				into[Pair{from.address, to.address}] = true
			}
		}
	}
}
