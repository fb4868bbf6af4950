package workspace

import (
	"context"

	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

// SplitSteady is like Split, but first waits until no other command is changing the lab. Until release is called, such
// commands wait in turn.
func (ws *Workspace) SplitSteady(
	ctx context.Context, args []string, split Splitter,
) (lab Lab, rest []string, release func(), err error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return Lab{}, nil, nil, err
	}

	// A node that is being replaced may be missing, so the first choice of the lab does not look at the names of nodes.
	// If there is no lab to wait for, Split returns the reason.
	held, _, _ := PickBefore(all, args)
	if ws.Named != "" {
		held, _ = Pick(all, ws.Named)
	}

	say := func(p lifecycle.Progress) { ws.Say("%s", p.Text) }
	for {
		if release, err = ws.Launcher().HoldSteady(ctx, held.Name, say); err != nil {
			return Lab{}, nil, nil, err
		}

		lab, rest, err = ws.Split(ctx, args, split)
		if err == nil && lab.Name == held.Name {
			return lab, rest, release, nil
		}

		release()
		if err != nil {
			return Lab{}, nil, nil, err
		}
		held = lab
	}
}
