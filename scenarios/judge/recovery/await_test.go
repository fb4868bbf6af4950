package recovery

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

var origin = time.Unix(1000, 0)

const forever = 1000

// shop describes a system after a fault. Its users send 20 requests per second to web, which calls cache for each of
// them. A worker polls db. The numbers are the seconds for which something lasts.
type shop struct {
	failing, skipsCache, cacheFails float64
	workerIdle, cacheUnread         float64
	db                              telemetry.Node
	dbLasts                         float64
	cacheRole                       string
}

func (c shop) snapshots(seconds int) (seen []telemetry.Snapshot) {
	var replies uint64
	for i := range 2 * seconds {
		start := time.Duration(i) * period.Step
		lasts := func(seconds float64) bool { return start.Seconds() < seconds }
		s := telemetry.Snapshot{Time: origin.Add(start + period.Step), Window: period.Step}
		for _, name := range []string{"client", "web", "cache", "db", "worker"} {
			s.Nodes = append(s.Nodes, telemetry.Node{
				Name: name, Service: name, Phase: engine.PhaseRunning, Health: telemetry.HealthReady,
			})
		}
		s.Nodes[0].Role, s.Nodes[2].Role = "client", c.cacheRole
		if lasts(c.dbLasts) {
			s.Nodes[3].Phase, s.Nodes[3].Health = c.db.Phase, c.db.Health
		}

		polls := times(1, i%4 == 3 && !lasts(c.workerIdle))
		replies += times(10, !lasts(c.skipsCache))
		s.Links = []telemetry.Link{
			link("client", "web", 10, times(10, lasts(c.failing))),
			link("web", "cache", times(10, !lasts(c.skipsCache)), times(10, lasts(c.cacheFails))),
			link("worker", "db", polls, 0),
		}
		s.Links[1].Backward.Packets = replies
		if lasts(c.cacheUnread) {
			s.Links[1].Requests = nil
		}

		s.Traffic = []telemetry.Traffic{{Workload: "users", Due: usersAt(start, lasts(c.failing))}}
		seen = append(seen, s)
	}
	return seen
}

func times(n uint64, happens bool) uint64 {
	if happens {
		return n
	}
	return 0
}

func link(from, to string, ended, failed uint64) telemetry.Link {
	requests := &telemetry.Requests{Latest: telemetry.Counts{Ended: ended, Failed: failed}}
	return telemetry.Link{From: from, To: to, Protocol: "tcp", Observed: true, Requests: requests}
}

func usersAt(start time.Duration, fail bool) *due.Report {
	var book due.Book
	book.Report(origin, start)
	for at := start; at < start+period.Step; at += period.Step / 10 {
		if fail {
			book.End(at, due.Outcome{Status: 502, Error: "status"})
			continue
		}
		book.End(at, due.Outcome{Status: 200})
		book.Time(at, 2*time.Millisecond)
	}
	return book.Report(origin, start+period.Step)
}

func resultOf(t *testing.T, healthy, later shop) Result {
	t.Helper()
	usual := observe.Recorded(healthy.snapshots(11)).Period(origin, origin.Add(10*time.Second))
	result, err := Await(t.Context(), observe.Recorded(later.snapshots(60)), origin, Goal{
		Users: impact.Measure(usual), Work: period.Until(usual.Snapshots, usual.End),
		Within: 20 * time.Second, StartWithin: time.Minute,
	})
	require.NoError(t, err)
	return result
}

func TestASystemHasRecoveredOnceItWorksAsWithoutTheFault(t *testing.T) {
	const noCache = "web no longer gets answers from cache"
	starting := telemetry.Node{Phase: engine.PhaseRunning, Health: telemetry.HealthStarting}
	unchecked := telemetry.Node{Phase: engine.PhaseRunning, Health: telemetry.HealthFailing}
	crashed := telemetry.Node{Phase: engine.PhaseExited, Health: telemetry.HealthDown}
	optional := shop{cacheRole: "optional"}

	for name, c := range map[string]struct {
		healthy, later shop
		seconds        float64
		broken         string
	}{
		"at once":                {},
		"later":                  {later: shop{failing: 4}, seconds: 4},
		"never":                  {later: shop{failing: forever}, seconds: 20, broken: "100 % of the requests fail"},
		"after a slow start":     {later: shop{failing: 31, db: starting, dbLasts: 30}, seconds: 31},
		"before its healthcheck": {later: shop{db: unchecked, dbLasts: 30}},
		"with a crashed node":    {later: shop{db: crashed, dbLasts: forever}, seconds: 20, broken: "node db is down"},

		"a breaker":            {later: shop{skipsCache: 3}},
		"a slow breaker":       {later: shop{skipsCache: 12}, seconds: 12.5},
		"a stuck breaker":      {later: shop{skipsCache: forever}, seconds: 20, broken: noCache},
		"an optional cache":    {healthy: optional, later: shop{skipsCache: forever, cacheRole: "optional"}},
		"errors that it hides": {later: shop{cacheFails: 8}, seconds: 8},

		"a worker, which needs a control as its yardstick": {later: shop{workerIdle: forever}},
		"a cache whose calls are not read any more":        {later: shop{cacheUnread: forever}},
		"a cache that is neither read nor used": {
			later: shop{cacheUnread: forever, skipsCache: forever}, seconds: 20, broken: noCache,
		},
	} {
		got := resultOf(t, c.healthy, c.later)
		assert.InDelta(t, c.seconds, got.Seconds, 0.15, name)
		assert.Equal(t, c.broken, got.Broken, name)
	}
}

func TestAResultNamesWhatWasLateAndHowToDeclareItOptional(t *testing.T) {
	slow := resultOf(t, shop{}, shop{skipsCache: 12})
	assert.Equal(t, "web no longer gets answers from cache", slow.Last)
	assert.Contains(t, slow.Advice(), "services: {cache: {role: optional}}")
	assert.Equal(t, slow.Advice(), resultOf(t, shop{}, shop{skipsCache: forever}).Advice())

	assert.Empty(t, resultOf(t, shop{}, shop{failing: forever}).Advice(), "users need it")
}

func TestASystemThatIsNoLongerSeenHasNoResult(t *testing.T) {
	seen := observe.Recorded(shop{}.snapshots(1))
	_, err := Await(t.Context(), seen, origin, Goal{Within: 20 * time.Second})
	require.ErrorIs(t, err, observe.ErrSilent)
}

func TestNeverIsWorseThanAnyTime(t *testing.T) {
	limits, never := Limits{Factor: 2, Seconds: 5}, Result{Seconds: 20, Broken: "node db is down"}
	for _, seconds := range []float64{0, 15, 18, 20, 31} {
		assert.True(t, limits.Longer(never, Result{Seconds: seconds}), seconds)
		assert.False(t, limits.Longer(Result{Seconds: seconds}, never), seconds)
		assert.Greater(t, never.Time(), Result{Seconds: seconds}.Time())
	}
	assert.False(t, limits.Longer(Result{Seconds: 80, Broken: never.Broken}, never))

	assert.True(t, limits.Longer(Result{Seconds: 9}, Result{Seconds: 3}))
	assert.False(t, limits.Longer(Result{Seconds: 7}, Result{Seconds: 3}))
	assert.False(t, limits.Longer(Result{Seconds: 19}, Result{Seconds: 10}))
}
