package command

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/base/text/quote"
)

// maxSuggestions keeps an error on one or two lines.
const maxSuggestions = 3

// suggestions returns what a user may have meant by arguments whose first is no subcommand of the group.
func suggestions(group *cobra.Command, args []string) []string {
	if below := named(group, args[0]); len(below) > 0 { // ddsctl fault kill
		return commandLines(below, args[1:])
	}
	if near := group.SuggestionsFor(args[0]); len(near) > 0 { // ddsctl lab lgos
		return near
	}
	elsewhere := slices.DeleteFunc(named(group.Root(), args[0]), func(cmd *cobra.Command) bool {
		return cmd.Name() != args[0] && cmd.Parent().HasParent() // a word such as rm means something else in each group
	})
	if len(elsewhere) > 0 { // ddsctl lab dash
		return commandLines(elsewhere, args[1:])
	}
	if len(args) > 1 { // ddsctl lab sharded-redis up
		return commandLines(named(group, args[1]), slices.Concat(args[:1], args[2:]))
	}
	return nil
}

// named returns the commands below a group that people call by a word, from the nearest level that has some.
func named(group *cobra.Command, word string) (found []*cobra.Command) {
	for level := group.Commands(); len(level) > 0 && len(found) == 0; {
		var next []*cobra.Command
		for _, cmd := range level {
			if cmd.Hidden {
				continue
			}
			next = append(next, cmd.Commands()...)
			if distance(cmd, word) >= 0 {
				found = append(found, cmd)
			}
		}
		level = next
	}
	rank := func(cmd *cobra.Command) int {
		if cmd.Parent().Name() == "lab" { // the most likely group
			return -1
		}
		return distance(cmd, word)
	}
	slices.SortStableFunc(found, func(a, b *cobra.Command) int { return rank(a) - rank(b) })
	return found
}

// distance returns the position of a word among the names of a command, or -1.
func distance(cmd *cobra.Command, word string) int {
	return slices.Index(slices.Concat([]string{cmd.Name()}, cmd.Aliases, cmd.SuggestFor), word)
}

func commandLines(commands []*cobra.Command, args []string) (lines []string) {
	for _, cmd := range commands[:min(len(commands), maxSuggestions)] {
		lines = append(lines, "`"+quote.Words(append(strings.Fields(cmd.CommandPath()), args...)...)+"`")
	}
	return lines
}
