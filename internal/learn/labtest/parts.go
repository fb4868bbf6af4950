package labtest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// The parts of a lab that can be tested alone, besides single exercises, cases and experiments.
const (
	partLesson      = "lesson"
	partWalkthrough = "walkthrough" // the lesson without its wrong solutions
	partIncidents   = "incidents"
	partExperiments = "experiments"
	partProgram     = "program"
	partSaboteurs   = "saboteurs" // of the other parts that are named, or else of all tasks and cases
)

// chosenParts contains the names of the parts to test. If it is empty, everything is tested.
type chosenParts []string

func (s chosenParts) has(part string) bool { return len(s) == 0 || slices.Contains(s, part) }

func partOf(c cases.Case) string { return fmt.Sprint("case-", c.Seed) }

func partOfExperiment(e format.Experiment) string { return "experiment-" + e.Name }

// check returns an error if a lab lacks one of the parts, because a test of nothing would pass.
func (s chosenParts) check(
	steps []lesson.Step, incidents []cases.Case, experiments []format.Experiment, hasProgram bool,
) error {
	var parts []string
	if len(steps) > 0 {
		parts = append(parts, partLesson, partWalkthrough)
	}
	for _, step := range steps {
		if step.Exercise != nil {
			parts = append(parts, step.Exercise.ID)
		}
	}
	if len(incidents) > 0 {
		parts = append(parts, partIncidents)
	}
	for _, c := range incidents {
		parts = append(parts, partOf(c))
	}
	if len(experiments) > 0 {
		parts = append(parts, partExperiments)
	}
	for _, e := range experiments {
		parts = append(parts, partOfExperiment(e))
	}
	if hasProgram {
		parts = append(parts, partProgram)
	}
	remedied := slices.ContainsFunc(incidents, func(c cases.Case) bool { return c.Remedy != nil })
	if remedied || slices.ContainsFunc(steps, isTask) {
		parts = append(parts, partSaboteurs)
	}
	for _, name := range s {
		if !slices.Contains(parts, name) {
			err := exit.Usagef("--only: the lab has no part %q", name)
			return hint.Wrap(err, "choose from %s", strings.Join(parts, ", "))
		}
	}
	return nil
}

// steps returns the selected steps, and the tasks that they need.
func (s chosenParts) steps(all []lesson.Step) (kept []lesson.Step) {
	if s.has(partLesson) || s.has(partWalkthrough) {
		return all
	}
	var needed []string
	for _, step := range slices.Backward(all) {
		ex := step.Exercise
		if ex == nil || !s.has(ex.ID) && !slices.Contains(needed, ex.ID) {
			continue
		}
		needed = append(needed, ex.Needs...)
		if s.has(ex.ID) || ex.Predict == nil {
			kept = append(kept, step)
		}
	}
	slices.Reverse(kept)
	return kept
}

// wrongSolutions returns those that are tried, by task. A walkthrough tries only those of the tasks that are named,
// too.
func (s chosenParts) wrongSolutions(all map[string][]labs.WrongSolution) map[string][]labs.WrongSolution {
	if !s.has(partLesson) && s.has(partWalkthrough) {
		maps.DeleteFunc(all, func(task string, _ []labs.WrongSolution) bool { return !s.has(task) })
	}
	return all
}

func (s chosenParts) cases(all []cases.Case) []cases.Case {
	return slices.DeleteFunc(all, func(c cases.Case) bool {
		sabotaged := c.Remedy != nil && s.sabotages(partOf(c), partIncidents)
		return !s.has(partIncidents) && !s.has(partOf(c)) && !sabotaged
	})
}

func (s chosenParts) experiments(all []format.Experiment) []format.Experiment {
	return slices.DeleteFunc(slices.Clone(all), func(e format.Experiment) bool {
		return !s.has(partExperiments) && !s.has(partOfExperiment(e))
	})
}

// sabotages reports whether the saboteurs of a task or a case are tried. whole is the part that contains it.
func (s chosenParts) sabotages(name, whole string) bool {
	return s.has(partSaboteurs) && (len(s) == 1 || s.has(name) || s.has(whole))
}

func isTask(step lesson.Step) bool { return step.Exercise != nil && step.Exercise.Predict == nil }

// sabotaged returns the tasks whose saboteurs are tried.
func (s chosenParts) sabotaged(steps []lesson.Step) (tasks []format.Exercise) {
	for _, step := range steps {
		if isTask(step) && s.sabotages(step.Exercise.ID, partLesson) {
			tasks = append(tasks, *step.Exercise)
		}
	}
	return tasks
}
