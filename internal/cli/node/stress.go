package node

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/handle"
	"github.com/ddsctl/ddsctl/images/node/stress"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newStressCommand(con *console.Console) *cobra.Command {
	var load stress.Load
	var o guestOptions
	var hold int64
	cmd := &cobra.Command{
		Use:   "stress",
		Short: "Consume CPU time, memory and disk bandwidth",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if hold > 0 {
				stress.Hold(cmd.Context(), hold, con.Stdin, func() { _, _ = fmt.Fprintln(con.Stdout, handle.Ready) })
				return nil
			}
			return guest(cmd.Context(), con, o, load.Run, load.Check)
		},
	}
	flags := cmd.Flags()
	flags.IntVar(&load.Threads, "cpu", 0, "number of threads that compute")
	flags.IntVar(&load.Writers, "io", 0, "number of threads that write to the disk")
	flags.StringVar(&load.Folder, "folder", "/", "folder to write in")
	flags.Int64Var(&load.Memory, "memory", 0, "bytes of memory to occupy")
	flags.Int64Var(&hold, "hold", 0, "only occupy this many bytes until the standard input ends")
	o.addFlags(cmd)
	return cmd
}
