package lab

import (
	"crypto/rand"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func newSealCommand(con *console.Console) *cobra.Command {
	open := false
	cmd := &cobra.Command{
		Use:   "seal DIR",
		Short: "Hide the answers to a lab's exercises from accidental reading",
		Long: `Replaces the answers in a folder's lab.yaml and in its answers file with salted
hashes, and encodes the explanations. Nothing else in the files changes.
This is for authors who hand out a lab's folder; "ddsctl lab init" seals its
copies itself. It only prevents reading by accident: anyone who has the files
can recover the answers.`,
		Example: `  ddsctl lab seal ./mine
  ddsctl lab seal --open ./mine     restore the plain text, to edit it`,
		Args: command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
		RunE: func(_ *cobra.Command, args []string) error { return labSeal(con, args[0], open) },
	}
	cmd.Flags().BoolVar(&open, "open", false, "unseal: write answers and explanations as plain text")
	return cmd
}

func labSeal(con *console.Console, dir string, open bool) error {
	done := "sealed"
	ids, err := []string(nil), error(nil)
	if open {
		done = "opened"
		ids, err = labs.Unseal(dir)
	} else {
		ids, err = labs.Seal(dir, rand.Reader)
	}
	if err != nil {
		return err
	}
	if len(ids) == 0 {
		con.Say("%s: all answers are already %s", dir, done)
		return nil
	}
	con.Say("%s in %s: %s", done, dir, strings.Join(ids, ", "))
	return nil
}
