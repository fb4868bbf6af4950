package cli

import (
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

var update = flag.Bool("update", false, "rewrite docs/commands.md")

// visibleCommands returns the commands that the help lists, each before its subcommands.
func visibleCommands() []*cobra.Command {
	var all []*cobra.Command
	var walk func(*cobra.Command)
	walk = func(cmd *cobra.Command) {
		cmd.InitDefaultHelpFlag()
		all = append(all, cmd)
		for _, sub := range cmd.Commands() {
			if sub.IsAvailableCommand() {
				walk(sub)
			}
		}
	}
	walk(Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))))
	return all
}

func TestTheCommandReferenceIsTheHelp(t *testing.T) {
	const document = "../../docs/commands.md"
	var index []string
	var body strings.Builder
	for _, cmd := range visibleCommands() {
		level := "###"
		if !cmd.HasParent() || cmd.Parent() == cmd.Root() {
			level = "##"
			index = append(index, fmt.Sprintf("[%s](#%s)", cmd.Name(), strings.ReplaceAll(cmd.CommandPath(), " ", "-")))
		}
		fmt.Fprintf(&body, "\n%s %s\n\n%s.\n\n```text\n%s```\n", level, cmd.CommandPath(),
			strings.ReplaceAll(cmd.Short, "<", `\<`), strings.TrimLeft(cmd.Long+"\n\n"+usage(cmd, 0), "\n"))
	}
	classData := strconv.Quote(filepath.Join(xdg.DataHome, "ddsctl", "class"))
	want := "# Commands\n\n<!-- Generated from the help texts by: make generate -->\n\n" +
		"`ddsctl COMMAND --help` prints the same texts, and `-h` a short help with the usual flags. " +
		"The flags of `ddsctl` itself, except `--version`, work with every command.\n" +
		"The [glossary](glossary.md) explains the terms. Some guides also run `/ddsctl node` inside a container: " +
		"[its tools](images.md#the-tools-in-ddsctl-node) are listed with the images.\n\n" +
		strings.Join(index, " · ") + "\n" +
		strings.ReplaceAll(body.String(), classData, `"~/.local/share/ddsctl/class"`)
	if *update {
		require.NoError(t, os.WriteFile(document, []byte(want), 0o644))
	}
	have, err := os.ReadFile(document)
	require.NoError(t, err)
	require.Equal(t, want, string(have), "run `make generate`")
}

func TestTheHelpListsEveryFlagAndCommandOnceAndLongListsByTopic(t *testing.T) {
	for _, cmd := range visibleCommands() {
		var flags, listed []string
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden {
				flags = append(flags, f.Name)
			}
		})
		for part := range strings.SplitSeq(flagSections(cmd, 0), "\n\n") {
			lines := strings.Split(strings.TrimSpace(part), "\n")[1:]
			assert.LessOrEqual(t, len(lines), shortList, "add %s to flagTopics", cmd.CommandPath())
			for _, line := range lines {
				_, rest, _ := strings.Cut(line, "--")
				listed = append(listed, strings.Fields(rest)[0])
			}
		}
		assert.ElementsMatch(t, flags, listed, cmd.CommandPath())
		if cmd.HasParent() {
			assert.Equal(t, 1, strings.Count(commandSections(cmd.Parent()), "\n  "+cmd.Name()+" "), cmd.CommandPath())
		}
	}
}
