package explore

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

// invariants returns the lab for measuring its invariants.
func (e *explorer) invariants() invariant.Lab {
	return invariant.Lab{Seen: e.watcher, Nodes: e.lab, DefaultWithin: e.options.Recovery}
}

// requireInvariants returns an error unless all invariants can be measured, and notes those that are broken.
func (e *explorer) requireInvariants(ctx context.Context) error {
	readings, err := e.invariants().Require(ctx, e.options.Invariants)
	if err != nil {
		return fmt.Errorf("%w: %w", ErrUnfit, err)
	}
	for k, r := range readings {
		if r.Excess > 0 {
			e.brokenBefore = append(e.brokenBefore, Violation{e.options.Invariants[k].Name, r.Measured})
		}
	}
	return nil
}

// checkedNodes returns the nodes in which invariants run their commands.
func (e *explorer) checkedNodes() (nodes []string) {
	for _, i := range e.options.Invariants {
		if i.Command != nil {
			nodes = append(nodes, i.Command.Node)
		}
	}
	return nodes
}

// readInvariants measures each invariant once.
func (e *explorer) readInvariants(ctx context.Context) []invariant.Reading {
	all := make([]invariant.Reading, len(e.options.Invariants))
	for k, i := range e.options.Invariants {
		all[k] = e.invariants().Read(ctx, i, e.steady)
	}
	return all
}

// checkInvariants adds the invariants to an outcome that are worse than before its fault.
func (e *explorer) checkInvariants(ctx context.Context, o *Outcome) {
	from := e.watcher.Now()
	o.changes = map[string]invariant.Change{}
	for k, i := range e.options.Invariants {
		before := o.before[k]
		change, after := invariant.Unchecked, before
		if before.Usable() {
			after = e.invariants().Await(ctx, i, before, from)
			change = e.ledger.Compare(i.Name, before, after)
		}
		o.changes[i.Name] = change
		if change == invariant.Worsened {
			o.Violations = append(o.Violations, Violation{i.Name, after.Since(before)})
		} else if !change.Passes() {
			o.Unchecked = append(o.Unchecked, i.Name)
		}
	}
}
