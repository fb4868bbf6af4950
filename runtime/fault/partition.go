package fault

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// partition cuts the links between groups of nodes.
type partition struct{}

func (partition) Help() Help {
	return Help{Name: "partition", On: OnLinks, Summary: "cut the links between groups of nodes; nodes in no group can reach all others",
		Params: withSelection(), Example: "partition etcd-1,etcd-2 etcd-3"}
}

func (partition) Traits() Traits {
	return Traits{Scope: ScopeGroups, Cuts: true, Effect: "the network is split"}
}

func (partition) Faults(targets []string, p Params) ([]wire.Fault, error) {
	var sets [][]string
	group := map[string]int{} // by node
	for _, text := range targets {
		for side := range strings.SplitSeq(text, "|") {
			set, err := names([]string{side})
			if err != nil {
				return nil, hint.Wrap(fmt.Errorf("partition: %w", err), "write the groups as a,b c,d or 'a,b|c,d'")
			}
			for _, name := range set {
				if other, taken := group[name]; taken && other != len(sets) {
					return nil, hint.Wrap(fmt.Errorf("partition: %s is in two groups", name), "name each node once: ddsctl fault inject partition etcd-1,etcd-2 etcd-3")
				}
				group[name] = len(sets)
			}
			sets = append(sets, set)
		}
	}
	if len(sets) < 2 {
		return nil, hint.Wrap(fmt.Errorf("partition: a single group cannot be cut off from anything"), "name at least two groups: a,b c,d; or use isolate")
	}
	f := wire.Partition(sets...)
	var err error
	f.Selection, err = p.selection()
	return []wire.Fault{f}, err
}
