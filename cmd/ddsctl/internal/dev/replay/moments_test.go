package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/internal/series"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

var (
	// filled matches a piece of a bar, a lane or a cell.
	filled = regexp.MustCompile(`[▁-█░▒▓▚■━]`)
	// unmeasured matches a row or a remark without data, and captures its name.
	unmeasured = regexp.MustCompile(`(?m)(?:^[│▶ ]+([\w-]+) .*|([\w-]+): )no data`)
)

// showsItsMoments checks the frames of a lesson in its transcript.
func showsItsMoments(t *testing.T, s Subject, r recording.Recording, transcript string) {
	if s.Case != 0 {
		return
	}
	frames, err := s.Frames(t.Context(), r)
	require.NoError(t, err)
	isMain := func(f Frame) bool { return f.Step != nil && f.Step.Found.Main }
	assert.True(t, slices.ContainsFunc(frames, isMain), "no moment of the lesson has main: true")
	showsItsCure(t, s, transcript)
	holdsItsNumbers(t, s, frames)
	drawn := strings.Split(transcript, "\n# ")
	drawn = drawn[len(drawn)-len(frames):]
	for i, f := range frames {
		for _, row := range unmeasured.FindAllStringSubmatch(drawn[i], -1) {
			name := row[1] + row[2]
			assert.True(t, isOut(f.Seen[len(f.Seen)-1], name), "no data, but %q is not down in %s", name, drawn[i])
		}
		if !f.Lesson {
			continue
		}
		showsItsVerdict(t, s, r, f, drawn[i])
		comparesFairly(t, s, f)
		_, view, _ := strings.Cut(drawn[i], "\n─ ")
		assert.NotContains(t, view, "…─ measured", "the view's title needs to be shorter")
		view = view[:max(strings.LastIndex(view, "\n▶ "), 0)] // its sentence
		assert.Regexp(t, filled, view, "the view is empty in %s", drawn[i])
		assert.NotRegexp(t, `no request to |cannot measure in`, view)
		if mark := f.Step.Found.Mark; mark != "" {
			assert.Contains(t, view, "\n▶", "no row has the mark %q in %s", mark, drawn[i])
		}
	}
}

// headerErrors matches the share of failed requests in the first line of a frame.
var headerErrors = regexp.MustCompile(`ddsctl ▸ .* errors ([\d.]+) ?%`)

// showsItsVerdict checks that the frame of a question about a number has that number, and covers its period.
func showsItsVerdict(t *testing.T, s Subject, r recording.Recording, f Frame, drawn string) {
	at := slices.IndexFunc(r.Notes, func(n recording.Note) bool { return n.Step == f.Step.Name && n.Attempt != nil })
	if at < 0 || r.Notes[at].Attempt.Evidence.Measure == nil {
		return
	}
	all, evidence := s.Opened.Format.Exercises, r.Notes[at].Attempt.Evidence
	ex := all[slices.IndexFunc(all, func(ex format.Exercise) bool { return ex.ID == f.Step.Name })]
	verdict, value := exercise.Grade(ex, evidence).Checks[0].Measured, ex.Predict.Number.Measure.Value
	assert.Contains(t, drawn, "measured: "+verdict)
	if value == "" {
		return
	}
	found := f.Step.Found
	const why = "the sentence of %s must be true in the period of its verdict"
	assert.WithinDuration(t, evidence.Measure.From, found.At.Add(-found.Period), period.Lag, why, ex.ID)
	assert.WithinDuration(t, evidence.Measure.To, found.At, period.Lag, why, ex.ID)
	if strings.HasPrefix(value, "errors") && len(f.Seen[len(f.Seen)-1].Traffic) == 1 {
		// A verdict counts a request when it was due, and a frame when it ends.
		const percentagePoints = 5
		header := headerErrors.FindStringSubmatch(drawn)
		require.NotNil(t, header, drawn)
		shown, _ := lesson.Predicted(ex, header[1])
		measured, _ := lesson.Predicted(ex, verdict)
		assert.InDelta(t, measured, shown, percentagePoints, drawn)
	}
}

// undrawn lists the questions whose number no view can show, because the lab's metrics do not have it.
var undrawn = map[string][]string{
	"config-sidecar":     {"how-fast"},                       // it is over between two Snapshots
	"event-patterns":     {"never-arrives"},                  // the stages also count other events than visits
	"image-pipeline":     {"how-well"},                       // a command examines files
	"model-serving":      {"canary"},                         // a command examines files
	"kafka-pubsub":       {"one-disk"},                       // a command compares single records
	"prometheus-adapter": {"hit-ratio", "price-of-watching"}, // averages over the time before their steps
}

// holdsItsNumbers checks that each question about a number has a frame.
func holdsItsNumbers(t *testing.T, s Subject, frames []Frame) {
	for _, ex := range s.Opened.Format.Exercises {
		if ex.Predict != nil && ex.Predict.Number != nil {
			held := slices.ContainsFunc(frames, func(f Frame) bool { return f.Step != nil && f.Step.Name == ex.ID })
			assert.NotEqual(t, slices.Contains(undrawn[s.Lab], ex.ID), held, "%s needs a moment, or a reason", ex.ID)
		}
	}
}

// comparesFairly checks that both halves of a cure have the same fault on the same node, and the same traffic.
func comparesFairly(t *testing.T, s Subject, f Frame) {
	found := f.Step.Found
	if found.Without == nil {
		return
	}
	without, with := found.Without, found.In(f.Seen)
	replica := regexp.QuoteMeta(lastFault(without)) + `(-\d)?` // the fix may have replicated the node
	assert.Regexp(t, "^"+replica+"$", lastFault(with), "the faults of the cure %s", f.Step.Name)
	tooShort := min(without.Found.Averaging(), found.Averaging()) < time.Second // to tell a rate
	if tooShort || s.Lab == "rate-limiting" {                                   // its fix is to send less
		return
	}
	// Requests arrive at random, and a frame covers only a few seconds of them.
	noise := 4 + 0.35*max(asked(without), asked(with))
	assert.InDelta(t, asked(without), asked(with), noise, "the traffic of the cure %s", f.Step.Name)
}

// asked returns how many requests per second all workloads were to send at a moment.
func asked(s *moment.Scene) (sum float64) {
	for _, t := range s.Averaged().Traffic {
		sum += t.Steady.Asked
	}
	return sum
}

// lastFault describes the fault that the heading of a cure names.
func lastFault(s *moment.Scene) string {
	faults := s.Faults()
	if len(faults) == 0 {
		return ""
	}
	f := faults[len(faults)-1]
	return f.Kind + " " + f.Detail + " " + f.Target
}

// showsItsCure checks that a lesson of the short path compares a figure without and with the fix.
func showsItsCure(t *testing.T, s Subject, transcript string) {
	lab, err := s.Open(t.Context())
	require.NoError(t, err)
	cure := regexp.MustCompile(`(?s)\n─ without the fix [^\n]*: [<\d].*\n─ with the fix [^\n]*: [<\d]`)
	assert.True(t, !lab.Format.ShortPath || cure.MatchString(transcript), "no moment of the lesson has a cure")
	if s.Lab == "doc-search" {
		_, hedged, _ := strings.Cut(transcript, "\n─ with the fix ")
		assert.Regexp(t, `leaf-4 .* cancelled`, hedged)
		assert.NotContains(t, transcript, "leaf-4 fails")
	}
}

// isOut reports whether the node of a row is down or paused. If the row is not named after one, any node can be its
// source.
func isOut(s telemetry.Snapshot, row string) bool {
	nodes := s.Nodes
	if at := slices.IndexFunc(nodes, func(n telemetry.Node) bool { return n.Name == row }); at >= 0 {
		nodes = nodes[at : at+1]
	}
	return slices.ContainsFunc(nodes, func(n telemetry.Node) bool {
		return n.Health == telemetry.HealthDown || series.StateOf(n) == series.Paused
	})
}

func TestARunIsRejectedIfItsHealthyLabHasErrors(t *testing.T) {
	for lab, taught := range map[string]bool{"sharded-redis": false, "circuit-breaker": true} {
		s := copied(t, lab)
		r, err := s.Load(t.Context())
		require.NoError(t, err)
		require.NoError(t, s.requireHealthy(r))
		if !taught {
			rest := AtRest(r)
			rest[len(rest)-1].Traffic[0].Succeeded /= 2
			require.ErrorContains(t, s.Keep(t.Context(), r, nil), "requests of [shop] fail in the healthy lab")
		}
	}
}

func TestAnIncidentMayHaveErrorsOnlyWhileItsLabWarmsUp(t *testing.T) {
	s := Subject{Lab: "caching-layer", Case: 91}
	r, err := recording.Load(s.File())
	require.NoError(t, err)
	rest := AtRest(r)
	early := rest[len(rest)/3]
	early.Traffic[0].Succeeded /= 2
	require.NotEmpty(t, FailingWorkloads(s.Lab, early), "as if the cache were cold")
	require.NoError(t, s.requireHealthy(r))
	rest[len(rest)-1].Traffic[0].Succeeded /= 2
	require.ErrorContains(t, s.requireHealthy(r), "fail in the healthy lab")
}
