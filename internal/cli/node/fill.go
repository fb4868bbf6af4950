package node

import (
	"errors"
	"io/fs"
	"os"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/fill"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// exitNotFull is the exit code of `node fill` if the disk is not full. runtime/fault checks for it.
const exitNotFull = 3

func newFillCommand() *cobra.Command {
	var free bool
	cmd := &cobra.Command{
		Use:   "fill PATH BLOCKS | --free PATH",
		Short: "Fill a disk with a file, or remove the file",
		Args:  command.Positional(cobra.RangeArgs(1, 2)),
		RunE: func(_ *cobra.Command, args []string) error {
			if free {
				if err := os.Remove(args[0]); !errors.Is(err, fs.ErrNotExist) {
					return err
				}
				return nil
			}
			if len(args) != 2 {
				return exit.Usagef("the number of blocks is missing")
			}
			blocks, err := strconv.ParseInt(args[1], 10, 64)
			if err != nil {
				return exit.AsUsage(err)
			}
			if err := fill.Fill(args[0], blocks); errors.Is(err, fill.ErrFits) {
				return exit.Status(exitNotFull)
			} else {
				return err
			}
		},
	}
	cmd.Flags().BoolVar(&free, "free", false, "remove the file")
	return cmd
}
