package pane

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestAFaultOnALinkGetsTimeToShowItsEffect(t *testing.T) {
	f := telemetry.Fault{Kind: "rate", Target: "web->db", Start: time.Unix(0, 0), Verified: "no"}
	lastWords := func(after time.Duration) string {
		words := FaultWords(f, f.Start.Add(after))
		return words[len(words)-1].text
	}
	require.Equal(t, " 1s ago", lastWords(time.Second))
	require.Equal(t, " has no effect", lastWords(5*time.Second))
}
