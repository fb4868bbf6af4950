package class

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attention"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// sayAttention prints the people who need attention to stderr, so that an export on stdout stays whole. The commands
// work on the class in a data folder.
func sayAttention(con *console.Console, data string, entries []class.Attention) {
	if len(entries) == 0 {
		con.Say("nobody needs your attention")
		return
	}
	sayEntries(con, data, "case", entries)
}

// sayNewAttention prints the entries that a change has caused.
func sayNewAttention(con *console.Console, data string, before, after board.Export) {
	entries := slices.DeleteFunc(slices.Clone(after.ByReason), func(e class.Attention) bool {
		return slices.ContainsFunc(before.ByReason, func(old class.Attention) bool {
			isSameWork := attention.Kind(e.Kind) == attention.Late || slices.Equal(e.Exercises, old.Exercises)
			return e.Kind == old.Kind && e.Assignment == old.Assignment && isSameWork
		})
	})
	if len(entries) > 0 {
		sayEntries(con, data, "new case", entries)
	}
}

func sayEntries(con *console.Console, data, noun string, entries []class.Attention) {
	flag := ""
	if data != classData() {
		flag = " --data " + quote.Path(data)
	}
	con.Say("%s %s your attention:", plural.Count(len(entries), noun), plural.Form(len(entries), "needs", "need"))
	for _, e := range entries {
		con.Say("\n%s: %s", cmp.Or(e.Name, "no known student"), e.What)
		var names []string
		for _, who := range e.Students {
			if who.Note != "" {
				who.Name += " (" + who.Note + ")"
			}
			names = append(names, who.Name)
		}
		if len(names) > 0 {
			con.Say("  who: %s", strings.Join(names, ", "))
		}
		con.Say("  why: %s", e.Why)
		for i, choice := range e.Choices {
			if i == 0 || choice.To != e.Choices[i-1].To {
				con.Say("  %s:", choice.To)
			}
			con.Say("    %s%s", choice.Command, flag)
		}
	}
}
