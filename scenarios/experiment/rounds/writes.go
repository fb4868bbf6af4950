package rounds

import (
	"context"
	"math"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

const (
	// minUntaken is the number of writes from which it is no accident of timing that no call has followed them.
	minUntaken = 5
	// minCallsPerWrite is how many calls a healthy write must cause for their absence to mean anything.
	minCallsPerWrite = 0.5
	// catchUp is how long after its recovery a service may take to pass on the writes that it has kept.
	catchUp = 10 * time.Second
)

func speaksHTTP(w workload.Spec) bool {
	hasScheme := func(prefix string) bool { return strings.HasPrefix(w.Target[0], prefix) }
	return len(w.Target) > 0 && (hasScheme("http") || hasScheme("h2"))
}

func isRead(op workload.Operation) bool {
	if op.Method == "" {
		return op.Body == ""
	}
	return slices.Contains([]string{http.MethodGet, http.MethodHead, http.MethodOptions}, strings.ToUpper(op.Method))
}

// isWrite reports whether a request changes data. A step that only prepares, such as a login, does not count.
func isWrite(op workload.Operation) bool { return !isRead(op) && !op.Prepare }

// writeShare returns the share of a workload's requests that are writes over HTTP.
func writeShare(w workload.Spec) float64 {
	if !speaksHTTP(w) {
		return 0
	}

	var writes, all float64
	for _, op := range slices.Concat(w.Mix, w.Steps) {
		weight := op.Weight
		if weight == 0 {
			weight = 1
		}

		all += weight
		if isWrite(op) {
			writes += weight
		}
	}
	if all == 0 {
		return 0
	}
	return writes / all
}

// readsBack reports whether a workload checks a response after its last write.
func readsBack(w workload.Spec) bool {
	for _, op := range slices.Backward(w.Steps) {
		if isWrite(op) {
			return false
		}
		if isRead(op) && op.ExpectBody != "" {
			return true
		}
	}
	return false
}

// blindWriters returns the workloads that write, and do not read their writes back.
func (p Plan) blindWriters() []workload.Spec {
	return slices.DeleteFunc(slices.Clone(p.Workloads), func(w workload.Spec) bool {
		return writeShare(w) == 0 || readsBack(w)
	})
}

// awaitWrites returns how many writes since a time were confirmed, and are still not taken after catchUp.
func (p Player) awaitWrites(ctx context.Context, healthy experiment.Trial, began time.Time) (untaken int) {
	isTaken := func(telemetry.Snapshot) bool {
		untaken = p.untaken(healthy, p.Seen.Since(began))
		return untaken == 0
	}

	if !isTaken(p.Seen.Last()) {
		p.Tell("waiting for the confirmed writes to arrive")
		_ = p.Seen.Await(ctx, p.Seen.Now(), p.Seen.Now().Add(catchUp), isTaken) // the last count stands
	}
	return untaken
}

// untaken counts the writes that were confirmed while the stores took nothing. It returns 0 if later calls have made
// up for them, or if the healthy trial does not show that writes cause calls.
func (p Plan) untaken(healthy experiment.Trial, seen []telemetry.Snapshot) int {
	run := window(healthy)
	usualSeen := period.Until(run.Snapshots, run.End)
	isStore := storesIn(slices.Concat(usualSeen, seen))

	share := 0.0
	for _, w := range p.blindWriters() {
		share += writeShare(w) * float64(run.Requests(w.Name).Due) / float64(max(run.Requests("").Due, 1))
	}
	var usual flow
	for _, s := range usualSeen {
		usual = usual.plus(flowIn(s, isStore))
	}
	if share*usual.confirmed == 0 || usual.taken < minCallsPerWrite*share*usual.confirmed {
		return 0
	}

	perRequest := usual.taken / usual.confirmed
	perWrite := min(perRequest/share, 1)
	var silent, working flow
	for _, s := range seen {
		if f := flowIn(s, isStore); f.taken < perWrite*share*f.confirmed/4 {
			silent = silent.plus(f)
		} else {
			working = working.plus(f)
		}
	}

	writes, surplus := share*silent.confirmed, working.taken-perRequest*working.confirmed
	if writes < minUntaken || surplus >= perWrite*writes/2 {
		return 0
	}
	return int(math.Round(writes))
}

// flow counts the successful requests of users, and the successful calls to stores.
type flow struct{ confirmed, taken float64 }

func (f flow) plus(other flow) flow {
	return flow{f.confirmed + other.confirmed, f.taken + other.taken}
}

// flowIn reads both counts from the links, so that they cover the same moments.
func flowIn(s telemetry.Snapshot, isStore func(telemetry.Link) bool) (f flow) {
	for _, l := range s.Links {
		from := slices.IndexFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == l.From })
		if from < 0 || l.Requests == nil {
			continue
		}

		succeeded := float64(l.Requests.Latest.Ended) - float64(l.Requests.Latest.Failed)
		if s.Nodes[from].Role == "client" {
			f.confirmed += succeeded * (1 - refusedShare(l.Requests))
		} else if isStore(l) {
			f.taken += succeeded
		}
	}
	return f
}

// refusedShare returns the share of a link's responses with a status from 400 to 499. They confirm nothing, although
// the link does not count them as failures.
func refusedShare(r *telemetry.Requests) float64 {
	var refused, all float64
	for status, rate := range r.Statuses {
		if strings.HasPrefix(status, "4") {
			refused += rate
		}
		if !strings.HasPrefix(status, "5") {
			all += rate
		}
	}
	if all == 0 {
		return 0
	}
	return refused / all
}

// storesIn returns a function that reports whether a link leads to something that can keep a write. An HTTP server that
// calls others only passes it on.
func storesIn(seen []telemetry.Snapshot) func(telemetry.Link) bool {
	calls := map[string]bool{}
	for _, s := range seen {
		for _, l := range s.Links {
			calls[l.From] = calls[l.From] || l.Requests != nil
		}
	}

	return func(l telemetry.Link) bool {
		isWeb := strings.HasPrefix(l.Requests.Protocol, "http") || l.Requests.Protocol == "grpc"
		return !isWeb || !calls[l.To]
	}
}
