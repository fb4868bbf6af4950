package exercise

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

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
		var line string
		n := &narrator{tell: func(text string) { line = text }}
		n.expect(20 * time.Second)
		n.plan(90 * time.Second)
		time.Sleep(5 * time.Second)
		n.doing("measuring")
		require.Equal(t, "measuring, 15 s left", line)
		time.Sleep(time.Minute)
		n.doing("measuring")
		require.Equal(t, "measuring", line)
	})
}
