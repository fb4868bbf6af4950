package doctor

import (
	"context"
	"errors"
	"path/filepath"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/leftover"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

type fixOptions struct {
	fix, dryRun, yes, noWire bool
	labs                     []string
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
	result := fixResult{DryRun: o.dryRun, Removed: found.Items()}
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
	progress.Close()
	if err == nil {
		ws.Say("removed %s", console.Count(len(result.Removed), "leftover"))
	}
	return err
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
