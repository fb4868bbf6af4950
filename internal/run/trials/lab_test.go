package trials

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestMain(m *testing.M) { os.Exit(ostest.RunIsolated(m)) }

func TestRowsAreKeptUntilAnotherVersionOfTheLabHasOne(t *testing.T) {
	opened := func() Lab { return Of(reconfigure.Lab{Definition: &labs.Lab{Slug: "shop"}}) }
	e := format.Experiment{Name: "dead"}
	row := func(design, version string) experiment.Entry {
		trial := experiment.Trial{Design: design, Ended: time.Unix(1000, 0).UTC(), Value: 7}
		return experiment.Entry{Trial: trial, Version: version, Diff: []trylist.Line{{Text: "limit: 5"}}}
	}

	opened().Keep(e, row("ring", "v1"))
	opened().Keep(e, row("eject", "v1"))
	require.Equal(t, experiment.Log{row("ring", "v1"), row("eject", "v1")}, opened().Log(e))
	require.Empty(t, opened().Log(format.Experiment{Name: "other"}))

	opened().Keep(e, row("eject", "v2"))
	require.Equal(t, experiment.Log{row("eject", "v2")}, opened().Log(e))
}
