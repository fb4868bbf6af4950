package observe

import (
	"testing"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestADisturbanceStartsTheRestAgain(t *testing.T) {
	start := time.Unix(1000, 0)
	const seconds = ".x..x....." // a Snapshot each; x shows a node that is down
	for name, c := range map[string]struct {
		watch          *RestWatch
		since, reached int
	}{
		"steady":             {Steady(3*time.Second, Unready), 5, 8},
		"quiet":              {Quiet(start, 3*time.Second, Unready), 4, 7},
		"quiet, later start": {Quiet(start.Add(6*time.Second), 3*time.Second, Unready), 6, 9},
		"two in a row":       {Steady(TwoSnapshots, Unready), 2, 3},
	} {
		reached := -1
		for i, state := range seconds {
			s := telemetry.Snapshot{Time: start.Add(time.Duration(i) * time.Second)}
			s.Nodes = []telemetry.Node{{Name: "db", Health: telemetry.HealthCompleted}}
			if state == 'x' {
				s.Nodes[0].Health = telemetry.HealthDown
			}
			if c.watch.Reached(s) {
				reached = i
				break
			}
		}
		since := int(c.watch.Since().Sub(start).Seconds())
		if since != c.since || reached != c.reached || c.watch.Why() != "node db is down" {
			t.Errorf("%s: at rest from %d to %d after %q, want %d to %d",
				name, since, reached, c.watch.Why(), c.since, c.reached)
		}
	}
}
