package calls

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/history/drive"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// shop is a Lab for a synctest bubble. Its service api runs the function checkout for each user, and the faults on
// requests act on the calls that this makes.
type shop struct {
	trial.Alone

	checkout func(p *process) error
	// login is the step that only prepares, or nil.
	login func(p *process) error
	// command returns the output of an invariant's command.
	command func(name string) (string, error)
	started func()        // is called by StartNode, and after a kill or a restart
	timeout time.Duration // of calls with HTTP
	expects int           // the only status that the workload accepts, or 0
	api     string        // the node that handles requests
	request string        // of the users

	mu      sync.Mutex
	work    sync.WaitGroup
	counts  map[string]int // what the servers have done
	ended   []telemetry.Exchange
	events  []telemetry.Event
	links   []telemetry.Link
	faults  []*activeFault
	numbers int
	deaths  int
	down    bool
	paused  bool
	refuses string // an action
	// listensFrom is when api begins to accept connections, and readyFrom when its health check notices that.
	listensFrom, readyFrom time.Time
}

type activeFault struct {
	telemetry.Fault
	spec   fault.Spec
	seen   int
	healed chan struct{}
}

func newShop(checkout func(p *process) error) *shop {
	s := &shop{checkout: checkout, api: "api", timeout: 30 * time.Second, counts: map[string]int{}}
	s.request = "POST /checkout"
	s.command = func(name string) (string, error) { return strconv.Itoa(s.add(name, 0)), nil }
	return s
}

func (s *shop) locked(f func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	f()
}

func (s *shop) add(name string, n int) (sum int) {
	s.locked(func() {
		s.counts[name] += n
		sum = s.counts[name]
	})
	return sum
}

// process is the handling of one order. It makes no calls after api has been killed.
type process struct {
	*shop
	order  string
	again  bool // the user has sent it before
	deaths int
	page   string // the body of the response
	status int    // default: 200, or 503 for a failure
}

// exit ends the node api with a code.
func (s *shop) exit(code int) {
	s.down = true
	s.events = append(s.events, telemetry.Event{Time: time.Now(), Node: s.api, ExitCode: &code})
}

var errBroken = errors.New("connection reset")

func (p *process) dead() (dead bool) {
	p.locked(func() { dead = p.deaths != p.shop.deaths })
	return dead
}

// call makes a call from api. work is what its server does.
func (p *process) call(to, operation string, work func()) error {
	if p.dead() {
		return errBroken
	}
	return p.exchange(p.api, to, operation, work, p.dead)
}

// exchange makes a call. The edits change what the wire reports about it.
func (s *shop) exchange(
	from, to, operation string, work func(), dead func() bool, edits ...func(*telemetry.Exchange),
) error {
	e := telemetry.Exchange{Time: time.Now(), From: from, To: to, Operation: operation, Protocol: "http", Status: "200"}
	switch to {
	case "db":
		e.Protocol = "postgresql"
	case "mysql":
		e.Protocol = "mysql"
	case "redis":
		e.Protocol = "redis"
	}
	if e.Protocol != "http" {
		e.Status = "ok"
	}
	if bare, _, named := strings.Cut(operation, " "); named && e.Protocol != "http" {
		e.Operation, e.Name = bare, operation
	}
	time.Sleep(time.Millisecond)
	f := s.hit(from, to, operation)
	if f != nil {
		e.Fault = f.spec.Params["action"]
	}
	if e.Fault == wire.ActionHoldRequest {
		s.hold(f, e.Protocol)
	}
	timedOut := false
	dropped := e.Fault == wire.ActionError || f != nil && f.spec.Params["then"] == "drop"
	if !dropped {
		work()
	}
	switch e.Fault {
	case wire.ActionDuplicate:
		work()
	case wire.ActionHoldResponse:
		timedOut = !s.hold(f, e.Protocol)
	}
	if e.Failed = dropped || timedOut || e.Fault == wire.ActionLoseResponse || dead(); e.Failed {
		e.Status = telemetry.StatusUnanswered
	}
	if e.Fault == wire.ActionError && e.Protocol != "http" {
		e.Status = "error"
	}
	for _, edit := range edits {
		edit(&e)
	}
	s.report(e)
	time.Sleep(time.Millisecond)
	if e.Failed {
		return errBroken
	}
	return nil
}

// report ends requests now.
func (s *shop) report(ended ...telemetry.Exchange) {
	s.locked(func() {
		for _, e := range ended {
			e.Duration = time.Since(e.Time)
			s.ended = append(s.ended, e)
		}
	})
}

func (s *shop) hit(from, to, operation string) (hit *activeFault) {
	service := map[bool]string{true: "api", false: from}[from == s.api]
	if to == s.api {
		to = "api"
	}
	s.locked(func() {
		for _, f := range s.faults {
			if f.Target != service+"->"+to || f.spec.Params["operation"] != operation || f.Refused != "" {
				continue
			}
			f.seen++
			if f.spec.Params["nth"] == "" || f.spec.Params["nth"] == strconv.Itoa(f.seen) {
				f.Hits++
				f.Caller = from
				hit = f
			}
		}
	})
	return hit
}

// hold waits until a fault lets a call go on. It returns false if the caller has given up first.
func (s *shop) hold(f *activeFault, protocol string) bool {
	s.locked(func() { f.Held++ })
	var over, timeout <-chan time.Time
	if protocol == "http" {
		timeout = time.After(s.timeout)
	}
	if delay, err := time.ParseDuration(f.spec.Params["delay"]); err == nil {
		over = time.After(delay)
	}
	select {
	case <-f.healed:
	case <-over:
	case <-timeout:
		return false
	}
	return true
}

func (s *shop) SendNext(ctx context.Context, _ string, _ int) (failure string, _ error) {
	probe, start := response.ProbeOf(ctx), time.Now()
	number := s.add(fmt.Sprint("sent ", probe.User), 0)
	again := number > 0
	if !again {
		number = s.add("orders", 1)
	}
	p := &process{shop: s, order: fmt.Sprint("order ", number), again: again}
	s.locked(func() { p.deaths = s.deaths })
	if user := fmt.Sprint("user ", probe.User); s.login != nil && !again && s.add(user, 0) == 0 {
		var failed error
		_ = p.exchange("client", p.api, "POST /login", func() { failed = s.login(p) }, func() bool { return false })
		if failed != nil {
			return failed.Error(), nil
		}
		if probe.Prepare {
			s.add(user, 1)
			return "", nil
		}
	}
	refused := false
	s.locked(func() { p.deaths, refused = s.deaths, s.down || start.Before(s.listensFrom) })
	answer := make(chan response.Reply, 1)
	s.work.Go(func() { answer <- p.serve(refused) })
	var got response.Reply
	select {
	case got = <-answer:
	case <-time.After(cmp.Or(probe.Timeout, time.Minute)):
		got = response.Reply{Failure: "timeout", TimedOut: true}
	case <-ctx.Done():
		return "", ctx.Err()
	}
	got.Seconds = time.Since(start).Seconds()
	got.User = uint64(number)
	s.set(fmt.Sprint("sent ", got.User), number)
	probe.Reply = &got
	return got.Failure, nil
}

// serve returns what the user of an order gets.
func (p *process) serve(refused bool) response.Reply {
	if refused {
		p.report(telemetry.Exchange{
			Time: time.Now(), From: "client", To: p.api, Operation: "connect", Status: telemetry.StatusRefused,
			Failed: true,
		})
		time.Sleep(time.Millisecond)
		return response.Reply{Failure: "connection refused"}
	}
	var failed error
	status := func(e *telemetry.Exchange) {
		if failed != nil && !e.Failed {
			e.Status, e.Failed = "503", true
		}
	}
	err := p.exchange("client", p.api, p.request, func() { failed = p.checkout(p) }, p.dead, status)
	switch {
	case failed != nil && !p.dead():
		return response.Reply{Status: cmp.Or(p.status, 503), Failure: failed.Error()}
	case err != nil:
		return response.Reply{Failure: err.Error()}
	}
	got := response.Of(cmp.Or(p.status, 200), nil, []byte(p.page), []byte(p.order+";"))
	if p.expects != 0 && got.Status != p.expects {
		got.Failure = fmt.Sprint("HTTP status ", got.Status)
	}
	return got
}

func (s *shop) Inject(_ context.Context, spec fault.Spec) (injected []telemetry.Fault, err error) {
	s.locked(func() {
		s.numbers++
		f := &activeFault{spec: spec, healed: make(chan struct{})}
		f.Fault = telemetry.Fault{ID: fmt.Sprint("f", s.numbers), Kind: spec.Kind, Target: spec.Targets[0]}
		switch {
		case spec.Kind == "kill" && f.Target != s.api:
			err = fmt.Errorf("%s is not the caller", f.Target)
			return
		case spec.Kind == "kill":
			f.Nodes = spec.Targets
			s.deaths++
			s.exit(137)
		case spec.Kind == "restart":
			f.Nodes = spec.Targets
			s.deaths++
			s.exit(143)
		case spec.Params["action"] == s.refuses:
			f.Refused = "not inside MULTI"
		}
		s.faults = append(s.faults, f)
		injected = append(injected, f.Fault)
	})
	return injected, err
}

func (s *shop) Faults(context.Context) (all []telemetry.Fault, _ error) {
	s.locked(func() {
		for _, f := range s.faults {
			all = append(all, f.Fault)
		}
	})
	return all, nil
}

func (s *shop) Heal(ctx context.Context, ids ...string) error {
	starts := false
	s.locked(func() {
		s.faults = slices.DeleteFunc(s.faults, func(f *activeFault) bool {
			healed := slices.Contains(ids, f.ID)
			if healed {
				close(f.healed)
				starts = starts || f.Kind != "request"
			}
			return healed
		})
	})
	if starts {
		return s.StartNode(ctx, s.api)
	}
	return nil
}

func (s *shop) Tap(ctx context.Context, _ telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for stoppable.Sleep(ctx, 250*time.Millisecond) == nil {
			now := telemetry.Snapshot{Time: time.Now(), Lab: "shop", Project: "shop"}
			now.Sources = []telemetry.Source{{Name: telemetry.SourceRequests, State: "ok"}}
			now.Nodes = []telemetry.Node{
				{Name: s.api, Service: "api", Health: telemetry.HealthReady},
				{Name: "client", Service: "ddsctl-client", Kind: "client", Health: telemetry.HealthReady},
			}
			now.Faults, _ = s.Faults(ctx)
			s.locked(func() {
				if now.Time.Before(s.readyFrom) {
					now.Nodes[0].Health = telemetry.HealthStarting
				}
				if s.down {
					now.Nodes[0].Health = telemetry.HealthDown
					now.Nodes[0].Phase = engine.PhaseExited
				}
				now.Exchanges, now.Events, now.Links = s.ended, s.events, slices.Clone(s.links)
				s.ended, s.events = nil, nil
			})
			check := telemetry.Exchange{Time: now.Time, From: "monitor", To: "payments", Operation: "GET /state"}
			now.Exchanges = append(now.Exchanges, check)
			if !yield(now, nil) {
				return
			}
		}
	}
}

func (s *shop) Run(_ context.Context, _ string, command []string, _ string, out io.Writer) (int, error) {
	text, err := s.command(command[0])
	_, _ = io.WriteString(out, text)
	return 0, err
}

func (s *shop) StartNode(context.Context, string) error {
	s.locked(func() { s.down = false })
	if s.started != nil {
		s.started()
	}
	return nil
}

func (s *shop) SetTraffic(_ context.Context, _ string, change workload.Change) error {
	s.paused = *change.Pause
	return nil
}

// The rest is for scenarios.

func (s *shop) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return s.Tap(ctx, telemetry.Tap{})
}

func (*shop) CanSend() bool                                        { return true }
func (*shop) HealAll(context.Context) error                        { return nil }
func (*shop) RestoreTraffic(context.Context) error                 { return nil }
func (*shop) StopTraffic(context.Context) error                    { return nil }
func (*shop) StartTraffic(context.Context, ...workload.Spec) error { return nil }
func (*shop) Scale(context.Context, map[string]int) error          { return errors.ErrUnsupported }
func (*shop) RecordHistory(context.Context, drive.Spec, io.Writer) error {
	return errors.ErrUnsupported
}
