package lab

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

func upFlags(cmd *cobra.Command, o *workspace.Request) {
	command.SourceFlags(cmd, &o.Source)
	flags := cmd.Flags()
	flags.BoolVar(&o.NoWait, "no-wait", false, "do not wait until the nodes are ready")
	flags.BoolVar(&o.DryRun, "dry-run", false, "show what would change, without changing anything")
	flags.BoolVar(&o.ForceRecreate, "force-recreate", false, "recreate all containers, even if nothing has changed")
	flags.BoolVarP(&o.RenewAnonymous, "renew-anon-volumes", "V", false,
		"recreate all containers with new anonymous volumes; the old ones stay until the lab is removed")
	flags.BoolVar(&o.ResetVariables, "reset-variables", false,
		"drop the environment variables that the lab was started with")
	flags.BoolVar(&o.Source.NoTraffic, "no-traffic", false, "do not start the lab's traffic")
	flags.BoolVar(&o.NoWire, "no-wire", false, "do not start the wire, the helper that observes and breaks the lab's links")
}

func newUpCommand(ws *workspace.Workspace) *cobra.Command {
	var o workspace.Request
	cmd := &cobra.Command{
		Use:   "up LAB|DIR",
		Short: "Start a lab",
		Long: `Starts a lab from the catalogue, or any folder with a Compose file, waits until
every node is ready, and prints how to reach it.

Running it again changes nothing, unless you edited the files: then it updates
what they affect. If you interrupt it (Ctrl-C), the same command continues where
it stopped. A node that a fault has taken down starts again, and that fault ends.

A running project keeps its files, profiles and environment variables, unless
you set other ones, also in .env. Another folder with the same name replaces it
only if you name it with --name.

The workloads of lab.yaml start with a teaching lab. In your own project, they
wait for "ddsctl traffic start", because their requests would change your data.

A stopped lab, as after a reboot, resumes with its data, its variant and your
edited files, but without its faults.`,
		Example: `  ddsctl lab up sharded-redis
  ddsctl lab up sharded-redis --name second --free-ports
                                                 a second copy next to the first
  ddsctl lab up ./my-folder                      any folder with a Compose file
  ddsctl lab up ./my-folder --dry-run            show what it would do`,
		SuggestFor:        []string{"start", "run", "create"},
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE:              func(cmd *cobra.Command, args []string) error { return labUp(cmd.Context(), ws, o, args) },
	}
	upFlags(cmd, &o)
	cmd.Flags().StringVar(&o.Source.Name, "name", "", "name of the running lab (default: the lab's own name)")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func labUp(ctx context.Context, ws *workspace.Workspace, o workspace.Request, args []string) error {
	switch {
	case len(args) == 1:
		o.Ref = args[0]
		if info, err := os.Stat(o.Ref); err == nil && !info.IsDir() { // store the file with the lab, not only its folder
			o.Ref, o.Source.Files = "", append([]string{o.Ref}, o.Source.Files...)
		}
	case len(o.Source.Files) == 0:
		return exit.Usagef("which lab? `ddsctl lab list` shows the catalogue; a folder with a Compose file works too")
	}
	o.IfRunning = workspace.Start
	return bringUp(ctx, ws, o, true)
}

// upResult is the JSON output of `ddsctl lab up`, `apply` and `scale`. It must stay compatible.
type upResult struct {
	Name      string              `json:"name"`
	Lab       string              `json:"lab"`
	Source    string              `json:"source"`
	Changed   bool                `json:"changed"`
	DryRun    bool                `json:"dry_run,omitempty"`
	Outcomes  []plan.Outcome      `json:"outcomes"`
	Addresses []workspace.Address `json:"addresses"`
	Try       []format.Try        `json:"try"`
	Warnings  []string            `json:"warnings"`
	Duration  int64               `json:"duration_ns"`
}

// bringUp starts or updates a lab, and prints what changed. With welcome, it also prints how to reach the lab.
func bringUp(ctx context.Context, ws *workspace.Workspace, r workspace.Request, welcome bool) error {
	up, err := ws.Ensure(ctx, r)
	keepsDeadNodes := r.KeepFaults || r.Scale != nil
	if err == nil && up.Result.Changed() && !r.DryRun && !r.NoWait && !keepsDeadNodes {
		err = requireStillRunning(ctx, ws, up)
	}
	if err != nil {
		return err
	}
	lab, result := up.Files, up.Result
	data := upResult{Name: result.Project, Lab: lab.Slug, Source: lab.Source, Changed: result.Changed(), DryRun: r.DryRun,
		Outcomes: result.Outcomes, Addresses: []workspace.Address{}, Try: []format.Try{}, Warnings: result.Warnings, Duration: int64(result.Duration)}
	if r.DryRun {
		sayPlan(ws.Console, result)
		return printUp(ws.Console, data)
	}
	up.SayUp()
	if r.Scale == nil {
		up.SayHeldTraffic(ctx)
	}
	if welcome {
		up.SayReplacedCopy()
	}
	if up.Lab.Source != lab.Source { // none of the lab's containers had to change, and there is no helper
		ws.Say("note: no container had to be recreated, so %s is still recorded as started from %s; use --force-recreate to change that", result.Project, up.Lab.Source)
	}
	up.Lab.Opened = lab
	data.Addresses = append(data.Addresses, ws.AddressesOf(ctx, up.Lab)...)
	data.Try = append(data.Try, lab.Try()...)
	var missing []string
	data.Try = slices.DeleteFunc(data.Try, func(t format.Try) bool {
		lacks := shell.Missing(t.Run)
		missing = append(missing, lacks...)
		return len(lacks) > 0
	})
	if r.Source.FreePorts || up.Lab.Asked().FreePorts {
		data.Try = workspace.AtFreePorts(ctx, lab, data.Try, data.Addresses)
	}
	if welcome {
		sayAddresses(ws.Console, data.Addresses)
		sayTry(ws.Console, up.Lab, data)
		sayMissing(ws, lab, missing)
		sayProxy(ws, lab)
	}
	return printUp(ws.Console, data)
}

func printUp(con *console.Console, data upResult) error {
	if con.Format == output.Table {
		return nil
	}
	if data.Outcomes == nil {
		data.Outcomes = []plan.Outcome{}
	}
	if data.Warnings == nil {
		data.Warnings = []string{}
	}
	return con.Print(data, nil, nil)
}

func sayPlan(con *console.Console, result lifecycle.Result) {
	if !result.Changed() {
		con.Say("%s: nothing to change", result.Project)
		return
	}
	for line := range strings.SplitSeq(strings.TrimSpace(result.Plan.String()), "\n") {
		con.Say("would %s", line)
	}
}

func sayAddresses(con *console.Console, list []workspace.Address) {
	if len(list) == 0 {
		return
	}
	con.Say("\nconnect to it:")
	width := 0
	for _, x := range list {
		width = max(width, len(x.URL))
	}
	for _, x := range list {
		what := x.Node
		if x.Label != "" {
			what += ", " + x.Label
		}
		con.Say("  %s%s   %s", con.PaintErr(x.URL, lipgloss.NewStyle().Foreground(lipgloss.Cyan)), strings.Repeat(" ", width-len(x.URL)), what)
	}
}

func sayTry(con *console.Console, running workspace.Lab, data upResult) {
	lab, name := running.Opened, data.Name
	commands := append([]format.Try(nil), data.Try...)
	if lab.Format != nil && len(lab.Format.Exercises) > 0 {
		learn := format.Try{
			Run:   "ddsctl learn " + quote.Path(handout.Ref(lab)),
			About: "work through it step by step: questions, commands and explanations",
		}
		commands = append([]format.Try{learn}, commands...)
	}
	dash := format.Try{Run: "ddsctl dash " + name, About: "watch it live, and break it with a key"}
	commands = append([]format.Try{dash}, commands...)
	guide := format.Try{Run: "ddsctl lab show " + lab.Slug, About: "its guide: what to predict, do and watch"}
	if lab.Guide() != "" && !slices.ContainsFunc(commands, func(t format.Try) bool { return t.Run == guide.Run }) {
		commands = append(commands, guide)
	}
	down := format.Try{Run: running.DownCommand(), About: "remove everything again"}
	if len(userdata.Volumes(running.State)) > 0 {
		down.About = "remove it again, and keep its data"
	}
	commands = append(commands, down)
	con.Say("\ntry next:")
	sayCommands(con, commands)
}

// sayCommands prints commands with their descriptions in one column. That of a long command is on the next line.
func sayCommands(con *console.Console, commands []format.Try) {
	width := 0
	for _, c := range commands {
		if len(c.Run) <= maxAlignedTry {
			width = max(width, len(c.Run))
		}
	}

	for _, c := range commands {
		if len(c.Run) > width && c.About != "" {
			con.Say("  %s", c.Run)
			c.Run = ""
		}
		con.Say("%s", strings.TrimRight(fmt.Sprintf("  %-*s   %s", width, c.Run, c.About), " "))
	}
}

// sayMissing names the programs for lack of which suggestions were left out.
func sayMissing(ws *workspace.Workspace, lab *labs.Lab, missing []string) {
	if len(missing) == 0 {
		return
	}
	missing = slices.Compact(slices.Sorted(slices.Values(missing)))
	text := "\nother suggestions need " + strings.Join(missing, " and ") + ", which this machine does not have"
	if lab.Guide() != "" && !ws.InCluster() && !slices.ContainsFunc(missing, func(name string) bool { return !shell.IsTool(name) }) {
		text += "; `ddsctl learn` brings its own"
	}
	ws.Say("%s", text)
}

// maxAlignedTry is the length of the longest command that is aligned with the others.
const maxAlignedTry = 60
