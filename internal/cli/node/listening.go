package node

import (
	"errors"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newListeningCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "listening",
		Short: "Print the kernel's table of TCP sockets, for images without cat",
		Args:  command.Positional(cobra.NoArgs),
		RunE:  func(*cobra.Command, []string) error { return nodeListening(con) },
	}
}

func nodeListening(con *console.Console) error {
	for _, name := range []string{"/proc/net/tcp", "/proc/net/tcp6"} {
		table, err := os.ReadFile(name)
		if errors.Is(err, fs.ErrNotExist) { // for example without IPv6
			continue
		}
		if err != nil {
			return err
		}
		if _, err := con.Stdout.Write(table); err != nil {
			return err
		}
	}
	return nil
}
