package implement

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/member"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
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
	Details string         `json:"details,omitempty"` // the diagram and the program's output
}

// Once runs the stages in their order until one does not pass, and prints the results as table, json or junit.
func Once(ctx context.Context, ws *workspace.Workspace, p *Pattern, f Folder, seed uint64, format string) error {
	member.AnnounceSource(ws.Console, f.Dir)
	return withTester(ctx, ws, p, f, seed, func(t *tester) error { return t.once(ctx, format) })
}

func (t *tester) once(ctx context.Context, format string) error {
	begin := time.Now()
	result, err := t.all(ctx, format == "table")
	if err != nil {
		return err
	}
	t.submit(ctx)
	switch {
	case format == "json":
		err = output.Print(t.con.Stdout, output.JSON, result, output.Rows{})
	case format == "junit":
		err = record.JUnit(t.con.Stdout, []record.Record{result.record(begin, time.Now())})
	case result.Passed:
		if err = t.sayPass(ctx, func(string) {}); err == nil {
			t.saySolution()
		}
	}
	if err != nil {
		return err
	}
	return exit.UnmetUnless(result.Passed)
}

// all runs the stages. With tell, it prints each result at once.
func (t *tester) all(ctx context.Context, tell bool) (Result, error) {
	result := Result{Lab: t.pattern.Slug, Language: t.folder.Language.Name, Seed: t.seed, Passed: true}
	notRun := "not run, because an earlier stage failed"
	for i, stage := range t.pattern.Stages() {
		s := StageResult{ID: stage.ID, Title: stage.Title, Worth: stage.Worth(), Verdict: expect.Unknown, Why: notRun}
		if result.Passed {
			begin := time.Now()
			o, err := t.run(ctx, stage, func(string) {})
			if err != nil {
				return result, fmt.Errorf("stage %d: %w", i+1, err)
			}
			s.Verdict, s.Why, s.Seconds = o.verdict, o.why, time.Since(begin).Round(time.Millisecond).Seconds()
			if result.Passed = o.verdict == expect.Holds; result.Passed {
				s.Points = s.Worth
			} else if !tell {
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
func (r Result) record(start, end time.Time) record.Record {
	run := record.Record{Scenario: "stages", Lab: r.Lab, Start: start, End: end}
	for i, s := range r.Stages {
		run.Expectations = append(run.Expectations, expect.Result{Text: fmt.Sprintf("stage %d: %s", i+1, s.Title), Verdict: s.Verdict,
			Expected: s.Title, Measured: s.Why, Why: strings.TrimSpace(s.Details)})
	}
	return run
}
