package fault

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// world is an in-memory engine and wire helper. It returns the errors that real ones would.
type world struct {
	mu      sync.Mutex                // for Exec and Detail, which are called concurrently
	nodes   map[string]*engine.Detail // by container ID
	files   map[string]bool           // "ID PATH"
	now     time.Time
	records []wire.Record
	states  []wire.State
	next    int
	did     []string         // the calls to the engine
	fail    map[string]error // by call, such as "pause r2"

	noPrograms bool  // the images have neither a shell nor ddsctl
	resident   int64 // bytes of memory that a stress gets
	noShell    bool  // the images have no shell
	oldHelper  bool  // the wire helper does not know the command

	throttled int64 // how often a CPU limit has stopped each node
	fillCode  int   // the exit code of filling a disk
	checkCode int   // the exit code of a check beside a node

	beside engine.ContainerSpec // of the last program beside a node
}

func newWorld() *world {
	w := &world{nodes: map[string]*engine.Detail{}, files: map[string]bool{}, now: time.Unix(1_000_000, 0), fail: map[string]error{}, resident: 64 << 20}
	for n := range 3 {
		w.add("r"+strconv.Itoa(n+1), "redis", n+1, "")
	}
	w.add("p1", "proxy", 1, "")
	w.add("c1", "ddsctl-client", 1, engine.HelperClient)
	w.add("w1", "ddsctl-wire", 1, engine.HelperWire)
	w.nodes["r2"].NanoCPUs = 2e9
	w.nodes["p1"].Mounts = []engine.BoundedMount{
		{Kind: engine.MountVolume, Target: "/data", Bound: 1 << 20},
		{Kind: engine.MountVolume, Target: "/logs"},
	}
	return w
}

func (w *world) add(id, service string, number int, helper string) {
	d := &engine.Detail{ID: id, Name: "lab-" + id, Service: service, Number: number, Phase: engine.PhaseRunning,
		Labels: map[string]string{}, Started: w.now}
	if helper != "" {
		d.Labels[engine.LabelHelper] = helper
	}
	w.nodes[id] = d
}

func (w *world) note(format string, args ...any) error {
	what := fmt.Sprintf(format, args...)
	w.did = append(w.did, what)
	return w.fail[what]
}

func (w *world) State(context.Context, string) (engine.State, error) {
	var s engine.State
	for _, d := range w.nodes {
		s.Containers = append(s.Containers, d.Container)
	}
	engine.Sort(s.Containers)
	return s, nil
}

func (w *world) Detail(_ context.Context, id string) (engine.Detail, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	d, ok := w.nodes[id]
	if !ok {
		return engine.Detail{}, engine.ErrNotFound
	}
	return *d, nil
}

// in changes a container if it is in one of the phases.
func (w *world) in(id string, change func(*engine.Detail), phases ...engine.Phase) error {
	d, ok := w.nodes[id]
	switch {
	case !ok:
		return engine.ErrNotFound
	case !slices.Contains(phases, d.Phase):
		return fmt.Errorf("container %s is %s: %w", id, d.Phase, engine.ErrConflict)
	}
	change(d)
	return nil
}

func (w *world) run(d *engine.Detail) {
	d.Phase, d.Started = engine.PhaseRunning, w.now
	for file := range w.files {
		delete(w.files, file) // every mount here is a tmpfs
	}
}

func (w *world) StartContainer(_ context.Context, id string) error {
	if err := w.note("start %s", id); err != nil {
		return err
	}
	return w.in(id, w.run, engine.PhaseExited, engine.PhaseCreated)
}

func (w *world) StopContainer(_ context.Context, id string, _ *time.Duration) error {
	if err := w.note("stop %s", id); err != nil {
		return err
	}
	return w.in(id, func(d *engine.Detail) { d.Phase = engine.PhaseExited }, engine.PhaseRunning)
}

func (w *world) RestartContainer(_ context.Context, id string, _ *time.Duration) error {
	if err := w.note("restart %s", id); err != nil {
		return err
	}
	return w.in(id, w.run, engine.PhaseRunning)
}

func (w *world) KillContainer(_ context.Context, id, signal string) error {
	if err := w.note("%s %s", signal, id); err != nil {
		return err
	}
	return w.in(id, func(d *engine.Detail) { d.Phase, d.ExitCode = engine.PhaseExited, 137 }, engine.PhaseRunning)
}

func (w *world) WaitContainer(_ context.Context, id string) (int, error) {
	return w.nodes[id].ExitCode, nil
}

func (w *world) PauseContainer(_ context.Context, id string) error {
	if err := w.note("pause %s", id); err != nil {
		return err
	}
	return w.in(id, func(d *engine.Detail) { d.Phase = engine.PhasePaused }, engine.PhaseRunning)
}

func (w *world) UnpauseContainer(_ context.Context, id string) error {
	if err := w.note("unpause %s", id); err != nil {
		return err
	}
	return w.in(id, func(d *engine.Detail) { d.Phase = engine.PhaseRunning }, engine.PhasePaused)
}

func (w *world) UpdateContainer(_ context.Context, id string, r engine.Resources) error {
	if err := w.note("update %s", id); err != nil {
		return err
	}
	d, ok := w.nodes[id]
	if !ok {
		return engine.ErrNotFound
	}
	if r.NanoCPUs != nil {
		d.NanoCPUs = *r.NanoCPUs
	}
	if r.MemoryBytes != nil {
		d.MemoryBytes, d.SwapBytes = *r.MemoryBytes, *cmp.Or(r.SwapBytes, new(int64(-1)))
	}
	return nil
}

func (w *world) Usage(context.Context, string) (engine.Usage, error) {
	return engine.Usage{Throttled: w.throttled}, nil
}

func (w *world) Exec(_ context.Context, id string, spec engine.ExecSpec) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if err := w.note("exec %s", spec.Command[0]); err != nil {
		return 0, err
	}
	if spec.Command[0] == "/ddsctl" && w.nodes[id] == nil && !w.files["container "+id] {
		return 0, engine.ErrNotFound
	}
	if spec.Command[0] == "/ddsctl" && w.nodes[id] == nil {
		return w.checkCode, nil // in a companion
	}
	if w.noPrograms {
		return 126, nil
	}
	if spec.Command[0] == "/ddsctl" {
		_, err := spec.Stdout.Write([]byte("OCI runtime exec failed: no such file or directory\n"))
		return 127, err // no node here runs ddsctl's own image
	}
	if spec.Command[0] == "/bin/sh" && w.noShell {
		return 127, nil
	}
	if spec.Command[0] == "/bin/sh" && spec.Command[3] == "ddsctl-stress" {
		return w.script(id, spec)
	}
	if slices.Contains(spec.Command, "--handle") {
		return w.guest(id, spec)
	}
	if spec.Command[0] == "/bin/sh" && w.fillCode != 0 {
		return w.fillCode, nil
	}
	return 0, w.in(id, func(*engine.Detail) {
		switch spec.Command[0] {
		case "/bin/sh":
			w.files[id+" "+spec.Command[4]] = true
		case "rm":
			delete(w.files, id+" "+spec.Command[2])
		}
	}, engine.PhaseRunning)
}

func (w *world) Put(_ context.Context, r wire.Record) (wire.Record, error) {
	if r.ID == "" {
		w.next++
		r.ID, r.Start = "f"+strconv.Itoa(w.next), w.now
		w.now = w.now.Add(time.Millisecond)
	}
	i := slices.IndexFunc(w.records, func(other wire.Record) bool { return other.ID == r.ID })
	r.Expires = nil
	switch {
	case i >= 0 && w.records[i].For == r.For: // written again: its expiry does not change
		r.Expires = w.records[i].Expires
	case r.For > 0:
		end := w.now.Add(r.For)
		r.Expires = &end
	}
	if i >= 0 {
		w.records[i] = r
	} else {
		w.records = append(w.records, r)
	}
	return r, nil
}

func (w *world) Delete(_ context.Context, id string) error {
	w.records = slices.DeleteFunc(w.records, func(r wire.Record) bool { return r.ID == id })
	return nil
}

func (w *world) Extend(_ context.Context, ask wire.ExtendAsk) error {
	for i, r := range w.records {
		if r.Expires != nil && slices.Contains(ask.IDs, r.ID) {
			w.records[i].Expires = new(w.now.Add(ask.For))
		}
	}
	return nil
}

func (w *world) Records(context.Context) ([]wire.Record, error) {
	records := slices.Clone(w.records)
	for i := range records {
		records[i].Overdue = records[i].Expires != nil && !records[i].Expires.After(w.now)
	}
	return records, nil
}

func (w *world) Inject(ctx context.Context, f wire.Fault) (wire.State, error) {
	if err := w.note("inject %s %s", f.Kind, f.Target()); err != nil {
		return wire.State{}, err
	}
	r, _ := w.Put(ctx, wire.Record{ID: f.ID, Kind: string(f.Kind), For: f.For})
	f.ID = r.ID
	w.records[len(w.records)-1].Link = &f
	s := wire.State{Fault: f, Start: r.Start, Expires: r.Expires, Verified: wire.Unknown}
	w.states = append(w.states, s)
	return s, nil
}

func (w *world) Heal(ctx context.Context, ids ...string) ([]wire.State, error) {
	var healed []wire.State
	for _, s := range w.states {
		if slices.Contains(ids, s.ID) {
			healed = append(healed, s)
			_ = w.Delete(ctx, s.ID)
		}
	}
	w.states = slices.DeleteFunc(w.states, func(s wire.State) bool { return slices.Contains(ids, s.ID) })
	return healed, nil
}

func (w *world) List(context.Context) ([]wire.State, error) { return w.states, nil }

// shape describes everything that faults can change.
func (w *world) shape() string {
	text := ""
	for _, id := range []string{"c1", "p1", "r1", "r2", "r3"} {
		d := w.nodes[id]
		text += fmt.Sprintf("%s %s cpu %d memory %d swap %d\n", id, d.Phase, d.NanoCPUs, d.MemoryBytes, d.SwapBytes)
	}
	for file := range w.files {
		text += file + "\n"
	}
	return text
}

// guest runs a command of a program that was copied into a node.
func (w *world) guest(id string, spec engine.ExecSpec) (int, error) {
	program, handle := id+" "+spec.Command[0], id+" "+spec.Command[slices.Index(spec.Command, "--handle")+1]
	if !w.files[program] {
		return 127, nil
	}
	if slices.Contains(spec.Command, "--remove") {
		delete(w.files, program)
	}
	switch {
	case slices.Contains(spec.Command, "--check"):
	case slices.Contains(spec.Command, "--stop"):
		delete(w.files, handle)
	default:
		if err := w.fail["guest"]; err != nil {
			return 1, nil
		}
		w.files[handle] = true
		_, err := spec.Stdout.Write([]byte("ready\n"))
		return 0, err
	}
	return 0, nil
}

// RunContainer runs a program beside a node. The files of a node show whether it is running, and whether it has changed the node.
func (w *world) RunContainer(_ context.Context, spec engine.ContainerSpec, stdout, _ io.Writer) (int, error) {
	w.beside = spec
	id := strings.TrimPrefix(spec.PidMode, "container:")
	changed := id + " changed by " + spec.Service.Command[1]
	switch {
	case w.oldHelper:
		return 2, nil
	case slices.Contains(spec.Service.Command, "--restore"):
		delete(w.files, changed)
		return 0, w.fail["restore"]
	case w.fail["companion"] != nil:
		return 1, nil
	}
	w.files[changed], w.files["container "+spec.Name] = true, true
	_, err := stdout.Write([]byte("ready\n"))
	return 0, err
}

func (w *world) RemoveContainer(_ context.Context, id string) error {
	delete(w.files, "container "+id)
	return nil
}

func (w *world) CopyFile(_ context.Context, from, path, to, newPath string) error {
	if from != "w1" || path != "/ddsctl" {
		return engine.ErrNotFound
	}
	if err := w.note("copy to %s", to); err != nil {
		return err
	}
	w.files[to+" "+newPath] = true
	return nil
}

// script runs one of the scripts of a stress in a shell.
func (w *world) script(id string, spec engine.ExecSpec) (int, error) {
	file := id + " " + spec.Command[4]
	text := "ready\n"
	switch {
	case spec.Command[2] == stressScript:
		w.files[file] = true
	case !w.files[file]:
		return notShell, nil
	case spec.Command[2] == stopScript:
		delete(w.files, file)
		return 0, nil
	default:
		w.next++
		text = fmt.Sprintf("shell 7\n9 (a (b) R 7 7 7 0 -1 0 0 0 0 0 %d 0 0 0 20 0 1 0 0 0 %d 0\nwrite_bytes: %d\n8 (other) R 1 1 1 0 -1 0 0 0 0 0 9 9 0 0 20 0 1 0 0 0 999999999 0\n",
			w.next, w.resident/pageSize, w.next)
	}
	_, err := spec.Stdout.Write([]byte(text))
	return 0, err
}
