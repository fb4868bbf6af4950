package lessonrun

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestTheCommandsOfALessonUseThePortsOfTheRunningLab(t *testing.T) {
	lab, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	steps := []lesson.Step{{Commands: []string{"redis-cli -p 22121 get user:1", "date"}}, {}}
	usePorts(t.Context(), lab, steps, []workspace.Address{{Service: "twemproxy", Port: 22121,
		Address: "127.0.0.1:32777"}})
	require.Equal(t, []string{"redis-cli -p 32777 get user:1", "date"}, steps[0].Commands)
	require.Empty(t, steps[1].Commands)
}
