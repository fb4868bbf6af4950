package doctor

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// This file shows what ddsctl has stored, and prunes old records.

// storedFiles returns a line for each kind of file that ddsctl keeps, and one that offers to prune, if there is a need.
func storedFiles(ctx context.Context) []doctor.Result {
	records, _ := stored.Records(ctx) // the caller notices an interruption
	summary := func(kind stored.Kind, noun, folder string) string {
		some := slices.DeleteFunc(slices.Clone(records), func(r stored.Record) bool { return r.Kind != kind })
		if len(some) == 0 {
			return "none"
		}
		return fmt.Sprintf("%s, %s in %s", plural.Count(len(some), noun), sizeOf(some), folder)
	}
	line := func(check, text string) doctor.Result {
		return doctor.Result{Check: check, State: doctor.OK, Text: text}
	}

	results := []doctor.Result{
		line("saved runs", summary(stored.Run, "run", stored.Runs())),
		line("saved evidence", summary(stored.Evidence, "experiment", stored.Experiments())),
		line("saved logs", summary(stored.Log, "log", stored.Logs()+" and "+os.TempDir())),
		line("progress and classes", size(stored.OwnWork(ctx))),
		line("cache", size(stored.Size(ctx, stored.Cache()))+" in "+stored.Cache()),
	}

	if old := oldOf(records); len(old) > 0 {
		text := fmt.Sprintf("%d older than %d days, %s", len(old), stored.OldAfterDays, sizeOf(old))
		offer := line("old records", text)
		offer.Next = "`ddsctl doctor --prune` lists them, and asks before it removes them"
		results = append(results, offer)
	}
	return results
}

// storedImages sums up the images that ddsctl has built. The container engine must be connected.
func storedImages(ctx context.Context, ws *workspace.Workspace) doctor.Result {
	const check = "built images"
	var built []engine.Image
	images, err := ws.Supply(ctx)
	if err == nil {
		built, err = images.Built(ctx)
	}
	if err != nil {
		return doctor.Result{Check: check, State: doctor.Warning, Text: err.Error(), Next: hint.Of(err)}
	}

	var bytes int64
	for _, image := range built {
		bytes += image.Size
	}
	text := plural.Count(len(built), "image") + ", " + size(bytes)
	if len(built) > 1 {
		text += " (shared layers count for each)"
	}
	return doctor.Result{Check: check, State: doctor.OK, Text: text}
}

func size(bytes int64) string { return numfmt.Bytes(float64(bytes)) }

func sizeOf(records []stored.Record) string {
	var bytes int64
	for _, r := range records {
		bytes += r.Bytes
	}
	return size(bytes)
}

func oldOf(records []stored.Record) []stored.Record {
	now := time.Now()
	all := append([]stored.Record{}, records...) // never null in JSON
	return slices.DeleteFunc(all, func(r stored.Record) bool { return !r.IsOld(now) })
}

// pruneResult is the JSON output of `ddsctl doctor --prune`. It must stay compatible.
type pruneResult struct {
	DryRun  bool            `json:"dry_run,omitempty"`
	Removed []stored.Record `json:"removed"`
}

func doctorPrune(ctx context.Context, con *console.Console, o fixOptions) error {
	records, err := stored.Records(ctx)
	if err != nil {
		return err
	}
	old := oldOf(records)
	if len(old) == 0 {
		con.Say("nothing to prune: ddsctl keeps the last %d days, and the latest run of each scenario and experiment",
			stored.OldAfterDays)
		if con.Format == output.Table {
			return nil
		}
	}

	var rows [][]string
	for _, r := range old {
		rows = append(rows, []string{string(r.Kind), r.Changed.Format(time.DateOnly), size(r.Bytes), r.Path})
	}
	err = con.Print(pruneResult{o.dryRun, old}, []string{"KIND", "CHANGED", "SIZE", "NAME"}, rows)
	if err != nil || o.dryRun || len(old) == 0 {
		return err
	}

	total := fmt.Sprintf("%s (%s)", plural.Count(len(old), "record"), sizeOf(old))
	if !o.yes {
		if agreed, err := con.Confirm(ctx, "Remove "+total+"?", "add --yes to remove everything listed"); !agreed {
			return err
		}
	}
	for _, r := range old {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		err = errors.Join(err, os.RemoveAll(r.Path))
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("remove old records: %w", err), "check their owner and their permissions")
	}
	con.Say("removed %s", total)
	return nil
}
