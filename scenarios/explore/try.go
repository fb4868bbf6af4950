package explore

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/step"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Outcome is what happened during and after a fault.
type Outcome struct {
	Trial
	// Verified is what ddsctl measured of the fault itself: yes, no or unknown. Without yes, an outcome without harm
	// proves nothing.
	Verified string   `json:"verified"`
	Effects  []Effect `json:"effects"` // for each workload
	// Recovered is nil if nobody noticed the fault and no node was damaged. Otherwise it is true if the lab became as healthy
	// as before, which took Recovery seconds after the fault was healed.
	Recovered *bool   `json:"recovered,omitempty"`
	Recovery  float64 `json:"recovery_seconds,omitempty"`
	// Storm is the node whose calls have increased most if the lab did not recover, or nil if none sends much more than at
	// rest.
	Storm *Storm `json:"storm,omitempty"`
	// Lost is the first Damage of the kind Silent, or nil if there is none.
	Lost *Lost `json:"lost,omitempty"`
	// Damage lists the nodes that have exited, restarted or stopped working, apart from what the fault itself does.
	Damage []Damage `json:"damage,omitempty"`
	// Causes are the places at which requests failed or waited.
	Causes []Cause `json:"causes,omitempty"`
	// SlowLookup is a caller of the killed node that waited for the name server, or "".
	SlowLookup string `json:"slow_lookup,omitempty"`
	// Violations are the invariants that do not hold after the recovery. Unchecked names those that could not be checked,
	// because they did not hold before the fault or could not be measured.
	Violations []Violation `json:"violations,omitempty"`
	Unchecked  []string    `json:"unchecked,omitempty"`
	// Idle lists the nodes that did not get their requests back, because others have taken over.
	Idle []string `json:"idle,omitempty"`
	// Logs are the most telling new log lines.
	Logs []LogLine `json:"logs,omitempty"`
	// PrivateLogs take the place of Logs if reports may not quote the lab. Only a terminal may show them.
	PrivateLogs []LogLine `json:"-"`
	// Repeated is true if the fault was tried twice. The outcome then contains only the harm that was seen both times.
	Repeated bool `json:"repeated,omitempty"`
	// Error is the reason why the fault could not be injected, or what has disturbed its measurement.
	Error string `json:"error,omitempty"`

	before  []invariant.Reading         // of each invariant, before the fault
	changes map[string]invariant.Change // by the name of the invariant
}

// Level is how much the users of a workload notice a fault.
type Level string

// The levels, from the best to the worst.
const (
	Unknown Level = "unknown" // it could not be measured, there were too few requests, or the fault was not effective
	None    Level = "none"
	Slow    Level = "slow"
	Errors  Level = "errors" // some requests fail
	Outage  Level = "outage" // nearly all requests fail
)

var levels = []Level{Unknown, None, Slow, Errors, Outage}

// Effect is what the users of one workload notice.
type Effect struct {
	Figures
	Level Level `json:"level"`
	// Low and High are the smallest and the largest share of failed requests in equal parts of the fault's duration.
	Low  float64 `json:"failed_low"`
	High float64 `json:"failed_high"`
	// Felt is the number of seconds from the injection until the first noticed effect, or nil if there was none.
	Felt *float64 `json:"felt_seconds,omitempty"`
	// TimedOut is the share of the failed requests that the client gave up, because there was no response in time.
	TimedOut float64 `json:"timed_out,omitempty"`
	// Errors names the usual kinds of errors, the most frequent first, such as "status 502, timeout".
	Errors string `json:"errors,omitempty"`
	// Node is the node that the workload's clients call, or "" if their target is not a single node.
	Node string `json:"node,omitempty"`
}

// Worst returns the worst level of all workloads.
func (o Outcome) Worst() Level {
	worst := Unknown
	for _, e := range o.Effects {
		worst = worse(worst, e.Level)
	}
	return worst
}

// noticed reports whether users have noticed the fault.
func (o Outcome) noticed() bool { return o.Worst() != None && o.Worst() != Unknown }

// broken reports whether the lab has not recovered.
func (o Outcome) broken() bool { return o.Recovered != nil && !*o.Recovered }

// harmful reports whether the fault has done any harm, even if users have not noticed it.
func (o Outcome) harmful() bool {
	return o.noticed() || o.broken() || len(o.Damage) > 0 || len(o.Violations) > 0
}

func worse(a, b Level) Level {
	if slices.Index(levels, a) > slices.Index(levels, b) {
		return a
	}
	return b
}

// Limits for recognizing an effect. Smaller differences happen without a fault, too.
const (
	minFailed   = impact.MinShare // more failed requests than at rest
	nearlyAll   = 0.9             // failed requests in an outage
	slowFactor  = 2               // percentile compared with the one at rest
	slowSeconds = 0.02            // and this much more
	parts       = 3               // equal parts of a fault's duration
)

var noticeable = impact.Limits{Share: minFailed, Delay: slowSeconds * 1000 * time.Millisecond}

// try injects a fault, measures its effect, heals it and waits until the lab has recovered.
func (e *explorer) try(ctx context.Context, t Trial) (o Outcome) {
	o = Outcome{Trial: t, Verified: string(wire.Unknown), Effects: []Effect{}}
	steps := e.guard.Steps()
	if t.Target != e.current.Target {
		e.earlier = e.current.nodes()
	}
	e.current = t
	o.before = e.readInvariants(ctx)
	begin := e.watcher.Now()
	e.noteHealthy(begin)
	defer func() { // after an interruption, too
		e.atClientLimit = append(e.atClientLimit, telemetry.AtClientLimit(e.watcher.Since(begin))...)
		if err := steps.Undo(ctx); err != nil && o.Error == "" {
			o.Error = err.Error()
		}
		e.discardIfSpoilt(ctx, &o)
	}()
	injection := steps.Do(ctx, step.Step{Name: "fault", Inject: t.Fault})
	if injection.Err != nil {
		o.Error = injection.Err.Error()
		return o
	}
	injected := e.watcher.Now()
	period, err := e.watcher.Settled(ctx, injected.Add(e.options.Hold/8), injected.Add(e.options.Hold))
	if err != nil {
		o.Error = err.Error()
		return o
	}
	o.Verified = string(e.guard.Effect(ctx, injection.Faults))
	for _, usual := range e.baseline {
		o.Effects = append(o.Effects, e.effect(usual, begin, period, o.Verified))
	}
	if o.Worst() == Errors || o.Worst() == Outage {
		o.Causes = e.causes(e.watcher.Since(injected), false)
	}
	if o.noticed() {
		o.SlowLookup = e.slowLookup(ctx, t)
	}
	if err := steps.Do(ctx, step.Step{Heal: "fault"}).Err; err != nil {
		o.Error = err.Error()
		return o
	}
	if e.aftermath(ctx, &o, begin, e.watcher.Now()) != nil {
		return o
	}
	if !o.broken() {
		e.checkInvariants(ctx, &o)
	}
	switch {
	case !o.harmful():
	case e.options.QuotesLogs:
		o.Logs = e.newLogs(ctx, o, begin)
	default:
		o.PrivateLogs = e.newLogs(ctx, o, begin)
	}
	return o
}

// discardIfSpoilt replaces an outcome by the reason why it proves nothing. Verified already says whether the fault has
// had an effect.
func (e *explorer) discardIfSpoilt(ctx context.Context, o *Outcome) {
	if ctx.Err() != nil {
		return
	}
	spoilt := e.guard.Check(ctx, trial.NoEffect)
	if spoilt.Cause == "" {
		return
	}

	if spoilt.Cause.Lasts() || o.broken() {
		e.disturbed = spoilt.Why
	}
	*o = Outcome{Trial: o.Trial, Verified: string(wire.Unknown), Effects: []Effect{}, Error: spoilt.Why}
}

// effect compares a workload in the period of a fault with its figures at rest. begin is the time of the injection.
func (e *explorer) effect(usual impact.Figures, begin time.Time, period expect.Run, verified string) Effect {
	effect, certain := e.compare(usual, period)
	effect.Node = called(e.healthy, usual.Workload)
	effect.Low, effect.High = effect.Failed, effect.Failed
	length, spared := period.End.Sub(period.Start)/parts, 0
	for i := range parts {
		from := period.Start.Add(time.Duration(i) * length)
		if part, _ := e.compare(usual, e.watcher.Period(from, from.Add(length))); part.Level != Unknown {
			effect.Low, effect.High = min(effect.Low, part.Failed), max(effect.High, part.Failed)
			if part.Level == None {
				spared++
			}
		}
	}
	switch {
	case effect.Level == Slow && spared > parts/2:
		effect.Level = None // a single pause of a busy machine makes some requests slow, too
	case effect.Level != None && !certain:
		effect.Level = Unknown
	}
	if effect.Level == None && verified != string(wire.Yes) {
		effect.Level = Unknown
	}
	if effect.Level != None && effect.Level != Unknown {
		effect.Felt = e.felt(usual, begin)
		kinds := errorKinds(e.watcher.Since(begin), usual.Workload)
		effect.TimedOut, effect.Errors = kinds["timeout"], strings.Join(errorWords(kinds), ", ")
	}
	if effect.isMachines(usual, hostload.Of(e.watcher.Between(period.Start, period.End))) {
		effect.Level, effect.Felt = Unknown, nil
	}
	return effect
}

// compare returns the figures and the level of a workload in a period, and whether that level is beyond chance.
func (e *explorer) compare(usual impact.Figures, period expect.Run) (effect Effect, certain bool) {
	now := usual.Compare(period, noticeable)
	effect = Effect{Figures: figuresOf(now.Figures), Level: None}
	// Clients in a closed loop send nothing while they wait, so their missing responses count as failed.
	if now.Fewer > max(now.Failing, now.Slow) && e.closedLoop(usual.Workload) {
		now.Failing = now.Fewer
		effect.Failed = max(effect.Failed, 1-now.SuccessRate()/usual.SuccessRate())
	}
	switch {
	case now.Slow > now.Failing:
		effect.Level = Slow
	case now.Failing != impact.Absent && effect.Failed >= nearlyAll:
		effect.Level = Outage
	case now.Failing != impact.Absent:
		effect.Level = Errors
	case now.Requests == 0:
		effect.Level = Unknown
	}
	return effect, max(now.Failing, now.Slow) == impact.Clear
}

func (e *explorer) closedLoop(name string) bool {
	return slices.ContainsFunc(e.healthy.Traffic, func(t telemetry.Traffic) bool {
		return t.Workload == name && t.Loop == string(workload.LoopClosed)
	})
}

// called returns the node that a workload's clients call, or "" if their target is not a single node.
func called(s telemetry.Snapshot, workload string) string {
	for _, t := range s.Traffic {
		target, err := url.Parse(t.Target)
		if t.Workload == workload && err == nil && slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool { return n.Name == target.Hostname() }) {
			return target.Hostname()
		}
	}
	return ""
}

// felt returns the number of seconds until the first Snapshot by which the users of a workload noticed something.
func (e *explorer) felt(usual impact.Figures, begin time.Time) *float64 {
	for _, s := range e.watcher.Since(begin) {
		if sofar, _ := e.compare(usual, e.watcher.Period(begin, s.Time)); worse(sofar.Level, None) != None {
			return new(s.Time.Sub(begin).Seconds())
		}
	}
	return nil
}
