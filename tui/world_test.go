package tui

import (
	"context"
	"errors"
	"io"
	"iter"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// world is a lab in the fake engine, with the real injector of faults, and a dashboard on it. Its commands print
// nothing, and the dashboard only gets Snapshots when a test lets time pass.
type world struct {
	fakeCommander
	Home

	t        testing.TB
	m        *Model
	engine   *fake.Engine
	wire     *memoryWire
	injector *fault.Injector

	mu      sync.Mutex
	now     time.Time
	setting telemetry.Setting
	variant string
	events  []telemetry.Event
}

const worldName = "shop"

var worldEntries = []format.Try{
	{Label: "kill a shard", Run: "ddsctl fault inject kill redis-2"},
	{Label: "slow a shard", Run: "ddsctl fault inject delay 'proxy->redis-1' --delay 300ms"},
	{Label: "overload it", Run: "ddsctl traffic set kv --rate 900", Undo: "ddsctl traffic set kv --rate 500"},
	{Label: "add a shard", Run: "ddsctl lab scale redis=4", Undo: "ddsctl lab scale redis=3"},
	{Label: "stop the users", Run: "ddsctl traffic set --pause", Undo: "ddsctl traffic set --resume"},
	{Label: "eject dead shards", Variant: "eject"},
}

// newWorld returns a world with three shards. Call close afterwards.
func newWorld(t testing.TB) *world {
	w := &world{t: t, wire: &memoryWire{}, now: start, setting: telemetry.Setting{Rate: new(500.0)}}
	w.engine = fake.New(fake.Options{Program: func(ctx context.Context, _ fake.Process) int {
		<-ctx.Done()
		return 0
	}})
	w.injector = fault.New(w.engine, w.wire, fault.Options{Project: worldName})
	w.do = func(args []string, _ io.Writer) error { return w.execute(args) }

	require.NoError(t, errors.Join(w.scale("proxy", 1), w.scale("redis", 3)))
	w.open()
	return w
}

// open replaces the dashboard by a new one, which knows nothing of the earlier keys.
func (w *world) open() {
	if w.m != nil {
		w.m.Close()
	}
	session, _ := w.Open(w.t.Context(), worldName)
	w.m = New(w.t.Context(), Options{Commander: w, Home: w, Session: session, Still: true, Now: w.time})
	w.m.screen.Width, w.m.screen.Height = 120, 36
	w.pass(time.Second)
}

func (w *world) close() {
	w.m.Close()
	w.engine.Close()
}

func (w *world) time() time.Time {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.now
}

func (w *world) Shell(ctx context.Context, lab, line string, out io.Writer) error {
	args, _ := act.Args(line)
	return w.Run(ctx, lab, args, out)
}

// elsewhere runs a command as if in another terminal.
func (w *world) elsewhere(line string) error {
	args, _ := act.Args(line)
	return w.execute(args)
}

func (w *world) execute(args []string) (err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.events = append(w.events, telemetry.Event{Time: w.now, Severity: "info", Text: "something has changed"})

	ctx, last := w.t.Context(), args[len(args)-1]
	switch command := args[0] + " " + args[1]; {
	case command == "fault inject":
		spec, _ := fault.Parse(args[2:])
		_, err = w.injector.Inject(ctx, spec)
	case command == "fault heal" && last == "--all":
		_, err = w.injector.HealAll(ctx)
	case command == "fault heal":
		_, err = w.injector.Heal(ctx, args[2:]...)
	case command == "traffic set" && strings.HasPrefix(last, "--"):
		w.setting.Paused = last == "--pause"
	case command == "traffic set":
		rate, _ := strconv.ParseFloat(last, 64)
		w.setting.Rate = &rate
	case command == "lab scale":
		service, number, _ := strings.Cut(last, "=")
		count, _ := strconv.Atoi(number)
		err = w.scale(service, count)
	case command == "lab apply":
		w.variant = strings.TrimPrefix(last, "--variant=")
	}
	return err
}

// containers returns those of a service, or all for "".
func (w *world) containers(service string) []engine.Container {
	state, _ := w.engine.State(w.t.Context(), worldName)
	return slices.DeleteFunc(state.Containers, func(c engine.Container) bool {
		return service != "" && c.Service != service
	})
}

func (w *world) scale(service string, count int) (err error) {
	ctx, existing := w.t.Context(), w.containers(service)
	for _, c := range existing {
		if c.Number > count {
			err = errors.Join(err, w.engine.RemoveContainer(ctx, c.ID))
		}
	}

	for n := len(existing) + 1; n <= count && err == nil; n++ {
		labels := map[string]string{engine.LabelProject: worldName, engine.LabelService: service,
			engine.LabelNumber: strconv.Itoa(n)}
		spec := engine.ContainerSpec{Name: engine.ReplicaName(service, n), Labels: labels}
		spec.Service.Image = "any"
		id, _ := w.engine.CreateContainer(ctx, spec)
		err = w.engine.StartContainer(ctx, id)
	}
	return err
}

// pass lets time go by, with a Snapshot every half second.
func (w *world) pass(d time.Duration) {
	for range d / synth.Interval {
		settle(w.m, w.m.take(w.snapshot()))
	}
	w.m.Frame()
}

func (w *world) snapshot() telemetry.Snapshot {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.now = w.now.Add(synth.Interval)
	s := telemetry.Snapshot{Time: w.now, Window: synth.Interval, Project: worldName, Events: w.events}
	w.events = nil

	s.Faults, _ = w.injector.List(w.t.Context())
	s.Traffic = []telemetry.Traffic{{Workload: "kv", Client: "client", Loop: "open", Asked: *w.setting.Rate,
		Setting: new(w.setting)}}
	all := w.containers("")
	names := engine.NodeNames(all)
	for _, c := range all {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: names[c.ID], Service: c.Service, Number: c.Number,
			Phase: c.Phase})
		if c.Service == "redis" {
			s.Links = append(s.Links, telemetry.Link{From: "proxy", To: names[c.ID], Declared: true, Observed: true})
		}
	}
	return s
}

func (w *world) Entries(context.Context) ([]Entry, error) {
	return []Entry{{Slug: worldName, Running: []string{worldName}}}, nil
}

func (w *world) Open(context.Context, string) (*Session, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	source := worldControls{world: w, variant: w.variant}
	guide := "# Shop\n\n    $ ddsctl lab status\n"
	return &Session{Project: worldName, Source: source, Guide: guide, Study: noExercises, Logs: silentLogs{}}, nil
}

// noExercises makes each session send a first message, for which settle can wait.
var noExercises = study(func() []pane.Exercise { return nil })

// worldControls is the design of a world when it was opened.
type worldControls struct {
	fakeControls

	world   *world
	variant string
}

// Snapshots returns none, because pass delivers them.
func (c worldControls) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return port.Silent{}.Snapshots(ctx)
}

func (c worldControls) Controls() Controls            { return c }
func (c worldControls) Files(string) []string         { return []string{"compose.yaml"} }
func (c worldControls) Outdated(context.Context) bool { return c.variant != c.world.variant }

func (c worldControls) Setup() trylist.Setup {
	return trylist.Setup{Entries: worldEntries, Variants: map[string]format.Variant{"eject": {}}, Variant: c.variant,
		Code: trylist.Code{Excerpts: "the code"}}
}

func (c worldControls) Switch(from, to string) trylist.Change {
	change := func(variant string) trylist.Change {
		line := "ddsctl lab apply --variant=" + variant
		apply := func(context.Context, io.Writer) (trylist.Result, error) {
			return trylist.Result{}, c.world.elsewhere(line)
		}
		return trylist.Change{Command: line, Variant: variant, Apply: apply}
	}
	forth := change(to)
	forth.Undo = new(change(from))
	return forth
}

// memoryWire is a journal of faults, and a wire that only remembers those on links. The ID of a fault is its kind and
// its target, with a number if it has been injected before.
type memoryWire struct {
	records []wire.Record
	used    map[string]int
	count   int
}

func (m *memoryWire) Put(_ context.Context, r wire.Record) (wire.Record, error) {
	if i := slices.IndexFunc(m.records, func(old wire.Record) bool { return old.ID == r.ID }); i >= 0 {
		m.records[i] = r
		return r, nil
	}

	if m.used == nil {
		m.used = map[string]int{}
	}
	name := r.Kind + ":" + r.Target
	r.ID, r.Start = name+strings.Repeat("'", m.used[name]), start.Add(time.Duration(m.count))
	m.used[name]++
	m.count++
	m.records = append(m.records, r)
	return r, nil
}

func (m *memoryWire) Delete(_ context.Context, id string) error {
	m.records = slices.DeleteFunc(m.records, func(r wire.Record) bool { return r.ID == id })
	return nil
}

func (*memoryWire) Extend(context.Context, wire.ExtendAsk) error { return nil }

func (m *memoryWire) Records(context.Context) ([]wire.Record, error) {
	return slices.Clone(m.records), nil
}

func (m *memoryWire) Inject(ctx context.Context, f wire.Fault) (wire.State, error) {
	r, err := m.Put(ctx, wire.Record{Kind: string(f.Kind), Target: f.Target(), Link: &f})
	f.ID = r.ID
	return wire.State{Fault: f, Start: r.Start}, err
}

func (m *memoryWire) Heal(ctx context.Context, ids ...string) (healed []wire.State, err error) {
	for _, id := range ids {
		err = m.Delete(ctx, id)
	}
	return nil, err
}

func (m *memoryWire) List(context.Context) (states []wire.State, _ error) {
	for _, r := range m.records {
		if r.Link != nil {
			states = append(states, wire.State{Fault: *r.Link, Start: r.Start})
		}
	}
	return states, nil
}
