package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

func TestTopicsKeepTheNamesThatABrokerHasReported(t *testing.T) {
	a := New(About{}, time.Second)
	a.Next(Inputs{Readings: map[string]Reading{"broker": {Reading: component.Reading{Topics: map[string]string{"AQID": "orders"}}}}})
	report := linkreport.Report{Exchanges: []telemetry.Exchange{{Operation: "Fetch AQID"}}, Links: []linkreport.Link{{
		Operations: map[string]linkreport.Operation{"Fetch AQID": {Ended: 2}},
		Topics:     map[string]linkreport.Topic{"AQID": {Subscribes: true, Received: 3}, "orders": {Publishes: true, Published: 4}},
	}}}
	s := a.Next(Inputs{Requests: map[string][]linkreport.Report{"wire": {report}}})
	require.Equal(t, "Fetch orders", s.Exchanges[0].Operation)
	link := a.topics.named(report).Links[0]
	require.Equal(t, map[string]linkreport.Operation{"Fetch orders": {Ended: 2}}, link.Operations)
	require.Equal(t, map[string]linkreport.Topic{"orders": {Publishes: true, Subscribes: true, Published: 4, Received: 3}}, link.Topics)
}

func TestTheLagOfATopicIsThatOfItsSlowestGroupOnAllBrokers(t *testing.T) {
	broker := func(offsets ...component.Offset) Reading {
		return Reading{Topics: map[string]string{"o": "orders", "u": "unread"}, Offsets: offsets}
	}
	orders := func(partition int32, group string, at int64) component.Offset {
		return component.Offset{Topic: "o", Partition: partition, Group: group, At: at}
	}
	readings := map[string]Reading{
		"r1": broker(orders(0, "", 100), orders(0, "slow", 70), orders(1, "slow", 45), component.Offset{Topic: "u", At: 9}),
		"r2": broker(orders(1, "", 50), orders(0, "fast", 101), orders(1, "fast", 48), orders(0, "slow", 60)),
		"p":  {},
	}
	a := New(about, time.Second)
	s := a.Next(Inputs{State: state(), Readings: readings})
	require.Equal(t, map[string]float64{"lag:orders": 35}, node(t, s, "redis-1").Stats)
	require.Equal(t, map[string]float64{"lag:orders": 35}, node(t, s, "redis-2").Stats)
	require.Empty(t, node(t, s, "twemproxy").Stats)

	s = a.Next(Inputs{State: phase(state(), "r2", engine.PhasePaused), Readings: readings})
	require.Empty(t, node(t, s, "redis-1").Stats, "the end of partition 1 is unknown")
}

func TestWhatWasCountedBeforeATopicHadANameBelongsToIt(t *testing.T) {
	reports := map[string][]linkreport.Report{"": {{Period: time.Second, Links: []linkreport.Link{{
		Link: toProxy, Protocol: "kafka", Counts: telemetry.Counts{Sent: 5, Ended: 5},
		Operations: map[string]linkreport.Operation{"Produce AQID": {Ended: 5}},
		Topics:     map[string]linkreport.Topic{"AQID": {Publishes: true, Published: 10}},
	}}}}}
	a := New(About{}, time.Second)
	a.Next(Inputs{State: state(), Requests: reports})
	s := a.Next(Inputs{State: state(), Requests: reports,
		Readings: map[string]Reading{"p": {Reading: component.Reading{Topics: map[string]string{"AQID": "orders"}}}}})
	require.Len(t, s.Links, 1)
	require.Equal(t, []telemetry.Operation{{Name: "Produce orders", Rate: 5}}, s.Links[0].Requests.Operations)
	require.Equal(t, []telemetry.Topic{{Name: "orders", Published: new(10.0)}}, s.Links[0].Requests.Topics)
}
