package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/requests"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

func TestTopicsKeepTheNamesThatABrokerHasReported(t *testing.T) {
	a := New(About{}, time.Second)
	a.Next(Inputs{Readings: map[string]Reading{"broker": {Reading: component.Reading{Topics: map[string]string{"AQID": "orders"}}}}})
	report := requests.Report{Exchanges: []telemetry.Exchange{{Operation: "Fetch AQID"}}, Links: []requests.Link{{
		Operations: map[string]requests.Operation{"Fetch AQID": {Ended: 2}},
		Topics:     map[string]requests.Topic{"AQID": {Subscribes: true, Received: 3}, "orders": {Publishes: true, Published: 4}},
	}}}
	s := a.Next(Inputs{Requests: map[string][]requests.Report{"wire": {report}}})
	require.Equal(t, "Fetch orders", s.Exchanges[0].Operation)
	link := a.topics.named(report).Links[0]
	require.Equal(t, map[string]requests.Operation{"Fetch orders": {Ended: 2}}, link.Operations)
	require.Equal(t, map[string]requests.Topic{"orders": {Publishes: true, Subscribes: true, Published: 4, Received: 3}}, link.Topics)
}
