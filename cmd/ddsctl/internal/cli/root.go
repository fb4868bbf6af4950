package cli

import (
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/attach"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/class"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/dash"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/doctor"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/exercise"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/explore"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/fault"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/image"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/implement"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/incident"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/lab"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/learn"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/node"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/scenario"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/tap"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/traffic"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/member"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
)

const rootLong = `ddsctl starts each exercise of the book "Designing Distributed Systems" as
containers on this machine. It sends real traffic, injects failures, and shows
everything live in the terminal.`

const rootExample = `  ddsctl learn                        work through a lab step by step
  ddsctl implement etcd-locks         write a pattern yourself
  ddsctl incident                     something is broken, and you are on call
  ddsctl lab list                     list the labs
  ddsctl lab up sharded-redis         start twemproxy in front of three Redis shards
  ddsctl lab show sharded-redis       read its guide: what to predict, do and watch
  ddsctl lab down sharded-redis       remove everything again`

// usesClassLabs matches the commands that first fetch new labs from the student's class.
var usesClassLabs = regexp.MustCompile(
	`^ddsctl (learn|implement|incident( list)?|exercise \w+|lab (up|init|list|show)|class assignments)$`)

// Root returns the tree of commands.
func Root(ws *workspace.Workspace) *cobra.Command {
	root := &cobra.Command{
		Use:           "ddsctl",
		Short:         "Start, load, break and watch distributed systems",
		Long:          rootLong,
		Example:       rootExample,
		SilenceErrors: true, // app.report prints them
		SilenceUsage:  true,
		Args:          cobra.ArbitraryArgs,
		RunE:          command.UnknownSubcommand,

		SuggestionsMinimumDistance: 2,
	}
	root.SetIn(ws.Stdin)
	root.SetOut(ws.Stdout)
	root.SetErr(ws.Stderr)
	root.SetFlagErrorFunc(func(cmd *cobra.Command, err error) error {
		return exit.Usagef("%w (see `%s --help`)", err, cmd.CommandPath())
	})
	globalFlags(root, ws)
	root.PersistentPreRun = func(cmd *cobra.Command, _ []string) {
		if usesClassLabs.MatchString(cmd.CommandPath()) {
			member.RefreshLabs(cmd.Context(), ws.Console)
		}
	}
	root.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)

	const usable = "{{if and .Runnable (or (not .HasAvailableSubCommands) (ne .Use .Name))}}" // not a mere group of commands
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(), "{{if .Runnable}}", usable, 1))

	root.AddGroup(&cobra.Group{ID: groupLabs, Title: "Labs:"}, &cobra.Group{ID: groupMachine, Title: "This machine:"})
	root.SetHelpCommandGroupID(groupMachine)
	root.SetCompletionCommandGroupID(groupMachine)
	add := func(group string, commands ...*cobra.Command) {
		for _, cmd := range commands {
			cmd.GroupID = group
			root.AddCommand(cmd)
		}
	}
	screen := dash.LessonScreen(ws, execute)
	add(groupLabs, learn.NewCommand(ws, screen), implement.NewCommand(ws, screen), incident.NewCommand(ws, screen),
		lab.NewCommand(ws), attach.NewCommand(ws), attach.NewDetachCommand(ws),
		dash.NewCommand(ws, execute), tap.NewCommand(ws), fault.NewCommand(ws), traffic.NewCommand(ws), scenario.NewCommand(ws),
		explore.NewCommand(ws), exercise.NewCommand(ws), class.NewCommand(ws.Console), node.NewCommand(ws.Console))
	add(groupMachine, doctor.NewCommand(ws), image.NewCommand(ws), newVersionCommand(ws.Console), newManualCommand(ws.Console))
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
	_ = root.RegisterFlagCompletionFunc("runtime",
		cobra.FixedCompletions([]string{workspace.RuntimeDocker, workspace.RuntimeKubernetes}, cobra.ShellCompDirectiveNoFileComp))
}

// Groups of commands in the help of ddsctl.
const (
	groupLabs    = "labs"
	groupMachine = "machine"
)
