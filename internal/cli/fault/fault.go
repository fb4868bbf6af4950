// Package fault contains the commands of `ddsctl fault`.
package fault

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// NewCommand returns `ddsctl fault`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	return command.Group("fault", "Inject faults into a running lab, and heal them",
		`A fault affects nodes (kill, pause, cpu, ...) or the links between them (cut,
delay, loss, ...). You can combine faults. Each one stays active until you heal
it or until its --for duration expires, even if ddsctl is killed in the meantime.`,
		newInjectCommand(ws), newListCommand(ws), newHealCommand(ws), newKindsCommand(ws.Console), newKeepCommand(ws),
	)
}

func newListCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "list [LAB]",
		Short: "List active faults, and whether they take effect",
		Long: `Lists the active faults of a running lab, oldest first. VERIFIED shows whether a
fault has a measurable effect: "yes", "no", or "not yet" if nothing has
triggered it so far, for example if the link has no traffic or the node has not
reached the limit. In JSON, "not yet" is "unknown".`,
		Example:           "  ddsctl fault list\n  ddsctl fault list sharded-redis -o json",
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			picked, err := ws.Find(cmd.Context(), strings.Join(args, ""))
			if err != nil {
				return err
			}
			lab, err := ws.OpenFaults(cmd.Context(), picked)
			if err != nil {
				return err
			}
			defer lab.Close() // read-only use, so an error in Close does not matter
			faults, err := lab.Faults(cmd.Context())
			if err != nil {
				return err
			}
			records, err := lab.Injector().Records(cmd.Context())
			if err != nil {
				return err
			}
			concealed := fault.Concealed(records)
			if concealed {
				ws.Say("an incident is under way in %s, and its cause is not listed; `ddsctl fault heal --all` ends it", lab.Project)
			}
			if len(faults) == 0 && ws.Format == output.Table {
				if !concealed {
					ws.Say("no active faults in %s", lab.Project)
				}
				return nil
			}
			return printFaults(ws.Console, faults)
		},
	}
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func printFaults(con *console.Console, faults []telemetry.Fault) error {
	now := time.Now()
	rows := make([][]string, 0, len(faults))
	for _, f := range faults {
		ends := "when healed"
		if f.Expires != nil {
			ends = "in " + output.Age(f.Expires.Sub(now))
		}
		if f.Backstop {
			ends = "with its step, at the latest " + ends
		}
		since := console.ClockTime(f.Start)
		rows = append(rows, []string{f.ID, f.Kind, f.Target, f.Detail, since, ends, console.Effect(f)})
	}
	header := []string{"ID", "KIND", "TARGET", "STRENGTH", "SINCE", "ENDS", "VERIFIED"}
	return con.Print(faults, header, rows, "SINCE", "KIND")
}

func newHealCommand(ws *workspace.Workspace) *cobra.Command {
	var all bool
	cmd := &cobra.Command{
		Use:   "heal [LAB] ID|NODE...|--all",
		Short: "Heal faults: restore nodes and links to how they were",
		Example: `  ddsctl fault heal delay-1
  ddsctl fault heal redis-2        the faults on this node and on its links
  ddsctl fault heal --all
  ddsctl fault heal sharded-redis --all`,
		SuggestFor:        []string{"undo", "rm", "remove", "delete", "clear"},
		ValidArgsFunction: completeFaults(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			return faultHeal(cmd.Context(), ws, args, all)
		},
	}
	cmd.Flags().BoolVar(&all, "all", false, "heal all faults of the lab")
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func faultHeal(ctx context.Context, ws *workspace.Workspace, args []string, all bool) error {
	meant, ids, err := ws.Split(ctx, args, workspace.PickBefore)
	if err != nil {
		return err
	}
	switch {
	case all && len(ids) > 0:
		return exit.Usagef("give either fault IDs or --all, not both")
	case !all && len(ids) == 0:
		return exit.Usagef("which fault? `ddsctl fault list` shows the IDs, --all heals all of them")
	}
	if err := ws.RestoreWire(ctx, meant); err != nil {
		return err
	}
	lab, err := ws.OpenFaults(ctx, meant)
	if err != nil {
		return err
	}
	defer lab.Close() // the result stays, and its error was already reported
	var healed []telemetry.Fault
	var unknown []string
	done := ws.Waiting("the faults to heal")
	if all {
		healed, err = lab.Injector().HealAll(ctx)
	} else {
		healed, unknown, err = healNamed(ctx, lab.Injector(), ids)
	}
	done()
	if err == nil && len(unknown) > 0 {
		err = hint.Wrap(fmt.Errorf("no active fault %q in %s: %w", unknown[0], lab.Project, engine.ErrNotFound),
			"`ddsctl fault list` shows the active faults")
	}
	if err != nil {
		for _, f := range healed {
			sayHealed(ws.Console, f)
		}
		return err
	}
	if ws.Format != output.Table {
		return printFaults(ws.Console, healed)
	}
	if len(healed) == 0 {
		ws.Say("no active faults in %s", lab.Project)
	}
	for _, f := range healed {
		sayHealed(ws.Console, f)
	}
	return nil
}

func sayHealed(con *console.Console, f telemetry.Fault) {
	text := strings.TrimSpace(strings.Join([]string{f.ID, f.Kind, f.Target, f.Detail}, " "))
	if fault.TraitsOf(f.Kind).Scope == fault.ScopeRequests {
		text += " (" + f.Outcome() + ")"
	}
	con.Say("healed %s", text)
}

func newKindsCommand(con *console.Console) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "kinds",
		Short: "List the kinds of faults",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(*cobra.Command, []string) error {
			var kinds []fault.Help
			var rows [][]string
			for _, k := range fault.Kinds() {
				help := k.Help()
				kinds = append(kinds, help)
				rows = append(rows, []string{help.Name, help.On, help.Summary, "ddsctl fault inject " + help.Example})
			}
			err := con.Print(kinds, []string{"KIND", "ON", "DOES", "EXAMPLE"}, rows, "EXAMPLE", "ON")
			if _, ok := console.Terminal(con.Stdout); ok && con.Format == output.Table {
				con.Tell("\n`ddsctl fault inject KIND --help` has an example and the flags of a kind.")
			}
			return err
		},
	}
	command.FormatFlag(cmd, con)
	command.Paged(cmd, con)
	return cmd
}

// completeFaults completes [LAB] ID... with the faults of the named lab or the only one.
func completeFaults(ws *workspace.Workspace) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		ctx, cancel := context.WithTimeout(cmd.Context(), command.CompletionTimeout)
		defer cancel()
		var list []cobra.Completion
		labs := command.CompleteRunning(ws, cmd)
		if len(args) == 0 {
			for _, l := range labs {
				list = append(list, command.Completion(l))
			}
		}
		picked, given, err := workspace.PickFirst(labs, args)
		if err != nil {
			return list, cobra.ShellCompDirectiveNoFileComp
		}
		lab, err := ws.OpenFaults(ctx, picked)
		if err != nil {
			return list, cobra.ShellCompDirectiveNoFileComp
		}
		defer lab.Close() // read-only use, so an error in Close does not matter
		faults, err := lab.Faults(ctx)
		if err != nil {
			return list, cobra.ShellCompDirectiveNoFileComp
		}
		for _, f := range faults {
			if !slices.Contains(given, f.ID) {
				list = append(list, cobra.CompletionWithDesc(f.ID, strings.TrimSpace(f.Kind+" "+f.Target+" "+f.Detail)))
			}
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}

func newKeepCommand(ws *workspace.Workspace) *cobra.Command {
	return &cobra.Command{
		Use:    "keep PROJECT",
		Short:  "Heal the faults on a lab's nodes when their time is over, then exit",
		Hidden: true,
		Args:   command.Positional(cobra.ExactArgs(1)),
		RunE:   func(cmd *cobra.Command, args []string) error { return ws.KeepFaults(cmd.Context(), args[0]) },
	}
}
