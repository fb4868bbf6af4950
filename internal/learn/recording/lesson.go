package recording

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Played returns the steps that the recording has, in their order, with their moments. declared are the steps of the
// lab's lesson. A step that is not among them has only its name, and one in which nothing ran is left out.
func (r Recording) Played(declared []moment.Step) (played []moment.Played) {
	for i, n := range r.Notes {
		isNoStep := func(other Note) bool {
			return other.Step == n.Step && (other.Incident != nil || other.Trial != nil)
		}
		if n.Step == "" || i > 0 && r.Notes[i-1].Step == n.Step || slices.ContainsFunc(r.Notes, isNoStep) {
			continue
		}
		p := moment.Played{Name: n.Step, Title: n.Step, From: n.Time}
		if at := slices.IndexFunc(declared, func(s moment.Step) bool { return s.Name == n.Step }); at >= 0 {
			p.Step = declared[at]
		}
		begun, judged, verdict := r.lastTry(n.Step)
		if judged.IsZero() && p.Moment == nil {
			continue
		}
		p.To, p.EventAt = cmp.Or(judged, begun), r.eventAt(p.Step, begun, verdict)
		if p.Moment != nil {
			found, err := moment.Find(*p.Moment, r.Snapshots, begun, p.To)
			p.Missed = err
			if err == nil {
				found = p.AfterSetUp(found.For(verdict, r.Snapshots), begun, r.Snapshots)
				found.Without = r.cured(found, played)
				p.Found = &found
			}
		}
		verdict.Claims, verdict.Output = r.claimsOf(p.Step)
		verdict.Result, verdict.Before = r.resultOf(p.Step, played)
		p.Card = p.Conclude(verdict, p.Found, r.Snapshots)
		p.Concluded = r.concluded(p)
		played = append(played, p)
	}
	return played
}

// eventAt returns when the event of a step happened, or zero if it has none or the recording does not show it.
func (r Recording) eventAt(step moment.Step, begun time.Time, verdict moment.Verdict) time.Time {
	isItsCommand := func(n Note) bool { return n.Step == step.Name && n.Command != nil && !n.Time.Before(begun) }
	switch first := slices.IndexFunc(r.Notes, isItsCommand); {
	case step.Event == "":
	case !verdict.From.IsZero():
		return verdict.From.Add(-step.Settle)
	case first >= 0 && !r.Notes[first].Command.Failed:
		return r.Notes[first].Time
	}
	return time.Time{}
}

// claimsOf returns the last verdict on each claim of a step whose card draws them, and the output that they checked.
func (r Recording) claimsOf(step moment.Step) (verdicts []expect.Result, output string) {
	if step.Demonstration == nil {
		return nil, ""
	}

	verdicts = make([]expect.Result, len(step.Demonstration.Claims))
	for i, claim := range step.Demonstration.Claims {
		verdicts[i].Verdict = expect.Unknown
		for _, n := range r.Notes {
			if n.Step == step.Name && n.Claim != nil && n.Claim.Index == i {
				verdicts[i] = n.Claim.Basis.Judge(context.Background(), check.OfClaim(claim)) // it never waits
				output = cmp.Or(n.Claim.Basis.Printed, output)
			}
		}
	}
	return verdicts, output
}

// concluded returns the time of the Snapshot at which a step has its result card, or zero.
func (r Recording) concluded(p moment.Played) time.Time {
	judged := period.Until(r.Snapshots, p.To)
	switch {
	case p.Found != nil:
		return p.Found.At
	case p.Card == nil || len(judged) == 0:
		return time.Time{}
	}
	return judged[len(judged)-1].Time
}

// cured returns the scene of the earlier step that a moment is the cure of, or nil.
func (r Recording) cured(found moment.Found, earlier []moment.Played) *moment.Scene {
	for _, step := range earlier {
		if found.Cure != nil && step.Name == found.Cure.Of && step.Found != nil {
			return step.Found.In(r.Snapshots)
		}
	}
	return nil
}

// Begun returns the time from which the moment of a step can come.
func (r Recording) Begun(step string) time.Time {
	begun, _, _ := r.lastTry(step)
	return begun
}

// lastTry returns when a step began and when it was judged, which is zero if it was not. Of a task, only the try with
// its solution counts, and of an exercise with personal forms, only the general one.
func (r Recording) lastTry(step string) (begun, judged time.Time, verdict moment.Verdict) {
	for _, n := range r.Notes {
		switch {
		case n.Step != step:
		case n.Begins():
			begun, judged = n.Time, time.Time{}
		case n.Attempt == nil:
			judged = n.Time
		case n.Attempt.Try == Untouched || n.Attempt.Try == Wrong:
			begun, judged = n.Time, n.Time
		default:
			return cmp.Or(n.Attempt.Applied(), begun), n.Time, n.Attempt.Verdict()
		}
	}
	return begun, judged, verdict
}

// Applied returns since when the lab has run the files that the attempt has checked, or zero if it checks none.
func (a Attempt) Applied() time.Time {
	if len(a.Evidence.Files) == 0 {
		return time.Time{}
	}
	return a.Evidence.Time
}

// Verdict returns what the attempt was graded by.
func (a Attempt) Verdict() (v moment.Verdict) {
	v.Applied = a.Applied()
	for _, s := range a.Evidence.Checks {
		v.Checks = append(v.Checks, expect.Run{Start: s.From, End: s.To, Snapshots: s.Snapshots})
	}

	sample := a.Evidence.Measure
	if sample == nil || len(a.Result.Checks) == 0 || a.Result.Verdict == expect.Unknown {
		return v
	}
	v.Measured = numberIn(a.Result.Checks[0].Measured)
	v.From, v.To, v.Printed = sample.From, sample.To, len(sample.Snapshots) == 0
	return v
}

// numberIn returns the number in front of a unit, or nil. It rounds as verdicts do today: older ones have more digits.
func numberIn(measured string) *float64 {
	digits, _, _ := strings.Cut(measured, " ")
	number, err := strconv.ParseFloat(digits, 64)
	if err != nil {
		return nil
	}
	return new(numfmt.Rounded(number))
}

// HasNotes reports whether a line of JSON may have something for WithNotes.
func HasNotes(line []byte) bool {
	return bytes.Contains(line, []byte(`"notes":`)) || bytes.Contains(line, []byte(`"steps":`)) ||
		bytes.Contains(line, []byte(`"experiment":`))
}

// WithNotes returns a recording of Snapshots that were read from lines of JSON, with the notes and the declarations
// in these lines. It skips those that it cannot read, because a replay can do without them.
func WithNotes(snapshots []telemetry.Snapshot, lines []byte) Recording {
	r := Recording{Snapshots: snapshots}
	for text := range bytes.Lines(lines) {
		var added additions
		if HasNotes(text) && json.Unmarshal(text, &added) == nil {
			r.Notes, r.Steps = append(r.Notes, added.Notes...), append(r.Steps, added.Steps...)
			r.Experiment = cmp.Or(r.Experiment, added.Experiment)
		}
	}
	r.migrate()
	return r
}
