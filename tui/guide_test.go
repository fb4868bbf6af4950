package tui

import (
	"context"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// shellCommander also runs command lines of guides.
type shellCommander struct{ *fakeCommander }

func (s shellCommander) Shell(ctx context.Context, lab, line string, out io.Writer) error {
	return s.Run(ctx, lab, []string{"$", line}, out)
}

func TestTheMarkedCommandOfTheGuideRuns(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.services.Queue.Commander = shellCommander{c}
	m.lab.Feed.Session.Guide = "# Shards\n\n    $ curl one | head\n    $ two\n" +
		strings.Repeat("\nA long text.\n", 60) + "\n    $ three\n"
	press(m, "7")
	require.Contains(t, m.plain(), "▸  $ curl one | head")
	press(m, "enter")
	require.Equal(t, "$ curl one | head", c.last())
	press(m, "esc n")
	require.Contains(t, m.plain(), "▸  $ two")
	press(m, "n")
	require.Contains(t, m.plain(), "▸  $ three", "the guide scrolls to it")
	press(m, "enter")
	require.Equal(t, "$ three", c.last())
	press(m, "esc up up up")
	m.Frame()
	press(m, "enter")
	require.Len(t, c.ran, 2, "a command that is not visible does not run")
	require.Contains(t, m.plain(), "no command is visible")
	press(m, "N")
	require.Contains(t, m.plain(), "▸  $ two")
}

func TestTheGuideOffersNoCommandForACluster(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.services.Queue.Commander = shellCommander{c}
	m.lab.Feed.Session.Guide = "# Shards\n\n## In Kubernetes\n\n    $ kubectl delete pod one\n\n## Do\n\n    $ two\n"
	press(m, "7")
	require.NotContains(t, m.plain(), "kubectl")

	press(m, "enter")
	require.Equal(t, "$ two", c.last())
}
