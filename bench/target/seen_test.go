package main

import (
	"math"
	"strings"
	"testing"
	"time"
)

func TestLatenessIsTheWayBehindTheSchedule(t *testing.T) {
	const rate = 1000
	at := make([]int64, 200)
	for i := range at {
		at[i] = int64(5*time.Second) + int64(i)*int64(time.Millisecond) // the time of the first arrival does not matter
	}
	at[120] += int64(300 * time.Microsecond)
	late := lateness(at, rate)
	if got := late[len(late)-1]; math.Abs(got-0.0003) > 1e-6 {
		t.Errorf("the latest was %.6f s late, and 0.0003 was made", got)
	}
	if got := late[len(late)/2]; got > 1e-6 {
		t.Errorf("the median was %.6f s late, and was punctual", got)
	}
}

func TestWhatWasSeenIsForgottenOnceTold(t *testing.T) {
	s := newSeen()
	s.connections.Add(2)
	s.request()
	s.request()
	if got := s.report("0"); got[:2] != "2 " {
		t.Errorf("two requests were made, and it says %q", got)
	}
	if got := s.report("0"); got != "0 0.000000 0 0.0000000 0.0000000" {
		t.Errorf("nothing new came, and it says %q", got)
	}
}

func TestAFewLateRequestsShowOnlyInThe99thPercentile(t *testing.T) {
	s := newSeen()
	for i := range 100 {
		s.at[i] = int64(time.Duration(i) * time.Millisecond)
		if i >= 95 {
			s.at[i] += int64(20 * time.Millisecond)
		}
	}
	s.requests.Store(100)
	if got := s.report("1000"); !strings.HasSuffix(got, " 0.0000000 0.0200000") {
		t.Errorf("five of 100 requests were 20 ms late, and it says %q", got)
	}
}
