// Package explore finds out how a running lab fails. It injects one fault after another while the lab's traffic runs,
// and measures what the users notice, and how long it lasts.
//
//	trials := explore.Plan(snapshot, explore.Selection{})
//	result, err := explore.Run(ctx, lab, trials, explore.Options{Progress: show})
//	for _, finding := range result.Findings { ... } // the worst first
package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Lab is the part of a lab that is needed. *live.Lab implements it for running labs, and *simulate.Lab for simulated ones,
// whose method Now returns the simulated time.
type Lab interface {
	Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error]
	Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error)
	Faults(ctx context.Context) ([]telemetry.Fault, error)
	Heal(ctx context.Context, ids ...string) error
	check.Nodes
	trial.Guard
	// PrivateLogs writes the log of a node. A lab without logs returns an errors.ErrUnsupported.
	PrivateLogs(ctx context.Context, node string, spec engine.LogSpec, stdout, stderr io.Writer) error
	// StartNode starts a node that has exited. After an errors.ErrUnsupported, the node is restarted like the others.
	StartNode(ctx context.Context, node string) error
}

// faultsOnly is a Lab as its trial sees it.
type faultsOnly struct {
	step.Lab
	trial.Guard
	lab Lab
}

func (f faultsOnly) Faults(ctx context.Context) ([]telemetry.Fault, error) { return f.lab.Faults(ctx) }

// Options configure Run. Zero values mean the defaults.
type Options struct {
	Rest     time.Duration // how long the healthy lab is measured
	Hold     time.Duration // how long each fault lasts
	Recovery time.Duration // how long the lab may need to recover after a fault
	// Budget is the time for everything. Trials that do not fit are left out. 0 means no limit.
	Budget time.Duration
	// Earlier is the result that this one will be compared with. Its faults come first, whatever the Budget.
	Earlier Result
	// Restart restarts the broken nodes if the lab does not recover by itself, and all nodes if that does not help. Otherwise
	// Run stops then.
	Restart bool
	// DependsOn contains the services that each service needs. Restarts follow this order.
	DependsOn map[string][]string
	// Repair returns the command that restarts nodes in this order, for Result.Repair. Default: `ddsctl lab restart`.
	Repair func(nodes []string) string
	// Invariants must hold after each recovery. One that is broken in the healthy lab must not get worse.
	Invariants []format.Invariant
	// Once reports weak points without repeating their faults. Those of a simulation are never repeated.
	Once bool
	// QuotesLogs puts log lines into the fields that reports show. Otherwise they are PrivateLogs.
	QuotesLogs bool
	// Progress is called before and after each trial. It may be nil.
	Progress func(Event)
}

// The defaults of Options.
const (
	DefaultRest     = 10 * time.Second
	DefaultHold     = 8 * time.Second
	DefaultRecovery = 20 * time.Second
)

// usualRecovery is the time that most labs need to recover, for estimates.
const usualRecovery = 4 * time.Second

func (o Options) withDefaults() Options {
	set := func(d *time.Duration, usual time.Duration) {
		if *d <= 0 {
			*d = usual
		}
	}
	set(&o.Rest, DefaultRest)
	set(&o.Hold, DefaultHold)
	set(&o.Recovery, DefaultRecovery)
	if o.Progress == nil {
		o.Progress = func(Event) {}
	}
	return o
}

// Fit returns how many trials fit into the budget, and how long these take. It is an estimate, because nobody knows how
// long a lab needs to recover, and how many faults are repeated.
func (o Options) Fit(trials []Trial) (int, time.Duration) {
	o = o.withDefaults()
	each := o.Hold + usualRecovery
	if !o.Once {
		each += each / 2
	}
	fit := len(trials)
	if optional := slices.IndexFunc(trials, func(t Trial) bool { return !t.required }); o.Budget > 0 && optional >= 0 {
		fit = min(fit, max(optional, int((o.Budget-o.Rest)/each)))
	}
	return fit, o.Rest + time.Duration(fit)*each
}

// Event is the progress of Run.
type Event struct {
	Trial   Trial
	Index   int // of the trial, starting at 0; -1 while the healthy lab is measured
	Total   int
	Outcome *Outcome // nil before the trial
}

// Result is what Run found out.
type Result struct {
	Lab      string    `json:"lab"`
	Project  string    `json:"project"`
	Start    time.Time `json:"start"`
	Seconds  float64   `json:"seconds"`
	Baseline []Figures `json:"baseline"` // of the healthy lab, for each workload
	Outcomes []Outcome `json:"outcomes"` // in the order of the trials
	Findings []Finding `json:"findings"` // the worst first
	// Unconfirmed are the weak points that were seen once, but not when their fault was repeated.
	Unconfirmed []Finding `json:"unconfirmed,omitempty"`
	// LogNote says where the log is, if Findings have PrivateLogs.
	LogNote string `json:"log_note,omitempty"`
	// Broken describes what is still wrong with the lab at the end, or is "". Repair is the command that repairs its nodes,
	// or "" if they need none.
	Broken string `json:"broken,omitempty"`
	Repair string `json:"repair,omitempty"`
	// BrokenBefore are the invariants that did not hold before the first fault. Faults are judged by their numbers.
	// One without a number is Unchecked in each Outcome, until it holds again.
	BrokenBefore []Violation `json:"broken_before,omitempty"`
	// Targets are the nodes and links of the lab, and Invariants the names of those that were checked. Older results have neither.
	Targets    []string `json:"targets,omitempty"`
	Invariants []string `json:"invariants,omitempty"`
	// Hold is how long each fault lasted, in seconds. It is 0 in older results.
	Hold float64 `json:"hold_seconds,omitempty"`
	// Untried are the trials for which there was no time, or which came after the lab had not recovered.
	Untried []Trial `json:"untried"`
	// Unused are the links that were not tried, because they carried nothing in the healthy lab.
	Unused []string `json:"unused_links,omitempty"`
	// Unchecked are the links that a fault could interrupt, but that are used too seldom to tell whether they recover.
	Unchecked []string `json:"unchecked_links,omitempty"`
	// Stopped is the reason why Run ended early, or "".
	Stopped string `json:"stopped,omitempty"`
	// Refused are the connections to the outside that the private copy has tried to open.
	Refused egress.Refusals `json:"refused_connections,omitempty"`
	// Strain is a warning if the lab's programs had to wait for a processor, or "".
	Strain string `json:"strain,omitempty"`
	// ClientLimit names the workloads whose figures a limit of ddsctl's client has made worse during a fault.
	ClientLimit []string `json:"client_limit,omitempty"`
	// AtRest is how they waited while the Baseline was measured. Older results do not have it.
	AtRest *hostload.Disturbance `json:"disturbance_at_rest,omitempty"`
	// Healthy is the lab before the first fault, for the page's picture.
	Healthy telemetry.Snapshot `json:"-"`
}

// ErrUnfit means that nothing can be found out, because the lab has no traffic or fails without any fault.
var ErrUnfit = errors.New("the lab cannot be explored")

// maxFailing is the share of failed requests at rest up to which the effects of faults can be recognized.
const maxFailing = 0.2

// Run tries each fault, and returns the results up to the end or the interruption. It returns an error only if it could
// not measure the healthy lab.
func Run(ctx context.Context, lab Lab, trials []Trial, o Options) (Result, error) {
	o = o.withDefaults()
	w := observe.Watch(ctx, lab, observe.Options{})
	defer w.Close()

	r := Result{Start: w.Now(), Baseline: []Figures{}, Outcomes: []Outcome{}, Findings: []Finding{}, Untried: []Trial{}}
	if w.Simulated() {
		o.Once = true
	}
	guard, err := trial.Begin(ctx, faultsOnly{step.FaultsOnly(lab), lab, lab}, w, trial.Options{})
	if err != nil {
		return r, err
	}
	defer guard.End()

	o.Progress(Event{Index: -1, Total: len(trials)})
	e := &explorer{lab: lab, guard: guard, watcher: w, options: o}
	if err := e.rest(ctx); err != nil {
		return r, err
	}
	r.Lab, r.Project, r.Healthy = e.healthy.Lab, e.healthy.Project, e.healthy
	for _, f := range e.baseline {
		r.Baseline = append(r.Baseline, figuresOf(f))
	}
	r.Targets, r.Invariants = e.scope()
	r.Hold = o.Hold.Seconds()
	r.BrokenBefore = e.brokenBefore
	trials = byLoad(trials, e.restLoads(), e.checkedNodes()...) // more precisely than Plan could
	trials, r.Unused = e.use.busiestFirst(trials)
	trials = o.Earlier.First(prioritize(trials, e.usual, e.checkedNodes()...))
	fit, _ := o.Fit(trials)
	var unrepaired *Outcome
	for _, t := range trials {
		if !r.informative(t) {
			continue
		}
		index := len(r.Outcomes)
		late := o.Budget > 0 && !t.required && w.Now().Sub(r.Start)+o.Hold+usualRecovery > o.Budget
		if late || ctx.Err() != nil || r.Stopped != "" {
			r.Untried = append(r.Untried, t)
			continue
		}
		t = t.now(w.Last())
		o.Progress(Event{Trial: t, Index: index, Total: max(fit, index+1)})
		outcome := e.try(ctx, t)
		if outcome.needsRepetition() && !o.Once && ctx.Err() == nil {
			outcome = e.try(ctx, t.now(w.Last()))
		}
		if ctx.Err() != nil {
			r.Untried = append(r.Untried, t)
			continue
		}
		outcome, unrepaired = e.conclude(ctx, &r, outcome)
		r.Outcomes, r.Stopped = append(r.Outcomes, outcome), cmp.Or(r.Stopped, e.disturbed)
		o.Progress(Event{Trial: t, Index: index, Total: max(fit, index+1), Outcome: &outcome})
	}
	e.leftBehind(ctx, &r, unrepaired)
	if ctx.Err() != nil {
		r.Stopped = "interrupted"
	}
	r.Seconds = w.Now().Sub(r.Start).Seconds()
	r.Strain = hostload.Of(w.Since(time.Time{})).Warning()
	r.ClientLimit = slices.Compact(slices.Sorted(slices.Values(e.atClientLimit)))
	r.Unchecked = slices.Compact(slices.Sorted(slices.Values(e.unchecked)))
	r.AtRest = new(hostload.Of(e.usual))
	r.Findings = findings(r)
	return r, nil
}

// conclude repairs the lab after a trial, and repeats a trial that has shown a weak point. It returns the confirmed outcome, and
// the one that the lab has not recovered from, or nil.
func (e *explorer) conclude(ctx context.Context, r *Result, first Outcome) (Outcome, *Outcome) {
	if r.Stopped = e.resume(ctx, &first); r.Stopped != "" {
		return first, &first
	}
	if _, weak := r.finding(first); !weak || e.options.Once {
		return first, nil
	}
	second := e.try(ctx, first.now(e.watcher.Last()))
	if ctx.Err() != nil {
		return first, nil
	}
	r.Stopped = e.resume(ctx, &second)
	for _, v := range first.Violations {
		e.ledger.NoteRepetition(v.Invariant, second.changes[v.Invariant])
	}
	both := confirmed(first, second)
	for _, o := range []Outcome{first, second} {
		if f, weak := r.finding(o); weak && o.exceeds(both) {
			r.Unconfirmed = append(r.Unconfirmed, f)
		}
	}
	if r.Stopped != "" {
		return both, &second
	}
	return both, nil
}

// resume makes the lab ready for the next trial. It returns the reason if that is not possible, and otherwise "".
// After a repair, it checks the invariants: later trials would take what is lost by then for granted.
func (e *explorer) resume(ctx context.Context, o *Outcome) string {
	if !o.broken() {
		return ""
	}
	if !e.options.Restart {
		return "the lab did not recover from " + o.Words()
	}
	if err := e.repair(ctx, *o); err != nil {
		return fmt.Sprintf("the lab did not recover from %s, and restarting its nodes did not help: %v", o.Words(), err)
	}
	e.checkInvariants(ctx, o)
	return ""
}

// explorer is a Run in progress.
type explorer struct {
	lab      Lab
	guard    *trial.Trial
	watcher  *observe.Buffer
	options  Options
	healthy  telemetry.Snapshot // at rest
	baseline []impact.Figures
	usual    []telemetry.Snapshot // at rest
	lately   []telemetry.Snapshot // just before the last fault
	sent     map[string]float64   // calls or packets per second of each node at rest
	use      usage                // at rest
	periodic map[string]bool      // the nodes that exit at rest, too
	logged   map[string]bool      // the kinds of log lines at rest, after the name of their service
	inUse    []link               // before the last fault
	steady   time.Time            // since when no fault has affected the lab
	ledger   invariant.Ledger

	brokenBefore  []Violation // at rest
	atClientLimit []string    // the workloads that reached a limit of the client, once for each try
	unchecked     []string    // the links whose recovery a try has not checked
	earlier       []string    // the nodes of the latest fault on another target
	current       Trial
	// disturbed is why the lab can no longer be compared with its baseline, or "".
	disturbed string
}

// whyFailing returns what is known about the requests that fail at rest, and where to look further.
func whyFailing(seen []telemetry.Snapshot) string {
	const next = "`ddsctl dash` shows which link is slow or fails, and `ddsctl lab logs` why"
	if kinds := period.ErrorKinds(seen); len(kinds) > 0 {
		return "they fail with " + strings.Join(kinds, ", ") + "; " + next
	}
	return next
}

// rest measures the healthy lab.
func (e *explorer) rest(ctx context.Context) error {
	from := e.watcher.Now()
	period, err := e.watcher.Settled(ctx, from, from.Add(e.options.Rest))
	if err != nil {
		return err
	}
	last, err := lastWithTraffic(e.watcher.Since(from))
	if err != nil {
		return err
	}
	if len(last.Faults) > 0 {
		return hint.Wrap(fmt.Errorf("%w: it has an active fault, %s %s", ErrUnfit, last.Faults[0].Kind, last.Faults[0].Target), "ddsctl fault heal --all")
	}
	if last.Concealed {
		return hint.Wrap(fmt.Errorf("%w: an incident is under way", ErrUnfit), "solve it, or end it with `ddsctl fault heal --all`")
	}
	if spoilt := e.guard.Check(ctx); spoilt.Cause != "" {
		return hint.Wrap(fmt.Errorf("measure the healthy lab: %w", spoilt.Err()), "leave the lab alone, and try again")
	}
	e.usual, e.steady = e.watcher.Since(from), from
	period.Snapshots = e.watcher.Between(from, last.Time)
	e.healthy, e.baseline, e.sent = last, impact.Measure(period), sent(e.usual)
	for _, f := range e.baseline {
		if waits := hostload.Of(e.usual); isStarved(f, waits) {
			return errBusy(waits)
		}
		if f.Requests == 0 {
			return fmt.Errorf("%w: no request of %s has been answered", ErrUnfit, f.Workload)
		}
		if f.FailedShare() > maxFailing {
			failed := numfmt.Percent(f.FailedShare())
			return hint.Wrap(
				fmt.Errorf("%w: %s of the requests of %s fail without any fault", ErrUnfit, failed, f.Workload),
				"%s", whyFailing(e.usual))
		}
	}
	e.use, e.periodic = used(e.usual), map[string]bool{}
	for node := range exits(e.usual) {
		e.periodic[node] = true
	}
	e.learnLogs(ctx, from)
	return e.requireInvariants(ctx)
}
