package cli

import (
	"cmp"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// canComplete reports whether cobra can complete the last of these words without an error. It would print that error
// to the standard error of the process, whatever the command's streams are, and so over the dashboard.
func canComplete(words []string) bool {
	ws := workspace.New(workspace.Config{}, console.New(strings.NewReader(""), io.Discard, io.Discard))
	defer ws.Close()
	root := Root(ws) // a tree of its own, because parsing sets its flags
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()

	last := words[len(words)-1]
	cmd, typed, err := root.Find(words[:len(words)-1])
	if err != nil || cmd.DisableFlagParsing {
		return err == nil
	}
	cmd.InitDefaultHelpFlag()
	cmd.InitDefaultVersionFlag()

	switch name, _, hasValue := strings.Cut(last, "="); {
	case strings.HasPrefix(last, "-"):
		if hasValue && flagNamed(cmd, name) == nil {
			return false
		}
	case len(typed) > 0 && isFlagWithoutValue(typed[len(typed)-1]):
		flag := flagNamed(cmd, typed[len(typed)-1])
		if flag == nil {
			return false
		}
		if flag.NoOptDefVal == "" { // the last word is its value
			typed = typed[:len(typed)-1]
		}
	}
	return cmd.ParseFlags(typed) == nil
}

func isFlagWithoutValue(word string) bool {
	return strings.HasPrefix(word, "-") && word != "-" && word != "--" && !strings.Contains(word, "=")
}

// flagNamed returns the flag for a word such as --lab, or for the last letter of one such as -qo, or nil.
func flagNamed(cmd *cobra.Command, word string) *pflag.Flag {
	if name, isLong := strings.CutPrefix(word, "--"); isLong {
		return cmd.Flag(name)
	}
	letter := word[len(word)-1:]
	return cmp.Or(cmd.Flags().ShorthandLookup(letter), cmd.InheritedFlags().ShorthandLookup(letter))
}
