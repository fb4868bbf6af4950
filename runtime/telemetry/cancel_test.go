package telemetry

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestOnlyACallThatAnotherOneHasReplacedIsCancelled(t *testing.T) {
	call := func(to, trace, status string, from, until time.Duration) Exchange {
		return Exchange{From: "root", To: to, Trace: trace, Status: status, Failed: status != "200",
			Time: time.Time{}.Add(from * time.Millisecond), Duration: (until - from) * time.Millisecond}
	}
	slow := call("leaf-4", "a", StatusUnanswered, 0, 83)
	for name, c := range map[string]struct {
		other     Exchange
		cancelled bool
	}{
		"a hedge":                   {call("leaf-1", "a", "200", 60, 82), true},
		"a retry after the timeout": {call("leaf-1", "a", "200", 83, 85), false},
		"a part of the same query":  {call("leaf-1", "a", "200", 0, 22), false},
		"another query":             {call("leaf-1", "b", "200", 60, 82), false},
		"a hedge that has failed":   {call("leaf-1", "a", "503", 60, 82), false},
	} {
		cancelled := CancelledAmong([]Exchange{slow, c.other})
		assert.Equal(t, c.cancelled, cancelled(slow), name)
		assert.False(t, cancelled(c.other), name)
	}
}
