package incident

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// served returns a window in which each second has these requests. The slow ones take a second, the others 10 ms.
func served(fast, slow, failed uint64) expect.Run {
	begin := time.Unix(1_000_000, 0)
	run := expect.Run{Start: begin, End: begin.Add(window)}
	for i := range window / time.Second {
		at, all := begin.Add((i+1)*time.Second), fast+slow+failed
		p99 := map[bool]float64{true: 1, false: 0.01}[slow*100 > all]
		s := telemetry.Snapshot{Time: at, Window: time.Second}
		s.Traffic = []telemetry.Traffic{{Workload: "shop", Since: at.Add(-time.Second),
			Achieved: float64(all), Succeeded: float64(fast + slow), Completed: all, Failed: failed, Latency: telemetry.Latency{Count: all, P99: p99, Max: p99},
			Histogram: []telemetry.Bucket{
				{UpTo: 0.0099}, {UpTo: 0.01, Count: fast + failed}, {UpTo: 0.99}, {UpTo: 1, Count: slow},
			}}}
		run.Snapshots = append(run.Snapshots, s)
	}
	return run
}

func TestUsersComplainAboutWhatIsWorseThanUsualBeyondChance(t *testing.T) {
	for _, c := range []struct {
		name         string
		healthy, now expect.Run
		says         string
	}{
		{"errors", served(100, 0, 0), served(82, 0, 18), `^shop: 18 % of the requests fail, p99 is 10ms$`},
		{"slow requests", served(100, 0, 0), served(80, 20, 0), `^shop: p99 is \S+s$`},
		{"requests that hang", served(100, 0, 0), served(0, 0, 0), `^shop: 0/s succeed instead of 100/s$`},
		{"most of the load is shed", served(100, 0, 0), served(30, 0, 0), `30/s succeed instead of 100/s`},
		{"some of the load is shed", served(100, 0, 0), served(60, 0, 0), `^$`},
		{"a few errors", served(100, 0, 0), served(98, 0, 2), `^$`},
		{"the usual errors", served(70, 0, 30), served(68, 0, 32), `^$`},
		{"the usual slow requests", served(80, 20, 0), served(75, 25, 0), `^$`},
		{"too few requests to tell", served(2, 0, 1), served(1, 0, 1), `^$`},
		{"requests that are meant to fail", served(0, 0, 10), served(0, 0, 0), `^$`},
	} {
		assert.Regexp(t, c.says, usersOf(c.healthy).complaints(c.now, complaining), c.name)
	}
}
