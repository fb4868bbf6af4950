package implement

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// changeTimeout limits the injection or the healing of a fault, which a search does not interrupt.
const changeTimeout = 90 * time.Second

// injected is a fault of a stage. healed is zero while it is active.
type injected struct {
	fault.Spec
	began, healed time.Time
	ids           []string
}

func (f injected) name() string {
	targets := strings.Join(f.Targets, " ")
	if action := f.Params["action"]; action != "" {
		return strings.TrimSpace(action + " " + targets + " " + f.Params["operation"])
	}
	return f.Kind + " " + targets
}

// activeFor returns the names of the faults that were injected since a time, and were active during some calls. Without
// calls, it returns all of them.
func (t recording) activeFor(calls []sequence.Call, since time.Time) (names []string) {
	overlaps := func(injected) bool { return true }
	if len(calls) > 0 {
		first, last := span(calls)
		overlaps = func(f injected) bool { return !f.began.After(last) && (f.healed.IsZero() || f.healed.After(first)) }
	}
	for _, f := range t.faults {
		if !f.began.Before(since) && overlaps(f) && !slices.Contains(names, f.name()) {
			names = append(names, f.name())
		}
	}
	return names
}

// hits reports whether one of some nodes is a target of the fault.
func (f injected) hits(nodes []string) bool {
	return slices.ContainsFunc(f.Targets, func(node string) bool { return slices.Contains(nodes, node) })
}

// Inject implements exercise.Lab.
func (w *recorder) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	if spec.Random && spec.Seed == 0 {
		spec.Seed = w.seed
	}
	var index int
	w.note(func(t *recording) {
		index = len(t.faults)
		t.faults = append(t.faults, injected{Spec: spec, began: time.Now()})
	})
	w.announce(index, spec, phaseBegan)
	faults, err := w.Lab.Inject(ctx, spec)
	over := err != nil || fault.TraitsOf(spec.Kind).Instant
	w.note(func(t *recording) {
		for _, f := range faults {
			t.faults[index].ids = append(t.faults[index].ids, f.ID)
		}
		if over {
			t.faults[index].healed = time.Now()
		}
	})
	if !over {
		w.announce(index, spec, phaseActive)
		return faults, nil
	}
	if err == nil {
		w.awaitStartAfter(ctx, spec)
	}
	w.announce(index, spec, phaseEnded)
	return faults, err
}

// announce tells the rules about a fault. If that fails, so does the next verdict.
func (w *recorder) announce(id int, spec fault.Spec, phase string) {
	if w.rules != nil {
		_, _ = w.rules.tell(news{Fault: &faultNews{Spec: spec, ID: id, Phase: phase}})
	}
}

func (w *recorder) awaitStartAfter(ctx context.Context, spec fault.Spec) {
	if search.Restarts(spec, w.program) {
		w.awaitStart(ctx, spec.Targets)
	}
}

// Heal implements exercise.Lab.
func (w *recorder) Heal(ctx context.Context, ids ...string) error {
	meant := func(f injected) bool { return len(f.ids) > 0 && slices.Contains(ids, f.ids[0]) }
	return w.heal(ctx, meant, func() error { return w.Lab.Heal(ctx, ids...) })
}

// HealAll implements exercise.Lab.
func (w *recorder) HealAll(ctx context.Context) error {
	return w.heal(ctx, func(injected) bool { return true }, func() error { return w.Lab.HealAll(ctx) })
}

// heal notes the end of the faults that undo heals.
func (w *recorder) heal(ctx context.Context, meant func(injected) bool, undo func() error) error {
	ending := map[int]fault.Spec{}
	w.note(func(t *recording) {
		for i, f := range t.faults {
			if f.healed.IsZero() && meant(f) {
				t.faults[i].healed = time.Now()
				ending[i] = f.Spec
			}
		}
	})
	for id, spec := range ending {
		w.announce(id, spec, phaseHealing)
	}
	if err := undo(); err != nil {
		return err
	}
	for id, spec := range ending {
		w.awaitStartAfter(ctx, spec)
		w.announce(id, spec, phaseEnded)
	}
	return nil
}

// uninterrupted finishes each injection and healing that it begins. Otherwise, a search that stops at a violation could
// leave the program dead, which looks like a crash.
type uninterrupted struct{ step.Lab }

func (u uninterrupted) Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), changeTimeout)
	defer cancel()
	return u.Lab.Inject(ctx, spec)
}

func (u uninterrupted) Heal(ctx context.Context, ids ...string) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), changeTimeout)
	defer cancel()
	return u.Lab.Heal(ctx, ids...)
}

// apply injects a fault of a search, and heals it.
func (r *containers) apply(ctx context.Context, t *trial.Trial, f search.Fault) (err error) {
	var before engine.Container
	if f.Moves != "" {
		if before, err = r.lab.Node(ctx, f.Moves); err != nil {
			return err
		}
	}
	runner := t.Steps()
	runner.Lab = uninterrupted{t}
	var faults []telemetry.Fault
	for _, s := range f.Steps {
		if err = ctx.Err(); err == nil {
			done := runner.Do(ctx, s)
			faults, err = append(faults, done.Faults...), done.Err
		}
		if err != nil {
			break
		}
	}
	if err == nil && t.Effect(ctx, faults) == wire.No {
		err = errors.New("it had no effect")
	}
	if err != nil && ctx.Err() == nil && !errors.Is(err, engine.ErrUnreachable) {
		err = search.Untried(check.FirstLine(err.Error()))
	}
	heal := func() error { return runner.Undo(ctx) }
	if err == nil && f.Moves != "" {
		return r.startElsewhere(ctx, before, heal)
	}
	return cmp.Or(heal(), err)
}
