package timing

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestEachRecordedTimeIsFound(t *testing.T) {
	var table Table
	require.NoError(t, json.Unmarshal(measuredJSON, &table))
	require.NotEmpty(t, table)
	for name, entry := range table {
		require.GreaterOrEqual(t, int(Measured(entry.Key).Seconds()), entry.Seconds, name)
	}
	require.Zero(t, Measured(OfCommands([]string{"a command of no lab"}, nil)))
}

func TestAKeyDependsOnWhatRunsAndNotOnItsWording(t *testing.T) {
	task := func(text, expect string) Key {
		ex := format.Exercise{Text: text, Do: &format.Do{Checks: []format.Check{{Text: text, Expect: expect}}}}
		key := OfExercise(ex)
		require.Equal(t, text, ex.Do.Checks[0].Text)
		return key
	}
	step := func(text, command string) Key {
		declared := &format.LessonStep{Claims: []format.Claim{{Text: text, Label: text}}}
		declared.Quantity, declared.Readings = text, []format.Reading{{Label: text}}
		key := OfCommands([]string{command}, declared)
		require.Equal(t, text, declared.Claims[0].Text)
		return key
	}
	require.Equal(t, task("old", "errors < 5%"), task("new", "errors < 5%"))
	require.NotEqual(t, task("old", "errors < 5%"), task("old", "p99 < 1s"))
	require.Equal(t, step("old", "sleep 1"), step("new", "sleep 1"))
	require.NotEqual(t, step("old", "sleep 1"), step("old", "sleep 9"))
}

func TestWhatARecordingSurvivesKeepsTheMeasuredTime(t *testing.T) {
	commands := []string{"ddsctl fault inject kill redis-2"}
	before := format.LessonStep{Show: "A shard dies", View: "shards"}

	for key, change := range map[string]func(*format.LessonStep){
		"view":  func(s *format.LessonStep) { s.View = "keys" },
		"nodes": func(s *format.LessonStep) { s.Nodes = []string{"redis-2"} },
		"code":  func(s *format.LessonStep) { s.Code = "The hash ring in twemproxy" },
	} {
		after := before
		change(&after)
		require.Equal(t, OfCommands(commands, &before), OfCommands(commands, &after), key)
	}

	after := before
	after.Variant = "eject"
	require.NotEqual(t, OfCommands(commands, &before), OfCommands(commands, &after))
}
