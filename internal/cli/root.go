package cli

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/cli/attach"
	"github.com/ddsctl/ddsctl/internal/cli/class"
	"github.com/ddsctl/ddsctl/internal/cli/dash"
	"github.com/ddsctl/ddsctl/internal/cli/design"
	"github.com/ddsctl/ddsctl/internal/cli/doctor"
	"github.com/ddsctl/ddsctl/internal/cli/exercise"
	"github.com/ddsctl/ddsctl/internal/cli/experiment"
	"github.com/ddsctl/ddsctl/internal/cli/explore"
	"github.com/ddsctl/ddsctl/internal/cli/fault"
	"github.com/ddsctl/ddsctl/internal/cli/image"
	"github.com/ddsctl/ddsctl/internal/cli/implement"
	"github.com/ddsctl/ddsctl/internal/cli/incident"
	"github.com/ddsctl/ddsctl/internal/cli/lab"
	"github.com/ddsctl/ddsctl/internal/cli/learn"
	"github.com/ddsctl/ddsctl/internal/cli/lecture"
	"github.com/ddsctl/ddsctl/internal/cli/node"
	"github.com/ddsctl/ddsctl/internal/cli/scenario"
	"github.com/ddsctl/ddsctl/internal/cli/tap"
	"github.com/ddsctl/ddsctl/internal/cli/traffic"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// rootSummary is also the first paragraph of the README.
const rootSummary = `ddsctl teaches distributed systems through fault injection. It runs real
services in Docker on your laptop, puts them under load, and lets you break
and fix them from a terminal dashboard.`

const rootLong = rootSummary + `

After a command, -h prints a summary with the common flags. --help prints the
full description and all flags.`

// usesClassLabs matches the commands that first fetch new labs from the student's class.
var usesClassLabs = lazyre.New(`^ddsctl (learn|implement|design|experiment|incident( list)?|exercise \w+|` +
	`lab (up|init|list|show)|class assignments)$`)

// Root returns the tree of commands.
func Root(ws *workspace.Workspace) *cobra.Command {
	root := &cobra.Command{
		Use:           "ddsctl",
		Short:         "Start, load, break and watch distributed systems",
		Long:          rootLong,
		SilenceErrors: true, // app.report prints them
		SilenceUsage:  true,
		Args:          cobra.ArbitraryArgs,
		RunE:          welcome,

		SuggestionsMinimumDistance: 2,
	}
	root.SetIn(ws.Stdin)
	root.SetOut(ws.Stdout)
	root.SetErr(ws.Stderr)
	root.SetFlagErrorFunc(flagError)
	root.SetUsageFunc(func(cmd *cobra.Command) error { return printUsage(ws.Console, cmd) })
	addShortHelp(root, ws.Console)
	globalFlags(root, ws)
	addVersionFlag(root, ws.Console)
	root.PersistentPreRun = func(cmd *cobra.Command, _ []string) {
		if usesClassLabs.MatchString(cmd.CommandPath()) {
			member.RefreshLabs(cmd.Context(), ws.Console)
		}
	}
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)

	screen := dash.LessonScreen(ws, execute)
	root.AddCommand(
		learn.NewCommand(ws, screen), implement.NewCommand(ws, screen), design.NewCommand(ws, screen),
		incident.NewCommand(ws, screen), lecture.NewCommand(ws),
		exercise.NewCommand(ws), lab.NewCommand(ws), dash.NewCommand(ws, execute), tap.NewCommand(ws),
		fault.NewCommand(ws), traffic.NewCommand(ws), attach.NewCommand(ws), attach.NewDetachCommand(ws),
		scenario.NewCommand(ws), explore.NewCommand(ws), experiment.NewCommand(ws),
		class.NewCommand(ws.Console), node.NewCommand(ws.Console),
		doctor.NewCommand(ws), image.NewCommand(ws), newVersionCommand(ws.Console), newManualCommand(ws.Console),
	)
	addHabits(root)
	return root
}

// globalFlags adds the flags of all commands. What a command line does not set keeps the value that it has.
func globalFlags(root *cobra.Command, ws *workspace.Workspace) {
	flags := root.PersistentFlags()
	flags.StringVar(&ws.Runtime, "runtime", ws.Runtime,
		"where labs run: docker (or Podman) or kubernetes (default: "+workspace.RuntimeVariable+", or docker)")
	flags.StringVar(&ws.Host, "host", ws.Host, "address of the container engine (default: "+workspace.HostVariable+
		", DOCKER_HOST, the Docker context, or the usual sockets); with --runtime kubernetes, a context of the kubeconfig")
	flags.Lookup("runtime").DefValue, flags.Lookup("host").DefValue = "", "" // the texts describe the defaults
	flags.BoolVar(&ws.NoColor, "no-color", ws.NoColor, "disable colours (NO_COLOR does the same)")
	flags.BoolVar(&ws.ShowLogs, "show-logs", ws.ShowLogs,
		"quote what your own project's services print in reports and errors ("+
			labs.ShowLogsVariable+"=1 does the same)")
	flags.Bool(debugFlag, false, "write a log for a bug report, with the engine's calls and without secrets")
	_ = root.RegisterFlagCompletionFunc("runtime",
		cobra.FixedCompletions([]string{workspace.RuntimeDocker, workspace.RuntimeKubernetes}, cobra.ShellCompDirectiveNoFileComp))
}
