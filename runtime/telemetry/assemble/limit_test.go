package assemble

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestAMemoryLimitIsVerifiedOnceAllItsNodesHaveRunOut(t *testing.T) {
	a := New(about, DefaultWindow)
	records := []wire.Record{{ID: "memory-1", Kind: "memory", Nodes: []string{"redis-1", "redis-2"}}}
	verified := func(event, container string) string {
		events := []engine.Event{{Kind: engine.KindContainer, ID: container, Action: event}}
		return a.Next(Inputs{Time: at(0), State: state(), Records: records, Events: events}).Faults[0].Verified
	}
	require.Equal(t, "unknown", verified("die", "r2"))
	require.Equal(t, "unknown", verified("oom", "r1"))
	require.Equal(t, "unknown", verified("oom", "r1"))
	require.Equal(t, "yes", verified("oom", "r2"))
	require.Equal(t, "yes", verified("start", "r2"))
}

func TestAProcessorLimitIsVerifiedOnceTheNodeUsesAllOfIt(t *testing.T) {
	for perSecond, want := range map[time.Duration]string{20 * time.Millisecond: "unknown", time.Second / 10: "yes"} {
		a := New(about, DefaultWindow)
		in := Inputs{State: state(), Records: []wire.Record{{ID: "cpu-1", Kind: "cpu", Nodes: []string{"redis-1"}}}}
		var verified string
		for second := range time.Duration(4) {
			in.Time = begin.Add(second * time.Second)
			in.Usage = map[string]engine.Usage{"r1": {Time: in.Time, CPU: second * perSecond, CPULimit: new(0.1)}}
			verified = a.Next(in).Faults[0].Verified
		}
		require.Equal(t, want, verified)
	}
}
