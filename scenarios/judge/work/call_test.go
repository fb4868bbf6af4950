package work

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestOnlyPacketsWithDataStandForACall(t *testing.T) {
	flow := func(sizes ...uint64) (f telemetry.LinkFlow) {
		for _, size := range sizes {
			f.Packets, f.Bytes = f.Packets+1, f.Bytes+size
		}
		return f
	}

	for name, c := range map[string]struct {
		sent, replies telemetry.LinkFlow
		want          bool
	}{
		"a short TLS reply":         {flow(90, 52), flow(52, 80), true},
		"a message without a reply": {flow(300), flow(52), true},
		"a keep-alive probe":        {flow(52), flow(52), false},
		"a check of the port":       {flow(60, 52, 52, 52), flow(60, 52), false},
		"refused connections":       {flow(60, 60, 60), flow(40, 40, 40), false},
		"data that is reset":        {flow(300), flow(40), false},
		"data that is lost":         {flow(300, 300), flow(), false},
	} {
		l := telemetry.Link{Protocol: "tcp", Forward: c.sent, Backward: c.replies}
		assert.Equal(t, c.want, carriesData(telemetry.Link{}, l), name)
		assert.False(t, carriesData(l, l), name)
	}
}
