package grader

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// checkPrinter prints the checks of a result.
type checkPrinter func(con *console.Console, ex format.Exercise, r exercise.Result)

// listChecks prints every check.
func listChecks(con *console.Console, ex format.Exercise, r exercise.Result) {
	for _, c := range r.Checks {
		tellCheck(con, ex, c)
	}
}

// summarizeChecks prints what has not passed, and counts the rest, because a page of a lesson has about nine lines.
// It names a choice by its text: the lesson has not shown its key.
func summarizeChecks(con *console.Console, ex format.Exercise, r exercise.Result) {
	var held []int
	skipped := 0
	for i, c := range r.Checks {
		chosen := func(key string) bool { return c.Text == check.AnswerPrefix+key }
		if at := slices.IndexFunc(ex.Choices(), chosen); at >= 0 {
			c.Text = check.AnswerPrefix + ex.Predict.Choices[at].Text
		}
		switch {
		case c.Verdict == expect.Holds && ex.Predict == nil:
			held = append(held, i)
		case c.Why == check.Skipped:
			skipped++
		default:
			tellCheck(con, ex, c)
		}
	}
	switch len(held) {
	case 0:
	case 1:
		tellCheck(con, ex, r.Checks[held[0]])
	case len(r.Checks):
		con.Tell("   %s  all conditions hold", con.Mark(expect.Holds))
	default:
		con.Tell("   %s  %d other conditions hold", con.Mark(expect.Holds), len(held))
	}
	if skipped > 0 {
		con.Tell("   %s  %d more %s", console.Untried, skipped, check.Skipped)
	}
}

// accuracyOf returns the words for a predicted number that has earned its points.
func accuracyOf(c exercise.Check) string {
	if c.Accurate {
		return "right"
	}
	return "close, which counts"
}

// tellFound prints what a command has found. Several lines get rows of their own, so that a table keeps its columns.
func tellFound(con *console.Console, found string) {
	if !strings.Contains(found, "\n") {
		con.Tell("        found: %s", console.OrNothing(found))
		return
	}

	con.Tell("        found:")
	for line := range strings.SplitSeq(found, "\n") {
		con.Tell("          %s", line)
	}
}

// tellCheck prints a check of an exercise.
func tellCheck(con *console.Console, ex format.Exercise, c exercise.Check) {
	sign := con.Mark(c.Verdict)
	if c.Why == check.Skipped {
		sign = console.Untried
	}
	con.Tell("   %s  %s", sign, c.Text)
	switch {
	case ex.Predict == nil && c.Verdict == expect.Holds, c.Expected == "" && c.Measured == "":
	case ex.Predict != nil:
		con.Tell("        the lab measured %s, so your answer is %s", c.Measured, accuracyOf(c))
	case c.Expected == "":
		tellFound(con, c.Measured)
	default:
		con.Tell("        %s", check.Contrast(c.Expected, c.Measured))
	}
	if c.Why != "" {
		con.Tell("        %s", c.Why)
	}
}
