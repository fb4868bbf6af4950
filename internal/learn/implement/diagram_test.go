package implement

import (
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func lookup(ms int, from, to, target string) telemetry.Exchange {
	return telemetry.Exchange{Time: at(ms), From: from, To: to, Operation: "GET /{id}", Target: target}
}

func TestUnderLoadOnlyTheCallsForTheFailedRequestAreShown(t *testing.T) {
	refused := func(ms int) telemetry.Exchange {
		return telemetry.Exchange{Time: at(ms), From: "balancer", To: "dictionary-2",
			Operation: "connect", Failed: true}
	}
	w := &recorder{}
	w.remember(map[string][]netip.Addr{"dictionary-2": {netip.MustParseAddr("172.21.0.3")}})
	w.receive(telemetry.Snapshot{Exchanges: []telemetry.Exchange{
		lookup(0, "tester", "balancer", "/17"), lookup(11, "balancer", "dictionary-1", "/17"),
		lookup(10, "tester", "balancer", "/772378"), lookup(12, "balancer", "172.21.0.3", "/772378"),
		lookup(13, "tester", "balancer", "/42"), lookup(14, "balancer", "dictionary-3", "/42"),
		lookup(15, "balancer", "dictionary-3", "/entries/772378?copy=2"), refused(16), refused(17),
	}})
	failed := sequence.Call{From: "tester", To: "balancer", Request: "GET /772378",
		Start: at(10), Duration: time.Second}
	d := diagram([]culprit{{Call: failed}}, []string{"balancer"}, w.recorded())
	require.Equal(t, []string{"tester>balancer GET /772378", "balancer>dictionary-2 GET /772378",
		"balancer>dictionary-3 GET /entries/772378?copy=2", "balancer>dictionary-2 connect"}, arrows(d.Calls))
}

func TestALongCounterexampleKeepsItsBeginningAndItsViolation(t *testing.T) {
	seen := recording{faults: []injected{{Kind: "pause", Targets: []string{"b"}, began: at(5)}}}
	var culprits []culprit
	for i := range 12 {
		culprits = append(culprits, culprit{From: "tester", To: "a",
			Request: fmt.Sprint("call ", i), Start: at(10 * i), Duration: 5 * time.Millisecond})
		seen.exchanges = append(seen.exchanges, lookup(10*i+1, "a", "b", ""))

		d := diagram(culprits, []string{"a"}, seen)
		_, height := d.Canvas(78).Size()
		require.LessOrEqual(t, height, 1+maxRows)
		require.Subset(t, d.Calls, []sequence.Call{culprits[0].Call, culprits[i].Call})
		require.Equal(t, i >= 4, d.Title != "", "it says if something is missing")
	}
}

func TestAResponseThatBreaksOffIsNotCalledUnanswered(t *testing.T) {
	broken := telemetry.Exchange{Status: telemetry.StatusUnanswered, Begun: "200", Failed: true}
	require.Equal(t, "200, then the body broke off", callOf(broken).Response)
}
