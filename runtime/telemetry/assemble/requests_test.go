package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAnUnreadLinkHasOnlyTheFiguresThatWereMeasured(t *testing.T) {
	a := New(About{}, time.Second)
	next := func(l linkreport.Link) *telemetry.Requests {
		l.Link = toProxy
		l.Protocol = telemetry.ProtocolUnknown
		reports := map[string][]linkreport.Report{"": {{Period: time.Second, Links: []linkreport.Link{l}}}}
		return a.Next(Inputs{State: state(), Requests: reports}).Links[0].Requests
	}
	require.Nil(t, next(linkreport.Link{Uncounted: true}), "messages without replies")
	require.Nil(t, next(linkreport.Link{Connections: 1}), "silence")

	refused := next(linkreport.Link{Counts: telemetry.Counts{Sent: 1, Ended: 1, Failed: 1, Unanswered: 1}})
	require.Equal(t, new(1.0), refused.ErrorRate)
	require.Nil(t, next(linkreport.Link{Uncounted: true}), "the messages flow again")

	answered := next(linkreport.Link{Counts: telemetry.Counts{Sent: 3, Ended: 3}})
	require.InDelta(t, 3, answered.Rate, 0.01)
	require.Nil(t, answered.ErrorRate, "the replies may be errors")
	require.NotNil(t, next(linkreport.Link{Counts: telemetry.Counts{Sent: 3, Ended: 3, Failed: 1}}).ErrorRate)
}
