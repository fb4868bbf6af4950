package lab

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/export"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/tui/blueprint"
)

// formatSVG is separate from the formats of labs/code/export because it is drawn by the tui packages.
const formatSVG = "svg"

func newExportCommand(ws *workspace.Workspace) *cobra.Command {
	var o workspace.Source
	as := ""
	formats := []string{formatSVG}
	for _, f := range export.Formats() {
		formats = append(formats, string(f))
	}
	slices.Sort(formats)
	cmd := &cobra.Command{
		Use:   "export LAB|DIR --format FORMAT",
		Short: "Export a lab to Compose, Kubernetes, Mermaid, Graphviz or SVG",
		Long: `Exports a lab, a Compose project or an attached project to another format. The
same lab always gives the same output.

  compose      one self-contained Compose file, with variables, extends and
               configs resolved
  kubernetes   Deployments, StatefulSets, Jobs, Services, ConfigMaps, Secrets,
               volume claims, and NetworkPolicies from the lab's links; a comment
               at the top lists the differences from Compose
  mermaid      a flowchart that GitHub and GitLab render
  dot          a graph for Graphviz
  svg          an image of the topology; a matrix if it has too many links

A port on 127.0.0.1 stays private, and ddsctl's own images are never pulled.
Standard error says how to reach such ports and how to provide the images. It
also lists each restriction that the format cannot express.`,
		Example: `  ddsctl lab export sharded-redis --format kubernetes | kubectl apply -f -
  ddsctl lab export ./shop --format mermaid
  ddsctl lab export topz --format svg > topz.svg`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) error {
			return labExport(cmd.Context(), ws, o, args[0], as, formats)
		},
	}
	flags := cmd.Flags()
	flags.StringVarP(&as, "format", "o", "", "output format: one of "+strings.Join(formats, ", "))
	command.FlagAlias(cmd, "output", "format")
	command.ProjectFlags(cmd, &o)
	flags.StringVar(&o.Variant, "variant", "", "variant of the lab to use, as listed by lab show")
	_ = cmd.RegisterFlagCompletionFunc("format", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp))
	_ = cmd.RegisterFlagCompletionFunc("variant", command.CompleteVariants)
	command.LabArgument(cmd)
	return cmd
}

func labExport(ctx context.Context, ws *workspace.Workspace, o workspace.Source, ref, as string, formats []string) error {
	if !slices.Contains(formats, as) {
		return exit.Usagef("unknown format: --format %q: use one of %s", as, strings.Join(formats, ", "))
	}
	o.Trust = true // exporting runs nothing, so trust is not needed
	lab, err := described(ctx, ws, o, ref)
	if err != nil {
		return err
	}
	if as == formatSVG {
		graph := export.GraphOf(lab)
		for _, note := range graph.Notes() {
			ws.Say("note: %s", note)
		}
		return blueprint.Draw(ws.Stdout, graph)
	}
	result, err := export.Of(lab, export.Format(as))
	if err != nil {
		return err
	}
	if format := export.Format(as); format == export.Compose || format == export.Kubernetes {
		warnOfReach(ctx, ws, o, ref)
	}
	if len(result.Lost) > 0 {
		ws.Warn("these restrictions do not hold in the export:\n  " + strings.Join(result.Lost, "\n  "))
	}
	for _, step := range result.Steps {
		ws.Say("note: %s", step)
	}

	_, err = ws.Stdout.Write(result.Text)
	return err
}

// warnOfReach lists what `lab up` would refuse without trust. The export contains it, with the text of outside files.
func warnOfReach(ctx context.Context, ws *workspace.Workspace, o workspace.Source, ref string) {
	o.Trust = false
	var refused diag.Problems
	if _, err := o.Open(ctx, ref); !errors.As(err, &refused) {
		return
	}
	ws.Warn("the export reaches beyond the lab, and can contain files from outside its folder: " +
		"read it before you run or share it")
	for _, p := range refused {
		ws.Say("  %s: %s", p.Place(), cmp.Or(p.Untrusted, p.Text))
	}
}

// described returns the lab that a word refers to: a lab of the catalogue, a folder or an attached project.
func described(ctx context.Context, ws *workspace.Workspace, o workspace.Source, ref string) (*labs.Lab, error) {
	lab, err := o.Open(ctx, ref)
	if err == nil || workspace.LooksLikePath(ref) {
		return lab, err
	}
	all, unreachable := ws.Labs(ctx)
	if unreachable != nil {
		return nil, err
	}
	for _, l := range workspace.Having(all, workspace.Running, workspace.Stopped) {
		if l.Name == ref && l.Attached() {
			if lab, ok := ws.Definition(ctx, l); ok {
				warnOfOtherFiles(ws, l, o)
				return lab, nil
			}
		}
	}
	return nil, err
}
