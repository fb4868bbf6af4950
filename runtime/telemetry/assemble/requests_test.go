package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/requests"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAnUnreadLinkHasOnlyTheFiguresThatWereMeasured(t *testing.T) {
	a := New(About{}, time.Second)
	next := func(l requests.Link) *telemetry.Requests {
		l.Link = toProxy
		l.Protocol = telemetry.ProtocolUnknown
		reports := map[string][]requests.Report{"": {{Period: time.Second, Links: []requests.Link{l}}}}
		return a.Next(Inputs{State: state(), Requests: reports}).Links[0].Requests
	}
	require.Nil(t, next(requests.Link{Uncounted: true}), "messages without replies")
	require.Nil(t, next(requests.Link{Connections: 1}), "silence")

	refused := next(requests.Link{Counts: telemetry.Counts{Sent: 1, Ended: 1, Failed: 1, Unanswered: 1}})
	require.Equal(t, new(1.0), refused.ErrorRate)
	require.Nil(t, next(requests.Link{Uncounted: true}), "the messages flow again")

	answered := next(requests.Link{Counts: telemetry.Counts{Sent: 3, Ended: 3}})
	require.InDelta(t, 3, answered.Rate, 0.01)
	require.Nil(t, answered.ErrorRate, "the replies may be errors")
	require.NotNil(t, next(requests.Link{Counts: telemetry.Counts{Sent: 3, Ended: 3, Failed: 1}}).ErrorRate)
}
