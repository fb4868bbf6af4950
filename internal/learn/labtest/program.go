package labtest

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/learn/implement"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// hasProgram reports whether the author's folder contains stages. A copy may refer to those of the catalogue instead.
func (t *tester) hasProgram() bool { return workspace.LooksLikePath(t.lab.Implementation()) }

// program opens the stages in the copy of the lab. It returns nil if there are none.
func (t *tester) program(ctx context.Context) (*implement.Pattern, error) {
	if !t.hasProgram() || !t.only.has(partProgram) {
		return nil, nil // most labs have none
	}
	copied, err := t.request(t.original, "").Source.Open(ctx, t.original)
	if err != nil {
		return nil, err
	}
	p, err := implement.Of(ctx, copied, t.lab.Source)
	if err != nil {
		return nil, err
	}
	p.Trusted, p.Project.Name = t.trusted, t.sandbox.Name(p.Project.Name)
	return p, nil
}

// stages tests that each starter fails the first stage, and that each reference solution passes all.
func (t *tester) stages(ctx context.Context, p *implement.Pattern) error {
	starters, solutions := p.Examples("starter"), p.Examples("solution")
	if len(starters) == 0 || len(solutions) == 0 {
		t.add(Finding{Step: p.Slug, Kind: kindSolution, Text: "the program has a starter and a solution",
			Verdict: expect.Unknown,
			Detail:  "add main.py or main.go to the folders starter and solution"})
	}
	for _, folder := range starters {
		result, err := implement.RunStages(ctx, t.quiet, p, folder)
		if err != nil {
			return fmt.Errorf("try the starter in %s: %w", folder.Language.Name, err)
		}
		for _, first := range result.Stages[:min(1, len(result.Stages))] {
			f := Finding{Step: first.ID, Kind: kindUntouched, Text: "the starter in " + result.Language + " fails",
				Verdict: expect.Holds, Detail: first.Why}
			switch first.Verdict {
			case expect.Holds:
				f.Verdict, f.Detail = expect.Fails, "it passes the stage"
			case expect.Unknown:
				f.Verdict = expect.Unknown
			case expect.Fails:
			}
			t.add(f)
		}
	}
	for _, folder := range solutions {
		result, err := implement.RunStages(ctx, t.quiet, p, folder)
		if err != nil {
			return fmt.Errorf("try the solution in %s: %w", folder.Language.Name, err)
		}
		for _, s := range result.Stages {
			t.add(Finding{Step: s.ID, Kind: kindSolution, Text: "the solution in " + result.Language + " passes",
				Verdict: s.Verdict,
				Detail:  s.Why + lastLines(s.Details)})
		}
	}
	return nil
}
