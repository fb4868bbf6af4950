package explore

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func trialWords(t explore.Trial) string { return strings.TrimSpace(t.Words()) }

// tellComparison prints the changes, and the weak points that have become worse.
func tellComparison(con *console.Console, r explore.Result, c explore.Comparison) error {
	rows := [][]string{}
	for _, change := range c.Changes {
		verdict := "better"
		if change.Worse {
			verdict = "worse"
		}
		rows = append(rows, []string{trialWords(change.Trial), change.About, change.Was, change.Now, verdict})
	}
	if err := con.Print(c.Changes, []string{"FAULT", "WHAT", "BEFORE", "NOW", ""}, rows); err != nil {
		return err
	}
	if con.Format == output.Table {
		noWorse := func(f explore.Finding) bool { return len(Worse(c, f.Trial)) == 0 }
		tellFindings(con, r.Project, slices.DeleteFunc(slices.Clone(r.Findings), noWorse))
	}
	if len(c.Changes) == 0 && len(c.Compared) > 0 {
		con.Say("nothing has changed noticeably in %s; %s now",
			plural.Count(len(c.Compared), "fault"), plural.Count(len(r.Findings), "weak point"))
	}
	return nil
}

// judgeComparison prints what could not be compared. With failIfWorse, it returns the status Unmet unless the lab is
// known to be no worse.
func judgeComparison(con *console.Console, r explore.Result, c explore.Comparison, failIfWorse bool) error {
	if len(c.Compared) == 0 {
		con.Say(NothingCompared)
	} else if len(c.Uncompared) > 0 {
		var words []string
		for _, t := range c.Uncompared {
			words = append(words, t.Words())
		}
		con.Say("not compared, because only one of the results has them: %s", strings.Join(words, ", "))
	}
	if Incomplete(r, c) {
		con.Say("it is unknown whether the lab got worse, because an invariant could not be measured")
	}
	return exit.UnmetUnless(!failIfWorse || PassesGate(r, c))
}
