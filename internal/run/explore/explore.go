// Package explore runs `ddsctl explore` on a lab, and prints and saves its results. It also turns them into verdicts
// for CI.
package explore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/stored"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
)

// Options are the options for exploring a lab.
type Options struct {
	explore.Options
	explore.Selection
	Source  workspace.Source
	DryRun  bool
	Calls   bool              // break one call at a time, instead of nodes and links
	Target  string            // the URL that the user of a sweep requests, instead of the lab's workloads
	Headers map[string]string // of the requests to Target
	Keep    bool
	HTML    string
	Save    string
	Compare string
	// FailIfWorse makes a change for the worse an unmet check.
	FailIfWorse bool
	JUnit       bool
	// simulated explores a model of the lab in virtual time.
	Simulated bool
	Model     string
	Seed      uint64
	// stays is true if the lab keeps running afterwards.
	stays    bool
	attached bool
	sandbox  sandbox.Sandbox // of a private copy, whose results have the name of its original
	traffic  []workload.Spec
	target   workload.Spec // for Target
	// readRefused returns the refused connections of a real lab. It is nil for a model.
	readRefused func() (egress.Refusals, error)
	// whereIsLog returns the words for the place of a real lab's log. It saves that of a copy. It is nil for a model.
	whereIsLog func() string
	// noTraffic is the reason why a dry run is all that is possible, or nil.
	noTraffic error
	// earlierSweep is the result in Compare, for Calls, or nil.
	earlierSweep *calls.Result
	// unfinished is true if the exploration has ended early, or has measured no fault. Its page then replaces no file.
	unfinished bool
	// began is when the Budget began to run, without the time for builds. It is zero for a model.
	began time.Time
}

// Run tries one fault after another on the lab that ref names, and prints its weak points.
func Run(ctx context.Context, ws *workspace.Workspace, o Options, ref string) (err error) {
	if o.FailIfWorse && (o.Compare == "" || o.DryRun) { // an error, because this gate could never fail
		return exit.Usagef("--fail-if-worse needs --compare, and cannot be used with --dry-run")
	}
	if err := o.checkCalls(); err != nil {
		return err
	}
	switch {
	case o.Compare == "":
	case o.Calls:
		o.earlierSweep, err = stoppable.Call(ctx, func() (*calls.Result, error) { return readSweep(o.Compare) })
	default:
		o.Earlier, err = stoppable.Call(ctx, func() (explore.Result, error) { return readExplored(o.Compare) })
	}
	if err != nil {
		return err
	}
	if err := overwrite.Check("--html", o.HTML, o.Compare, o.Model); err != nil {
		return err
	}
	if o.JUnit && o.DryRun {
		return exit.Usagef("--dry-run has no results for -o junit: use -o json")
	}
	if o.Simulated {
		return exploreSimulated(ctx, ws.Console, o, ref)
	}
	if o.Model != "" {
		return exit.Usagef("--model is for a simulation: add --simulated")
	}
	o.began = time.Now()
	request := workspace.Request{Ref: ref, Source: o.Source, IfRunning: workspace.Reuse, DryRun: o.DryRun}
	kind := workspace.KeptIf(o.Keep)
	return ws.ForTest(ctx, request, kind, func(ws *workspace.Workspace, request workspace.Request) error {
		return exploreLab(ctx, ws, o, request)
	})
}

// exploreLab explores real containers.
func exploreLab(ctx context.Context, ws *workspace.Workspace, o Options, request workspace.Request) (err error) {
	request.Check = func(files *labs.Lab, _ engine.State) error {
		return cmp.Or(o.checkPage(files), o.use(explore.DeclaredTraffic(files)))
	}
	up, err := ws.Ensure(ctx, request)
	if !o.Keep {
		defer func() { err = errors.Join(err, up.Cleanup(ctx)) }()
	}
	switch {
	case err != nil:
		return err
	case up.Files != nil && o.DryRun: // it is not running
		ws.Say("%s is not running, so this plan comes from the links that its files declare", up.Lab.Name)
		return exploreModel(ctx, ws.Console, o, request.Ref, up.Files)
	case up.Files != nil:
		up.SayUp()
	}
	o.began = o.began.Add(up.Building)
	done := ws.Working(up.Lab.Name, "connecting")
	lab, err := ws.OpenLive(ctx, up.Lab)
	done()
	if err != nil {
		return err
	}
	defer func() { _ = lab.Close() }()
	if !o.DryRun {
		if _, err := lab.Reserve(ctx); err != nil { // until Close, so that it also covers the traffic of --target
			return err
		}
	}
	if err := o.use(runningTraffic(ctx, lab)); err != nil {
		return err
	}
	o.attached, o.sandbox = up.Lab.Attached(), ws.Sandbox
	o.describe(up.Lab, lab.Definition)
	o.stays = o.Keep || !up.Started()
	var earlier egress.Refusals // of the copies that a sweep has replaced
	o.readRefused = func() (egress.Refusals, error) {
		refused, err := ws.Refused(ctx, up.Lab.Name)
		return egress.Sum(earlier, refused), err
	}
	if err := lab.CheckMove(ctx); err != nil {
		return err
	}
	if !o.Calls {
		o.QuotesLogs = lab.Secrets(ctx).Quotes()
		o.whereIsLog = func() string {
			if o.stays {
				return "`ddsctl lab logs --lab " + up.Lab.Name + "` shows the log."
			}
			if file := up.SaveLog(ctx, stored.NewLog(o.sandbox.Original(up.Lab.Name)), lab.Secrets(ctx)); file != "" {
				return "The log is in " + quote.Path(file)
			}
			return ""
		}
		return tryFaults(ctx, ws.Console, o, lab, lab.Definition)
	}
	if !up.Started() { // its data is not ours to remove
		return sweepCalls(ctx, ws.Console, o, lab, nil)
	}
	return sweepCalls(ctx, ws.Console, o, lab, func(ctx context.Context) (*live.Lab, error) {
		var err error
		if earlier, err = o.refused(nil); err != nil {
			return nil, err
		}
		if err := errors.Join(lab.Close(), up.Cleanup(ctx)); err != nil {
			return nil, err
		}
		if up, err = ws.Ensure(ctx, request); err != nil {
			return nil, err
		}
		again, err := ws.OpenLive(ctx, up.Lab)
		lab = cmp.Or(again, lab)
		return again, err
	})
}

// budgetLeft returns what the preparation so far has left of the Budget. Only a Budget without a limit gives 0.
func (o Options) budgetLeft() time.Duration {
	if o.Budget == 0 || o.began.IsZero() {
		return o.Budget
	}
	return max(o.Budget-time.Since(o.began), time.Nanosecond)
}

// refused returns the connections to the outside that the lab has been refused so far, and the failure with what they
// add to it. The failure may be nil.
func (o Options) refused(failure error) (egress.Refusals, error) {
	if o.readRefused == nil {
		return nil, failure
	}
	refused, err := o.readRefused()
	return refused, refused.Check(cmp.Or(failure, err))
}

// use notes the traffic of the exploration. A dry run needs none.
func (o *Options) use(traffic []workload.Spec, err error) error {
	if o.Target != "" && (err == nil || errors.Is(err, explore.ErrNoTraffic)) {
		o.traffic = []workload.Spec{o.target}
		return nil
	}
	if o.Calls && errors.Is(err, explore.ErrNoTraffic) {
		return hint.Wrap(explore.ErrNoTraffic, "name the URL that its users request: --target %s",
			explore.Entrance(nil))
	}
	o.traffic = traffic
	if o.DryRun && errors.Is(err, explore.ErrNoTraffic) {
		o.noTraffic = err
		return nil
	}
	return err
}

// exploreSimulated explores a model of the lab.
func exploreSimulated(ctx context.Context, con *console.Console, o Options, ref string) error {
	if ref == "" {
		return exit.Usagef("name a lab or a folder to simulate, such as `ddsctl explore sharded-redis --simulated`")
	}
	definition, err := o.Source.Open(ctx, ref)
	if err != nil {
		return err
	}
	return exploreModel(ctx, con, o, ref, definition)
}

// exploreModel explores a simulation of the lab with these files.
func exploreModel(ctx context.Context, con *console.Console, o Options, ref string, definition *labs.Lab) (err error) {
	if err := o.use(explore.DeclaredTraffic(definition)); err != nil {
		return err
	}
	var edited *scenario.EditedModel
	if o.Model != "" {
		if edited, err = scenario.ReadModel(ctx, o.Model, o.Source, ref, definition); err != nil {
			return err
		}
	}
	m, err := edited.For(con, definition)
	if err != nil {
		return err
	}
	o.Once = o.Simulated
	lab, err := simulate.Open(definition, m, o.Seed, time.Now())
	if err != nil {
		return err
	}
	return tryFaults(ctx, con, o, lab, definition)
}

// tryFaults plans and tries the faults, and prints and saves the result. definition is nil for an attached project.
func tryFaults(ctx context.Context, con *console.Console, o Options, lab explore.Lab, definition *labs.Lab) error {
	if err := o.checkPage(definition); err != nil {
		return err
	}
	trafficTimeout := 30 * time.Second
	if o.noTraffic != nil {
		trafficTimeout = 0
	}
	done := con.Working("without faults", "waiting for traffic")
	seen, err := explore.Look(ctx, lab, trafficTimeout)
	done()
	if err != nil {
		_, err = o.refused(err)
		return err
	}
	if o.noTraffic != nil {
		seen = explore.AsIfUsed(seen)
		con.Warn(fmt.Sprintf("%v; %s", o.noTraffic, hint.Of(o.noTraffic)))
	}
	trials, err := explore.Plan(seen, o.Selection)
	if err != nil {
		return exit.AsUsage(err)
	}
	warnOfUnion(con, o.Only, explore.Kinds())
	o.Budget = o.budgetLeft()
	ordered := o.Earlier.First(trials)
	fit, usual := o.Fit(ordered)
	length := expectedLength(o.Options, fit, usual)
	if o.DryRun {
		return tellTrials(con, ordered, fit, length)
	}
	if !o.Simulated {
		con.Say("%s: %s while its traffic is running, in %s", seen.Project, plural.Count(fit, "fault"), length)
		if o.Compare != "" {
			tellRequired(con, o.Compare)
		}
	}
	progress := con.Progress()
	o.Progress = func(e explore.Event) { showTrial(progress, e) }
	result, err := explore.Run(ctx, lab, trials, o.Options)
	progress.Close()
	if result.Refused, err = o.refused(err); err != nil {
		return err
	}
	result.Project = o.sandbox.Original(result.Project)
	result.Healthy.Project = result.Project
	if !o.stays {
		result.Broken, result.Repair = "", ""
	}
	if slices.ContainsFunc(result.Findings, func(f explore.Finding) bool { return len(f.PrivateLogs) > 0 }) {
		result.LogNote = "Reports quote the services' log lines only with --show-logs. " + o.whereIsLog()
		defer con.Say("\n%s", result.LogNote)
	}
	defer tellAftermath(con, result)
	comparison := result.Since(o.Earlier)
	switch {
	case o.JUnit && o.Compare != "":
		err = record.JUnit(con.Stdout, []record.Record{changeCases(result, comparison.Gate)})
	case o.JUnit:
		err = record.JUnit(con.Stdout, []record.Record{WeakPointCases(result)})
	case o.Compare != "":
		err = tellComparison(con, result, comparison)
	case con.Format != output.Table:
		err = con.Print(result, nil, nil)
	default:
		err = tellExplored(con, result)
	}
	tellRefused(con, o, result.Refused)
	tellLimits(con, result, o.Restart)
	o.unfinished = ctx.Err() != nil || !hasMeasuredFault(result)
	if err = errors.Join(err, saveExplored(con, o, definition, result), ctx.Err()); err != nil {
		return err
	}
	if o.Compare == "" {
		return requireMeasuredFault(result)
	}
	tellGate(con, comparison.Gate, o.Compare, "nodes and links")
	if !o.FailIfWorse && !comparison.Gate.Passes() {
		con.Say("with --fail-if-worse, this result has the exit code %d", exit.Unmet)
	}
	return exit.UnmetUnless(!o.FailIfWorse || comparison.Gate.Passes())
}

func readExplored(file string) (r explore.Result, err error) {
	raw, err := userfile.Read(file, userfile.Data)
	if err != nil {
		return r, fmt.Errorf("earlier result: %w", err)
	}
	if err := json.Unmarshal(raw, &r); err != nil || r.Outcomes == nil {
		return r, hint.Wrap(fmt.Errorf("%s is not a result of ddsctl explore", file),
			"`ddsctl explore LAB -o json > %s` writes one", quote.Path(file))
	}
	return r, nil
}
