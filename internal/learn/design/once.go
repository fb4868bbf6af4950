package design

import (
	"cmp"
	"context"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Once runs the round with a number, and prints the results as table, json or junit. For 0, it runs all rounds but one
// that changes a requirement, so that a design that meets the brief passes.
func Once(ctx context.Context, ws *workspace.Workspace, b *Brief, f workbench.Files, round int, as string) error {
	member.AnnounceSource(ws.Console, f.Dir)
	return withSession(ctx, ws, b, f, func(s *session) error {
		s.silent = as != "table"
		begin := time.Now()
		result, err := s.once(ctx, round)
		switch {
		case err != nil:
		case as != "table":
			err = workbench.Export(ws.Stdout, as, result, result.record(begin))
		case result.Passed && (round == 0 || b.isChange(round-1)):
			err = s.sayPass(result)
			if next := s.rounds.Index() + 1; next < len(s.rounds.Rows) {
				ws.Say("round %d changes a requirement: read it in %s, and run it with --round %[1]d", next+1, pageFile)
			}
		case result.Passed && round > 1:
			ws.Say("this round earns points only together with the earlier ones: leave out --round")
		}
		return cmp.Or(err, exit.UnmetUnless(result.Passed))
	})
}

// record returns the result as a run with one expectation per objective.
func (r Result) record(start time.Time) record.Record {
	run := record.Record{Scenario: "rounds", Lab: r.Lab, Start: start, End: time.Now()}
	for _, round := range r.Rounds {
		if len(round.Objectives) == 0 {
			run.Expectations = append(run.Expectations,
				expect.Result{Text: round.Title, Verdict: round.Verdict, Why: "an earlier round did not pass"})
		}
		for _, o := range round.Objectives {
			run.Expectations = append(run.Expectations,
				expect.Result{Text: round.Title + ": " + o.Text, Verdict: o.Verdict,
					Expected: o.Text, Measured: o.Detail})
		}
	}
	return run
}
