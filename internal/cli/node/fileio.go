package node

import (
	"context"
	"errors"
	"io/fs"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/fileio"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func newFileIOCommand(con *console.Console) *cobra.Command {
	var fault fileio.Fault
	var fail string
	var on []string
	var o companionOptions
	cmd := &cobra.Command{
		Use:   fileio.Role,
		Short: "Delay the file accesses of the programs in another container, or make them fail",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			for _, access := range on {
				fault.On = append(fault.On, fileio.Access(access))
			}
			if fail != "" {
				var known bool
				if fault.Errno, known = fileio.Errors[fail]; !known {
					return exit.Usagef("unknown error %q", fail)
				}
			}
			return companion(cmd.Context(), con, o,
				func(ctx context.Context, ready func()) error { return fileio.Serve(ctx, fault, ready) },
				checkFileIO, func() error { return nil })
		},
	}
	flags := cmd.Flags()
	flags.DurationVar(&fault.Delay, "delay", 0, "delay of each access")
	flags.StringVar(&fail, "fail", "", "how accesses fail: eio, enospc or erofs")
	flags.StringSliceVar(&on, "on", nil, "affected accesses: read, write, sync (default: all)")
	flags.StringVar(&fault.Folder, "folder", "/", "folder with the affected files")
	flags.Float64Var(&fault.Probability, "probability", 0, "share of affected accesses (default: all)")
	o.addFlags(cmd)
	return cmd
}

// exitNoHit is the exit code of --check if no access has been affected so far. runtime/fault checks for it.
const exitNoHit = 5

func checkFileIO(ctx context.Context) (bool, error) {
	effective, err := fileio.Check(ctx)
	if errors.Is(err, fs.ErrNotExist) {
		return false, exit.Status(exitNoHit)
	}
	return effective, err
}
