package assemble

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// reported returns the requests to the proxy after a report about the nth second.
func reported(a *Assembler, n int, l linkreport.Link) *telemetry.Requests {
	l.Link = toProxy
	report := linkreport.Report{Time: at(2 * n), Period: time.Second, Links: []linkreport.Link{l}}
	return a.Next(Inputs{State: state(), Requests: map[string][]linkreport.Report{"": {report}}}).Links[0].Requests
}

func TestTheCountsOfAReportBecomeRatesAndFractions(t *testing.T) {
	a := New(About{}, time.Second)
	link := linkreport.Link{
		Protocol: "http", Counts: telemetry.Counts{Sent: 1000, Ended: 800, Failed: 200, Unanswered: 50},
		Waiting: 7, LongestWait: 0.3, Connections: 4, Opened: 3, Resets: 2,
		Statuses:   map[string]uint64{"200": 600, "503": 150, "404": 0},
		Operations: map[string]linkreport.Operation{"GET /": {Ended: 300}, "POST /": {Ended: 500, Failed: 200}},
	}
	reported(a, 1, link)
	r := reported(a, 2, link)
	assert.Equal(t, []float64{1000, 0.25, 50, 3, 2, 0.3},
		[]float64{r.Rate, *r.ErrorRate, r.Unanswered, r.Opened, r.Resets, r.LongestWait})
	assert.Equal(t, []int{7, 4}, []int{r.Waiting, r.Connections})
	assert.Equal(t, map[string]float64{"200": 600, "503": 150}, r.Statuses)
	assert.Equal(t, []telemetry.Operation{{Name: "POST /", Rate: 500, ErrorRate: 0.4}, {Name: "GET /", Rate: 300}},
		r.Operations)
	assert.EqualValues(t, 2000, r.Total)
	assert.EqualValues(t, 1000, r.Latest.Sent, "only those since the previous Snapshot")
}

func TestALinkKeepsItsProtocolUntilOtherTrafficIsSeen(t *testing.T) {
	const unknown = telemetry.ProtocolUnknown
	for name, c := range map[string]struct {
		next linkreport.Link
		want string
	}{
		"idle":             {linkreport.Link{}, "http"},
		"refused":          {linkreport.Link{Protocol: unknown, Opened: 1}, "http"},
		"another protocol": {linkreport.Link{Protocol: "redis"}, "redis"},
		"unread requests":  {linkreport.Link{Protocol: unknown, Counts: telemetry.Counts{Ended: 1}}, unknown},
		"unread messages":  {linkreport.Link{Protocol: unknown, Uncounted: true, LongestWait: 1}, unknown},
	} {
		a := New(About{}, time.Second)
		reported(a, 1, linkreport.Link{Protocol: "http"})
		r := reported(a, 2, c.next)
		require.NotNil(t, r, name)
		assert.Equal(t, c.want, r.Protocol, name)
	}
}

func TestTheTimesOfRequestsContinueFromOneSnapshotToTheNext(t *testing.T) {
	a := New(About{}, time.Second)
	group := func(origin, first, last int64) []due.Group {
		return []due.Group{{First: origin + first, Last: origin + last, Count: 2}}
	}
	ms, two := begin.UnixMilli(), telemetry.Counts{Ended: 2}
	r := reported(a, 1, linkreport.Link{
		Counts: two, Ended: group(ms, 100, 200), Timed: group(ms, 110, 190), Open: group(ms, 800, 900),
	})
	assert.Equal(t, &due.Report{
		Start: begin, To: 1000, Ended: group(0, 100, 200), Timed: group(0, 110, 190), Open: group(0, 800, 900),
	}, r.Due)
	r = reported(a, 2, linkreport.Link{Counts: two, Ended: group(ms, 800, 900)})
	assert.Equal(t, &due.Report{Start: begin, From: 1000, To: 2000, Ended: group(0, 800, 900)}, r.Due)

	assert.NotNil(t, reported(a, 3, linkreport.Link{}).Due, "an idle link")
	assert.NotNil(t, reported(a, 4, linkreport.Link{Counts: two, Sampled: 0.5}).Due, "they were not in the sample")
}

func TestRequestsCountOnceAndOnlyWhileTheyAreRead(t *testing.T) {
	a := New(About{}, time.Second)
	report := func(sent uint64, links ...wire.Link) []linkreport.Report {
		r := linkreport.Report{Period: time.Second, Omitted: sent}
		for _, l := range links {
			r.Links = append(r.Links, linkreport.Link{Link: l, Counts: telemetry.Counts{Sent: sent}})
		}
		return []linkreport.Report{r}
	}
	s := a.Next(Inputs{State: state(), Requests: map[string][]linkreport.Report{
		"a": report(5, toProxy, wire.Link{From: "client", To: "removed"}, wire.Link{From: "removed", To: "client"}),
		"b": report(7, toProxy, wire.Link{From: wire.Host, To: "twemproxy"}),
	}})
	require.Len(t, s.Links, 2)
	assert.EqualValues(t, 5, s.Links[0].Requests.Total)
	assert.EqualValues(t, 7, s.Links[1].Requests.Total)
	assert.EqualValues(t, 12, s.ExchangesOmitted)

	s = a.Next(Inputs{State: state(), Requests: map[string][]linkreport.Report{"b": nil}})
	require.Len(t, s.Links, 1)
	assert.Equal(t, wire.Host, s.Links[0].From)
}

func TestATopicKeepsItsRolesAndItsLagWhileItIsQuiet(t *testing.T) {
	a := New(About{}, time.Second)
	next := func(n, connections int, topics map[string]linkreport.Topic) telemetry.Topic {
		return reported(a, n, linkreport.Link{Protocol: "kafka", Connections: connections, Topics: topics}).Topics[0]
	}
	first := next(1, 1, map[string]linkreport.Topic{"orders": {Publishes: true, Subscribes: true, Lag: new(int64(9))}})
	assert.Equal(t, telemetry.Topic{Name: "orders", Published: new(0.0), Received: new(0.0), Lag: new(int64(9))}, first)
	assert.Equal(t, first, next(2, 0, map[string]linkreport.Topic{"orders": {}}))
	assert.Equal(t, first, next(3, 1, nil))
	assert.Nil(t, next(4, 0, nil).Lag, "nothing measures it without a connection")
}

func TestOneBrokerHasTheLagOfEachPartition(t *testing.T) {
	offset := func(topic string, partition int32, group string, at int64) component.Offset {
		return component.Offset{Topic: topic, Partition: partition, Group: group, At: at}
	}
	broker := Reading{
		Topics: map[string]string{"o": "orders~", "s": "with space", "e": "\x1b[2J"},
		Offsets: []component.Offset{
			offset("o", 1, "", 50), offset("o", 1, "mail", 51), offset("o", 0, "", 100), offset("o", 0, "mail", 70),
			offset("o", 2, "mail", 1), // its end is unknown
			offset("s", 0, "", 9), offset("s", 0, "mail", 1), offset("e", 0, "", 9), offset("e", 0, "mail", 1),
		}}
	lags := func(about About) (all []string) {
		in := Inputs{State: state(), Readings: map[string]Reading{"r1": broker, "r2": broker}}
		for _, n := range New(about, time.Second).Next(in).Nodes {
			for _, s := range n.Series {
				all = append(all, fmt.Sprint(n.Name, " ", s.Name, " ", s.Labels, " ", s.Value))
			}
		}
		return all
	}
	assert.Equal(t, []string{
		"redis-1 partition_lag map[group:mail partition:0 topic:orders~] 30",
		"redis-1 partition_lag map[group:mail partition:1 topic:orders~] 0",
		"redis-1 partition_status map[committed:70 group:mail owner:unknown partition:0 topic:orders~] 30",
		"redis-1 partition_status map[committed:51 group:mail owner:unknown partition:1 topic:orders~] 0",
	}, lags(About{Series: true}))
	assert.Empty(t, lags(About{}), "no view needs them")
}

func TestALinkIsDeclaredOnceForEachPairOfNodes(t *testing.T) {
	declared := About{Links: []Link{
		{From: "redis", To: "absent"}, {From: "absent", To: "redis"}, {From: "redis", To: "redis"},
		{From: "redis-1", To: "redis-2"},
	}}
	var links []string
	for _, l := range New(declared, time.Second).Next(Inputs{State: state()}).Links {
		links = append(links, l.From+" "+l.To)
	}
	assert.Equal(t, []string{"redis-1 redis-2", "redis-2 redis-1"}, links)
}
