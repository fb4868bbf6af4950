// Package traffic contains the commands of `ddsctl traffic`.
package traffic

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl traffic`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	return command.Group("traffic", "Generate traffic, in a lab or against any address",
		`Generates traffic and reports the results. A lab's own traffic comes from a
client inside it. It starts with a teaching lab or a private copy; in your own
project, it waits for "ddsctl traffic start". "ddsctl traffic run" sends
requests from this machine to any address.

Traffic is open-loop by default: requests are sent on schedule, even while
earlier ones are still waiting for a response. Latency is measured from the time
a request was due, so it includes the time that it waited behind a stalled server.
This avoids coordinated omission.`,
		newRunCommand(ws.Console),
		newCompareCommand(ws.Console),
		newStartCommand(ws),
		newStopCommand(ws),
		newSetCommand(ws),
		newShowCommand(ws),
	)
}
