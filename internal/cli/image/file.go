package image

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/offline"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

func newExportCommand(ws *workspace.Workspace) *cobra.Command {
	var file string
	var trust bool
	var names []string
	cmd := &cobra.Command{
		Use:   "export [LAB|DIR...] --file FILE",
		Short: "Save a course's images to a file, for offline use",
		Long: `Builds the images that the labs need, including those for their variants,
lessons, faults, traffic and "ddsctl implement", and writes them into one file.
Without a lab, it exports the whole catalogue. Java and JavaScript are large,
and need --language.

The file is for this version of ddsctl, and for this engine's architecture.`,
		Example: `  ddsctl image export sharded-redis etcd-locks ./my-lab --file course.tar.gz
  ddsctl image export --file all.tar.gz`,
		ValidArgsFunction: func(cmd *cobra.Command, _ []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return command.CompleteSources(cmd, nil, word)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if file == "" {
				return exit.Usagef("image export needs --file, for example --file course.tar.gz")
			}
			var languages []implement.Language
			for _, name := range names {
				language, err := implement.LanguageNamed(name)
				if err != nil {
					return err
				}
				languages = append(languages, language)
			}
			c, err := offline.Export(cmd.Context(), ws, file, args, trust, languages...)
			if err != nil {
				return err
			}
			ws.Say("wrote %s for %s to %s; `ddsctl image import %s` loads them",
				plural.Count(len(c.Images), "image"), c.Arch, file, quote.Path(file))
			return printContents(ws.Console, c)
		},
	}
	cmd.Flags().StringVar(&file, "file", "", "file to write")
	cmd.Flags().StringSliceVar(&names, "language", nil, "add java or javascript for \"ddsctl implement\"")
	command.TrustFlag(cmd, &trust)
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func newImportCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "import FILE",
		Short: "Load a course's images from a file",
		Long: `Loads a file written by "ddsctl image export", so that its labs start without a
network. The images replace those with the same names: use only files that you
trust.`,
		Example: `  ddsctl image import course.tar.gz`,
		Args:    command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			c, err := offline.Import(cmd.Context(), ws, args[0])
			if err != nil {
				return err
			}
			ws.Say("imported %s", plural.Count(len(c.Images), "image"))
			return printContents(ws.Console, c)
		},
	}
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func printContents(con *console.Console, c offline.Contents) error {
	var rows [][]string
	for _, name := range c.Images {
		rows = append(rows, []string{name})
	}
	return con.Print(c, []string{"IMAGE"}, rows)
}
