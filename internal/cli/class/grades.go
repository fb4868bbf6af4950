package class

import (
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/gradechange"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// sayChanges tells whose grades have changed, or would change, in a class with some number of students.
func sayChanges(con *console.Console, changes []gradechange.Change, students int, isTrial bool) {
	switch {
	case isTrial && len(changes) == 0:
		con.Say("no grade would change")
	case isTrial:
		con.Say("the grades of %s would change:", plural.Count(len(changes), "student"))
	case len(changes) == 0:
		con.Say("no grade has changed")
	default:
		con.Say("the grades of %s have changed:", plural.Count(len(changes), "student"))
	}
	listChanges(con, changes, students)
}

// listChanges prints a line for each change, which the students with the same one share.
func listChanges(con *console.Console, changes []gradechange.Change, students int) {
	var texts []string
	names := map[string][]string{}
	for _, c := range changes {
		if names[c.Text] == nil {
			texts = append(texts, c.Text)
		}
		names[c.Text] = append(names[c.Text], board.Labelled(c.Name, c.Tag))
	}
	for _, text := range texts {
		who := strings.Join(names[text], ", ")
		if n := len(names[text]); n > 1 && n == students {
			who = fmt.Sprintf("all %d students", n)
		}
		con.Say("  %s: %s", who, text)
	}
}
