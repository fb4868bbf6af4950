// Package doctor contains `ddsctl doctor`.
package doctor

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"github.com/adrg/xdg"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/preflight"
	"github.com/ddsctl/ddsctl/lib/filetree"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// NewCommand returns `ddsctl doctor`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	var o fixOptions
	cmd := &cobra.Command{
		Use:   "doctor [--fix [LAB...] | --prune]",
		Short: "Check whether this machine can run labs, and how to fix it",
		Long: `Checks the container engine, its version, memory and platform, the tools that
lessons call, and ddsctl's state and data folders. It shows what ddsctl has
stored: runs, the evidence of experiments, logs, its cache and its images.

It also tests what a first start needs inside the engine: it fetches the base
image if it is missing, and checks the disk, Debian's mirror, a new network and
a published port. Only the images that labs need stay afterwards.

The wire, ddsctl's helper container that breaks links, checks which faults the
engine's kernel supports. If no lab is running, ddsctl starts a wire for a
second or two; --no-wire skips this.

Exits with code 3 if no container engine responds, and with code 4 if another
check fails.

With --fix, it removes what a killed or older ddsctl left behind: labs with no
running containers, partly created labs, kernel rules, locks and unfinished
files. It lists everything and asks first. It never touches running labs or
anything that ddsctl did not create.

With --prune, it removes saved runs, evidence and logs that have not changed for
30 days. It keeps the latest run of each scenario and experiment, and runs that
you have renamed. It lists everything and asks first, and needs no engine.`,
		Example: `  ddsctl doctor
  ddsctl doctor --fix --dry-run       list what was left behind
  ddsctl doctor --fix                 remove it after asking
  ddsctl doctor --fix sharded-redis   only what is left of this lab
  ddsctl doctor --prune               remove old runs after asking`,
		Args:              command.Positional(cobra.ArbitraryArgs),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			o.labs = args
			switch {
			case o.fix && o.prune:
				return exit.Usagef("--fix and --prune remove different things: run one after the other")
			case o.fix:
				return doctorFix(cmd.Context(), ws, o)
			case len(args) > 0:
				return exit.Usagef("lab names only work together with --fix")
			case o.prune:
				return doctorPrune(cmd.Context(), ws.Console, o)
			case o.dryRun || o.yes:
				return exit.Usagef("--dry-run and --yes only work together with --fix or --prune")
			}
			return check(cmd.Context(), ws, o.noWire)
		},
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.noWire, "no-wire", false, "skip the kernel: neither check its link faults nor look for leftover rules")
	flags.BoolVar(&o.fix, "fix", false, "remove what an earlier ddsctl left behind")
	flags.BoolVar(&o.prune, "prune", false, "remove runs, evidence and logs that are older than 30 days")
	flags.BoolVar(&o.dryRun, "dry-run", false, "with --fix or --prune: only list what would be removed")
	flags.BoolVar(&o.yes, "yes", false, "with --fix or --prune: do not ask for confirmation")
	command.Excludes(cmd, "prune", "no-wire")
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

// check runs all checks and prints their results.
func check(ctx context.Context, ws *workspace.Workspace, noWire bool) error {
	var refused error
	reach := func(ctx context.Context) (workspace.Engine, error) {
		client, err := ws.Reach(ctx)
		if err == nil && !ws.InCluster() { // a proxy may answer the ping in the engine's place
			_, err = client.Info(ctx)
		}
		refused = err
		return client, err
	}
	var results []doctor.Result
	if ws.InCluster() {
		results = doctor.RunCluster(ctx, reached[doctor.Cluster](reach))
		results = append(results, clusterImages(ctx, ws, refused))
	} else {
		results = doctor.Run(ctx, doctorHost(), reached[doctor.Engine](reach))
		if refused == nil {
			if doctor.Healthy(results) {
				results = rehearse(ctx, ws, results)
			}
			startsLabs := doctor.Healthy(results)
			found, err := findProgram(ctx, ws)
			results = append(results, doctor.Program(found, err))
			switch {
			case noWire, !startsLabs:
			case found.Ready:
				results = append(results, doctor.Wire(wireOffers(ctx, ws))...)
			default:
				results = append(results, doctor.NoWire())
			}
		}
	}
	if refused == nil {
		results = append(results, lessonPrograms(ctx, ws))
	}
	results = append(results, ownFolders()...)
	results = append(results, storedFiles(ctx)...)
	if refused == nil && !ws.InCluster() {
		results = append(results, storedImages(ctx, ws))
	}
	if ctx.Err() != nil { // the checks that it has ended say nothing about the machine
		return ctx.Err()
	}
	rows := make([][]string, 0, len(results))
	for _, r := range results {
		rows = append(rows, []string{r.Check, string(r.State), r.Text})
	}
	if err := ws.Print(results, []string{"CHECK", "STATE", "FOUND"}, rows); err != nil {
		return err
	}
	said := map[string]bool{"": true}
	for _, r := range results {
		if !said[r.Next] {
			said[r.Next] = true
			ws.Say("%s: %s", r.Check, r.Next)
		}
	}
	if !doctor.Healthy(results) {
		if code := exit.Code(refused); code == exit.Unreachable {
			return exit.Status(exit.Unreachable)
		}
		return exit.Status(exit.Unmet)
	}
	return nil
}

// rehearse adds the results of a rehearsed first start. They replace earlier ones of the same check.
func rehearse(ctx context.Context, ws *workspace.Workspace, results []doctor.Result) []doctor.Result {
	client, _ := ws.Engine(ctx) // it is connected, and a container engine
	progress := ws.Progress()
	tried, err := preflight.Run(ctx, client.(preflight.Engine), console.Steps(progress).Image)
	progress.Close()
	if err != nil {
		ws.Warn(err.Error())
	}
	for _, r := range tried {
		results = append(slices.DeleteFunc(results, func(old doctor.Result) bool { return old.Check == r.Check }), r)
	}
	return results
}

// reached returns an engine as the interface that its checks need.
func reached[T any](reach func(context.Context) (workspace.Engine, error)) func(context.Context) (T, error) {
	return func(ctx context.Context) (asked T, err error) {
		client, err := reach(ctx)
		if err == nil {
			asked = client.(T) // each kind of engine implements what its checks need
		}
		return asked, err
	}
}

// clusterImages checks whether ddsctl's images can reach the nodes. If not, labs still run if the nodes have them.
func clusterImages(ctx context.Context, ws *workspace.Workspace, unreachable error) doctor.Result {
	if unreachable != nil {
		return doctor.Result{Check: "images", State: doctor.Skipped, Text: "the cluster does not respond"}
	}
	destination, err := ws.ImageDestination(ctx)
	if err != nil {
		return doctor.Result{Check: "images", State: doctor.Warning, Text: err.Error(), Next: doctor.NextStep(err)}
	}
	return doctor.Result{Check: "images", State: doctor.OK, Text: "built on this machine, for " + destination}
}

// findProgram finds out where the program for containers comes from.
func findProgram(ctx context.Context, ws *workspace.Workspace) (program.Prospect, error) {
	images, err := ws.Supply(ctx)
	if err != nil {
		return program.Prospect{}, err
	}
	return images.Program(ctx)
}

// wireTimeout limits how long the doctor waits for a wire.
const wireTimeout = 30 * time.Second

// wireOffers asks the wire of a running lab what the kernel supports, or starts a temporary wire.
func wireOffers(ctx context.Context, ws *workspace.Workspace) (wire.Capabilities, error) {
	ctx, cancel := context.WithTimeout(ctx, wireTimeout)
	defer cancel()
	client, err := ws.Engine(ctx)
	if err != nil {
		return wire.Capabilities{}, err
	}
	running, err := ws.Running(ctx)
	if err != nil {
		return wire.Capabilities{}, err
	}
	for _, lab := range running {
		if lab.HasHelper(engine.HelperWire) {
			if offers, err := launch.AskWire(ctx, client, lab.Name); err == nil {
				return offers, nil
			}
		}
	}
	progress := ws.Progress()
	defer progress.Close()
	return ws.Launcher().Wire(ctx, console.Steps(progress))
}

func doctorHost() doctor.Host {
	return doctor.Host{LookPath: exec.LookPath, FreeBytes: filetree.FreeBytes, TempDir: os.TempDir()}
}

// ownFolders checks the folders in which ddsctl keeps the user's work.
func ownFolders() []doctor.Result {
	return []doctor.Result{
		doctor.Folder(doctorHost(), "state folder", filepath.Join(xdg.StateHome, "ddsctl"), "your progress and runs"),
		doctor.Folder(doctorHost(), "data folder", filepath.Join(xdg.DataHome, "ddsctl"), "your class"),
	}
}
