package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/console"
)

//go:generate go test -run ^TestTheCommandReferenceIsTheHelp$ . -update

// printUsage prints the part of a command's help that follows its description.
func printUsage(con *console.Console, cmd *cobra.Command) error {
	width := helpWidth(con)
	global := cmd.InheritedFlags()
	text := usage(cmd, width) + section("Global Flags", flagLines(global, flagNames(global), width))
	if cmd.HasAvailableSubCommands() {
		text += fmt.Sprintf("\nUse \"%s [command] --help\" for more information about a command.\n", cmd.CommandPath())
	}
	_, err := fmt.Fprint(cmd.OutOrStderr(), text)
	return err
}

// helpWidth returns the width of the terminal, or 0 if the output goes elsewhere.
func helpWidth(con *console.Console) int {
	if _, ok := console.Terminal(con.Stdout); !ok {
		return 0
	}
	return con.Width(con.Stdout)
}

// usage returns the syntax, examples, subcommands and own flags of a command. A width of 0 wraps no line.
func usage(cmd *cobra.Command, width int) string { return synopsis(cmd) + flagSections(cmd, width) }

// synopsis returns the syntax, examples and subcommands of a command.
func synopsis(cmd *cobra.Command) string {
	text := "Usage:\n"
	if isGroup := cmd.HasAvailableSubCommands() && cmd.Use == cmd.Name(); !isGroup {
		text += "  " + cmd.UseLine() + "\n"
	}
	if cmd.HasAvailableSubCommands() {
		text += "  " + cmd.CommandPath() + " [command]\n"
	}
	if len(cmd.Aliases) > 0 {
		text += section("Aliases", "  "+cmd.NameAndAliases())
	}
	return text + section("Examples", cmd.Example) + commandSections(cmd)
}

// section returns a body below its title, or "" if it is empty.
func section(title, body string) string {
	if body == "" {
		return ""
	}
	return "\n" + title + ":\n" + strings.TrimRight(body, "\n") + "\n"
}

func commandSections(cmd *cobra.Command) string {
	var names []string
	lines := map[string]string{}
	for _, sub := range cmd.Commands() {
		if sub.IsAvailableCommand() || sub.Name() == "help" {
			names = append(names, sub.Name())
			lines[sub.Name()] = fmt.Sprintf("  %-*s %s\n", sub.NamePadding(), sub.Name(), sub.Short)
		}
	}
	return byTopic(commandTopics[cmd.CommandPath()], "Commands", names, func(names []string) string {
		var b strings.Builder
		for _, name := range names {
			b.WriteString(lines[name])
		}
		return b.String()
	})
}

// shortList is the largest number of flags that the help lists without topics.
const shortList = 12

func flagNames(flags *pflag.FlagSet) (names []string) {
	flags.VisitAll(func(f *pflag.Flag) { names = append(names, f.Name) })
	return names
}

func flagSections(cmd *cobra.Command, width int) string {
	flags := cmd.LocalFlags()
	names := flagNames(flags)
	var topics []topic
	for c := cmd; len(names) > shortList && c != nil && topics == nil; c = c.Parent() {
		topics = flagTopics[c.CommandPath()]
	}
	return byTopic(topics, "Flags", names, func(names []string) string { return flagLines(flags, names, width) })
}

// flagLines describes the named flags, in the order of the names.
func flagLines(flags *pflag.FlagSet, names []string, width int) string {
	some := pflag.NewFlagSet("", pflag.ContinueOnError)
	some.SortFlags = false
	for _, name := range names {
		shown := *flags.Lookup(name)
		if shown.Value.Type() == "bool" { // without its method IsBoolFlag, pflag does not append [=true|false]
			shown.Value = struct{ pflag.Value }{shown.Value}
		}
		some.AddFlag(&shown)
	}
	return some.FlagUsagesWrapped(width)
}

// byTopic returns a section for each topic that has some of the names, and a last one for the remaining names.
func byTopic(topics []topic, noun string, names []string, list func(names []string) string) string {
	var text strings.Builder
	for _, t := range topics {
		own := slices.DeleteFunc(strings.Fields(t.names), func(n string) bool { return !slices.Contains(names, n) })
		names = slices.DeleteFunc(names, func(n string) bool { return slices.Contains(own, n) })
		text.WriteString(section(t.title, list(own)))
	}
	if text.String() != "" {
		noun = "Other " + noun
	}
	return text.String() + section(noun, list(names))
}
