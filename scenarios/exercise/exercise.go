// Package exercise checks a learner's work: it collects evidence from the running lab and grades it.
//
//	evidence, err := exercise.Collect(ctx, lab, ex, "33", exercise.Options{Slug: "sharded-redis"})
//	result := exercise.Grade(ex, evidence)
//	result.Points // of ex.Worth(): partial credit for the checks that hold
//
// Collect changes the lab: it carries out steps, samples metrics, runs commands and records histories. Then it heals
// its faults. Grade is a pure function. An instructor can grade stored evidence again without a lab, for example after
// a change of the exercise's tolerance.
package exercise

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/history"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Lab is the part of a running lab that an exercise uses.
type Lab interface {
	trial.Lab
	Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]
	RecordHistory(ctx context.Context, spec drive.Spec, w io.Writer) error
}

// Evidence is the data collected from the lab for one attempt at an exercise.
type Evidence struct {
	Version  int       `json:"version"`
	Lab      string    `json:"lab"`
	Exercise string    `json:"exercise"`
	Time     time.Time `json:"time"`
	// LabVersion is the version of a lab from a class. It is "" for other labs.
	LabVersion string `json:"lab_version,omitempty"`
	// Criteria is a fingerprint of the checks or the measurement that the evidence was collected for. Older versions wrote none.
	Criteria string `json:"criteria,omitempty"`
	// Seed and Parameters are those of a personal question. The answer and the measurement are about that form of it.
	Seed       string            `json:"seed,omitempty"`
	Parameters map[string]string `json:"parameters,omitempty"`
	// Answer is the learner's answer to a question: the key of a choice, or a plain number in the question's unit.
	Answer string `json:"answer,omitempty"`
	// Measure is the measurement for a number, or nil for other exercises.
	Measure *Sample `json:"measure,omitempty"`
	// Checks are the samples of a task's checks, in order.
	Checks []Sample `json:"checks,omitempty"`
	// Files are fingerprints of the edited files of a task with files. SolutionChanged compares them.
	Files map[string]string `json:"files,omitempty"`
	// Source has the learner's files of this attempt at a task or a stage. SourceIn reads it, and checks its limits.
	Source []SourceFile `json:"source,omitempty"`
	// Failed has the texts of the checks that have failed, for the instructor. Grading ignores it.
	Failed []string `json:"failed,omitempty"`
}

// LabVersionOf returns the LabVersion of evidence in JSON, or "" if it cannot be read.
func LabVersionOf(evidence []byte) string {
	var e struct {
		LabVersion string `json:"lab_version"`
	}
	_ = json.Unmarshal(evidence, &e)
	return e.LabVersion
}

// FailedIn returns the Failed checks of evidence in JSON, or nil if it cannot be read.
func FailedIn(evidence []byte) []string {
	var e struct {
		Failed []string `json:"failed"`
	}
	_ = json.Unmarshal(evidence, &e)
	return e.Failed
}

// EvidenceVersion is the version of Evidence.
const EvidenceVersion = 1

// Sample is the data for one check or measurement.
type Sample struct {
	From      time.Time            `json:"from"`
	To        time.Time            `json:"to"`
	Snapshots []telemetry.Snapshot `json:"snapshots,omitempty"`
	// Exit and Output are the result of a command, if one was run.
	Ran    bool   `json:"ran,omitempty"`
	Exit   int    `json:"exit,omitempty"`
	Output string `json:"output,omitempty"`
	// File is the text of a file, if the check reads one. If ExcerptOf names that file, File has only the part that
	// decides the check.
	Read      bool   `json:"read,omitempty"`
	File      string `json:"file,omitempty"`
	ExcerptOf string `json:"excerpt_of,omitempty"`
	// History contains the events of a history, if one was recorded.
	Recorded bool            `json:"recorded,omitempty"`
	History  []history.Event `json:"history,omitempty"`
	// Explored is what happened during each fault of a check with survive.
	Explored *explore.Result `json:"explored,omitempty"`
	// Disturbance describes how the lab's programs waited for a processor. It is zero in older evidence.
	Disturbance hostload.Disturbance `json:"disturbance,omitzero"`
	// Busy is the fraction of the machine's processor time that was in use. Only older evidence has it.
	Busy *float64 `json:"busy,omitempty"`
	// Skipped is set if the check was left out, because the task had already failed.
	Skipped bool `json:"skipped,omitempty"`
	// Spoilt is the kind of disturbance that the Problem describes, or "".
	Spoilt trial.Cause `json:"spoilt,omitempty"`
	// Blunt names a fault of the steps that had no verified effect. Only older evidence has it.
	Blunt string `json:"blunt,omitempty"`
	// Idle describes the work that the check is about, if it did not happen. The check then cannot hold.
	Idle string `json:"idle,omitempty"`
	// Problem is why the sample has no data: a step failed, a node is gone, or the lab was lost.
	Problem string `json:"problem,omitempty"`
	// Unmeasured is set if the Problem is one of ddsctl or the engine, and says nothing about the learner's work.
	Unmeasured bool `json:"unmeasured,omitempty"`
	// Late is set if the Problem is that a node was not ready in time.
	Late bool `json:"late,omitempty"`
}

// note keeps the first problem of a sample. err may be nil.
func (s *Sample) note(err error) {
	if err != nil && s.Problem == "" {
		s.Problem = err.Error()
		s.Unmeasured = check.VerdictOf(err) == expect.Unknown
		_, s.Late = errors.AsType[*ready.TimeoutError](err)
	}
}

// output returns the result of the sample's command.
func (s Sample) output() check.Output { return check.Output{Exit: s.Exit, Text: s.Output} }

// Result is the grade of one attempt.
type Result struct {
	Exercise string         `json:"exercise"`
	Verdict  expect.Verdict `json:"verdict"`
	// Points are the points before the deduction for hints. Worth is the maximum.
	Points float64 `json:"points"`
	Worth  int     `json:"worth"`
	Checks []Check `json:"checks"`
	// Criteria is the fingerprint of the rules that gave this grade. It is "" if the evidence has not passed, and was
	// collected for rules that this ddsctl does not know.
	Criteria string `json:"criteria,omitempty"`
	// Strain is a warning if a check is unknown because the machine was busy, because something has disturbed the
	// lab, or because it has measured something else than the author of a question. Otherwise it is "".
	Strain string `json:"strain,omitempty"`
	// Obstacles describe the state of the lab if it may be the reason why a task failed, such as a fault that is still active.
	Obstacles []string `json:"obstacles,omitempty"`
}

// Passed reports whether all checks held.
func (r Result) Passed() bool { return r.Verdict == expect.Holds }

// Form describes what an answer to a question looks like.
func Form(ex format.Exercise) string {
	switch {
	case ex.Predict == nil:
		return ""
	case ex.Predict.Number == nil:
		keys := ex.Choices()
		return "Answer with " + strings.Join(keys[:len(keys)-1], ", ") + " or " + keys[len(keys)-1] + "."
	}
	n := ex.Predict.Number
	text := "Answer with a number"
	switch {
	case n.Unit == "%":
		text = "Answer with a percentage"
	case n.Unit != "":
		text += " (" + n.Unit + ")"
	}
	const maxUsefulBound = 1e6 // a higher one, such as that of process IDs, tells a learner nothing
	if n.Min != nil && n.Max != nil && *n.Max <= maxUsefulBound {
		text += " " + check.RangeWords(format.Range{Min: n.Min, Max: n.Max})
	}
	return text + "."
}

// WithoutSolution returns the result in the form that a learner may see. A wrong answer to a question does not show the correct one.
func (r Result) WithoutSolution(ex format.Exercise) Result {
	if ex.Predict == nil || r.Passed() {
		return r
	}
	r.Checks = slices.Clone(r.Checks)
	for i := range r.Checks {
		r.Checks[i].Expected, r.Checks[i].Measured = "", ""
	}
	return r
}

// Check is one part of a grade.
type Check struct {
	Text     string         `json:"text"`
	Verdict  expect.Verdict `json:"verdict"`
	Expected string         `json:"expected,omitempty"`
	Measured string         `json:"measured,omitempty"`
	Why      string         `json:"why,omitempty"`
	Points   float64        `json:"points"`
	// Accurate reports whether a predicted number is well within its tolerance, and not merely close enough.
	Accurate bool `json:"-"`
	// Unsimulated is set if a simulated check lacks something that the program uses. It then has no part in the
	// verdict.
	Unsimulated bool `json:"-"`

	guess    string           // a predicted number as Text shows it, or ""
	mistake  string           // the key of a wrong answer among the question's misconceptions
	timedOut bool             // grading has run out of time, so another try can give a verdict
	weight   hostload.Outcome // of a failure that was weighed
}

// AsNewAnswer returns the check of a number for a learner who has already seen a result, so that it is no prediction.
func (c Check) AsNewAnswer() Check {
	if c.guess != "" {
		c.Text = "your new answer: " + c.guess
	}
	return c
}
