package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// newManualCommand writes the manual pages that packages install. It is meant for packagers and hidden in the help.
func newManualCommand(a *app) *cobra.Command {
	return &cobra.Command{
		Use:    "manual DIR",
		Short:  "Write the manual pages, one per command",
		Hidden: true,
		Args:   positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := os.MkdirAll(args[0], 0o755); err != nil {
				return fmt.Errorf("write the manual: %w", err)
			}
			commands, footer := []*cobra.Command{cmd.Root()}, manualFooter()
			for i := 0; i < len(commands); i++ {
				commands = append(commands, visibleCommands(commands[i])...)
				if err := os.WriteFile(filepath.Join(args[0], manualName(commands[i])+".1"), []byte(manualPage(commands[i], footer)), 0o644); err != nil {
					return fmt.Errorf("write the manual: %w", err)
				}
			}
			a.say("wrote %s to %s", count(len(commands), "page"), args[0])
			return nil
		},
	}
}

// manualFooter returns the date and the version. It prefers the date of the source, so that builds are reproducible.
func manualFooter() string {
	version, date := buildVersion(), time.Now()
	if version.time != nil {
		date = *version.time
	} else if seconds, err := strconv.ParseInt(os.Getenv("SOURCE_DATE_EPOCH"), 10, 64); err == nil {
		date = time.Unix(seconds, 0)
	}
	return fmt.Sprintf(`%s "ddsctl %s"`, date.UTC().Format(time.DateOnly), version.Version)
}

func visibleCommands(parent *cobra.Command) (visible []*cobra.Command) {
	for _, cmd := range parent.Commands() {
		if cmd.IsAvailableCommand() {
			visible = append(visible, cmd)
		}
	}
	return visible
}

func manualName(cmd *cobra.Command) string { return strings.ReplaceAll(cmd.CommandPath(), " ", "-") }

// manualPage returns a command's page in the format of man(7). Help texts keep their line breaks, because they contain
// tables. cobra/doc would parse them as Markdown, and would add two parsers to the program.
func manualPage(cmd *cobra.Command, footer string) string {
	cmd.InitDefaultHelpFlag()
	var related []string
	if cmd.HasParent() {
		related = append(related, manualName(cmd.Parent())+"(1)")
	}
	for _, child := range visibleCommands(cmd) {
		related = append(related, manualName(child)+"(1)")
	}
	page := fmt.Sprintf(".TH %s 1 %s ddsctl\n.nh\n.ad l\n", strings.ToUpper(manualName(cmd)), footer)
	section := func(title, layout, text string) {
		if text != "" {
			page += ".SH " + title + "\n" + fmt.Sprintf(layout, text) + "\n"
		}
	}
	section("NAME", manualName(cmd)+` \- %s`, escapeRoff(cmd.Short))
	section("SYNOPSIS", `\fB%s\fP`, escapeRoff(cmd.UseLine()))
	section("DESCRIPTION", ".nf\n%s\n.fi", escapeRoff(cmp.Or(cmd.Long, cmd.Short)))
	section("OPTIONS", "%s", manualOptions(cmd.NonInheritedFlags()))
	section("OPTIONS INHERITED FROM PARENT COMMANDS", "%s", manualOptions(cmd.InheritedFlags()))
	section("EXAMPLE", ".EX\n%s\n.EE", escapeRoff(cmd.Example))
	section("SEE ALSO", "%s", strings.Join(related, ",\n"))
	return page
}

// manualOptions returns a paragraph for each flag, with the same text as in --help.
func manualOptions(flags *pflag.FlagSet) string {
	var options []string
	flags.VisitAll(func(flag *pflag.Flag) {
		var alone pflag.FlagSet
		alone.AddFlag(flag)
		if names, usage, visible := strings.Cut(strings.TrimSpace(alone.FlagUsages()), "   "); visible {
			options = append(options, ".TP\n\\fB"+escapeRoff(names)+"\\fP\n"+escapeRoff(usage))
		}
	})
	return strings.Join(options, "\n")
}

// escapeRoff prevents man from interpreting text, and from replacing the quotes that a shell needs.
func escapeRoff(text string) string {
	return strings.NewReplacer(`\`, `\e`, "'", `\(aq`, "`", `\(ga`, "--", `\-\-`, " -", ` \-`, "\n.", "\n\\&.").Replace("\n" + text)[1:]
}
