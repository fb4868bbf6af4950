package cli

import (
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// maxSuggestions keeps an error on one or two lines.
const maxSuggestions = 3

// ourFlags has the flags that other tools call differently, by those names.
var ourFlags = map[string]string{"--format": "--output", "--duration": "--for", "--rps": "--rate", "--qps": "--rate"}

// withSuggestions adds to the error of a mistyped command line what the user may have meant. Each suggested line has
// all of the user's arguments and flags, and parses.
func withSuggestions(err error, line []string) error {
	mistake, ok := errors.AsType[*command.MistakeError](err)
	if !ok {
		return err
	}

	if len(mistake.Words) > 0 {
		_, typed, _ := mistake.Command.Root().Find(line)
		mistake.Meant = suggestions(mistake.Command, mistake.Words, typed)
	} else if unknown, ok := errors.AsType[*pflag.NotExistError](err); ok {
		if renamed := withOurFlag(line, "--"+unknown.GetSpecifiedName()); parses(renamed) {
			mistake.Meant = []string{inBackticks(renamed)}
		}
	}
	return exit.AsUsage(mistake)
}

// withOurFlag returns a command line in which a flag of another tool has our name.
func withOurFlag(line []string, theirs string) []string {
	line = slices.Clone(line)
	i := slices.IndexFunc(line, func(word string) bool { return strings.HasPrefix(word+"=", theirs+"=") })
	if ours := ourFlags[theirs]; i >= 0 && ours != "" {
		line[i] = ours + line[i][len(theirs):]
	}
	return line
}

// suggestions returns what a user may have meant by words whose first is no subcommand of the group. typed has the
// same words, and the flags.
func suggestions(group *cobra.Command, words, typed []string) []string {
	var second []*cobra.Command
	if len(words) > 1 {
		second = named(group, words[1])
	}

	if len(second) == 1 && second[0].HasSubCommands() { // ddsctl create lab
		if verbs := named(second[0], words[0]); len(verbs) > 0 {
			return commandLines(verbs, words[0], without(typed, words[1]))
		}
	}
	if below := named(group, words[0]); len(below) > 0 { // ddsctl fault kill
		if below[0].HasSubCommands() && len(words) > 1 { // ddsctl fault add latency
			return suggestions(below[0], words[1:], without(typed, words[0]))
		}
		return commandLines(below, words[0], typed)
	}
	if near := group.SuggestionsFor(words[0]); len(near) > 0 { // ddsctl lab lgos
		return near
	}

	elsewhere := slices.DeleteFunc(named(group.Root(), words[0]), func(cmd *cobra.Command) bool {
		return cmd.Name() != words[0] && cmd.Parent().HasParent() // rm means something else in each group
	})
	switch {
	case len(elsewhere) > 0: // ddsctl lab dash
		return commandLines(elsewhere, words[0], typed)
	case len(words) > 1: // ddsctl lab sharded-redis up
		return commandLines(second, words[1], typed)
	case isLab(words[0]): // ddsctl sharded-redis
		return commandLines(named(group, "up"), "up", typed)
	}
	return nil
}

func isLab(word string) bool {
	catalogue, _ := labs.Catalogue() // it is embedded
	return slices.ContainsFunc(catalogue, func(e labs.Entry) bool { return e.Slug == word })
}

// without returns words without the first occurrence of one.
func without(words []string, word string) []string {
	if i := slices.Index(words, word); i >= 0 {
		return slices.Concat(words[:i], words[i+1:])
	}
	return words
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

// commandLines returns the lines in which one of the commands replaces a typed word. If none of them parses, it
// suggests the help of the first command.
func commandLines(commands []*cobra.Command, word string, typed []string) (lines []string) {
	path := func(cmd *cobra.Command) []string { return strings.Fields(cmd.CommandPath())[1:] }

	for _, cmd := range commands {
		line := path(cmd)
		if word == "stop" && cmd.Flags().Lookup("keep-volumes") != nil { // nobody expects it to delete data
			line = append(line, "--keep-volumes")
		}
		line = append(line, without(typed, word)...)
		if len(lines) < maxSuggestions && parses(line) {
			lines = append(lines, inBackticks(line))
		}
	}

	if len(lines) == 0 && len(commands) > 0 {
		return []string{inBackticks(append(path(commands[0]), "--help"))}
	}
	return lines
}

// parses reports whether a command accepts the flags and arguments of a line. It runs nothing.
func parses(line []string) bool {
	ws := workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))
	defer ws.Close()

	cmd, own, err := Root(ws).Find(line)
	if err != nil || cmd.ParseFlags(own) != nil {
		return false
	}
	args := cmd.Flags().Args()
	hasUnknownSubcommand := cmd.SuggestionsMinimumDistance > 0 && len(args) > 0
	return !hasUnknownSubcommand && cmd.ValidateArgs(args) == nil
}

func inBackticks(line []string) string { return "`ddsctl " + quote.Words(line...) + "`" }
