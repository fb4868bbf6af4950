package exercise

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// gapPrefix begins the line in which a simulated check names something that the program uses, and that it lacks.
const gapPrefix = "cannot simulate:"

// What follows from a gap in a simulation.
const (
	liveChecksDecide = ", so the live checks decide"
	notJudged        = ", and this task has no live check, so your solution could not be judged"
)

// SimulatedNodes returns the nodes whose images and files the simulated checks of an exercise need, each once.
func SimulatedNodes(ex format.Exercise) (nodes []string) {
	for _, c := range ex.Checks() {
		if c.Simulated && c.Command != nil && !slices.Contains(nodes, c.Command.Node) {
			nodes = append(nodes, c.Command.Node)
		}
	}
	return nodes
}

// Simulation is what the simulated checks of a task have found without a lab.
type Simulation struct {
	// Evidence has a sample for each check of the task. Those of the checks that need the lab are skipped.
	Evidence Evidence
	// Result is the grade of that evidence. It has no points for the checks that need the lab.
	Result Result
}

// Rejects reports whether a simulated check has failed. s may be nil.
func (s *Simulation) Rejects() bool { return s != nil && s.Result.Verdict == expect.Fails }

// isOf reports whether the simulation has run the checks and the files that some evidence is about. s may be nil.
func (s *Simulation) isOf(e Evidence) bool {
	return s != nil && s.Evidence.Criteria == e.Criteria && maps.Equal(s.Evidence.Files, e.Files)
}

// Simulate runs the simulated checks of a task on the files in options.Folder. withNodes provides the containers for
// them. It returns an error if a check has not run to its end, which says nothing about the files.
func Simulate(
	ctx context.Context, ex format.Exercise, options Options, withNodes func(use func(check.Nodes)) error,
) (*Simulation, error) {
	// The fingerprints come first, so that a save in between makes the simulation outdated.
	evidence := newEvidence(ex, options.Slug)
	evidence.Files = fingerprints(options.Folder, ex.Edit.Files)

	var failure error
	err := withNodes(func(nodes check.Nodes) { evidence.Checks, failure = simulateChecks(ctx, nodes, ex) })
	if err := errors.Join(err, failure); err != nil {
		return nil, err
	}

	s := &Simulation{Evidence: evidence, Result: gradeBy(ex, evidence)}
	if s.Rejects() { // these samples cost no time, and may earn points
		for i, c := range ex.Checks() {
			if onlyReads(c) {
				evidence.Checks[i].Skipped = false
				evidence.Checks[i].read(options.Folder, c.File.Path)
			}
		}
		s.Result = gradeBy(ex, evidence)
	}
	return s, nil
}

// simulateChecks returns a sample for each check. If all checks must hold, it stops at the first failure.
func simulateChecks(ctx context.Context, nodes check.Nodes, ex format.Exercise) (samples []Sample, _ error) {
	failed := false
	for _, c := range ex.Checks() {
		if !c.Simulated || (failed && allOrNothing(ex)) {
			samples = append(samples, Sample{Skipped: true})
			continue
		}

		sample := Sample{From: time.Now()}
		runCommand(ctx, nodes, *c.Command, &sample)
		sample.To = time.Now()
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if sample.Problem != "" { // only the running lab can tell whether a busy machine is to blame
			return nil, errors.New(sample.Problem)
		}

		samples = append(samples, sample)
		failed = failed || gradeCheck(c, sample, 1).Verdict == expect.Fails
	}
	return samples, nil
}

// gapOf returns what a simulated check cannot simulate, or "" if it has judged the program.
func gapOf(c format.Check, s Sample) string {
	if !c.Simulated || s.Exit != format.ExitCannotSimulate {
		return ""
	}

	finding, _ := check.SplitReport(s.Output)
	for line := range strings.Lines(finding) {
		if what, ok := strings.CutPrefix(line, gapPrefix); ok {
			return check.FirstLine(what)
		}
	}
	return ""
}

// unsimulated returns the grade of a check that cannot simulate something.
func unsimulated(task format.Check, gap string) Check {
	why := "this check cannot simulate " + gap
	return Check{Text: task.Text, Verdict: expect.Unknown, Why: why, Unsimulated: true}
}

// settleGaps lets the live checks of a task decide for those that cannot simulate the program. r has the verdict and
// the points of the other checks. The remaining points are only earned if all of those hold, and go to the live ones.
func settleGaps(ex format.Exercise, r *Result) {
	if !slices.ContainsFunc(r.Checks, func(c Check) bool { return c.Unsimulated }) {
		return
	}

	var live []int
	for i, c := range ex.Checks() {
		if !c.Simulated && c.File == nil {
			live = append(live, i)
		}
	}
	consequence := liveChecksDecide
	if len(live) == 0 {
		consequence = notJudged
	}
	for i, c := range r.Checks {
		if c.Unsimulated {
			r.Checks[i].Why += consequence
		}
	}

	switch {
	case len(live) == 0 && r.Verdict != expect.Fails:
		r.Verdict = expect.Unknown
		r.DropPoints()
	case r.Passed():
		share := (float64(r.Worth) - r.Points) / float64(len(live))
		for _, i := range live {
			r.Checks[i].Points += share
		}
		r.Points = float64(r.Worth)
	}
}
