package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/report"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

// SimulateOptions are the options for simulating a scenario.
type SimulateOptions struct {
	Options
	Model     string
	ShowModel bool
	Against   string
	Within    string
}

// Simulate is like Run, but plays the scenario in virtual time.
func Simulate(ctx context.Context, ws *workspace.Workspace, o SimulateOptions, ref string) error {
	if err := CheckResultFormat(o.Format); err != nil {
		return err
	}
	within, err := strconv.ParseFloat(strings.TrimSuffix(o.Within, "%"), 64)
	if err != nil || within <= 0 || !strings.HasSuffix(o.Within, "%") {
		return exit.Usagef("invalid value: --within %q: use a percentage such as 15%%", o.Within)
	}
	found, err := openScenario(ctx, ref)
	if err != nil {
		return err
	}
	runs := &scenarioRuns{ws: ws, options: o.Options, found: found, store: record.NewStore(o.Out)}
	var measured record.Record
	if o.Against != "" {
		measured, err = stoppable.Call(ctx, func() (record.Record, error) {
			r, _, err := runs.store.Load(o.Against)
			return r, err
		})
		if err != nil {
			return err
		}
	}
	var edited *EditedModel
	for i, entry := range curve.Entries(found.Scenario) {
		lab, err := runs.source(entry).Open(ctx, found.Lab())
		if err != nil {
			return err
		}
		if o.ShowModel { // the output may go to the model's file, which the shell has already emptied
			return model.Of(lab).Encode(ws.Stdout)
		}
		if i == 0 {
			if edited, err = runs.readModel(ctx, o.Model, lab); err != nil {
				return err
			}
		}
		m, err := edited.For(ws.Console, lab)
		if err != nil {
			return err
		}
		begun := time.Now()
		run, err := simulate.Run(ctx, lab, m, found.Scenario, simulate.Options{Scenario: found.Name, Seed: o.Seed, Entry: entry, Start: begun,
			Environment: record.Environment{Ddsctl: version.Get().Version, Engine: "none: simulated", Network: "simulation"}})
		if err != nil {
			return fmt.Errorf("scenario %s: %w", found.Name, err)
		}
		ws.Say("simulated %.0f s in %.1f s: %s", run.Duration().Seconds(), time.Since(begun).Seconds(), run.Snapshots[len(run.Snapshots)-1].Sources[0].Text)
		folder, err := runs.store.Create(found.Name+".simulated", begun)
		if err != nil {
			return err
		}
		compareWith(&run, entry, runs.folders)
		runs.records, runs.folders = append(runs.records, run), append(runs.folders, folder)
		if err := folder.Save(run); err != nil {
			return err
		}
	}
	shown := runs.records
	if o.Against != "" {
		shown = append([]record.Record{measured}, shown...)
	}
	if err := runs.folders[0].Write(record.ReportFile, func(w io.Writer) error { return report.HTML(w, shown...) }); err != nil {
		return err
	}
	if o.Against != "" {
		return compared(ws.Console, o, runs.records[0], measured, within/100)
	}
	return runs.tell(ctx)
}

// compared prints a comparison of a simulated run and a measured run.
func compared(con *console.Console, o SimulateOptions, simulated, measured record.Record, within float64) error {
	all, err := simulate.Compare(simulated, measured, within)
	if err != nil {
		return err
	}
	agree := true
	var rows [][]string
	simulated.Expectations, simulated.Histories, simulated.Steps = nil, nil, nil // for JUnit, the comparisons are the cases
	for _, c := range all {
		show := func(v float64) string { return fmt.Sprintf("%.1f ms", v*1000) }
		if c.Figure == "succeeded" {
			show = func(v float64) string { return fmt.Sprintf("%.1f/s", v) }
		}
		verdict := "agrees"
		result := expect.Result{Text: c.Phase + ": " + c.Figure, Verdict: expect.Holds,
			Expected: show(c.Measured) + " within " + o.Within, Measured: show(c.Simulated) + " in the simulation"}
		if !c.Agrees {
			agree, verdict, result.Verdict = false, "differs", expect.Fails
		}
		simulated.Expectations = append(simulated.Expectations, result)
		rows = append(rows, []string{c.Phase, c.Figure, show(c.Measured), show(c.Simulated), fmt.Sprintf("%+.1f %%", 100*c.Off), verdict})
	}
	con.Format = output.Table
	if o.Format == "json" {
		con.Format = output.JSON
	}
	if o.Format == "junit" {
		err = record.JUnit(con.Stdout, []record.Record{simulated})
	} else {
		err = con.Print(all, []string{"PHASE", "FIGURE", "MEASURED", "SIMULATED", "OFF", "WITHIN " + o.Within}, rows)
	}
	if err != nil {
		return err
	}
	if !agree {
		return exit.Status(exit.Unmet)
	}
	return nil
}

// Measure writes a model with the service times of a scenario's lab.
func Measure(ctx context.Context, ws *workspace.Workspace, o Options, ref string) error {
	found, err := openScenario(ctx, ref)
	if err != nil {
		return err
	}
	o.Out = cmp.Or(o.Out, modelFile(found))
	if err := overwrite.Check("--out", o.Out, found.File); err != nil {
		return err
	}
	runs := &scenarioRuns{ws: ws, options: o, found: found, modelFile: o.Out}
	return runs.withLab(ctx, func() error { return runs.measure(ctx) })
}

func (r *scenarioRuns) measure(ctx context.Context) error {
	ws, found := r.ws, r.found
	running, err := r.up(ctx, script.Compare{})
	if err != nil {
		return err
	}
	defer func() { _ = running.Close() }()
	if running.Definition == nil {
		return fmt.Errorf("measure %s: %w", running.Project, running.DefinitionError)
	}
	if err := r.checkModelFile(running.Definition); err != nil {
		return err
	}
	client, err := running.Traffic(ctx)
	if err != nil {
		return err
	}
	m := model.Of(running.Definition)
	lab := running.Definition
	workloads := simulate.Workloads(lab, found.Scenario)
	if found.Scenario.Workloads == nil { // those of the scenario have their inputs already
		if workloads, err = lab.Bind(workloads); err != nil {
			return err
		}
	}
	workloads = origin.MoveTargets(workloads, running.Moved)
	if err := running.CheckMove(ctx); err != nil {
		return err
	}
	err = simulate.MeasureServices(ctx, client, lab, workloads, m, func(name string) { ws.Say("measuring %s", name) })
	if err := errors.Join(err, running.ReturnTraffic(ctx)); err != nil {
		return err
	}
	e := Environment(ctx, ws)
	m.Measured = fmt.Sprintf("%s on %s/%s, kernel %s, %d CPUs", time.Now().Format(time.DateOnly), e.OS, e.Arch, e.Kernel, e.CPUs)
	if err := r.saveModel(lab, m); err != nil {
		return err
	}
	_, err = fmt.Fprintln(ws.Stdout, r.modelFile)
	return err
}
