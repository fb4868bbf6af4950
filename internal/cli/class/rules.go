package class

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
)

func isTable(con *console.Console) bool { return con.Format == output.Table }

// printRules prints only the standing rules of a class.
func printRules(ctx context.Context, con *console.Console, s *client.Schedule) error {
	if !isTable(con) {
		return con.Print(s.Rules, nil, nil)
	}
	if s.Rules.IsEmpty() {
		con.Say("there is no extension for all assignments, and no grade for all students")
	}
	return tellRules(ctx, con, s)
}

// tellRules adds the standing rules to a list for people.
func tellRules(ctx context.Context, con *console.Console, s *client.Schedule) error {
	if !isTable(con) || s.Rules.IsEmpty() {
		return nil
	}
	names, err := studentNames(ctx, s.Client)
	if err != nil {
		return err
	}

	section := func(heading string, lines []string) {
		if len(lines) > 0 {
			con.Tell("%s:\n   %s", heading, strings.Join(lines, "\n   "))
		}
	}
	section("extensions for all assignments", extensionLines(s, names))
	section("grades for all students", markLines(s.Rules.Marks, names))
	return nil
}

func extensionLines(s *client.Schedule, names map[string]string) (lines []string) {
	for _, x := range s.Rules.Extensions {
		if x.Group == "" && names[x.Student] == "" { // the student was removed
			continue
		}

		var except []string
		for _, a := range s.Dated() {
			if x.Until(a).IsZero() {
				except = append(except, a.Name)
			}
		}
		who := cmp.Or(names[x.Student], "group "+x.Group)
		lines = append(lines, who+": "+x.Duration+listed(", except in ", except))
	}
	return lines
}

func markLines(history []standing.Mark, names map[string]string) (lines []string) {
	for i, m := range history {
		var except []string
		for _, id := range m.Except {
			if names[id] != "" {
				except = append(except, names[id])
			}
		}

		points := console.Points(m.Points)
		line := fmt.Sprintf("%s/%s: %s of %d points (%s)", m.Lab, m.Exercise, points, m.Worth, m.Reason)
		line += listed(", except for ", except)
		isSameExercise := func(later standing.Mark) bool { return later.Lab == m.Lab && later.Exercise == m.Exercise }
		if slices.ContainsFunc(history[i+1:], isSameExercise) {
			line += "; replaced by a later grade"
		}
		lines = append(lines, line)
	}
	return lines
}

// listed returns some words and a list, or "" if the list is empty.
func listed(words string, list []string) string {
	if len(list) == 0 {
		return ""
	}
	return words + strings.Join(list, ", ")
}
