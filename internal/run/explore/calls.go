package explore

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/record"
)

// sweepInterval is the time between Snapshots during a sweep. Each run of an action waits for a few.
const sweepInterval = 100 * time.Millisecond

// checkCalls refuses the flags whose promise a sweep of calls cannot keep.
func (o *Options) checkCalls() error {
	switch {
	case !o.Calls && o.Target != "":
		return exit.Usagef("--target needs --calls; for other faults, start traffic with `ddsctl traffic start`")
	case !o.Calls:
		return nil
	case o.Simulated:
		return exit.Usagef("--calls needs real containers, because a simulation has no calls: leave out --simulated")
	case o.DryRun:
		return exit.Usagef("--calls has no --dry-run, because it learns the calls by sending requests")
	case o.Target != "":
		if err := o.bindTarget(); err != nil {
			return exit.Usagef("--target: %v", err)
		}
	}
	return nil
}

// recreation replaces a lab with a new one.
type recreation func(ctx context.Context) (*live.Lab, error)

// sweepDisplay shows the progress of a sweep between its other output.
type sweepDisplay struct {
	con  *console.Console
	open *output.Progress // nil while other output is printed
}

// preparationKey is the item of the display that is not a try.
const preparationKey = ""

// prepare shows what the sweep does outside of its tries.
func (d *sweepDisplay) prepare(text string) {
	if d.open == nil {
		d.open = d.con.Progress()
	}
	d.open.Update(preparationKey, "preparing", output.Working, text)
}

// progress returns the display for the tries.
func (d *sweepDisplay) progress() *output.Progress {
	if d.open == nil {
		d.open = d.con.Progress()
	}
	d.open.Drop(preparationKey)
	return d.open
}

func (d *sweepDisplay) close() {
	if d.open != nil {
		d.progress().Close()
		d.open = nil
	}
}

// sweepCalls breaks one call at a time, and prints and saves the result. recreate may be nil.
func sweepCalls(ctx context.Context, con *console.Console, o Options, lab *live.Lab, recreate recreation) error {
	if err := o.checkPage(lab.Definition); err != nil {
		return err
	}
	warnOfUnion(con, o.Only, calls.AllKindNames())
	others, err := o.startTarget(ctx, lab)
	if err != nil {
		return err
	}
	con.Say("%s: its traffic is paused, so that each action runs alone", lab.Project)
	shown := &sweepDisplay{con: con}
	shown.prepare("watching the lab at rest")
	budget := o.budgetLeft()
	var planned calls.Result
	options := calls.Options{
		Actions: calls.ActionsOf(o.traffic), Invariants: o.Invariants, Recovery: o.Recovery, Budget: budget,
		Hold: max(o.Hold, time.Millisecond), Others: others, Spares: calls.Sparing(o.Skip),
		Earlier: o.earlierSweep,
		Restarting: func(services []string) {
			const text = "restarting %s, to reset connections and in-memory caches (--skip 'kill-*' leaves that out)"
			shown.close()
			con.Say(text, strings.Join(services, ", "))
			shown.prepare("restarting services")
		},
		Recording: func(a calls.Action) { shown.prepare("recording the calls of " + a.Name) },
		Planned: func(sofar calls.Result, tries []calls.Try) {
			planned = sofar
			shown.close()
			tellPlan(con, sofar, tries, budget, recreate != nil)
			tellTimeLeft(con, sofar, len(tries), o.Budget, o.budgetLeft())
			if o.Compare != "" && len(tries) > 0 {
				tellRequired(con, o.Compare)
			}
		},
		Select: func(all []calls.Try) ([]calls.Try, error) {
			tries, err := calls.Selecting(o.Only, o.Skip)(all)
			if err != nil {
				return nil, exit.AsUsage(err)
			}
			return tries, nil
		},
		Progress: func(outcome calls.Outcome, index, total int) {
			showTry(shown.progress(), planned.Label(outcome.Try), outcome, index, total)
		},
	}
	if recreate != nil {
		options.Recreate = func(ctx context.Context) (calls.Lab, error) {
			shown.close()
			con.Say("recreating %s, because a fault has left it broken", lab.Project)
			again, err := recreate(ctx)
			if err != nil {
				return nil, err
			}
			lab = again
			shown.prepare("watching the new lab")
			lab.SetInterval(sweepInterval)
			_, err = o.startTarget(ctx, lab)
			return lab, err
		}
	}
	lab.SetInterval(sweepInterval)
	result, err := calls.Run(ctx, lab, options)
	shown.close()
	result.Project = o.sandbox.Original(result.Project)
	var unfit error // for any verdict
	result.Refused, unfit = o.refused(nil)
	if o.stays {
		err = errors.Join(err, o.stopTarget(ctx, lab))
	}
	if unfit != nil || (len(result.Outcomes)+len(result.Untried) == 0 && err != nil) {
		return result.Refused.Check(cmp.Or(unfit, err))
	}
	o.unfinished = err != nil || ctx.Err() != nil || len(result.Outcomes) == 0
	err = errors.Join(err, reportSweep(con, o, lab.Definition, result, recreate != nil), ctx.Err())
	if err != nil || o.Compare == "" {
		return err
	}
	comparison := result.Since(*o.earlierSweep)
	tellGate(con, comparison, o.Compare, "calls")
	return exit.UnmetUnless(comparison.Passes())
}

func readSweep(file string) (*calls.Result, error) {
	raw, err := userfile.Read(file, userfile.Data)
	if err != nil {
		return nil, fmt.Errorf("earlier result: %w", err)
	}

	var r calls.Result
	if err := json.Unmarshal(raw, &r); err != nil || r.Actions == nil {
		return nil, hint.Wrap(fmt.Errorf("%s is not a result of ddsctl explore --calls", file),
			"`ddsctl explore LAB --calls -o json > %s` writes one", quote.Path(file))
	}
	return &r, nil
}

func showTry(p *output.Progress, label string, o calls.Outcome, index, total int) {
	switch o.Verdict {
	case expect.Holds:
		p.Update(label, label, output.Done, "the user gets "+o.User.Words())
	case expect.Fails:
		p.Update(label, label, output.Failed, o.Breaks())
	case expect.Unknown:
		p.Update(label, label, output.Skipped, o.Why)
	default:
		p.Update(label, label, output.Working, fmt.Sprintf("%d of %d", index+1, total))
	}
}

// reportSweep prints and saves a result. recreates is whether the sweep was allowed to recreate the lab.
func reportSweep(con *console.Console, o Options, definition *labs.Lab, r calls.Result, recreates bool) error {
	var err error
	switch {
	case o.JUnit && o.earlierSweep != nil:
		run := sweepAsRun(r)
		run.Expectations = r.Since(*o.earlierSweep).Cases()
		err = record.JUnit(con.Stdout, []record.Record{run})
	case o.JUnit:
		err = record.JUnit(con.Stdout, []record.Record{TryCases(r)})
	case con.Format != output.Table:
		err = con.Print(r, nil, nil)
	default:
		err = tellSweep(con, r)
	}
	if o.JUnit || con.Format != output.Table {
		con.Say("\n%s", summaryText(r))
	}
	tellRefused(con, o, r.Refused)
	tellAdvice(con, r, recreates)
	if o.stays && len(r.Broken) > 0 {
		con.Say("\n%s keeps what the faults have done, so this does not hold: %s", r.Project, calls.Quoted(r.Broken))
	}
	err = errors.Join(err, o.writePage(con, func(w io.Writer) error { return calls.WritePage(w, r) }))
	repeatable := slices.DeleteFunc(slices.Clone(r.Findings), func(f calls.Finding) bool { return !f.HasScenario() })
	if o.Save != "" && len(repeatable) < len(r.Findings) {
		con.Say("\nno scenario can compare writes or see a cached failure: use --compare, or add an invariant")
	}
	switch {
	case len(repeatable) == 0:
		return err
	case o.Save == "":
		con.Say("\nwith --save FOLDER, each broken call becomes a scenario that repeats it")
		return err
	}
	needs := o.testSetup(definition, r.Lab, r.Project)
	var tests []explore.Test
	for _, f := range repeatable {
		for _, atCall := range f.PerCall() {
			text := atCall.Scenario(needs.Lab, needs.Variant, needs.Workloads)
			name := atCall.Name()
			if slices.ContainsFunc(tests, func(t explore.Test) bool { return t.Name == name }) {
				name = explore.ScenarioName(f.Action.Name + " " + name)
			}
			tests = append(tests, explore.Test{Name: name, Text: text, Fails: true})
		}
	}
	return errors.Join(err, o.saveTests(con, definition, needs, tests))
}
