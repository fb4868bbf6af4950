package implement

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// Result is the JSON output of `ddsctl implement --once`. It must stay compatible.
type Result struct {
	Lab      string        `json:"lab"`
	Language string        `json:"language"`
	Seed     uint64        `json:"seed"`
	Passed   bool          `json:"passed"`
	Stages   []StageResult `json:"stages"`
}

// StageResult is the result of a stage. The verdict is unknown if it did not run, or could not be measured.
type StageResult struct {
	ID      string         `json:"id"`
	Title   string         `json:"title"`
	Verdict expect.Verdict `json:"verdict"`
	Points  int            `json:"points"` // before the deduction for hints
	Worth   int            `json:"worth"`
	Seconds float64        `json:"seconds"`
	Why     string         `json:"why,omitempty"`
	Rule    int            `json:"rule,omitempty"`    // the number of the contract's rule that is broken
	Details string         `json:"details,omitempty"` // the diagram and the program's output

	number int
}

// Once runs the stages in their order until one does not pass, and prints the results as table, json or junit.
func Once(ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder, o Options, format string) error {
	member.AnnounceSource(ws.Console, f.Dir)
	return withTester(ctx, ws, p, f, o, func(t *tester) error { return t.once(ctx, format) })
}

func (t *tester) once(ctx context.Context, format string) error {
	begin := time.Now()
	result, err := t.all(ctx, format == "table")
	if err != nil {
		return err
	}
	t.submit(ctx)
	switch {
	case format != "table":
		err = workbench.Export(t.con.Stdout, format, result, result.record(begin))
	case result.Passed && t.Stage == 0:
		if err = t.sayPass(ctx, func(string) {}); err == nil {
			t.sayNext()
		}
	case result.Passed:
		t.saySeed()
	}
	if err != nil {
		return err
	}
	return exit.UnmetUnless(result.Passed)
}

// all runs the stages, or the chosen one. With tell, it prints each result at once.
func (t *tester) all(ctx context.Context, tell bool) (Result, error) {
	result := Result{Lab: t.pattern.Slug, Language: t.folder.Language.Name, Seed: t.Seed, Passed: true}
	notRun := "not run, because an earlier stage failed"
	for i, stage := range t.pattern.Stages() {
		if t.Stage != 0 && t.Stage != i+1 {
			continue
		}
		s := StageResult{ID: stage.ID, Title: stage.Title, Worth: stage.Worth(), Verdict: expect.Unknown, Why: notRun}
		s.number = i + 1
		if result.Passed {
			if tell && t.pattern.Searches(stage) {
				t.saySearch(i)
			}
			begin := time.Now()
			o, err := t.run(ctx, stage, func(string) {})
			if err != nil {
				return result, fmt.Errorf("stage %d: %w", i+1, err)
			}
			s.Verdict, s.Why, s.Seconds = o.verdict, o.why, time.Since(begin).Round(time.Millisecond).Seconds()
			s.Rule = o.rule
			result.Passed = o.verdict == expect.Holds
			if result.Passed && !t.isEarly(stage) {
				s.Points = s.Worth
			}
			if !result.Passed && !tell {
				s.Details = t.details(ctx, o, false)
			}
			if o.verdict == expect.Unknown {
				notRun = "not run, because an earlier stage could not be measured"
			}
			if tell {
				t.sayOutcome(ctx, i, o)
			}
		}
		result.Stages = append(result.Stages, s)
	}
	return result, nil
}

// record returns the result as a run with one expectation per stage.
func (r Result) record(start time.Time) record.Record {
	run := record.Record{Scenario: "stages", Lab: r.Lab, Start: start, End: time.Now()}
	for _, s := range r.Stages {
		text := fmt.Sprintf("stage %d: %s", s.number, s.Title)
		run.Expectations = append(run.Expectations, expect.Result{Text: text, Verdict: s.Verdict,
			Expected: s.Title, Measured: s.Why, Why: strings.TrimSpace(s.Details)})
	}
	return run
}
