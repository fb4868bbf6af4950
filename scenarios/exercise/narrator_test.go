package exercise

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

func TestATaskOfTheCatalogueShowsItsMeasuredTime(t *testing.T) {
	ex := today(t, "retrieval/fresh")
	measured := timing.Measured(timing.OfExercise(ex))
	require.NotZero(t, measured, "run `make times`")
	require.Equal(t, fmt.Sprintf("Checking takes about %.0f s.", measured.Round(long).Seconds()), Takes(ex))
	ex.Edit.Checks[0].Command.Timeout *= 2
	require.Equal(t, "Checking takes about 45 s.", Takes(ex), "a changed task is estimated from its checks")
}

func TestTheCountdownFollowsTheMeasuredTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var line activity.Activity
		n := &narrator{tell: func(a activity.Activity) { line = a }}
		n.expect(20 * time.Second)
		n.plan(90 * time.Second)
		time.Sleep(5 * time.Second)
		n.doing("measuring")
		require.Equal(t, activity.Activity{
			Text: "measuring, 15 s left", Brief: "15 s left", CountsDown: true, Measuring: true,
		}, line)
		time.Sleep(time.Minute)
		n.doing("measuring")
		require.Equal(t, activity.Activity{Text: "measuring", Measuring: true}, line)
	})
}

func TestTheBriefLineOnlyExplainsTheWait(t *testing.T) {
	s := story{check: "check 2 of 6", fault: "cache is down", doing: "restoring the lab"}

	require.Equal(t, activity.Activity{
		Text:  "check 2 of 6, no verdict yet, try 2 of 3: cache is down; restoring the lab (the machine is busy)",
		Brief: "check 2 of 6, try 2 of 3, restoring the lab",
	}, s.activity(repetition{why: "no verdict yet, try 2 of 3", try: 2}, true))
}
