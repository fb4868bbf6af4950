package replay

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// The tests of this file compare each widget with something that was measured in another way during the same run.

// played is the recording of a lesson, with the views of its lab.
type played struct {
	recording.Recording
	lab   string
	views []format.View
	steps []moment.Played
}

// lessonOf returns a lesson whose recording other tests read too.
func lessonOf(t *testing.T, lab string) played { return playedFrom(t, lab, shared(t, lab)) }

func playedFrom(t *testing.T, slug string, r recording.Recording) played {
	lab := opened(t, named(t, slug)).Opened
	return played{r, slug, lab.Format.Views, r.Played(builtin.StepsOf(t.Context(), lab))}
}

// screen returns the dashboard with the first view at a time.
func (p played) screen(t *testing.T, at time.Time) string {
	frame := Frame{Seen: period.Until(p.Snapshots, at), Views: p.views[:1], Width: 160, Height: 50}
	text, err := frame.Text(t.Context(), p.lab)
	require.NoError(t, err)
	return text
}

// output returns what the first command of a step that matches a pattern has printed, and when.
func (p played) output(t *testing.T, step, command string) (string, time.Time) {
	i := slices.IndexFunc(p.Notes, func(n recording.Note) bool {
		return n.Step == step && n.Command != nil && regexp.MustCompile(command).MatchString(n.Command.Line)
	})
	require.GreaterOrEqual(t, i, 0, "the step %q has no command %s", step, command)
	return p.Notes[i].Command.Output, p.Notes[i].Time
}

// measured returns the number that the lab has measured for a question, and when it did so.
func (p played) measured(t *testing.T, question string) (float64, time.Time) {
	i := slices.IndexFunc(p.Notes, func(n recording.Note) bool {
		return n.Step == question && n.Attempt != nil && n.Attempt.Try == recording.Solution
	})
	require.GreaterOrEqual(t, i, 0, question)
	return numberIn(t, p.Notes[i].Attempt.Result.Checks[0].Measured, `([\d.]+)`), p.Notes[i].Time
}

func numberIn(t *testing.T, text, pattern string) float64 {
	found := regexp.MustCompile(pattern).FindStringSubmatch(text)
	require.NotNil(t, found, "%s is not in:\n%s", pattern, text)
	number, err := strconv.ParseFloat(found[1], 64)
	require.NoError(t, err)
	return number
}

// A page that has moved is missing in its new shard. The client counts those misses; the view reads the proxy's log.
func TestSharesAgreeWithTheKeysThatTheShardsLack(t *testing.T) {
	p := lessonOf(t, "sharding-proxy")
	for _, way := range []string{"consistent", "modulo"} {
		missing, at := p.measured(t, "moved-by-"+way)
		const samplingError = 15 // percentage points: the view has seen about sixty pages by then
		screen := p.screen(t, at)
		moved := numberIn(t, screen, way+` .*\n.* (\d+) of \d+ moved`)
		sampled := numberIn(t, screen, way+` .*\n.* of (\d+) moved`)
		assert.InDelta(t, missing, 100*moved/sampled, samplingError, way)
	}
}

// The lanes of the contenders come from their own metrics; the vault keeps a log of who has used it.
func TestLanesAgreeWithTheVaultsLogOfOwners(t *testing.T) {
	p := lessonOf(t, "etcd-locks")
	for step, overlap := range map[string]bool{"One owner": false, "What the vault recorded": true} {
		log, at := p.output(t, step, "owners")
		require.Equal(t, overlap, numberIn(t, log, `stale +(\d+)`) > 0, log)
		screen := p.screen(t, at)
		assert.Equal(t, overlap, regexp.MustCompile("more than one owner").MatchString(screen), screen)
		owners := regexp.MustCompile(`(?m)^contender-\d`).FindAllString(log, -1)
		require.NotEmpty(t, owners)
		for _, owner := range owners {
			assert.Regexp(t, `│ `+owner+` .*(━|▚)`, screen)
		}
	}
}

// The lanes come from metrics; the queue's log tells which workers ran the same long job, without a lease in the end.
func TestAWorkerThatDoesDuplicateWorkIsNeverIdleInTheLanes(t *testing.T) {
	const (
		step = "A job outlasts its lease"
		// The queue takes a moment to fetch the order. The job then takes 10 s, and its lease lasts 6 s.
		startsWithin, watched = 5 * time.Second, 8 * time.Second
	)
	p := lessonOf(t, "video-thumbnailer")
	log, _ := p.output(t, step, "lab logs")
	_, ordered := p.output(t, step, "film-long")
	first := regexp.MustCompile(`leased: to (worker-\d) .*attempt 1`).FindStringSubmatch(log)
	require.NotNil(t, first, log)
	require.Contains(t, log, "late: the result of "+first[1])

	row := regexp.MustCompile(`│ ` + first[1] + ` .*`)
	lane := func(after time.Duration) string { return row.FindString(p.screen(t, ordered.Add(after))) }
	busy := regexp.MustCompile(`(working|held over 3 s|busy, no lease) *│`)

	began := 2 * time.Second // until then, the lane can still show an earlier job
	for !busy.MatchString(lane(began)) {
		began += time.Second
		require.LessOrEqual(t, began, startsWithin)
	}
	for after := began; after < began+watched; after += time.Second {
		assert.Regexp(t, busy, lane(after), "after %s", after)
	}
	assert.Regexp(t, `busy, no lease *│`, lane(began+watched-time.Second))
}

// The audit reads the queue's items one by one; the view reads its metrics.
func TestLevelsAgreeWithTheQueuesOwnCounts(t *testing.T) {
	p := lessonOf(t, "video-thumbnailer")
	p.views = []format.View{{Title: "items", Widget: format.WidgetLevels, Series: []format.Series{
		{Value: "stat:workqueue_done", Row: "done"}, {Value: "stat:workqueue_dead", Row: "dead"}}}}
	audit, at := p.output(t, "Kill the manager", "audit")
	screen := p.screen(t, at.Add(time.Second))
	for _, state := range []string{"done", "dead"} {
		const inOneSecond = 3 // items that can end between the audit and the Snapshot
		drawn := numberIn(t, screen, fmt.Sprintf(`│ %s +━+_* +(\d+)`, state))
		assert.InDelta(t, numberIn(t, audit, state+` +(\d+)`), drawn, inOneSecond, state)
	}
}

// The service stock counts its own queries; the waterfall has those of one request, from the wire.
func TestAWaterfallAgreesWithTheCallsThatAServiceCounts(t *testing.T) {
	const usersPerSecond = 8
	p := lessonOf(t, "retry-storm")
	queriesPerSecond, _ := p.measured(t, "multiplied")
	next := p.steps[1+slices.IndexFunc(p.steps, func(s moment.Played) bool { return s.Name == "multiplied" })]
	var complete []time.Time // a recording has all requests only for a part of the step
	seen := period.Until(p.Snapshots, next.From)
	for i, s := range seen[1:] {
		if len(s.Faults) > 0 && len(s.Exchanges) > 0 && len(seen[i].Exchanges) > 0 {
			complete = append(complete, seen[i].Time)
		}
	}
	require.NotEmpty(t, complete)
	drawn := numberIn(t, p.screen(t, complete[len(complete)-1]), `↳ database .* (\d+) calls`)
	assert.InEpsilon(t, queriesPerSecond/usersPerSecond, drawn, 0.2)
}
