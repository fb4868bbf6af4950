package linkreport

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestABucketEndsJustAboveItsLatencies(t *testing.T) {
	for latency := time.Microsecond; latency < time.Minute; latency += latency/7 + time.Microsecond {
		limit := BucketLimit(latency)
		require.GreaterOrEqual(t, limit, latency.Seconds())
		require.LessOrEqual(t, limit, latency.Seconds()*1.02+1e-6)
	}
}
