// Package image contains the commands of `ddsctl image`.
package image

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/preflight"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// NewCommand returns `ddsctl image`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	return command.Group("image", "List and build lab images, and read their documentation",
		`Labs run images that contain real software from Debian packages. Each image has
a page that documents its ports, parameters and files. Labs build missing images
on their own; use these commands to read the documentation, or to build images
in advance.`,
		newListCommand(ws), newBuildCommand(ws), newExportCommand(ws), newImportCommand(ws), newLoadCommand(ws), newDocsCommand(ws.Console))
}

func newListCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use: "list", Aliases: []string{"ls"},
		Short: "List ddsctl's images with their state and size",
		Example: `  ddsctl image list
  ddsctl image list -o json`,
		Args: command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error { return imageList(cmd.Context(), ws) },
	}
	command.FormatFlag(cmd, ws.Console)
	command.Paged(cmd, ws.Console)
	return cmd
}

func imageList(ctx context.Context, ws *workspace.Workspace) error {
	s, err := ws.Supply(ctx)
	if err != nil {
		return err
	}
	if _, err := ws.Reach(ctx); err != nil {
		return err
	}
	list, err := s.List(ctx)
	if err != nil {
		return err
	}
	rows := make([][]string, 0, len(list))
	for _, i := range list {
		row := []string{i.Ref, i.State, "", ""}
		if i.State != supply.OwnAbsent {
			row[2], row[3] = numfmt.Bytes(float64(max(i.Size, 0))), i.Created.Local().Format(time.DateTime)
		}
		rows = append(rows, row)
	}
	return ws.Print(list, []string{"IMAGE", "STATE", "SIZE", "CREATED"}, rows, "CREATED")
}

type imageBuildOptions struct {
	force bool
	prune bool
}

// imageBuilt is an image in the JSON output of `ddsctl image build`. It must stay compatible.
type imageBuilt struct {
	Ref string `json:"ref"`
	ID  string `json:"id"`
	How string `json:"how"` // present, pulled, built, bootstrapped, imported
}

func newBuildCommand(ws *workspace.Workspace) *cobra.Command {
	var o imageBuildOptions
	cmd := &cobra.Command{
		Use:   "build [IMAGE...]",
		Short: "Build images that are missing or out of date",
		Example: `  ddsctl image build                  all images
  ddsctl image build redis twemproxy
  ddsctl image build --force redis    rebuild with the latest packages`,
		ValidArgsFunction: completeImages,
		RunE:              func(cmd *cobra.Command, args []string) error { return imageBuild(cmd.Context(), ws, o, args) },
	}
	cmd.Flags().BoolVar(&o.force, "force", false, "rebuild even if nothing has changed")
	cmd.Flags().BoolVar(&o.prune, "prune", false, "afterwards, remove replaced images that no container uses")
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func imageBuild(ctx context.Context, ws *workspace.Workspace, o imageBuildOptions, args []string) error {
	s, err := ws.Supply(ctx)
	if err != nil {
		return err
	}
	var requests []supply.Request
	for _, r := range s.All() {
		name, own := images.Own(r.Ref)
		if len(args) == 0 || own && slices.Contains(args, name) || slices.Contains(args, r.Ref) {
			r.Force = o.force && (own || len(args) > 0) // the base may be the user's, so it must be named
			requests = append(requests, r)
		}
	}
	if err := knownImages(s.All(), args); err != nil {
		return err
	}
	if _, err := ws.Reach(ctx); err != nil {
		return err
	}
	how := map[string]string{}
	progress := ws.Progress()
	shown := console.Steps(progress).Image
	ids, err := s.Ensure(ctx, requests, func(i engine.ImageProgress) {
		if i.Stage == engine.StageReady {
			how[i.Image] = i.Text
		}
		shown(i)
	})
	progress.Close()
	if err != nil {
		client, _ := ws.Engine(ctx) // it is connected
		return preflight.Explain(ctx, client, err)
	}
	if o.prune {
		removed, err := s.Prune(ctx)
		if err != nil {
			return err
		}
		ws.Say("removed %s", plural.Count(removed, "replaced image"))
	}
	built, rows := []imageBuilt{}, [][]string{}
	for _, r := range requests {
		built = append(built, imageBuilt{r.Ref, ids[r.Ref], how[r.Ref]})
		rows = append(rows, []string{r.Ref, how[r.Ref], console.ShortID(ids[r.Ref])})
	}
	return ws.Print(built, []string{"IMAGE", "HOW", "ID"}, rows)
}

// knownImages returns an error if a name is not one of ddsctl's own images.
func knownImages(all []supply.Request, words []string) error {
	var known []string
	for _, r := range all {
		if name, own := images.Own(r.Ref); own {
			known = append(known, name)
		}
	}
	for _, word := range words {
		if slices.Contains(known, word) || slices.ContainsFunc(all, func(r supply.Request) bool { return r.Ref == word }) {
			continue
		}
		err := fmt.Errorf("unknown image %q", word)
		if near := spelling.Nearest(word, known); near != "" {
			return exit.AsUsage(hint.Wrap(err, "did you mean %s?", near))
		}
		return exit.AsUsage(hint.Wrap(err, "available: %s", strings.Join(known, ", ")))
	}
	return nil
}

func completeImages(_ *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
	var list []cobra.Completion
	for _, name := range append(images.Names(), images.Node) {
		if !slices.Contains(args, name) {
			list = append(list, name)
		}
	}
	return list, cobra.ShellCompDirectiveNoFileComp
}

func newDocsCommand(con *console.Console) *cobra.Command {
	return &cobra.Command{
		Use:   "docs [IMAGE]",
		Short: "Show an image's documentation: ports, parameters, files and user",
		Example: `  ddsctl image docs                   list the images
  ddsctl image docs redis`,
		Args: command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return nil, cobra.ShellCompDirectiveNoFileComp
			}
			return completeImages(cmd, args, word)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			return con.Paged(cmd.Context(), func() error { return imageDocs(con, args) })
		},
	}
}

func imageDocs(con *console.Console, args []string) error {
	if len(args) == 0 {
		var rows [][]string
		for _, name := range append(images.Names(), images.Node) {
			text, err := images.Docs(name)
			if err != nil {
				return err
			}
			rows = append(rows, []string{name, firstSentence(text)})
		}
		return con.Print(nil, []string{"IMAGE", "WHAT"}, rows)
	}
	name := strings.TrimPrefix(args[0], images.Prefix)
	text, err := images.Docs(name)
	if err != nil {
		if near := spelling.Nearest(name, append(images.Names(), images.Node)); near != "" {
			return exit.AsUsage(hint.Wrap(err, "did you mean %s?", near))
		}
		return exit.AsUsage(err)
	}
	return con.Markdown(text)
}

// firstSentence returns the first sentence below the title of a Markdown text.
func firstSentence(text string) string {
	for paragraph := range strings.SplitSeq(text, "\n\n") {
		paragraph = strings.Join(strings.Fields(paragraph), " ")
		if paragraph == "" || strings.HasPrefix(paragraph, "#") {
			continue
		}
		before, _, found := strings.Cut(paragraph, ". ")
		if found {
			return before + "."
		}
		return paragraph
	}
	return ""
}
