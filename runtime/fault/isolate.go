package fault

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// isolate cuts all links of nodes.
type isolate struct{}

func (isolate) Help() Help {
	return Help{Name: "isolate", On: OnLinks, Summary: "cut all links of a node, which keeps running",
		Params: withSelection(), Example: "isolate redis-2"}
}

func (isolate) Traits() Traits {
	return Traits{Scope: ScopeAllLinks, Cuts: true, Effect: "NODE is cut off from the network", Verb: "got cut off"}
}

func (isolate) Faults(targets []string, p Params) ([]wire.Fault, error) {
	nodes, err := names(targets)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("isolate: %w", err), "name nodes; use cut for a single link")
	}
	f := wire.Isolate(nodes...)
	f.Selection, err = p.selection()
	return []wire.Fault{f}, err
}

// names splits comma-separated lists into names.
func names(targets []string) ([]string, error) {
	var all []string
	for _, list := range targets {
		for name := range strings.SplitSeq(list, ",") {
			name = strings.TrimSpace(name)
			if name == "" || strings.ContainsAny(name, "<>|") {
				return nil, fmt.Errorf("%q is not a list of nodes", list)
			}
			if !slices.Contains(all, name) {
				all = append(all, name)
			}
		}
	}
	return all, nil
}
