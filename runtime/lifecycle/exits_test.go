package lifecycle_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// neighbours is a lab in virtual time. The service filler exits after three seconds, and web is healthy after webNeeds.
type neighbours struct {
	*fake.Engine
	code     int
	webNeeds time.Duration
	// restarting lets filler look like a container that the engine starts again.
	restarting bool

	begin  time.Time
	locks  string
	failed []string // the nodes that the progress showed as failed
}

const slowWeb = `  web: {image: web, healthcheck: {test: [CMD, ok], interval: 20s, timeout: 1s}}`

func (n *neighbours) program(ctx context.Context, p fake.Process) int {
	switch {
	case p.Exec && p.Container.Service == "web" && time.Since(n.begin) < n.webNeeds:
		return 1
	case p.Exec:
		return 0
	case p.Container.Service == "web":
		<-ctx.Done()
		return 0
	}
	select {
	case <-time.After(3 * time.Second):
	case <-ctx.Done():
	}
	_, _ = fmt.Fprint(p.Stderr, "Error: no configuration\n"+strings.Repeat("    at load (/app/main.js:1:1)\n", 20))
	return n.code
}

func (n *neighbours) InspectContainer(ctx context.Context, id string) (engine.Container, error) {
	c, err := n.Engine.InspectContainer(ctx, id)
	if n.restarting && c.Phase == engine.PhaseExited {
		c.Phase = engine.PhaseRestarting
	}
	return c, err
}

func (n *neighbours) up(t *testing.T, services ...string) (lifecycle.Result, error) {
	if n.Engine == nil {
		n.Engine, n.begin, n.locks = fake.New(fake.Options{Program: n.program}), time.Now(), t.TempDir()
		t.Cleanup(func() { require.NoError(t, n.Close()) })
	}
	show := func(p lifecycle.Progress) {
		require.LessOrEqual(t, p.Done, p.Total)
		if p.State == lifecycle.StepFailed {
			n.failed = append(n.failed, p.Node)
		}
	}
	wanted := spec(t, "services:\n"+strings.Join(services, "\n"))
	return lifecycle.New(n, lifecycle.Options{LockDir: n.locks}).Up(t.Context(), wanted, lifecycle.UpOptions{}, show)
}

func (n *neighbours) requireBlamesFiller(t *testing.T, err error) {
	var exit *ready.ExitError
	require.ErrorAs(t, err, &exit)
	require.Equal(t, "filler", exit.Service)
	require.ErrorContains(t, err, "| Error: no configuration\n  |     at load")
	require.NotContains(t, err.Error(), "web")
	require.Contains(t, hint.Of(err), "ddsctl lab logs filler")
	require.Equal(t, []string{"filler"}, n.failed)
	require.Less(t, time.Since(n.begin), 5*time.Second, "in virtual time")
}

func TestANodeThatExitsAfterItWasReadyEndsTheStart(t *testing.T) {
	for filler, code := range map[string]int{
		"{image: filler}":                                  1,
		"{image: filler, restart: 'no'}":                   137,
		"{image: filler, restart: 'on-failure:1'}":         1,
		"{image: filler, healthcheck: {test: [CMD, 'y']}}": 0,
	} {
		t.Run(filler, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n := &neighbours{code: code, webNeeds: time.Hour}
				_, err := n.up(t, "  filler: "+filler, slowWeb)
				n.requireBlamesFiller(t, err)
			})
		})
	}
}

func TestAnUnchangedNodeThatCrashesEndsTheChange(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &neighbours{code: 1, webNeeds: time.Hour}
		_, err := n.up(t, "  filler: {image: filler}")
		require.NoError(t, err)
		_, err = n.up(t, "  filler: {image: filler}", slowWeb)
		n.requireBlamesFiller(t, err)
	})
}

func TestAnUnchangedNodeThatIsKilledIsAWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		n := &neighbours{code: 137, webNeeds: 10 * time.Second}
		_, err := n.up(t, "  filler: {image: filler}")
		require.NoError(t, err)
		result, err := n.up(t, "  filler: {image: filler}", slowWeb)
		require.NoError(t, err)
		require.Equal(t, []string{`service "filler": container lab-filler-1 exited with code 137`}, result.Warnings)
	})
}

func TestJobsAndRestartedNodesMayExitDuringAStart(t *testing.T) {
	for filler, c := range map[string]struct {
		neighbours
		warnings int
	}{
		"{image: filler, restart: 'no'}":            {},
		"{image: filler, restart: on-failure}":      {},
		"{image: filler}":                           {warnings: 1},
		"{image: filler, x-ddsctl-may-crash: true}": {neighbours: neighbours{code: 1}},
		"{image: filler, restart: always}":          {neighbours: neighbours{code: 1, restarting: true}},
	} {
		t.Run(filler, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c.webNeeds = 10 * time.Second
				result, err := c.up(t, "  filler: "+filler, slowWeb)
				require.NoError(t, err)
				require.Len(t, result.Warnings, c.warnings)
				require.Empty(t, c.failed)
			})
		})
	}
}

func TestATimeoutNamesTheNodesThatHaveExitedMeanwhile(t *testing.T) {
	for filler, n := range map[string]*neighbours{
		"{image: filler}":                  {},
		"{image: filler, restart: always}": {code: 1, restarting: true},
	} {
		t.Run(filler, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				n.webNeeds = time.Hour
				_, err := n.up(t, "  filler: "+filler, slowWeb)
				var late *ready.TimeoutError
				require.ErrorAs(t, err, &late)
				require.ErrorContains(t, err, "lab-filler-1 exited")
				require.ErrorContains(t, err, "| Error: no configuration")
			})
		})
	}
}
