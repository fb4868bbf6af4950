package explore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// application is a simulated lab without healthchecks: nginx -> api-1 and api-2 -> db and queue, and a worker that takes
// jobs from the queue and writes to db. Without flaws, it recovers from each fault.
type application struct {
	trial.Alone

	// The flaws.
	noReconnect  bool          // an api that has lost db does not connect again
	workerExits  bool          // when the queue is killed
	restartsIt   bool          // the worker's restart policy
	workerStalls bool          // it keeps running, but takes no jobs after the queue was killed
	losesJob     bool          // the worker, when it is killed
	createsJob   bool          // the worker, when it is killed; it makes up for a lost one
	losesData    bool          // db, when it is killed
	avoids       time.Duration // how long nginx sends nothing to an api that was killed
	exitsInTry   int           // like workerExits, but only in this try, counted from 1
	glitches     int           // the number of faults during which requests fail for another reason
	skewed       bool          // api-2 gets most requests
	buffers      bool          // while the queue is killed, an api keeps its requests until it is back
	noisy        bool          // the worker always has a long poll at db, and a third of its requests to the queue fail
	silentDNS    bool          // looking up a killed node takes ten seconds
	pollsRarely  bool          // nginx calls db every five seconds
	logsLate     bool          // an api logs the death of db during the next fault

	mu           sync.Mutex
	fault        *telemetry.Fault
	glitch       bool
	exited       map[string]bool
	disconnected map[string]bool
	avoided      map[string]time.Time
	lost         int
	events       []telemetry.Event
	restarts     []string
	injected     []string
}

var apis = []string{"api-1", "api-2"}

func (a *application) is(kind, target string) bool {
	return a.fault != nil && a.fault.Kind == kind && a.fault.Target == target
}

func (a *application) up(node string) bool { return !a.exited[node] && !a.is("kill", node) }

func (a *application) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		var total telemetry.Traffic
		for since := time.Now(); ; since = time.Now() {
			select {
			case <-time.After(500 * time.Millisecond):
			case <-ctx.Done():
				return
			}
			if !yield(a.snapshot(since, &total), nil) {
				return
			}
		}
	}
}

func (a *application) snapshot(since time.Time, total *telemetry.Traffic) telemetry.Snapshot {
	a.mu.Lock()
	defer a.mu.Unlock()
	s := telemetry.Snapshot{Time: time.Now(), Project: "shop", Events: a.events}
	a.events = nil
	for _, name := range []string{"api-1", "api-2", "client", "db", "nginx", "queue", "worker"} {
		service, _, _ := strings.Cut(name, "-")
		n := telemetry.Node{Name: name, Service: service, Phase: engine.PhaseRunning, Health: telemetry.HealthUnknown}
		if name == "client" {
			n.Kind = "client"
		}
		if !a.up(name) {
			n.Phase, n.Health, n.ExitCode = engine.PhaseExited, telemetry.HealthDown, new(1)
		}
		s.Nodes = append(s.Nodes, n)
	}
	call := func(from, to string, sent, failed uint64, wait float64) {
		r := &telemetry.Requests{Period: time.Second / 2, Rate: 2 * float64(sent), LongestWait: wait,
			ErrorRate: new(float64(failed) / float64(max(sent, 1))),
			Latest:    telemetry.Counts{Sent: sent, Ended: sent, Failed: failed},
			Statuses:  map[string]float64{"200": 2 * float64(sent-failed), "500": 2 * float64(failed)}}
		if wait > 0 {
			r.Waiting = 5
			r.Latest.Ended = 0
		}
		s.Links = append(s.Links, telemetry.Link{From: from, To: to, Observed: true, Requests: r,
			Forward: telemetry.LinkFlow{PacketsPerSecond: 4 * float64(sent)}})
	}
	const requests = 20
	serving := slices.DeleteFunc(slices.Clone(apis), func(api string) bool { return !a.up(api) || time.Now().Before(a.avoided[api]) })
	wait, kind, failed := 0.0, "status_500", uint64(requests)
	if a.is("pause", "queue") || a.buffers && a.is("kill", "queue") {
		wait, kind = time.Since(a.fault.Start).Seconds(), "timeout"
	}
	for _, api := range apis {
		var in, done uint64
		if slices.Contains(serving, api) {
			in = requests / uint64(len(serving))
		}
		if a.skewed && len(serving) == 2 {
			in = map[string]uint64{"api-1": 6, "api-2": 14}[api]
		}
		if a.up("db") && a.up("queue") && !a.disconnected[api] && wait == 0 && !a.glitch {
			done = in
		}
		failed -= done
		if wait > 0 {
			call("nginx", api, in, 0, wait)
		} else {
			call("nginx", api, in, in-done, 0)
		}
		call(api, "db", done, 0, 0)
		if a.up("queue") {
			call(api, "queue", done, 0, wait)
		} else {
			call(api, "queue", 0, 0, 0)
		}
	}
	jobs := requests - failed
	if !a.up("worker") || a.disconnected["worker"] {
		jobs = 0
	}
	call("worker", "queue", jobs, 0, 0)
	call("worker", "db", 5*jobs, 0, 0) // the busiest link to db
	var polls uint64
	if a.pollsRarely && total.TotalSent%(10*requests) == 3*requests {
		polls = 1
	}
	call("nginx", "db", polls, 0, 0) // it was used once
	if a.noisy {
		s.Links = s.Links[:len(s.Links)-3]
		call("worker", "queue", 21, 7, 0)
		call("worker", "db", 5*jobs, 0, 0)
		poll := s.Links[len(s.Links)-1].Requests
		poll.Waiting = 1
		poll.LongestWait = float64(total.TotalSent) / requests / 2
	}
	if wait > 0 {
		call("client", "nginx", requests, 0, wait)
	} else {
		call("client", "nginx", requests, failed, 0)
	}
	total.TotalSent, total.TotalFailed = total.TotalSent+requests, total.TotalFailed+failed
	s.Traffic = []telemetry.Traffic{{Since: since, Workload: "orders", Loop: "open", Asked: 2 * requests, Achieved: 2 * requests, Succeeded: 2 * float64(requests-failed),
		Completed: requests, Failed: failed, Errors: map[string]float64{kind: 2 * float64(failed)}, Latency: telemetry.Latency{Count: requests, Mean: 0.001, P50: 0.001, P99: 0.001},
		TotalSent: total.TotalSent, TotalFailed: total.TotalFailed, TotalSucceeded: total.TotalSent - total.TotalFailed}}
	return s
}

func (a *application) exit(node string, code int) {
	a.events = append(a.events, telemetry.Event{Kind: "container", Node: node, ExitCode: &code})
	delete(a.disconnected, node)
	for _, api := range apis {
		a.disconnected[api] = a.disconnected[api] || node == "db" && a.noReconnect
	}
}

func (a *application) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	target := spec.Targets[0]
	if spec.Kind == "restart" {
		a.restarts = append(a.restarts, strings.Join(spec.Targets, " "))
		for _, node := range spec.Targets {
			if a.exited[node] {
				return nil, errors.New("the node is already exited")
			}
			a.exit(node, 0)
		}
		return nil, nil
	}
	a.injected = append(a.injected, spec.Kind+" "+target)
	a.fault = &telemetry.Fault{ID: "1", Kind: spec.Kind, Target: target, Start: time.Now(), Verified: "yes"}
	a.glitch, a.glitches = a.glitches > 0, a.glitches-1
	if spec.Kind == "kill" {
		a.exit(target, 137)
	}
	switch {
	case a.is("kill", "queue") && (a.workerExits || a.exitsInTry == len(a.injected)):
		a.exit("worker", 1)
		a.exited["worker"] = !a.restartsIt
	case a.is("kill", "queue") && a.workerStalls:
		a.disconnected["worker"] = true
	case a.is("kill", "worker") && a.losesJob:
		a.lost++
	case a.is("kill", "worker") && a.createsJob:
		a.lost--
	case a.is("kill", "db") && a.losesData:
		a.lost = 1000 // all of it, so a second kill loses no more
	}
	return []telemetry.Fault{*a.fault}, nil
}

func (a *application) Faults(context.Context) ([]telemetry.Fault, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.fault == nil {
		return nil, nil
	}
	return []telemetry.Fault{{ID: "1", Verified: "yes"}}, nil
}

func (a *application) Heal(context.Context, ...string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.fault != nil && a.fault.Kind == "kill" {
		a.avoided[a.fault.Target] = time.Now().Add(a.avoids)
	}
	a.fault, a.glitch = nil, false
	return nil
}

func (a *application) StartNode(_ context.Context, node string) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.exited[node], a.restarts = false, append(a.restarts, node)
	return nil
}

// Run prints the number of lost jobs, unless it looks up a name.
func (a *application) Run(ctx context.Context, _ string, command []string, _ string, output io.Writer) (int, error) {
	if a.silentDNS && slices.Contains(command, "getent") {
		return 2, stoppable.Sleep(ctx, 10*time.Second)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	_, err := fmt.Fprintln(output, a.lost)
	return 0, err
}

func (a *application) PrivateLogs(_ context.Context, node string, _ engine.LogSpec, stdout, stderr io.Writer) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	_, err := fmt.Fprintf(stdout, "%d ConfigError: no mail server\n", time.Now().Unix())
	if a.logsLate && len(a.injected) > 1 {
		_, err = fmt.Fprint(stderr, "queue has failed\nConnectionError: cannot resolve db\n")
	}
	if a.disconnected[node] {
		_, err = fmt.Fprint(stderr, "Traceback:\n  raise InterfaceError(x): y\nInterfaceError: postgresql://shop:hunter2@db is closed\nrequest failed\n")
	}
	return err
}

// explore tries the faults with these words.
func (a *application) explore(t *testing.T, o Options, faults ...string) (r Result) {
	t.Helper()
	a.exited, a.disconnected, a.avoided = map[string]bool{}, map[string]bool{}, map[string]time.Time{}
	synctest.Test(t, func(t *testing.T) {
		var trials []Trial
		for _, words := range faults {
			f := strings.Fields(words)
			trials = append(trials, Trial{Kind: f[0], Target: f[1], Fault: f[:2], Like: f[2:]})
		}
		var err error
		r, err = Run(t.Context(), a, trials, o)
		require.NoError(t, err)
	})
	return r
}
