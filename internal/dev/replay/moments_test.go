package replay

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

var (
	// filled matches a piece of a bar, a lane or a cell.
	filled = regexp.MustCompile(`[▁-█░▒▓▚■━═]`)
	// unmeasured matches a row or a remark without data, and captures its name.
	unmeasured = regexp.MustCompile(`(?m)(?:^[│▶ ]+([\w-]+) .*|([\w-]+): )no data`)
)

// showsItsMoments checks the frames of a lesson in its transcript.
func showsItsMoments(t *testing.T, s Subject, r recording.Recording, transcript Transcript) {
	if s.Case != 0 {
		return
	}
	frames, drawn := transcript.Frames, transcript.Screens
	isMain := func(f Frame) bool { return f.Step != nil && f.Step.Found != nil && f.Step.Found.Main }
	assert.True(t, slices.ContainsFunc(frames, isMain), "no moment of the lesson has main: true")
	showsItsFix(t, s, r, frames, transcript.Text)
	showsItsTables(t, s, transcript)
	showsItsVerdicts(t, s, r, frames)
	showsItsQuestions(t, s, r)
	for i, f := range frames {
		for _, row := range unmeasured.FindAllStringSubmatch(drawn[i], -1) {
			name := row[1] + row[2]
			now := f.Seen[len(f.Seen)-1]
			isStarting := func(n telemetry.Node) bool {
				return strings.Contains(row[0], " "+n.Name+" ") && n.Health != telemetry.HealthReady
			}
			isExplained := isOut(now, name) || slices.ContainsFunc(now.Nodes, isStarting)
			assert.True(t, isExplained, "no data, but %q is not down in %s", name, drawn[i])
		}
		if !f.Lesson {
			continue
		}
		comesEarlyEnough(t, r, f.Step)
		comparesFairly(t, s, f, frames)
		above, view, _ := strings.Cut(drawn[i], "\n─ ")
		assert.NotRegexp(t, `●|%|/s`, above, "a card has no metrics or topology above it")
		assert.NotRegexp(t, `[↑↓] from`, view, "a card has no trends")
		if f.Step.Card.HasBars() {
			continue
		}
		view = view[:max(strings.LastIndex(view, "\n▶ "), 0)] // its sentence
		assert.Regexp(t, filled, view, "the view is empty in %s", drawn[i])
		assert.NotRegexp(t, `no request to |cannot measure in`, view)
		if mark := f.Step.Found.Mark; mark != "" {
			assert.Contains(t, view, "\n▶", "no row has the mark %q in %s", mark, drawn[i])
		}
	}
}

// comesEarlyEnough checks that a moment has time to spare. In another run, the verdict may come sooner, and the
// statistics later.
func comesEarlyEnough(t *testing.T, r recording.Recording, step *moment.Played) {
	const spare = 2 * time.Second
	if step.Found == nil {
		return
	}

	seen := period.Until(r.Snapshots, step.To.Add(moment.Patience-spare))
	_, err := moment.Find(*step.Moment, seen, r.Begun(step.Name), step.To)
	assert.NoError(t, err, "the moment of %s comes only just in time: shorten its window", step.Name)
}

// comparesFairly checks that a task's number and the earlier one come from the same fault on the same node, and the
// same traffic.
func comparesFairly(t *testing.T, s Subject, f Frame, frames []Frame) {
	found, result := f.Step.Found, f.Step.Result
	if found == nil || result == nil || result.Before == "" {
		return
	}
	at := slices.IndexFunc(frames, func(other Frame) bool { return other.Lesson && other.Step.Name == result.Before })
	without, with := frames[at].Step.Found.In(f.Seen), found.In(f.Seen)
	replica := regexp.QuoteMeta(lastFault(without)) + `(-\d)?` // the fix may have replicated the node
	assert.Regexp(t, "^"+replica+"$", lastFault(with), "the faults of the fix %s", f.Step.Name)
	tooShort := min(without.Found.Averaging(), found.Averaging()) < time.Second // to tell a rate
	if tooShort || s.Lab == "rate-limiting" {                                   // its fix is to send less
		return
	}
	// Requests arrive at random, and a frame covers only a few seconds of them.
	noise := 4 + 0.35*max(asked(without), asked(with))
	assert.InDelta(t, asked(without), asked(with), noise, "the traffic of the fix %s", f.Step.Name)
}

// asked returns how many requests per second all workloads were to send at a moment.
func asked(s *moment.Scene) (mean float64) {
	window := s.Seen[len(period.Until(s.Seen, s.Found.At.Add(-s.Found.Averaging()))):]
	for _, snapshot := range window {
		for _, t := range snapshot.Traffic {
			mean += t.Asked / float64(len(window))
		}
	}
	return mean
}

// lastFault describes the fault that a scene is about.
func lastFault(s *moment.Scene) string {
	faults := s.Faults()
	if len(faults) == 0 {
		return ""
	}
	f := faults[len(faults)-1]
	return f.Kind + " " + f.Detail + " " + f.Target
}

// showsItsFix checks that a lesson of the short path compares a fix with the design that it replaces.
func showsItsFix(t *testing.T, s Subject, r recording.Recording, frames []Frame, transcript string) {
	lab, err := s.Open(t.Context())
	require.NoError(t, err)
	compares := func(f Frame) bool {
		return f.Lesson && f.Step.Fixes != "" && len(f.Step.Card.Bars)+len(f.Step.Card.Table) > 1
	}
	assert.True(t, !lab.Format.ShortPath || slices.ContainsFunc(frames, compares), "the lesson has no card of a fix")
	if s.Lab == "doc-search" {
		p := playedFrom(t, s.Lab, r)
		assert.Regexp(t, `leaf-4 .* cancelled`, p.view(t, "hedge"))
		assert.NotContains(t, p.screen(t, p.step(t, "hedge").Concluded), "leaf-4 fails")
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
