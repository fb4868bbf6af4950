package symptom_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

var (
	front   = get("client>web", 20, 0, 0.004)
	back    = get("web>db", 20, 0, 0.002)
	healthy = during(10, front, back)
	shardA  = get("web>shard-a", 30, 0, 0.02)
	shardB  = get("web>shard-b", 30, 0, 0.02)
)

func stuck(requests int) func(*call) { return func(c *call) { c.stuck = requests } }

func lagging(by int64) func(*call) { return func(c *call) { c.lag = by } }

func withoutTraffic(s *telemetry.Snapshot) { s.Traffic = nil }

// statuses sets the rates of the errors on the first link.
func statuses(rejected, unavailable float64) func(*telemetry.Snapshot) {
	return func(s *telemetry.Snapshot) {
		s.Links[0].Requests.Statuses = map[string]float64{"429": rejected, "503": unavailable}
	}
}

func atCPULimit(n *telemetry.Node) {
	n.CPU = new(0.5)
	n.CPULimit = new(0.5)
}

func queue(length float64) func(*telemetry.Node) {
	return func(n *telemetry.Node) { n.Stats = map[string]float64{"in_queue": length} }
}

func TestAFigureWithoutAReasonIsNoMark(t *testing.T) {
	page, poll := op("GET /", 20, 0, 0.004), op("GET /poll", 1, 0, 12)
	optional := op("GET /promotion", 2, 0.7, 0.002)
	slow := during(10, get("client>web", 20, 0, 0.1), get("web>db", 20, 0, 0.1))
	for name, phases := range map[string][]phase{
		"always slow":            {during(60, get("client>web", 20, 0, 2))},
		"always failing":         {during(60, front, get("web>db", 20, 0.35, 0.002))},
		"the usual few failures": {during(60, get("client>web", 20, 0.06, 0.004), get("web>db", 20, 0.06, 0.002))},
		"rates of different periods": {during(10, shardA, shardB, get("web>shard-c", 30, 0, 0.02)),
			during(3, shardA, shardB, get("web>shard-c", 30, 0, 0.02)).with(func(s *telemetry.Snapshot) {
				s.Links[2].Requests.Operations = []telemetry.Operation{op("GET", 90, 0, 0.02)}
			})},
		"a single error":       {healthy, during(10, front, get("web>db", 2, 0.1, 0.002))},
		"a short pause":        {healthy, during(1, front, get("web>db", 20, 0, 0.5)), healthy},
		"a slow start":         {during(5, get("client>web", 20, 0.02, 1)), healthy},
		"only a poll is left":  {during(20, calls("edge>web", page, poll)), during(20, calls("edge>web", poll))},
		"a new slow operation": {during(20, calls("edge>web", page)), during(20, calls("edge>web", poll, page))},
		"only an operation that often fails is left": {
			during(20, calls("web>db", op("GET /", 200, 0, 0.002), optional)), during(20, calls("web>db", optional))},
		"polls stay open": {
			during(10, calls("edge>web", page).with(stuck(5))), during(20, calls("edge>web").with(stuck(5)))},
		"an unread link is silent": {during(10, back.with(func(c *call) { c.protocol = telemetry.ProtocolUnknown })),
			during(10, call{ends: "web>db", protocol: telemetry.ProtocolUnknown, stuck: 5})},
		"a busy machine": {healthy, slow.with(func(s *telemetry.Snapshot) { s.Waited = 0.05 })},
		"waits add up along the calls": {healthy, during(10, get("client>web", 20, 0, 0.25), get("web>db", 20, 0, 0.1)).
			with(func(s *telemetry.Snapshot) { s.Waited = 0.05 })},
		"a dead callee": {healthy, during(10, get("client>web", 20, 1, 0.004), calls("web>db")).
			onNode("db", func(n *telemetry.Node) { n.Phase = engine.PhaseExited })},
		"health checks make no node hot": {
			during(10, shardA, shardB, calls("web>shard-c", op("GET", 30, 0, 0.02), op("GET /healthz", 30, 0, 0.001)))},
		"a worker uses its processor": {healthy.onNode("web", queue(0)), during(10, back).onNode("web", atCPULimit)},
		"one request in a queue":      {healthy, healthy.onNode("web", queue(1))},
		"one burst in a queue":        {healthy, during(1, front, back).onNode("web", queue(40)), healthy},
		"always a queue":              {healthy.onNode("web", queue(8))},
		"a lag rises between commits": {during(3, get("worker>kafka", 5, 0, 0.01).with(lagging(5)))},
		"a subscriber catches up":     {during(10, get("worker>kafka", 5, 0, 0.01).with(lagging(-20)))},
	} {
		t.Run(name, func(t *testing.T) {
			_, ever := marks(play(phases...))
			require.Empty(t, ever)
		})
	}
}

func TestAMarkNamesTheCauseAndItsReason(t *testing.T) {
	failing := during(5, get("client>web", 20, 1, 0.004), get("web>db", 20, 1, 0.002))
	read := op("GET", 50, 0, 0.002)
	others := get("worker>db", 20, 0, 0.002)
	for name, c := range map[string]struct {
		phases []phase
		want   string
	}{
		"errors are passed on": {[]phase{healthy, failing},
			"db fails 100 % | 100 % of the GET requests from web to db fail with status 503, instead of 0 % before."},
		"the same without a past": {[]phase{failing},
			"db fails 100 % | 100 % of the GET requests from web to db fail with status 503, " +
				"and 100 % of the requests of users fail."},
		"errors of its own": {[]phase{during(5, get("client>web", 20, 0.5, 0.1), get("web>db", 20, 0, 0.09))},
			"web fails 50 %"},
		"errors beside those that db has always had": {[]phase{during(10, front, get("web>db", 20, 0.35, 0.002)),
			during(5, get("client>web", 20, 0.5, 0.004), get("web>db", 20, 0.35, 0.002))}, "web fails 50 %"},
		"more errors than usual": {[]phase{during(10, front, get("web>db", 20, 0.04, 0.002)),
			during(5, get("client>web", 20, 0.5, 0.004), get("web>db", 20, 0.5, 0.002))}, "db fails 50 %"},
		"errors that are passed on vary by chance": {[]phase{
			during(10, get("client>web", 10, 0.3, 0.004), get("web>db", 10, 0.3, 0.002)).with(withoutTraffic),
			during(5, get("client>web", 10, 0.38, 0.004), get("web>db", 10, 0.3, 0.002))}, "db fails 30 %"},
		"users on the host": {[]phase{during(5, get("host>web", 20, 1, 0.004), get("web>db", 20, 1, 0.002))},
			"db fails 100 %"},
		"slower than before": {[]phase{healthy, during(5, get("client>web", 20, 0, 0.3), get("web>db", 20, 0, 0.3))},
			"db slow: 300ms | GET requests from web to db take 300ms, instead of 2ms before."},
		"much slower on a busy machine": {[]phase{healthy, during(5, front, get("web>db", 20, 0, 1)).
			with(func(s *telemetry.Snapshot) { s.Waited = 0.1 })},
			"db slow: 1s | GET requests from web to db take 1s, instead of 2ms before; the machine is busy"},
		"slower on a full machine on which the lab gets its turn": {[]phase{healthy,
			during(5, front, get("web>db", 20, 0, 0.1)).with(func(s *telemetry.Snapshot) { s.Busy = new(1.0) })},
			"db slow: 100ms | GET requests from web to db take 100ms, instead of 2ms before."},
		"one operation is slower": {[]phase{during(10, calls("web>db", read, op("SET", 5, 0, 0.002))),
			during(5, calls("web>db", read, op("SET", 5, 0, 0.2)))}, "db slow: 200ms | SET requests"},
		"many calls are a little slower": {[]phase{during(10, front, get("web>db", 200, 0, 0.0002)),
			during(5, get("client>web", 20, 0, 0.1), get("web>db", 200, 0, 0.01))},
			"db slow: 10ms | GET requests from web to db take 10ms, which troubles the requests from client to web."},
		"lost packets": {[]phase{healthy, during(5, front, back.with(func(c *call) { c.tail = 0.21 }))},
			"db slow: 210ms | A tenth of the requests from web to db take more than 210ms, instead of 2ms before."},
		"timeouts without a past": {[]phase{during(5, timeouts("client>web", 20, 1), get("web>db", 20, 0, 2))},
			"db slow: 2s"},
		"timeouts in front of calls that are as slow as ever": {[]phase{
			during(10, get("client>web", 20, 0, 0.001), get("web>db", 2, 0, 0.052)),
			during(5, timeouts("client>web", 20, 1), get("web>db", 2, 0, 0.052))}, "web fails 100 %"},
		"all users wait for one request": {[]phase{healthy, during(3, front, calls("web>db").with(stuck(1))),
			during(5, timeouts("client>web", 20, 1), call{ends: "web>db", stuck: 1, waited: 3})},
			"db does not answer"},
		"no answers": {[]phase{healthy, during(3, front, calls("web>db").with(stuck(9)))},
			"db does not answer | web has waited for db for 3s, although it has answered before."},
		"a server that serves others": {[]phase{during(10, back, others), during(5, timeouts("web>db", 20, 1), others)},
			"web cannot reach db | 100 % of the GET requests from web to db fail without a response, " +
				"while db serves worker as usual."},
		"a cycle": {[]phase{during(5, append(failing.calls, get("db>web", 20, 1, 0.002))...)}, "db fails 100 %"},
		"slower than its peers": {[]phase{during(5, shardA, shardB, get("web>shard-c", 30, 0, 0.2))},
			"shard-c slow: 200ms | GET requests from web to shard-c take 200ms, but 20ms to its peers."},
		"fails unlike its peer": {[]phase{during(5, shardA, get("web>shard-b", 30, 0.5, 0.02))}, "shard-b fails 50 %"},
		"silent unlike its peer": {[]phase{during(5, shardA, calls("web>shard-b").with(stuck(9)))},
			"shard-b does not answer"},
		"hot": {[]phase{during(5, shardA, shardB, get("web>shard-c", 60, 0, 0.02))},
			"shard-c hot: 2.0× the others | shard-c gets 60/s, but each of its peers 30/s."},
		"at its limit": {[]phase{healthy, during(5, front, back).onNode("db", atCPULimit)},
			"db at its CPU limit | db uses all the processor time that it may, which it did not before."},
		"a limiter": {[]phase{during(5, get("client>web", 20, 0.75, 0.004)).with(statuses(15, 0))},
			"web rejects 75 % | 75 % of the GET requests from client to web fail with status 429"},
		"a limiter that also fails": {[]phase{during(5, get("client>web", 20, 0.75, 0.004)).with(statuses(12, 3))},
			"web fails 75 % | 75 % of the GET requests from client to web fail with status 503"},
		"a limiter behind a proxy": {[]phase{
			during(5, get("web>db", 20, 0.5, 0.002), get("client>web", 20, 0.5, 0.004)).with(statuses(10, 0))},
			"db rejects 50 %"},
		"an unread limiter": {[]phase{during(5, get("client>web", 20, 0.75, 0.004)).with(func(s *telemetry.Snapshot) {
			s.Links[0].Requests = nil
			s.Traffic[0].Errors = map[string]float64{"status_429": 15}
		})}, "web rejects 75 %"},
		"a new queue": {[]phase{healthy, during(5, front, back).onNode("db", queue(20))}, "db 20 in queue"},
		"a subscriber falls behind": {[]phase{during(5, get("worker>kafka", 5, 0, 0).with(lagging(20)))},
			"worker 1.2k behind | worker is 1.2k messages behind in orders, instead of 1k before."},
	} {
		t.Run(name, func(t *testing.T) {
			last, ever := marks(play(c.phases...))
			require.Len(t, last, 1)
			require.Equal(t, c.want, last[0][:min(len(last[0]), len(c.want))])
			for _, shown := range ever {
				require.Equal(t, strings.Fields(c.want)[0], strings.Fields(shown)[0], "another node is marked")
			}
		})
	}
}

func TestAnObserverWhoArrivesDuringAFaultLearnsWhatIsUsualAfterIt(t *testing.T) {
	slow := during(30, front, get("web>db", 20, 0, 0.3))
	last, _ := marks(play(slow, during(20, front, back), slow))
	require.Len(t, last, 1)
}

func TestALastingChangeBecomesNormalUnlessUsersAreHarmed(t *testing.T) {
	slow := get("web>db", 20, 0, 0.3)
	last, _ := marks(play(healthy, during(200, front, slow)))
	require.Len(t, last, 1)
	last, _ = marks(play(healthy, during(400, front, slow)))
	require.Empty(t, last)
	last, _ = marks(play(healthy, during(400, get("client>web", 20, 0.5, 0.004), get("web>db", 20, 0.5, 0.002))))
	require.Len(t, last, 1)
}

func TestAMarkEndsWithItsReason(t *testing.T) {
	last, ever := marks(play(healthy, during(5, front, get("web>db", 20, 1, 0.002)), during(3, front, back)))
	require.NotEmpty(t, ever)
	require.Empty(t, last)
}

func TestWhatAlsoHappensInTheHealthyLabIsNoChange(t *testing.T) {
	noise := []call{get("web>rates", 8, 0.35, 0.002), get("web>feed", 8, 0, 0.002).with(stuck(1))}
	all := play(during(10, append(noise, back)...), during(5, append(noise, calls("web>db").with(stuck(1)))...))
	changes := symptom.Compare(all[:20], all[20:])
	require.Len(t, changes, 1)
	require.Equal(t, "web has waited for db for 5s", changes[0].String())
	require.Equal(t, all[22].Time, changes[0].First)
}

func TestFailuresOfUsersOnAnUnreadLinkAreOnlyBlamedOnTheirSoleTarget(t *testing.T) {
	marked := func(otherTargets int) []string {
		_, ever := marks(play(during(10, get("client>web", 20, 0.5, 0.004)).with(func(s *telemetry.Snapshot) {
			s.Links[0].Requests = nil
			s.Traffic[0].OtherTargets = otherTargets
		})))
		return ever
	}
	require.NotEmpty(t, marked(0))
	require.Empty(t, marked(1))
}

func TestCallersThatHangUpOnceMarkNoServer(t *testing.T) {
	marked := func(bursts ...uint64) []string {
		lost := get("web>db", 20, 0.1, 0.002).with(func(c *call) { c.lost = true }) // ten in the link's period
		phases := []phase{healthy}
		for _, count := range bursts {
			phases = append(phases, during(interval.Seconds(), front, lost).with(func(s *telemetry.Snapshot) {
				s.Links[1].Requests.Latest.Failed = count
				s.Links[1].Requests.Latest.Unanswered = count
			}))
		}
		_, ever := marks(play(phases...))
		return ever
	}
	require.Empty(t, marked(10, 0, 0, 0))
	require.NotEmpty(t, marked(5, 0, 5, 0))
}

func TestAMarkAndItsReasonHaveOnePercentage(t *testing.T) {
	markFor := func(operations ...telemetry.Operation) symptom.Mark {
		var tracker symptom.Tracker
		for _, s := range play(healthy, during(5, front, calls("web>db", operations...))) {
			tracker.Add(s)
		}
		require.NotEmpty(t, tracker.Of("db"))
		return tracker.Of("db")[0]
	}
	requireShares := func(m symptom.Mark, text, reason string) {
		t.Helper()
		require.Equal(t, "fails "+text, m.Text)
		require.Equal(t, reason+" of the GET requests from web to db fail with status 503, instead of 0 % before.",
			m.Reason)
	}

	whole := markFor(op("GET", 20, 0.35, 0.002))
	requireShares(whole.WithShares(0.4, 0.4), "40 %", "40 %")
	requireShares(whole.WithShares(0.2, 0.4), "20 %", "40 %") // another caller is served
	requireShares(whole.WithShares(0, 0), "35 %", "35 %")     // the links have no figure

	oneOperation := markFor(op("GET", 7, 1, 0.002), op("PUT", 13, 0, 0.002))
	requireShares(oneOperation.WithShares(0.4, 0.4), "40 %", "100 %")
}
