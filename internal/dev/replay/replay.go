// Package replay maintains the recordings of the labs: which ones there are, what they depend on, and how they
// are made small. Its tests judge and draw them all again, without an engine. ddsctl itself does not contain it.
package replay

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

//go:generate go test -run ^TestTheListOfLabs . -update

// Like all paths in this package, these are relative to the root of the repository.
const (
	// Folder contains all transcripts, and the recordings of incidents.
	Folder = "testdata/recordings"
	// lessonFolder contains the recordings of lessons, which ddsctl embeds.
	lessonFolder = "internal/learn/recording/builtin/recordings"
	// experimentFolder contains those of experiments.
	experimentFolder = "internal/learn/recording/builtin/experiments"
	// curveFolder contains the measurements of curves.
	curveFolder = "internal/learn/recording/builtin/curves"
)

// misjudgedTasks are the tasks that have given a wrong verdict on some solution, by lab. The recording of their lesson
// also has their wrong solutions.
var misjudgedTasks = map[string][]string{
	"doc-search":        {"hedge"},
	"faas-signup":       {"name-missing"},
	"retrieval":         {"fresh"},
	"thundering-herd":   {"backoff"},
	"tracing":           {"tail"},
	"video-thumbnailer": {"late-worker", "hopeless"},
}

// misjudgedCases are the seeds of the incidents that have had a wrong verdict, by lab. Each has its own recording.
var misjudgedCases = map[string][]uint64{
	"caching-layer":     {91},
	"faas-decorator":    {82},
	"queue-autoscaling": {85},
}

// Subject is what one recording shows: the lesson of a lab, one of its incidents or experiments, or a curve.
type Subject struct {
	Lab  string // the slug
	Dir  string // the lab's folder
	Case uint64 // the seed of the incident, or 0 for the lesson
	// Experiment is the name of the experiment, or "" for a lesson or an incident.
	Experiment string
	// Scenario is the file of a curve's scenario, or "" for any other subject.
	Scenario string
	// Opened is the lab, if the caller has already opened it. If it is nil, each method reads Dir again.
	Opened *labs.Lab
}

// Subjects returns the lessons and the incidents that must have a recording.
func Subjects() ([]Subject, error) {
	catalogue, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	var all []Subject
	for _, entry := range catalogue {
		dir := filepath.Join("labs", filepath.FromSlash(entry.Path))
		all = append(all, Subject{Lab: entry.Slug, Dir: dir})
		for _, seed := range misjudgedCases[entry.Slug] {
			all = append(all, Subject{Lab: entry.Slug, Dir: dir, Case: seed})
		}
	}
	return all, nil
}

// IsLesson reports whether the subject is the lesson of its lab.
func (s Subject) IsLesson() bool { return s.Case == 0 && s.playsLesson() }

// playsLesson reports whether the subject depends on the lesson and the exercises of its lab.
func (s Subject) playsLesson() bool { return s.Experiment == "" && s.Scenario == "" }

// Name is SLUG for a lesson, SLUG.case-SEED for an incident, SLUG.experiment-NAME for an experiment, and
// SLUG.curve-SCENARIO for a curve.
func (s Subject) Name() string {
	if s.Scenario != "" {
		return s.Lab + ".curve-" + s.ScenarioName()
	}
	if s.IsLesson() {
		return s.Lab
	}
	return s.Lab + "." + s.Parts()
}

// File returns the path of the recording.
func (s Subject) File() string {
	if s.Scenario != "" {
		return filepath.Join(curveFolder, s.ScenarioName()+".json")
	}
	if s.Experiment != "" {
		return filepath.Join(experimentFolder, s.Lab+"."+s.Experiment+".jsonl.zst")
	}

	folder := Folder
	if s.Case == 0 {
		folder = lessonFolder
	}
	return filepath.Join(folder, s.Name()+".jsonl.zst")
}

// Parts returns the value of --only with which `ddsctl lab test` plays the subject.
func (s Subject) Parts() string {
	if s.Experiment != "" {
		return "experiment-" + s.Experiment
	}
	if s.Case != 0 {
		return fmt.Sprint("case-", s.Case)
	}
	return strings.Join(append([]string{"walkthrough"}, misjudgedTasks[s.Lab]...), ",")
}

// RecordCommand returns the command that records the subject again.
func (s Subject) RecordCommand() string { return "make record LABS=" + s.Name() }
