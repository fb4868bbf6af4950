package collect

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// maxReportWait is how long a report may wait for a Snapshot if there is a newer one: the 500 ms between two
// reports, plus 250 ms for jitter.
const maxReportWait = 750 * time.Millisecond

// report describes the traffic of all workloads since the previous report.
type report struct {
	at      time.Time // when it arrived
	traffic []telemetry.Traffic
}

// reports queues the traffic client's reports, so that each appears in a Snapshot. Reports and Snapshots have the same
// period but different clocks, so two reports can arrive between two Snapshots. Without the queue, measurements would
// miss the requests in the older one.
type reports struct {
	shown   report
	waiting []report // oldest first
}

func (r *reports) add(newest report) {
	r.waiting = append(r.waiting, newest)
	r.expire(newest.at)
}

// next returns the report for a Snapshot. If none is waiting, it returns the previous one again.
func (r *reports) next(now time.Time) report {
	r.expire(now)
	if len(r.waiting) > 0 {
		r.shown, r.waiting = r.waiting[0], r.waiting[1:]
	}
	return r.shown
}

// expire drops the reports that have waited too long, except the newest. The next one takes over their requests.
func (r *reports) expire(now time.Time) {
	for len(r.waiting) > 1 && now.Sub(r.waiting[0].at) > maxReportWait {
		next := &r.waiting[1]
		for _, t := range r.waiting[0].traffic {
			i := slices.IndexFunc(next.traffic, func(n telemetry.Traffic) bool { return n.Workload == t.Workload })
			if i >= 0 {
				next.traffic[i].Due = t.Due.Then(next.traffic[i].Due)
			} else if t.Due != nil { // its workload has ended
				next.traffic = append(next.traffic, t)
			}
		}
		r.waiting = r.waiting[1:]
	}
}

// remoteClock estimates how far this machine's clock is ahead of a helper's, which may be in a virtual machine. The
// recent report that arrived fastest shows it best.
type remoteClock []time.Duration

// ahead adds a report that has just arrived and was made at the given time, by the helper's clock.
func (c *remoteClock) ahead(made time.Time) time.Duration {
	const remembered = 60
	*c = append((*c)[max(0, len(*c)+1-remembered):], time.Since(made))
	return slices.Min(*c)
}

// followClient maintains a connection to the traffic client.
func (c *collector) followClient(ctx context.Context) {
	for ctx.Err() == nil {
		state, _ := c.latest.current()
		err := c.traffic(ctx, state)
		c.latest.set(func() { c.latest.reports = reports{} })
		if ctx.Err() != nil {
			return
		}
		c.latest.source(sourceTraffic, stateAbsent, wordsOf(err))
		c.awaitHelper(ctx, state, engine.HelperClient)
	}
}

func (c *collector) traffic(ctx context.Context, state engine.State) error {
	connection, err := helper.DialIn(ctx, c.engine, state, c.options.About.Project, engine.HelperClient)
	if err != nil {
		return err
	}
	defer func() { _ = connection.Close() }()
	name := clientName(state)
	var before time.Time // when the client last reported, by this machine's clock, which also sets the marks in a run
	var clock remoteClock
	for item, err := range connection.Stream(ctx, telemetry.MethodTraffic, nil) {
		if err != nil {
			return err
		}
		traffic := []telemetry.Traffic{}
		if err := json.Unmarshal(item, &traffic); err != nil {
			return fmt.Errorf("traffic: %w", err)
		}
		for i := range traffic {
			traffic[i].Client, traffic[i].Since = name, before
			if r := traffic[i].Due; r != nil {
				r.Start = r.Start.Add(clock.ahead(r.At(r.To)))
			}
		}
		before = time.Now()
		c.latest.set(func() { c.latest.reports.add(report{before, traffic}) })
		c.latest.source(sourceTraffic, stateOK, "")
	}
	return errors.New("the stream of traffic ended")
}

// clientName returns the client's node name.
func clientName(state engine.State) string {
	nodes := helper.Nodes(state)
	names := engine.NodeNames(nodes)
	for _, c := range nodes {
		if c.Helper() == engine.HelperClient {
			return names[c.ID]
		}
	}
	return engine.HelperClient
}
