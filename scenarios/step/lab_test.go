package step

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/internal/scripted"
)

const second = time.Second

func seconds(n int) workload.Duration { return workload.Duration(time.Duration(n) * second) }

func inject(words string) Step { return Step{Inject: strings.Fields(words)} }

// fakeLab records what steps do to it.
type fakeLab struct {
	scripted.Nodes
	start  time.Time
	errs   map[string]error // by the first word of a change
	specs  []fault.Spec
	faults []telemetry.Fault
	// touch changes a fault as the lab reports it some time after the start.
	touch func(f *telemetry.Fault, elapsed time.Duration)
	// users has the fate of a request by its workload. Its Output is why it fails.
	users map[string]scripted.Reply

	mu      sync.Mutex
	changes []string
}

// withLab calls test in virtual time, with a Runner for a new lab.
func withLab(t *testing.T, script scripted.Script, test func(t *testing.T, r *Runner, lab *fakeLab)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		lab := &fakeLab{Nodes: *scripted.Printing(""), start: time.Now()}
		test(t, &Runner{Lab: lab, Seen: scripted.Watch(t, script)}, lab)
	})
}

func (l *fakeLab) elapsed() time.Duration { return time.Since(l.start) }

func (l *fakeLab) change(ctx context.Context, words ...string) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.changes = append(l.changes, strings.Join(words, " "))
	return l.errs[words[0]]
}

func (l *fakeLab) Inject(ctx context.Context, spec fault.Spec) (faults []telemetry.Fault, err error) {
	l.specs = append(l.specs, spec)
	if err := l.change(ctx, append([]string{spec.Kind}, spec.Targets...)...); err != nil {
		return nil, err
	}
	for _, target := range spec.Targets {
		f := telemetry.Fault{ID: fmt.Sprint("f", len(l.faults)+1), Kind: spec.Kind, Target: target}
		l.faults = append(l.faults, f)
		faults = append(faults, f)
	}
	return faults, nil
}

func (l *fakeLab) Heal(ctx context.Context, ids ...string) error {
	return l.change(ctx, append([]string{"heal"}, ids...)...)
}

func (l *fakeLab) HealAll(ctx context.Context) error { return l.change(ctx, "heal", "all") }

func (l *fakeLab) SetTraffic(ctx context.Context, name string, c workload.Change) error {
	return l.change(ctx, "traffic", name, fmt.Sprint(*c.Rate))
}

func (l *fakeLab) RestoreTraffic(ctx context.Context) error { return l.change(ctx, "restore") }

func (l *fakeLab) Scale(ctx context.Context, counts map[string]int) error {
	return l.change(ctx, "scale", fmt.Sprint(counts))
}

func (*fakeLab) CanSend() bool { return true }

func (l *fakeLab) SendNext(ctx context.Context, name string, operation int) (string, error) {
	if err := l.change(ctx, "send", name, fmt.Sprint(operation)); err != nil {
		return "", err
	}
	if err := stoppable.Sleep(ctx, l.users[name].Takes); err != nil {
		return "", err
	}
	return l.users[name].Output, l.users[name].Err
}

func (l *fakeLab) Faults(context.Context) ([]telemetry.Fault, error) {
	faults := slices.Clone(l.faults)
	for i := range faults {
		if l.touch != nil {
			l.touch(&faults[i], l.elapsed())
		}
	}
	return faults, l.errs["list"]
}
