package track

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestATargetIsOnlyKeptOnRequest(t *testing.T) {
	c := newTalk()
	var seen []string
	c.options.Ended = func(e telemetry.Exchange) { seen = append(seen, e.Operation, e.Target) }
	for _, keep := range []bool{false, true} {
		c.KeepTargets(keep)
		c.client("GET /772378?q=a HTTP/1.1\r\n\r\n")
		c.server("HTTP/1.1 204 No Content\r\n\r\n")
	}
	require.Equal(t, []string{"GET /{id}", "", "GET /{id}", "/772378?q=a"}, seen)
}
