package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestEachOperationHasItsOwnLatency(t *testing.T) {
	page := linkreport.Operation{Ended: 2}
	page.Time(time.Millisecond)
	page.Time(4 * time.Millisecond)
	reports := map[string][]linkreport.Report{"": {{Period: time.Second, Links: []linkreport.Link{{
		Link: toProxy, Protocol: "http", Counts: telemetry.Counts{Sent: 3, Ended: 3},
		Operations: map[string]linkreport.Operation{"GET /": page, "GET /events": {Ended: 1}},
	}}}}}
	s := New(About{}, time.Second).Next(Inputs{State: state(), Requests: reports})
	want := []telemetry.Operation{{Name: "GET /", Rate: 2, Typical: 0.002}, {Name: "GET /events", Rate: 1}}
	require.Equal(t, want, s.Links[0].Requests.Operations)
}
