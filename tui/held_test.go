package tui

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

var shardIsDown = format.Moment{When: []string{"state{node=redis-2, state=down} == 1"}, Mark: "redis-2",
	Text: "One shard is down."}

// outage returns the Snapshots of a lab whose shard is killed and comes back, and the moment at which it is down.
func outage(t *testing.T) ([]telemetry.Snapshot, *moment.Found) {
	lab := synth.New(synth.ShardedRedis(), 1, start)
	var all []telemetry.Snapshot
	pass := func() {
		for range 20 {
			all = append(all, lab.Next())
		}
	}
	pass()
	kill := lab.Kill("redis-2")
	pass()
	lab.Heal(kill)
	pass()
	found, err := moment.Find(shardIsDown, all, start, all[len(all)-1].Time)
	require.NoError(t, err)
	return all, &found
}

// holdingPage is what a lesson with result cards needs.
type holdingPage interface {
	lessonport.LessonPage
	lessonport.Presenter
	Hold(*card.Card, *moment.Found)
}

// holdingLesson has a step that ends with a moment, and then another step.
type holdingLesson struct{ found *moment.Found }

func (h holdingLesson) Play(ctx context.Context, page lessonport.LessonPage) (string, error) {
	p := page.(holdingPage)
	for step := range 2 {
		p.Turn(step+1, 2)
		p.Present(lessonport.Subject{View: "up"})
		if step == 0 {
			p.Hold(&card.Card{Sentence: h.found.Text}, h.found)
		}
		if _, err := p.Ask(ctx, "[Enter: continue] "); err != nil {
			break
		}
	}
	return "", nil
}

func TestALessonHoldsItsMomentUntilTheLearnerGoesOn(t *testing.T) {
	all, found := outage(t)
	session := &Session{Project: "shards", Views: shardViews, Lesson: holdingLesson{found}}
	now := func() time.Time { return all[len(all)-1].Time }
	m := shown(t, Options{Now: now, Still: true, Session: session}, 80, 24, all[:len(all)-1])
	press(m, "9")
	m.update(stroke("enter"))
	wait(m)
	m.take(all[len(all)-1])
	const held = `(?s)shards +‖ result *\n─ who is up.*\n▶redis-2 [^\n]*down.*\n▶ One shard is down\..*space: live`
	assert.Regexp(t, held, m.plain())

	press(m, "space")
	assert.Regexp(t, `(?s)succeed.*live.*space: the result`, m.plain())
	assert.NotRegexp(t, `One shard|▶redis`, m.plain())
	press(m, "space")
	assert.Regexp(t, held, m.plain())
	press(m, "a space b")
	assert.Contains(t, m.plain(), "▸ a b")

	press(m, "esc enter")
	wait(m)
	assert.Regexp(t, `(?s)live.*step 2 of 2`, m.plain())
	assert.NotRegexp(t, `One shard|space`, m.plain())
	assert.NotContains(t, m.plain(), "↑kill", "the view begins with its step")
}

func TestAReplayFollowsTheStepsAndStopsAtAMoment(t *testing.T) {
	all, found := outage(t)
	variant := []format.View{{Name: "cpu", Title: "a variant's view", Widget: format.WidgetLevels,
		Series: []format.Series{{Value: "cpu", Row: "{node}"}}}}
	source := Recording{Recorded: all, Steps: []moment.Played{
		{Title: "A shard dies", View: "up", From: all[10].Time, Found: found,
			Card: &card.Card{Sentence: found.Text}, Concluded: found.At},
		{Title: "A variant", View: "cpu", Views: variant, From: all[50].Time},
	}}
	session := &Session{Project: "shards", Views: shardViews, Replay: true, Source: source}
	m := New(t.Context(), Options{Session: session})
	defer m.Close()
	m.screen.Width, m.screen.Height = 100, 30
	play := func() {
		for !m.lab.Feed.Ended() && !m.lab.Feed.Paused() {
			m.update(m.lab.Feed.Next()())
		}
	}
	const held = `(?s)replay held.*who is up.*▶redis-2.*\n▶ One shard is down\..*A shard dies[^\n]*1 of 2.*space play`
	play()
	assert.Regexp(t, held, m.plain())

	m.lab.Feed.Toggle()
	play()
	assert.Regexp(t, `(?s)end of recording.*a variant's view.*A variant[^\n]*2 of 2`, m.plain())
	assert.NotContains(t, m.plain(), "One shard")

	press(m, "{ {")
	assert.Regexp(t, held, m.plain())
}

func TestAMomentAfterARecoveryNamesTheHealedFault(t *testing.T) {
	all, _ := outage(t)
	recovered := format.Moment{After: shardIsDown.When, When: []string{"faults == 0"}, Text: "The shard is back."}
	found, err := moment.Find(recovered, all, start, all[len(all)-1].Time)
	require.NoError(t, err)
	session := &Session{Project: "shards", Views: shardViews, Lesson: holdingLesson{&found}}
	now := func() time.Time { return all[len(all)-1].Time }
	m := shown(t, Options{Now: now, Still: true, Session: session}, 80, 24, all)
	press(m, "9")
	m.update(stroke("enter"))
	wait(m)
	assert.Regexp(t, `(?s)kill redis-2 .* kill ended.*The shard is back`, m.plain())
	assert.NotContains(t, m.plain(), "╭ twemproxy")

	press(m, "esc")
	assert.Regexp(t, `(?s)succeed.*live.*╭ twemproxy`, m.plain(), "one key leads to the whole dashboard")
}
