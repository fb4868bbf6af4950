package server

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// This file grades submitted evidence again, so that marks do not depend only on the students' machines.
//
//	j := server.JudgeEvidence(find, "sharded-redis", "eject", compressed, digest)
//	j.Verdict // confirmed, contradicted, ...
//
// The judgement depends only on the evidence and the exercise. It detects points that the measurements do not justify,
// but not carefully forged measurements.

// FindExercise returns an exercise of a lab.
type FindExercise func(lab, id string) (format.Exercise, bool)

// JudgeEvidence judges the submitted evidence of an exercise.
func JudgeEvidence(find FindExercise, lab, id string, compressed []byte, digest string) class.Judgement {
	against := func(words string, args ...any) class.Judgement {
		return class.Judgement{Verdict: class.Contradicted, Why: fmt.Sprintf(words, args...)}
	}
	ex, known := find(lab, id)
	if !known {
		return class.Judgement{Verdict: class.Unknown, Why: fmt.Sprintf("this server's copy of %s has no exercise %s", lab, id)}
	}
	text, err := class.Unpack(compressed, digest)
	if err != nil {
		return against("%v", err)
	}
	var e exercise.Evidence
	if err := json.Unmarshal(text, &e); err != nil {
		return against("it is not valid evidence: %v", err)
	}
	switch {
	case e.Version > exercise.EvidenceVersion:
		return class.Judgement{Verdict: class.Unclear, Why: fmt.Sprintf("it has version %d; this server supports version %d", e.Version, exercise.EvidenceVersion)}
	case e.Lab != lab || e.Exercise != id:
		return against("it belongs to %s in %s", e.Exercise, e.Lab)
	}
	result := exercise.Grade(ex, e)
	out := class.Judgement{Verdict: class.Unclear, Points: result.Points, Time: e.Time, Seed: e.Seed, Measured: fingerprints(e), Source: len(e.Source) > 0}
	out.Criteria = result.Criteria
	out.LeftOut = leftOut(e.Source)
	if slices.Contains(ex.Choices(), e.Answer) {
		out.Answer = e.Answer
	}
	switch result.Verdict {
	case expect.Holds:
		out.Verdict = class.Confirmed
	case expect.Fails:
		out.Verdict, out.Why = class.Contradicted, words(result, expect.Fails)
	default:
		out.Why = words(result, expect.Unknown)
	}
	return out
}

// leftOut names the files without a text. The names and reasons are the student's words, so they are shortened.
func leftOut(files []exercise.SourceFile) string {
	const maxLength = 200

	var missing []string
	for _, f := range files {
		if f.Omitted != "" {
			missing = append(missing, f.Name+" ("+f.Omitted+")")
		}
	}
	return crashlog.CutLine(strings.Join(missing, ", "), maxLength)
}

// words describes the checks that failed.
func words(r exercise.Result, verdict expect.Verdict) string {
	var parts []string
	for _, c := range r.Checks {
		if c.Verdict != verdict {
			continue
		}
		part := c.Text
		if c.Why != "" {
			part += ": " + c.Why
		}
		if c.Measured != "" {
			part += ": " + check.Contrast(c.Expected, c.Measured)
		}
		parts = append(parts, part)
	}
	return strings.Join(parts, "; ")
}
