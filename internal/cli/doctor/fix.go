package doctor

import (
	"context"
	"errors"
	"maps"
	"path/filepath"
	"slices"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/leftover"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

type fixOptions struct {
	fix, prune, dryRun, yes, noWire bool
	labs                            []string
}

// fixResult is the JSON output of `ddsctl doctor --fix`. It must stay compatible.
type fixResult struct {
	DryRun  bool            `json:"dry_run,omitempty"`
	Removed []leftover.Item `json:"removed"`
}

func doctorFix(ctx context.Context, ws *workspace.Workspace, o fixOptions) error {
	client, err := ws.Reach(ctx)
	if err != nil {
		return err
	}
	place := leftover.Place{Engine: client, Life: lifecycle.New(client, lifecycle.Options{Address: client.Address()}), LockDir: lock.Dir(), Labs: o.labs,
		Folders: []string{filepath.Join(xdg.StateHome, "ddsctl"), filepath.Join(xdg.DataHome, "ddsctl"), filepath.Join(xdg.CacheHome, "ddsctl")}}
	if !o.noWire {
		place.Kernel = trialWire{ws}
	}
	found, err := place.Find(ctx)
	if errors.Is(err, engine.ErrUnreachable) {
		return err
	}
	if err != nil {
		return hint.Wrap(err, "--no-wire skips the kernel")
	}
	abandoned, err := abandonedCopies(ctx, client, o.labs)
	if err != nil {
		return err
	}
	for _, group := range abandoned {
		found.Labs = slices.DeleteFunc(found.Labs, func(l leftover.Lab) bool { return group.Sandbox.Has(l.Name) })
	}

	result := fixResult{DryRun: o.dryRun, Removed: append(found.Items(), itemsOf(abandoned)...)}
	if len(result.Removed) == 0 {
		ws.Say("nothing to clean up")
		if ws.Format == output.Table {
			return nil
		}
		return ws.Print(result, nil, nil)
	}
	if err := showLeftovers(ws.Console, result); err != nil || o.dryRun {
		return err
	}
	if !o.yes {
		if agreed, err := ws.Confirm(ctx, "Remove all of this?", "add --yes to remove everything listed"); !agreed {
			return err
		}
	}
	progress := ws.Progress()
	err = place.Remove(ctx, found, console.Steps(progress).Step)
	for _, group := range abandoned {
		err = errors.Join(err, group.Remove(ctx, client, console.Steps(progress)))
	}
	progress.Close()
	if err == nil {
		ws.Say("removed %s", plural.Count(len(result.Removed), "leftover"))
	}
	return err
}

// abandonedCopies returns the private copies of commands that were killed. If labs are named, it only returns those,
// and their copies.
func abandonedCopies(ctx context.Context, e copies.Engine, labs []string) ([]copies.Group, error) {
	groups, err := copies.Abandoned(ctx, e)
	return slices.DeleteFunc(groups, func(g copies.Group) bool {
		isNamed := func(name string) bool { return !g.Copies[g.Sandbox.Name(name)].Empty() }
		return len(labs) > 0 && !slices.ContainsFunc(labs, isNamed)
	}), err
}

func itemsOf(abandoned []copies.Group) (items []leftover.Item) {
	const why = "the command that started this private copy has ended"
	for _, group := range abandoned {
		var found leftover.Found
		for _, name := range slices.Sorted(maps.Keys(group.Copies)) {
			found.Labs = append(found.Labs, leftover.Lab{Name: name, Why: why, Made: group.Copies[name]})
		}
		items = append(items, found.Items()...)
		items = append(items, leftover.Item{Kind: "folder", Name: group.Sandbox.Path(), Why: why})
	}
	return items
}

func showLeftovers(con *console.Console, result fixResult) error {
	rows := make([][]string, 0, len(result.Removed))
	for _, item := range result.Removed {
		rows = append(rows, []string{item.Kind, item.Name, item.Lab, item.Why})
	}
	return con.Print(result, []string{"KIND", "NAME", "LAB", "WHY"}, rows)
}

// trialWire inspects the kernel of the engine's host with a temporary wire helper.
type trialWire struct{ ws *workspace.Workspace }

func (t trialWire) Remnants(ctx context.Context, projects []string) (found []wire.Remnant, err error) {
	err = t.with(ctx, func(client *wire.Client) (err error) {
		found, err = client.Remnants(ctx, projects)
		return err
	})
	return found, err
}

func (t trialWire) Sweep(ctx context.Context, remnants []wire.Remnant) error {
	return t.with(ctx, func(client *wire.Client) error { return client.Sweep(ctx, remnants) })
}

func (t trialWire) with(ctx context.Context, use func(*wire.Client) error) error {
	progress := t.ws.Progress()
	defer progress.Close()
	return t.ws.Launcher().TryWire(ctx, console.Steps(progress), use)
}
