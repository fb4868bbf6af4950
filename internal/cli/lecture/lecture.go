// Package lecture contains `ddsctl lecture`.
package lecture

import (
	"net/url"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/class"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/lecture"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl lecture`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	var o lecture.Options
	var dryRun bool
	cmd := &cobra.Command{
		Use:   "lecture LAB|DIR...",
		Short: "Let students vote on a prediction, then test it in a live lab",
		Long: `Asks your audience a lab's questions. Students scan a QR code, vote, discuss, and
vote again. Then the lab runs, measures the answer, and shows the fix. Enter
takes the next step, the left arrow undoes it, and ? lists the keys.

LAB/QUESTION asks only one question; press m to list them. LAB/TASK shows the
solution of a task. Several arguments, from any labs, come in the given order.
If a lecture ends early, the same command offers to resume it, with its votes
and addresses.

Only the voting page is reachable from the network, and only this terminal
controls the lecture. Votes are anonymous and earn no points.

If you teach a class from this machine, the lecture marks its open homework, and
asks before it shows the solution of an assigned task.

The lecture starts one lab at a time, and removes it afterwards. It asks before
it uses a lab that is running. Without an engine, it plays the lab's recording.`,
		Example: `  ddsctl lecture sharded-redis
  ddsctl lecture sharded-redis --dry-run
  ddsctl lecture rate-limiting/refused caching-layer/gathered
  ddsctl lecture ./my-lab --trust --recording my-lab.jsonl.zst
  ddsctl lecture hot-shard --listen 127.0.0.1:7070 --url https://example.org`,
		Args:              command.Positional(cobra.MinimumNArgs(1)),
		ValidArgsFunction: completeEach,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.URL != "" && !isWebAddress(o.URL) {
				return exit.Usagef("invalid address: --url %s: use one such as https://vote.example.org", o.URL)
			}
			if !cmd.Flags().Changed("listen") {
				o.Listen = "" // a resumed lecture has its own
			}
			o.Labs = args
			o.Homework = class.OpenHomework(cmd.Context(), ws.Console)
			if !dryRun {
				return lecture.Give(cmd.Context(), ws, o)
			}

			plan, err := lecture.PlanOf(cmd.Context(), ws, o)
			if err != nil {
				return err
			}
			return printAgenda(ws.Console, plan)
		},
	}
	cmd.Flags().StringVar(&o.Listen, "listen", lecture.DefaultListen, "address and port of the voting page")
	cmd.Flags().StringVar(&o.URL, "url", "", "address that students open, if ddsctl is behind a proxy or a tunnel")
	cmd.Flags().StringVar(&o.Recording, "recording", "",
		"recorded lesson to play if the lab fails (default: the built-in one)")
	_ = cmd.MarkFlagFilename("recording")
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "only print the agenda, with answers, reasons, evidence and minutes")
	command.FormatFlag(cmd, ws.Console)
	command.Needs(cmd, "output", "dry-run")
	command.Excludes(cmd, "dry-run", "listen", "url")
	command.TrustFlag(cmd, &o.Trust)
	command.LabArgument(cmd)
	return cmd
}

// completeEach completes every argument like the first one.
func completeEach(cmd *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
	return command.CompleteSources(cmd, nil, word)
}

func isWebAddress(text string) bool {
	u, err := url.Parse(text)
	return err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Hostname() != ""
}
