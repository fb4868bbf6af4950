package lesson

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

// listing returns commands as a block of Markdown.
func listing(commands []string) string {
	if len(commands) == 0 {
		return ""
	}
	return "\n    " + prompt + strings.Join(commands, "\n    "+prompt) + "\n"
}

// listing returns a range of the step's commands, with all texts that lead into commands.
func (s Step) listing(from, to int) string {
	var b strings.Builder
	var block []string
	for i := range len(s.Commands) + 1 {
		if text := s.leadIns[i]; text != "" {
			b.WriteString(listing(block) + text)
			block = nil
		}
		if from <= i && i < to {
			block = append(block, s.Commands[i])
		}
	}
	return b.String() + listing(block)
}

// announced returns what a step shows of its commands before they run. It ends before the one at the index typed,
// unless that is negative. Otherwise it only counts the commands that set the lab up or tidy it.
func (s Step) announced(typed int) string {
	if typed >= 0 {
		return s.listing(0, typed) + "\nThen you type a command yourself.\n"
	}

	shown := guidetext.TrimChores(s.Commands)
	more := len(s.Commands) - len(shown)
	if more == 0 {
		return s.listing(0, len(s.Commands))
	}
	from := slices.Index(s.Commands, shown[0])
	return s.listing(from, from+len(shown)) +
		fmt.Sprintf("\n%d more commands set this up and tidy up; `c` lists them all.\n", more)
}
