package lab

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func newURLCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "url [LAB] [NODE|SERVICE...]",
		Short: "Print the addresses of a running lab",
		Long: `Prints the addresses that a running lab publishes on this machine, one per line,
ready to open or to pass to another command. Use -o table to see which node is
behind each address.`,
		Example: `  ddsctl lab url
  ddsctl lab url sharded-redis twemproxy
  redis-cli -u "$(ddsctl lab url twemproxy)" ping`,
		ValidArgsFunction: command.CompleteNodes(ws, 0, true),
		RunE: func(cmd *cobra.Command, args []string) error {
			return labURL(cmd.Context(), ws, cmd.Flags().Changed("output"), args)
		},
	}
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func labURL(ctx context.Context, ws *workspace.Workspace, formatted bool, args []string) error {
	lab, words, err := ws.SplitExisting(ctx, args, workspace.PickFirst)
	if err != nil {
		return err
	}
	ws.SayIfStopped(lab)
	selected, err := lab.Selection(words)
	if err != nil {
		return err
	}
	list := []workspace.Address{}
	for _, address := range ws.AddressesOf(ctx, lab) {
		for _, c := range lab.Nodes() {
			if c.Service == address.Service && selected(c) {
				list = append(list, address)
				break
			}
		}
	}
	if len(list) == 0 {
		ws.Say("no published addresses")
	}
	if !formatted {
		for _, address := range list {
			if _, err := ws.Stdout.Write([]byte(address.URL + "\n")); err != nil {
				return err
			}
		}
		return nil
	}
	rows := make([][]string, len(list))
	for i, x := range list {
		rows[i] = []string{x.Node, x.URL, x.Label}
	}
	return ws.Print(list, []string{"NODE", "ADDRESS", "WHAT"}, rows)
}
