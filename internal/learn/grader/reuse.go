package grader

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"os"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// maxReuseAge limits the reuse of a measurement, because the data in a lab changes while it runs.
const maxReuseAge = 30 * time.Minute

// measurement is what the lab measured for a question that is still open.
type measurement struct {
	Lab    string          `json:"lab"`    // the result of identity
	Answer string          `json:"answer"` // the last answer that failed by it
	Sample exercise.Sample `json:"sample"`
}

func (l *Lab) writeNote(name string, text []byte) { note.Write(l.Slug, name, text) }

func (l *Lab) readNote(name string) []byte { return note.Read(l.Slug, name) }

// identity returns a hash of what a measurement depends on: the question, the workloads and the configuration of the
// nodes. It also changes if the lab is removed and started again.
func (l *Lab) identity(ex format.Exercise) string {
	var nodes []string
	var started time.Time
	for _, c := range l.Running.State.Containers {
		if c.Helper() == "" {
			nodes = append(nodes, c.Service+" "+c.ConfigHash)
		}
		if started.IsZero() || c.Created.Before(started) {
			started = c.Created
		}
	}
	slices.Sort(nodes)
	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode([]any{l.Running.Name, started.Unix(), nodes, l.Workloads(), ex.Variant,
		ex.Predict.Number, ex.Drawn != nil})
	return hex.EncodeToString(sum.Sum(nil))
}

// keepMeasurement stores the measurement for the next answer if this one has failed, and otherwise deletes it.
func (l *Lab) keepMeasurement(ex format.Exercise, evidence exercise.Evidence, verdict expect.Verdict) {
	if evidence.Measure == nil || l.Running == nil {
		return
	}
	_ = os.Remove(note.File(l.Slug, ex.ID+".measured"))
	if verdict == expect.Fails {
		l.storeMeasurement(ex, measurement{Answer: evidence.Answer, Sample: *evidence.Measure})
	}
}

// storeMeasurement stores a measurement of the running lab. It is sealed like the answers in a learner's copy.
func (l *Lab) storeMeasurement(ex format.Exercise, m measurement) {
	m.Lab = l.identity(ex)
	text, err := json.Marshal(m)
	if err != nil {
		return
	}
	salt := make([]byte, format.SaltSize)
	_, _ = rand.Read(salt)
	if sealed, err := format.SealText(ex.ID, string(text), salt); err == nil {
		text, _ = sealed.MarshalText()
		l.writeNote(ex.ID+".measured", text)
	}
}

// storedMeasurement returns the measurement for a question, and false if there is no recent one of the same lab.
func (l *Lab) storedMeasurement(ex format.Exercise) (m measurement, ok bool) {
	var sealed format.Secret
	if ex.Predict == nil || sealed.UnmarshalText(l.readNote(ex.ID+".measured")) != nil || !sealed.Sealed() {
		return m, false
	}
	text, err := sealed.Open(ex.ID)
	if err != nil || json.Unmarshal([]byte(text), &m) != nil {
		return m, false
	}
	return m, m.Lab == l.identity(ex) && time.Since(m.Sample.To) <= maxReuseAge
}

// reuse returns the evidence for an answer with the stored measurement, and false if the lab must be measured. That is
// also the case if the learner insists on their answer, or if the measurement gives no verdict on it.
func (l *Lab) reuse(ctx context.Context, ex format.Exercise, answer string) (exercise.Evidence, bool) {
	stored, ok := l.storedMeasurement(ex)
	if !ok {
		return exercise.Evidence{}, false
	}
	evidence, err := exercise.Collect(ctx, nil, ex, answer, exercise.Options{Slug: l.Slug, Measured: &stored.Sample})
	result := exercise.Grade(ex, evidence)
	return evidence, err == nil && evidence.Answer != stored.Answer && result.Verdict != expect.Unknown
}

// predictionNote returns the name of the note with an open prediction. It changes with the question.
func predictionNote(ex format.Exercise) string {
	sum := sha256.New()
	_ = json.NewEncoder(sum).Encode([]any{ex.Text, ex.Predict.Number})
	for _, c := range ex.Predict.Choices { // a class can give their keys another meaning
		_ = json.NewEncoder(sum).Encode(c)
	}
	return ex.ID + ".predicted-" + hex.EncodeToString(sum.Sum(nil)[:4])
}

// openPrediction returns the answer, as it was typed, that has no verdict yet, or "".
// The learner may have watched the result, so another answer would be no prediction.
func (l *Lab) openPrediction(ex format.Exercise) string {
	if ex.Predict == nil {
		return ""
	}
	return string(l.readNote(predictionNote(ex)))
}

// keepPrediction stores an answer whose measurements were all disturbed, and deletes it once it has a verdict.
func (l *Lab) keepPrediction(ex format.Exercise, answer string, r exercise.Result) {
	switch {
	case ex.Predict == nil:
	case r.Strain != "":
		l.writeNote(predictionNote(ex), []byte(answer))
	case r.Verdict != expect.Unknown:
		_ = os.Remove(note.File(l.Slug, predictionNote(ex)))
	}
}

// keepInterrupted stores a number if ctx has ended before its verdict: the chart may have shown the right one.
func (l *Lab) keepInterrupted(ctx context.Context, ex format.Exercise, answer string) {
	isNumber := ex.Predict != nil && ex.Predict.Number != nil && exercise.CheckAnswer(ex, answer) == nil
	if ctx.Err() != nil && isNumber && l.openPrediction(ex) == "" {
		l.writeNote(predictionNote(ex), []byte(answer))
	}
}
