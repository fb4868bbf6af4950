package replay

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// scenarioSource is the name of the scenario among the sources of a curve.
const scenarioSource = "the scenario"

// Curves returns the scenarios whose figures the lessons of the catalogue show.
func Curves(ctx context.Context) ([]Subject, error) {
	lessons, err := Subjects()
	if err != nil {
		return nil, err
	}
	lessons = slices.DeleteFunc(lessons, func(s Subject) bool { return !s.IsLesson() })

	var names []string
	for _, s := range lessons {
		lab, err := s.Open(ctx)
		if err != nil {
			return nil, err
		}
		for _, step := range lab.Format.Lesson {
			if step.Scenario != "" && !slices.Contains(names, step.Scenario) {
				names = append(names, step.Scenario)
			}
		}
	}

	var all []Subject
	for _, name := range names {
		file := filepath.Join("scenarios", "library", name+".yaml")
		found, err := library.Open(file)
		if err != nil {
			return nil, err
		}
		at := slices.IndexFunc(lessons, func(s Subject) bool { return s.Lab == found.Scenario.Lab })
		if at < 0 {
			return nil, fmt.Errorf("%s does not run a lab of the catalogue", file)
		}
		all = append(all, Subject{Lab: lessons[at].Lab, Dir: lessons[at].Dir, Scenario: file})
	}
	return all, nil
}

// ScenarioName returns the name of a curve's scenario in the library.
func (s Subject) ScenarioName() string { return strings.TrimSuffix(filepath.Base(s.Scenario), ".yaml") }

// playedScenario returns the part of the subject's scenario that can change a measurement.
func (s Subject) playedScenario() ([]byte, error) {
	found, err := library.Open(s.Scenario)
	if err != nil {
		return nil, err
	}
	return essenceOfScenario(*found.Scenario)
}

func essenceOfScenario(s script.Scenario) ([]byte, error) {
	var designs []script.Compare
	for _, entry := range s.Compare {
		designs = append(designs, script.Compare{Variant: entry.Variant})
	}

	s.Title, s.Summary, s.Expect, s.Figures, s.Compare = "", "", nil, nil, designs
	return json.Marshal(s)
}

// KeepCurve stores what the figures of the subject's scenario need from its runs, of which each design has one.
// sources are those from before the runs began.
func (s Subject) KeepCurve(runs []record.Record, sources map[string]string) error {
	found, err := library.Open(s.Scenario)
	if err != nil {
		return err
	}
	measured, err := measure(found.Scenario, runs)
	if err != nil {
		return err
	}

	measured.Sources = sources
	text, err := json.MarshalIndent(measured, "", "  ")
	if err != nil {
		return err
	}
	return atomicfile.Put(s.File(), 0o644, append(text, '\n'))
}

func measure(s *script.Scenario, runs []record.Record) (m curve.Measurements, _ error) {
	entries := curve.Entries(s)
	if len(runs) != len(entries) {
		return m, fmt.Errorf("the scenario has %d designs, but there are %d runs", len(entries), len(runs))
	}

	for i, run := range runs {
		if err := requireValidRun(s, entries[i], run); err != nil {
			return m, fmt.Errorf("run %d of %d: %w", i+1, len(runs), err)
		}
		values, err := curve.Measure(s.Figures, run)
		if err != nil {
			return m, err
		}
		m.Designs = append(m.Designs, values)
	}
	return m, nil
}

// requireValidRun returns an error unless a live lab has played today's scenario, and meets today's expectations.
func requireValidRun(s *script.Scenario, entry script.Compare, run record.Record) error {
	if run.Script == "" {
		return errors.New("it does not contain its scenario, so it is no run on a live lab")
	}
	played, err := script.Decode(run.Scenario, []byte(run.Script))
	if err != nil {
		return err
	}

	then, thenErr := essenceOfScenario(*played)
	now, nowErr := essenceOfScenario(*s)
	expectations, err := s.Expectations(entry)
	if err := errors.Join(thenErr, nowErr, err); err != nil {
		return err
	}
	if !slices.Equal(then, now) || run.Variant != cmp.Or(entry.Variant, s.Variant) {
		return errors.New("it has played other phases, workloads or variants than the scenario has now")
	}

	run.Judge(expectations)
	if run.Verdict == expect.Holds {
		return nil
	}

	problems := []string{fmt.Sprintf("its verdict is %q. %s", run.Verdict, run.Error)}
	for _, e := range run.Expectations {
		if e.Verdict != expect.Holds {
			measured := cmp.Or(e.Measured, "nothing")
			problems = append(problems, fmt.Sprintf("%s: measured %s. %s", e.Text, measured, e.Why))
		}
	}
	return errors.New(strings.Join(problems, "\n  "))
}

// RequireCurrentCurve returns an error that names the next step if the measurements of a curve are missing, or if its
// scenario or its lab has changed since.
func (s Subject) RequireCurrentCurve(ctx context.Context) error {
	text, err := os.ReadFile(s.File())
	if err != nil {
		return s.outdated(err)
	}
	var measured curve.Measurements
	if err := json.Unmarshal(text, &measured); err != nil {
		return s.outdated(err)
	}
	return s.requireCurrentMeasurements(ctx, measured)
}

func (s Subject) requireCurrentMeasurements(ctx context.Context, measured curve.Measurements) error {
	if err := s.requireSources(ctx, measured.Sources); err != nil {
		return err
	}

	found, err := library.Open(s.Scenario)
	if err != nil {
		return err
	}
	for _, spec := range found.Scenario.Figures {
		if _, err := measured.Figure(found.Scenario, spec); err != nil {
			return s.outdated(err)
		}
	}
	return nil
}

// CurveFrames returns the page of a lesson with the card of each of its curves, as ddsctl has embedded them.
func (s Subject) CurveFrames(ctx context.Context, r recording.Recording) (frames []Frame, _ error) {
	lab, err := s.Open(ctx)
	if err != nil || !s.IsLesson() {
		return nil, err
	}
	curves, err := builtin.Curves(lab.Format)
	if err != nil {
		return nil, err
	}

	seen := AtRest(r)
	for _, c := range curves {
		step := &moment.Played{Name: c.Step, Card: c.Card(), Concluded: seen[len(seen)-1].Time}
		frame := Frame{Title: "Lesson: " + c.Step, Seen: seen, Step: step, Lesson: true, Width: 80, Height: 24}
		frames = append(frames, frame)
	}
	return frames, nil
}
