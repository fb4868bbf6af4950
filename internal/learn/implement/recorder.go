package implement

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"iter"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

const (
	// seedVariable gives the seed to the commands of a stage.
	seedVariable  = "DDSCTL_SEED"
	tapLimit      = 1000 // requests per second
	keptExchanges = 20_000
	keptTime      = 3 * time.Minute // more than the longest check, after which the rules are asked
	// wireLag is how long the wire may take to report a request.
	wireLag = 700 * time.Millisecond
)

// recorder is the lab as the checks of a stage use it. It remembers what a counterexample needs. All checks share its
// stream of Snapshots, because a new one takes a second to start.
type recorder struct {
	*live.Lab
	seed uint64
	// awaitStart is called after a step has started one of the program's services again. Checks then need not allow for
	// the time that its runtime takes to start.
	awaitStart func(ctx context.Context, services []string)
	program    []string

	buffer *observe.Buffer
	rules  *ruleChecker // nil if the pattern has none

	mu   sync.Mutex
	seen recording
	// names are the nodes by their addresses at the program's start. The wire forgets that of a dead node.
	names map[string]string
	// moved is the node whose old address the traffic client has, or "". A program has no other reason to call that.
	moved string
}

// recording is what happened during a stage.
type recording struct {
	faults    []injected
	exchanges []telemetry.Exchange
	// printed is the output of the last command if that has failed, and "" otherwise.
	printed string
	// stale is the last node that the program has called at an old address, or "".
	stale string
	// unjudged is what the rules have not been told yet.
	unjudged judgeNews
}

// newRecorder starts to record a lab, and waits until its wire reports. Close its buffer afterwards.
func newRecorder(ctx context.Context, lab *live.Lab, seed uint64, program []string) *recorder {
	w := &recorder{Lab: lab, seed: seed, program: program}
	w.buffer = observe.Watch(ctx, observe.SourceFunc(w.tap), observe.Options{Receive: w.receive, Keep: keptTime})
	w.await(ctx, func(s telemetry.Snapshot) bool { return s.Busy != nil })
	return w
}

func (w *recorder) note(change func(*recording)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change(&w.seen)
}

func (w *recorder) forget() { w.note(func(t *recording) { *t = recording{} }) }

// remember notes the addresses of the nodes.
func (w *recorder) remember(nodes map[string][]netip.Addr) {
	names := map[string]string{}
	for name, addresses := range nodes {
		for _, address := range addresses {
			names[address.String()] = name
		}
	}
	w.note(func(*recording) { w.names = names })
}

func (w *recorder) recorded() (copied recording) {
	w.note(func(t *recording) {
		copied = recording{faults: slices.Clone(t.faults), exchanges: slices.Clone(t.exchanges), printed: t.printed,
			stale: t.stale}
	})
	return copied
}

// tap yields Snapshots with their requests until ctx ends. A check that needs them reports if none arrive.
func (w *recorder) tap(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for ; ctx.Err() == nil; sleep(ctx, 300*time.Millisecond) {
			for s, err := range w.Tap(ctx, telemetry.Tap{Limit: tapLimit, Targets: true}) {
				if err == nil && !yield(s, nil) {
					return
				}
			}
		}
	}
}

// receive moves the requests of a Snapshot into the recording.
func (w *recorder) receive(s telemetry.Snapshot) telemetry.Snapshot {
	w.note(func(t *recording) {
		t.exchanges = t.exchanges[max(len(t.exchanges)-keptExchanges, 0):]
		for _, e := range s.Exchanges {
			e.From = cmp.Or(w.names[e.From], e.From)
			e.To = cmp.Or(w.names[e.To], e.To)
			if e.To == format.ClientName && w.moved != "" && slices.Contains(w.program, e.From) {
				e.To, t.stale = w.moved+"'s old address", w.moved
			}
			t.exchanges = append(t.exchanges, e)
			if slices.Contains(w.program, e.From) && len(t.unjudged.Exchanges) < keptExchanges {
				t.unjudged.Exchanges = append(t.unjudged.Exchanges, e)
			}
		}
		if s.ExchangesOmitted > 0 || s.RequestsMissing() != "" || len(t.unjudged.Exchanges) == keptExchanges {
			t.unjudged.Gaps = true
		}
	})
	s.Exchanges = nil
	return s
}

// Snapshots implements exercise.Lab.
func (w *recorder) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return w.buffer.Snapshots(ctx)
}

// await waits for a Snapshot, but only for a few seconds: without it, a diagram merely has fewer requests.
func (w *recorder) await(ctx context.Context, wanted func(telemetry.Snapshot) bool) {
	_ = w.buffer.Await(ctx, time.Time{}, w.buffer.Now().Add(5*time.Second), wanted)
}

// catchUp waits until the wire has reported the requests up to a moment.
func (w *recorder) catchUp(ctx context.Context, moment time.Time) {
	w.await(ctx, func(s telemetry.Snapshot) bool { return s.Time.Sub(moment) > wireLag })
}

func (w *recorder) setSeed(seed uint64) { w.seed = seed }

// follow starts the command that checks the rules, and waits until it records.
func (w *recorder) follow(ctx context.Context, command format.Command) {
	w.rules = startRules(ctx, w.Lab, command)
	_, _ = w.rules.tell(news{}) // if this fails, so does the verdict
}

func (w *recorder) stopRules() {
	w.rules.close()
	w.rules = nil
}

// judge checks the rules over the stage so far.
func (w *recorder) judge() (ruling, error) {
	reported := w.buffer.Last().Time.Add(-wireLag)
	var n judgeNews
	w.note(func(t *recording) { n, t.unjudged = t.unjudged, judgeNews{} })
	n.Lag = time.Since(reported).Seconds()
	return w.rules.tell(news{Judge: &n})
}

// disturbance returns how busy the machine was before a moment, during the time that a rule usually looks back.
func (w *recorder) disturbance(until time.Time) hostload.Disturbance {
	return hostload.Of(w.buffer.Between(until.Add(-8*time.Second), until))
}

// SetTraffic implements exercise.Lab. It starts a workload that is not running, because stages have no traffic of
// their own.
func (w *recorder) SetTraffic(ctx context.Context, name string, change workload.Change) error {
	c, err := w.Traffic(ctx)
	if err != nil {
		return err
	}
	all, err := c.Show(ctx, false)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(s client.Status) bool { return name == "" || s.Workload.Name == name })
	if i < 0 || all[i].State == traffic.Running {
		return w.Lab.SetTraffic(ctx, name, change)
	}
	spec := all[i].Workload
	spec.Arrival.Rate, spec.Seed = *change.Rate, w.seed
	_, err = c.Start(ctx, spec)
	return err
}

// Run implements exercise.Lab.
func (w *recorder) Run(ctx context.Context, node string, command []string, user string, output io.Writer) (int, error) {
	var printed bytes.Buffer
	both := io.MultiWriter(output, &printed)
	env := []string{fmt.Sprint(seedVariable, "=", w.seed)}
	code, err := w.Exec(ctx, node, engine.ExecSpec{Command: command, User: user, Env: env, Stdout: both, Stderr: both})
	if code == 0 {
		printed.Reset()
	}
	w.note(func(t *recording) { t.printed = strings.TrimSpace(printed.String()) })
	return code, err
}
