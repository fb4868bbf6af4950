package explore

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
)

// tellComparison prints the changes, and the weak points that have become worse.
func tellComparison(con *console.Console, r explore.Result, c explore.Comparison) error {
	rows := [][]string{}
	for _, change := range c.Changes {
		verdict := "better"
		if change.Unjudged {
			verdict = "unknown"
		} else if change.Worse {
			verdict = "worse"
		}
		fault := strings.TrimSpace(change.Trial.Words())
		rows = append(rows, []string{fault, change.About, change.Was, change.Now, verdict})
	}
	if err := con.Print(c.Changes, []string{"FAULT", "WHAT", "BEFORE", "NOW", ""}, rows); err != nil {
		return err
	}

	if con.Format == output.Table {
		tellFindings(con, r.Project, slices.DeleteFunc(slices.Clone(r.Findings), func(f explore.Finding) bool {
			return !slices.ContainsFunc(c.Changes, func(change explore.Change) bool {
				return change.Worse && !change.Unjudged && sameTrial(change.Trial, f.Trial)
			})
		}))
	}
	return nil
}

// tellGate prints the verdict of a comparison with the result in a file, and its reasons. places names what is broken,
// such as "calls".
func tellGate(con *console.Console, c gate.Comparison, file, places string) {
	headings := []string{
		gate.Worse:        "Worse than in %s",
		gate.Unjudged:     "Can no longer be judged, so the comparison with %s fails",
		gate.AtNewTarget:  "Findings on " + places + " that are new since %s",
		gate.NewlyCovered: "Newly covered: not a regression, because %s did not test this",
		gate.Remarkable:   "Changed since %s: check whether this is intended",
		gate.Uncompared:   "Not compared with %s",
	}
	for kind, heading := range headings {
		changes := c.Changes
		if gate.Kind(kind).Fails() {
			changes = c.Failures()
		}
		var lines []string
		for _, change := range changes {
			if change.Kind == gate.Kind(kind) {
				lines = append(lines, change.Subject+": "+change.Detail)
			}
		}
		if len(lines) > 0 {
			con.Say("\n%s:\n  - %s", fmt.Sprintf(heading, file), strings.Join(lines, "\n  - "))
		}
	}

	if c.Passes() {
		con.Say("\nNo regression since %s in %s.", file, plural.Count(len(c.Compared), "fault"))
	} else {
		con.Say("\nif that is intended, replace the file with the output of -o json, without --compare")
	}
}

// tellRequired announces that a comparison can take longer than the budget.
func tellRequired(con *console.Console, file string) {
	con.Say("the faults of %s come first, and are all tried even if that exceeds the --budget", file)
}

func sameTrial(a, b explore.Trial) bool { return a.Kind == b.Kind && a.Target == b.Target }
