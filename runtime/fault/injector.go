package fault

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Wire contains the methods that an Injector needs of a lab's wire helper. *wire.Client implements it.
type Wire interface {
	Journal
	Inject(ctx context.Context, f wire.Fault) (wire.State, error)
	Heal(ctx context.Context, ids ...string) ([]wire.State, error)
	List(ctx context.Context) ([]wire.State, error)
}

// Journal is the lab's journal of faults. The wire helper keeps it.
type Journal interface {
	Put(ctx context.Context, r wire.Record) (wire.Record, error)
	Delete(ctx context.Context, id string) error
	Extend(ctx context.Context, ask wire.ExtendAsk) error
	Records(ctx context.Context) ([]wire.Record, error)
}

// Links accesses the links and the journal of a lab whose engine breaks links itself.
type Links interface {
	Wire
	// Renew applies the link faults to the current nodes.
	Renew(ctx context.Context) error
}

// Linked is implemented by engines that break links themselves. Labs without a wire helper use that.
type Linked interface{ Links(project string) Links }

// Options configure an Injector.
type Options struct {
	Project string
	// KeepLinks means that link faults do not expire by themselves, so Keep and HealOverdue handle them too.
	KeepLinks bool
	// Keep makes sure that an expired node fault is healed even if this process is killed, by starting another process
	// that calls HealOverdue. It is called after the fault was written to the journal and before it is applied. If it
	// is nil, the next command for the lab heals the fault.
	Keep func(ctx context.Context, expires time.Time) error
	// Follow starts a process that tells the wire when the addresses of nodes change, and ends the faults of revived
	// nodes. It is called for link faults, and for node faults that do not expire. If it is nil, the next command for
	// the lab does this.
	Follow func(ctx context.Context) error
	// Moved is called after nodes were stopped or started, because they may have new addresses. It may be nil.
	Moved func(ctx context.Context) error
	// Lock prevents several processes from changing the node faults of a project at the same time. nil means that there
	// is only one process.
	Lock func(ctx context.Context) (release func(), err error)
}

// Injector injects faults into a lab and heals them.
type Injector struct {
	engine  Engine
	wire    Wire
	options Options
	hiding  bool // it belongs to a Curtain
}

// New returns an Injector.
func New(e Engine, w Wire, options Options) *Injector {
	return &Injector{engine: e, wire: w, options: options}
}

// Inject injects a fault. For link faults it creates one fault per target, for node faults a single one for all
// targets. When it returns, the fault is active. After an error, nothing of it remains.
func (i *Injector) Inject(ctx context.Context, spec Spec) ([]telemetry.Fault, error) {
	if err := spec.Validate(); err != nil {
		return nil, err
	}
	kind, err := Lookup(spec.Kind)
	if err != nil {
		return nil, err
	}
	if spec.Targets, err = i.resolve(ctx, spec); err != nil {
		return nil, err
	}
	if link, ok := kind.(LinkKind); ok {
		return i.injectLinks(ctx, link, spec)
	}
	fault, err := i.injectNodes(ctx, kind.(NodeKind), spec)
	if err != nil {
		return nil, err
	}
	return []telemetry.Fault{fault}, nil
}

// resolve replaces labels by names, and picks the targets of a random fault among the running nodes.
func (i *Injector) resolve(ctx context.Context, spec Spec) ([]string, error) {
	if !spec.Random && !slices.ContainsFunc(spec.Targets, func(t string) bool { return strings.Contains(t, labelPrefix) }) {
		return spec.Targets, nil
	}
	state, err := i.engine.State(ctx, i.options.Project)
	if err != nil {
		return nil, err
	}
	if spec.Targets, err = unlabelled(state, spec.Targets); err != nil || !spec.Random {
		return spec.Targets, err
	}
	return spec.Choose(func(names []string) ([]string, error) {
		nodes, err := targets(state, names)
		maps.DeleteFunc(nodes, func(_ string, c engine.Container) bool { return !c.Running() })
		return slices.Sorted(maps.Keys(nodes)), err
	})
}

func (i *Injector) injectLinks(ctx context.Context, kind LinkKind, spec Spec) ([]telemetry.Fault, error) {
	asked, err := kind.Faults(spec.Targets, spec.Params)
	if err != nil {
		return nil, err
	}
	var done []telemetry.Fault
	for _, f := range asked {
		f.ID, f.For, f.Backstop = i.newID(), spec.For, spec.Backstop
		state, err := i.wire.Inject(ctx, f)
		if err != nil {
			return nil, errors.Join(err, i.takeBack(ctx, done))
		}
		done = append(done, ofState(state))
		if state.Expires != nil && i.options.KeepLinks && i.options.Keep != nil {
			if err := i.options.Keep(ctx, *state.Expires); err != nil {
				return nil, errors.Join(fmt.Errorf("start the process that heals the fault in time: %w", err), i.takeBack(ctx, done))
			}
		}
	}
	if i.options.Follow != nil {
		if err := i.options.Follow(ctx); err != nil {
			return nil, errors.Join(fmt.Errorf("start the process that follows the nodes: %w", err), i.takeBack(ctx, done))
		}
	}
	return done, nil
}

// Records returns the lab's journal of faults.
func (i *Injector) Records(ctx context.Context) ([]wire.Record, error) { return i.wire.Records(ctx) }

// Extend lets active faults expire some time from now, instead of when they were to. It ignores those that have ended.
func (i *Injector) Extend(ctx context.Context, left time.Duration, ids ...string) error {
	return i.wire.Extend(ctx, wire.ExtendAsk{IDs: ids, For: left})
}

// cleanupTime is the timeout for undoing changes after a failure. The caller's context may already have ended then.
const cleanupTime = 20 * time.Second

func (i *Injector) takeBack(ctx context.Context, faults []telemetry.Fault) error {
	if len(faults) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTime)
	defer cancel()
	ids := make([]string, len(faults))
	for n, f := range faults {
		ids[n] = f.ID
	}
	_, err := i.wire.Heal(ctx, ids...)
	return err
}

func (i *Injector) lock(ctx context.Context) (func(), error) {
	if i.options.Lock == nil {
		return func() {}, nil
	}
	return i.options.Lock(ctx)
}

func (i *Injector) injectNodes(ctx context.Context, kind NodeKind, spec Spec) (telemetry.Fault, error) {
	release, err := i.lock(ctx)
	if err != nil {
		return telemetry.Fault{}, err
	}
	defer release()
	if err := i.endOutlivedLocked(ctx); err != nil {
		return telemetry.Fault{}, err
	}
	state, err := i.engine.State(ctx, i.options.Project)
	if err != nil {
		return telemetry.Fault{}, err
	}
	chosen, err := targets(state, spec.Targets)
	if err != nil {
		return telemetry.Fault{}, err
	}
	records, err := i.wire.Records(ctx)
	if err != nil {
		return telemetry.Fault{}, err
	}
	if slices.ContainsFunc(records, func(r wire.Record) bool { return r.ID == spec.ID }) {
		return telemetry.Fault{}, fmt.Errorf("fault %s is already active", spec.ID)
	}
	u := undo{Params: spec.Params, Verified: wire.Unknown, Backstop: spec.Backstop}
	names := slices.Sorted(maps.Keys(chosen))
	details := map[string]engine.Detail{}
	for _, name := range names {
		detail, err := i.detail(ctx, chosen[name].ID)
		if err != nil {
			return telemetry.Fault{}, fmt.Errorf("node %s: %w", name, err)
		}
		before, err := kind.Before(detail, spec.Params, standing(records, detail.ID, ""))
		if err != nil {
			return telemetry.Fault{}, fmt.Errorf("node %s: %w", name, err)
		}
		life := lived(detail, standing(records, detail.ID, ""))
		before.Running, before.Paused = life.Running, life.Paused
		if !spec.Backstop { // the time of a program in the node cannot be extended
			before.For = spec.For
		}
		details[name] = detail
		u.Nodes = append(u.Nodes, undoNode{Name: name, ID: detail.ID, Before: before, Sharing: sharing(state, detail.ID)})
	}
	i.takeBaselines(ctx, kind, u.Nodes)
	if kind.Traits().Instant && spec.For == 0 && !u.shared() {
		spec.For = restartShown // otherwise other nodes are without a network until it is healed
	}
	record, err := i.wire.Put(ctx, wire.Record{ID: cmp.Or(i.newID(), spec.ID), Kind: spec.Kind,
		Target: strings.Join(spec.Targets, ","), Nodes: names,
		Detail: detailOf(kind.Help(), spec.Params), For: spec.For, Undo: u.encode()})
	if err != nil {
		return telemetry.Fault{}, fmt.Errorf("write the fault into the lab's journal: %w", err)
	}
	if record.Expires != nil && i.options.Keep != nil {
		if err := i.options.Keep(ctx, *record.Expires); err != nil {
			return telemetry.Fault{}, errors.Join(fmt.Errorf("start the process that heals the fault in time: %w", err), i.wire.Delete(ctx, record.ID))
		}
	}
	for n, name := range names {
		err := kind.Apply(ctx, i.engine, details[name], spec.Params, u.Nodes[n].Before, standing(records, details[name].ID, ""))
		if err != nil {
			return telemetry.Fault{}, errors.Join(fmt.Errorf("%s %s: %w", spec.Kind, name, err), i.undo(ctx, record))
		}
	}
	if err := i.moved(ctx, spec.Kind); err != nil {
		return telemetry.Fault{}, errors.Join(err, i.undo(ctx, record))
	}
	u.Verified = i.verify(ctx, kind, u)
	record.Undo = u.encode()
	if put, err := i.wire.Put(ctx, record); err == nil {
		record = put
	} // otherwise the fault is still active, and its verdict remains unknown

	// The fault is active. If one of these fails, the next command for the lab makes up for it.
	if kind.Traits().Instant {
		_ = i.endOutlivedLocked(ctx)
	}
	if record.Expires == nil && i.options.Follow != nil {
		_ = i.options.Follow(ctx)
	}

	return ofRecord(record, u), nil
}

// undo reverts a fault that could only be applied in part.
func (i *Injector) undo(ctx context.Context, record wire.Record) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTime)
	defer cancel()
	_, err := i.healNodes(ctx, record)
	return err
}

// moved calls Options.Moved if faults of this kind can change the addresses of nodes.
func (i *Injector) moved(ctx context.Context, kind string) error {
	if !TraitsOf(kind).EndsProcess || i.options.Moved == nil {
		return nil
	}
	if err := i.options.Moved(ctx); err != nil {
		return fmt.Errorf("tell the wire the addresses of the nodes: %w", err)
	}
	return nil
}

// detailOf describes the strength of a fault briefly.
func detailOf(help Help, p Params) string {
	var words []string
	for _, param := range help.Params {
		if v := p[param.Name]; v != "" {
			words = append(words, param.Name+" "+v)
		}
	}
	return strings.Join(words, ", ")
}

// List returns the active faults, oldest first, and whether they have an effect.
func (i *Injector) List(ctx context.Context) ([]telemetry.Fault, error) {
	records, err := i.wire.Records(ctx)
	if err != nil {
		return nil, err
	}
	states, err := i.wire.List(ctx)
	if err != nil {
		return nil, err
	}
	for n := range records {
		if kind, u, ok := onNodes(records[n]); ok && !IsHidden(records[n].ID) {
			u.Verified = i.verify(ctx, kind, u)
			records[n].Undo = u.encode()
		}
	}
	return Standings(records, states), nil
}

func onNodes(r wire.Record) (NodeKind, undo, bool) {
	if r.Link != nil {
		return nil, undo{}, false
	}
	kind, err := Lookup(r.Kind)
	if err != nil {
		return nil, undo{}, false
	}
	node, ok := kind.(NodeKind)
	u, err := undoOf(r)
	return node, u, ok && err == nil
}

// Heal undoes the faults with these IDs, newest first, and returns them. It skips those that are not active (any more).
func (i *Injector) Heal(ctx context.Context, ids ...string) ([]telemetry.Fault, error) {
	return i.heal(ctx, func(r wire.Record) bool { return slices.Contains(ids, r.ID) })
}

// HealAll undoes every fault.
func (i *Injector) HealAll(ctx context.Context) ([]telemetry.Fault, error) {
	return i.heal(ctx, func(wire.Record) bool { return true })
}

// HealOverdue undoes expired node faults, and hidden faults whose Curtain is gone. Link faults expire by themselves,
// unless Options.KeepLinks is set. It also returns the time at which the next fault expires, or nil if none does.
// First, it ends the faults of nodes that were revived or replaced in some other way than by healing.
func (i *Injector) HealOverdue(ctx context.Context) ([]telemetry.Fault, *time.Time, error) {
	if err := i.endOutlived(ctx); err != nil {
		return nil, nil, err
	}

	healed, err := i.heal(ctx, func(r wire.Record) bool { return r.Overdue && i.ends(r) })
	if err != nil {
		return healed, nil, err
	}
	records, err := i.wire.Records(ctx)
	if err != nil {
		return healed, nil, err
	}
	if ids := orphanedFaults(records); len(ids) > 0 {
		more, err := i.Heal(ctx, ids...)
		healed = append(healed, more...)
		if err != nil {
			return healed, nil, err
		}
		records = slices.DeleteFunc(records, func(r wire.Record) bool { return IsHidden(r.ID) })
	}
	var next *time.Time
	for _, r := range records {
		if i.ends(r) && r.Expires != nil && (next == nil || r.Expires.Before(*next)) {
			next = r.Expires
		}
	}
	return healed, next, nil
}

// ends reports whether the fault has to be ended by this package.
func (i *Injector) ends(r wire.Record) bool { return r.Link == nil || i.options.KeepLinks }

func (i *Injector) heal(ctx context.Context, meant func(wire.Record) bool) ([]telemetry.Fault, error) {
	records, err := i.wire.Records(ctx)
	if err != nil {
		return nil, err
	}
	records = slices.DeleteFunc(records, func(r wire.Record) bool { return !meant(r) })
	var healed []telemetry.Fault
	var errs []error
	var links []string
	for _, r := range slices.Backward(records) {
		if r.Link != nil {
			links = append(links, r.ID)
			continue
		}
		release, err := i.lock(ctx)
		if err != nil {
			errs = append(errs, err)
			break
		}
		fault, err := i.healNodes(ctx, r)
		release()
		if err != nil {
			errs = append(errs, fmt.Errorf("heal %s (%s %s): %w", r.ID, r.Kind, r.Target, err))
			continue
		}
		healed = append(healed, fault)
	}
	if len(links) > 0 {
		states, err := i.wire.Heal(ctx, links...)
		if err != nil {
			errs = append(errs, err)
		}
		for _, s := range states {
			healed = append(healed, ofState(s))
		}
	}
	return healed, errors.Join(errs...)
}

// healNodes undoes a node fault and then removes it from the journal. It reads the journal again, because another
// process may have changed it before this one got the lock.
func (i *Injector) healNodes(ctx context.Context, r wire.Record) (telemetry.Fault, error) {
	if r.Kind == kindCurtain {
		return ofRecord(r, undo{}), i.wire.Delete(ctx, r.ID)
	}
	kind, u, ok := onNodes(r)
	if !ok {
		return telemetry.Fault{}, hint.Wrap(fmt.Errorf("it was injected by another version of ddsctl, and this one cannot undo it"),
			"`ddsctl lab up --force-recreate` restores the nodes")
	}
	records, err := i.wire.Records(ctx)
	if err != nil {
		return telemetry.Fault{}, err
	}
	var errs []error
	for _, n := range u.Nodes {
		detail, err := i.detail(ctx, n.ID)
		if errors.Is(err, engine.ErrNotFound) {
			continue // the container is gone, together with its faults
		}
		if err == nil {
			others := standing(records, n.ID, r.ID)
			if err = kind.Undo(ctx, i.engine, detail, u.Params, n.Before, others); err == nil {
				err = i.restore(ctx, n, others)
			}
		}
		if err != nil && !errors.Is(err, engine.ErrNotFound) {
			errs = append(errs, fmt.Errorf("node %s: %w", n.Name, err))
		}
	}
	if len(errs) > 0 {
		return telemetry.Fault{}, errors.Join(errs...)
	}
	if err := i.moved(ctx, r.Kind); err != nil {
		return telemetry.Fault{}, err
	}
	return ofRecord(r, u), i.wire.Delete(ctx, r.ID)
}
