package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

func newApplyCommand(ws *workspace.Workspace) *cobra.Command {
	var o workspace.Request
	cmd := &cobra.Command{
		Use:   "apply [LAB|DIR]",
		Short: "Update a running lab after you edited its files",
		Long: `Reads the files of a running lab again and applies what changed. Services with a
changed configuration are recreated, and those with a changed bind-mounted text
file are restarted. The others keep running. Nodes that were stopped or removed
by hand come back. Variant, profiles, files and environment variables stay as
they were when the lab was started, unless you set other ones.

You can also apply a copy of the lab's folder, for example one made by
"ddsctl lab init". The running lab then follows that copy. Your own project
follows another folder only if you name the project with --name.

A fault ends if its node is revived or recreated. With --keep-faults, all faults
are healed while the nodes start, and then injected again, so that you can
compare two designs under the same failure.`,
		Example: `  ddsctl lab init sharded-redis ./mine && ddsctl lab up ./mine
  $EDITOR ./mine/twemproxy.yml && ddsctl lab apply ./mine
  ddsctl lab apply --dry-run          show what would change
  ddsctl lab apply sharded-redis --variant eject --keep-faults`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		RunE:              func(cmd *cobra.Command, args []string) error { return labApply(ws, cmd, o, strings.Join(args, "")) },
	}
	upFlags(cmd, &o)
	cmd.Flags().BoolVar(&o.KeepFaults, "keep-faults", false, "keep the active faults and the traffic")
	cmd.Flags().StringVar(&o.Source.Name, "name", "", "running lab that gets the files of LAB or DIR")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func labApply(ws *workspace.Workspace, cmd *cobra.Command, o workspace.Request, word string) error {
	lab, before, err := applyTarget(cmd.Context(), ws, o.Source, word)
	if err != nil {
		return err
	}
	if lab.Condition == workspace.Foreign {
		return lab.RequireRunning()
	}
	if err := lab.RequireOwn("apply", inItsFolder(lab, "up -d")); err != nil {
		return err
	}

	return update(ws, cmd, lab, before, o)
}

// inItsFolder returns a hint to run a command of Docker Compose that needs the project's files.
func inItsFolder(lab workspace.Lab, args string) string {
	return fmt.Sprintf("in the project's folder, run `docker compose -p %s %s`", lab.Name, args)
}

// applyTarget returns the lab to change, and the request for it before flags are considered.
func applyTarget(
	ctx context.Context, ws *workspace.Workspace, source workspace.Source, word string,
) (workspace.Lab, workspace.Request, error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return workspace.Lab{}, workspace.Request{}, err
	}

	lab, err := workspace.Pick(all, cmp.Or(source.Name, word))
	switch {
	case source.Name != "":
		sameFiles := word == "" || word == lab.Ref() || (workspace.LooksLikePath(word) && lab.Matches(word))
		if !sameFiles {
			return lab, lab.AgainFrom(word), err
		}
	case errors.Is(err, engine.ErrNotFound) && workspace.LooksLikePath(word): // a copy replaces the lab with its name
		source.Sandbox = string(ws.Sandbox)
		copied, unread := source.Read(ctx, word)
		for _, l := range all {
			if unread == nil && l.Name == copied.Project.Name {
				return l, l.AgainFrom(copied.Source), ws.RequireReplaceable(ctx, l, copied.Source)
			}
		}
	}

	return lab, lab.Again(), ws.AdviseAttach(ctx, word, err)
}

// update brings a running lab up again with the options that it had before, except for those that flags have set in o.
func update(ws *workspace.Workspace, cmd *cobra.Command, lab workspace.Lab, before, o workspace.Request) error {
	now, was := &o.Source, before.Source
	now.KeepVariables(was)
	for name, keep := range map[string]func(){
		"file":              func() { now.Files = was.Files },
		"profile":           func() { now.Profiles = was.Profiles },
		"env-file":          func() { now.EnvFiles = was.EnvFiles },
		"project-directory": func() { now.Directory = was.Directory },
		"variant":           func() { now.Variant = was.Variant },
		"trust":             func() { now.Trust = was.Trust },
		"free-ports":        func() { now.FreePorts = was.FreePorts },
		"no-traffic":        func() { now.NoTraffic = was.NoTraffic },
		"no-wire":           func() { o.NoWire = before.NoWire },
	} {
		if !cmd.Flags().Changed(name) {
			keep()
		}
	}
	o.Ref, now.Name, now.Sandbox = before.Ref, was.Name, was.Sandbox
	if o.Scale != nil { // new nodes get the variables of the others, whatever this shell sets
		*now = was
	}
	err := bringUp(cmd.Context(), ws, o, false)
	if _, ok := errors.AsType[workspace.UnreadableError](err); !ok {
		return err
	}
	err = fmt.Errorf("read the files of %s again: %w", was.Name, err)
	if errors.Is(err, fs.ErrNotExist) {
		return hint.Wrap(err, "the lab keeps running and stays usable; "+
			"if its folder has moved, run `ddsctl lab apply DIR --name %s`; `%s` removes it, even without its files",
			was.Name, lab.DownCommand())
	}
	return err
}

func newScaleCommand(ws *workspace.Workspace) *cobra.Command {
	var o workspace.Request
	cmd := &cobra.Command{
		Use:   "scale [LAB] SERVICE=COUNT...",
		Short: "Change the number of nodes of a service",
		Long: `Adds or removes nodes of a service and leaves everything else alone. The lab's
files do not change, so the next "ddsctl lab apply" restores the original
replica counts.`,
		Example: `  ddsctl lab scale dictionary=5
  ddsctl lab scale replicated-service dictionary=1`,
		Args:              command.Positional(cobra.MinimumNArgs(1)),
		ValidArgsFunction: completeScale(ws),
		RunE:              func(cmd *cobra.Command, args []string) error { return labScale(ws, cmd, o, args) },
	}
	cmd.Flags().BoolVar(&o.NoWait, "no-wait", false, "do not wait until the nodes are ready")
	cmd.Flags().BoolVar(&o.DryRun, "dry-run", false, "show what would change, without changing anything")
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func labScale(ws *workspace.Workspace, cmd *cobra.Command, o workspace.Request, args []string) error {
	word := ws.Named
	if word == "" && !strings.Contains(args[0], "=") {
		word, args = args[0], args[1:]
	}
	var err error
	if o.Scale, err = countsOf(args); err != nil {
		return err
	}
	lab, err := ws.Lookup(cmd.Context(), word)
	if err != nil {
		return err
	}
	instead := inItsFolder(lab, "up -d --no-recreate --scale "+strings.Join(args, " --scale "))
	if err := lab.RequireOwn("scale", instead); err != nil {
		return err
	}
	if !o.DryRun {
		if lab, err = ws.Resume(cmd.Context(), lab); err != nil {
			return err
		}
	}
	return update(ws, cmd, lab, lab.Again(), o)
}

func countsOf(args []string) (map[string]int, error) {
	counts := map[string]int{}
	for _, arg := range args {
		service, text, ok := strings.Cut(arg, "=")
		n, err := strconv.Atoi(text)
		if !ok || service == "" || err != nil || n < 0 {
			return nil, exit.Usagef("invalid argument %q: use SERVICE=COUNT, such as web=3", arg)
		}
		counts[service] = n
	}
	if len(counts) == 0 {
		return nil, exit.Usagef("no service given: use SERVICE=COUNT, such as web=3")
	}
	return counts, nil
}

// completeScale completes [LAB] SERVICE=.
func completeScale(ws *workspace.Workspace) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		running := command.CompleteRunning(ws, cmd)
		var list []cobra.Completion
		word := ""
		if len(args) == 0 {
			for _, l := range running {
				list = append(list, command.Completion(l))
			}
		} else if !strings.Contains(args[0], "=") {
			word = args[0]
		}
		if lab, err := workspace.Pick(running, word); err == nil {
			seen := map[string]int{}
			for _, c := range lab.Nodes() {
				seen[c.Service]++
			}
			for service, n := range seen {
				list = append(list, cobra.CompletionWithDesc(service+"=", fmt.Sprintf("%d now", n)))
			}
		}
		return list, cobra.ShellCompDirectiveNoFileComp | cobra.ShellCompDirectiveNoSpace
	}
}
