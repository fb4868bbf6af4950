// Package scenario runs and simulates scenarios on a lab, and prints the results.
package scenario

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/version"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/play"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/report"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
)

// Options are the options for running a scenario.
type Options struct {
	Name   string
	Seed   uint64
	Repeat int
	Keep   bool
	Out    string
	Trust  bool
	Format string
}

// Run plays the scenario that ref names on its lab, saves the runs, and prints their verdicts.
func Run(ctx context.Context, ws *workspace.Workspace, o Options, ref string) error {
	if err := CheckResultFormat(o.Format); err != nil {
		return err
	}
	if o.Repeat < 1 {
		return exit.Usagef("--repeat must be at least 1")
	}
	found, err := openScenario(ctx, ref)
	if err != nil {
		return err
	}
	runs := &scenarioRuns{ws: ws, options: o, found: found, store: record.NewStore(o.Out)}
	return runs.withLab(ctx, func() error {
		for range o.Repeat {
			if err := runs.round(ctx, curve.Entries(found.Scenario)); err != nil {
				return err
			}
			if ctx.Err() != nil {
				break
			}
		}
		return runs.tell(ctx)
	})
}

// scenarioRuns are the runs of one command.
type scenarioRuns struct {
	ws        *workspace.Workspace
	options   Options
	found     library.Found
	modelFile string // that Measure will write, or ""
	store     record.Store

	lab      workspace.Request  // see withLab
	started  *workspace.Ensured // the lab, if it was started for the runs
	replicas map[string]int     // by service, at the start of the current run in a lab that existed before
	traffic  []workload.Spec    // of the last run
	refused  egress.Refusals    // until the end of the last run
	records  []record.Record
	folders  []record.Folder
}

// round runs each entry once and gives each a report that compares them.
func (r *scenarioRuns) round(ctx context.Context, entries []script.Compare) error {
	first := len(r.records)
	for _, entry := range entries {
		if err := r.one(ctx, entry, r.folders[first:]); err != nil {
			return err
		}
		if ctx.Err() != nil {
			break
		}
	}

	page := func(w io.Writer) error { return report.HTML(w, r.records[first:]...) }
	for _, folder := range r.folders[first:] {
		if err := folder.Write(record.ReportFile, page); err != nil {
			return err
		}
	}
	return nil
}

// one runs an entry. earlier are the runs that it is compared with.
func (r *scenarioRuns) one(ctx context.Context, entry script.Compare, earlier []record.Folder) error {
	lab, err := r.up(ctx, entry)
	if err != nil {
		return err
	}
	defer func() { _ = lab.Close() }()

	folder, err := r.store.Create(r.found.Name, time.Now())
	if err != nil {
		return err
	}
	users, err := usersTraffic(ctx, lab, r.found.Scenario)
	if err != nil {
		return err
	}
	var used play.Lab = lab
	if len(users) > 0 {
		used, r.traffic = withUsersTraffic{lab}, users
	}
	show := newTimeline(r.ws, r.found.Scenario)
	run, err := play.Run(ctx, used, r.found.Scenario, play.Options{
		Scenario: r.found.Name, Lab: lab.Slug, Project: r.ws.Sandbox.Original(lab.Project), Seed: r.options.Seed,
		Entry: entry, Environment: Environment(ctx, r.ws), HistoryFile: folder.File, Progress: show.event,
		Check: lab.CheckMove,
	})
	show.close()
	if err := lab.ReturnTraffic(ctx); err != nil {
		r.ws.Warn(err.Error())
	}
	r.scaleBack(ctx, lab)
	refused, unread := r.ws.Refused(ctx, lab.Project)
	run.Refused, r.refused = refused.Since(r.refused), refused
	if err := run.Refused.Check(cmp.Or(err, unread)); err != nil {
		return fmt.Errorf("scenario %s: %w", r.found.Name, err)
	}
	run.Command, run.Script = r.command(run.Seed), string(r.found.Text)
	if lab.Definition != nil {
		run.Variant = lab.Definition.Variant
	}
	run.SetTraffic(r.traffic)
	compareWith(&run, entry, earlier)
	if r.found.File != "" { // the library has no secrets
		hideSecrets(&run, lab.Secrets(ctx), append(r.found.Scenario.Traffic(), r.traffic...))
	}
	r.records, r.folders = append(r.records, run), append(r.folders, folder)
	return folder.Save(run)
}

// compareWith notes the design that a run has played, and the earlier runs of the same comparison.
func compareWith(run *record.Record, entry script.Compare, earlier []record.Folder) {
	run.Design = entry.Name
	for _, other := range earlier {
		run.ComparedWith = append(run.ComparedWith, other.Name)
	}
}

// command returns the command that repeats a run.
func (r *scenarioRuns) command(seed uint64) string {
	name := r.found.Name
	if r.found.File != "" {
		name = r.found.File
		if !strings.ContainsAny(name, `/\`) {
			name = "./" + name
		}
	}
	return fmt.Sprintf("ddsctl scenario run %s --seed %d", quote.Path(name), seed)
}

// up starts the scenario's lab in the required variant, or uses the one that is running. The lab is reserved until it
// is closed.
func (r *scenarioRuns) up(ctx context.Context, entry script.Compare) (*live.Lab, error) {
	request := r.request(entry)
	r.traffic = r.found.Scenario.Workloads
	request.NeedsTraffic = r.found.Scenario.Workloads == nil
	request.Check = func(lab *labs.Lab, state engine.State) error {
		if len(state.Containers) > 0 {
			if err := r.ws.RequireNoTrial(ctx, lab.Project.Name); err != nil {
				return err
			}
		}
		if err := cmp.Or(r.checkModelFile(lab), r.bind(lab)); err != nil {
			return err
		}
		r.traffic = simulate.Workloads(lab, r.found.Scenario)
		if own, err := lab.Bind(r.traffic); err == nil && r.found.Scenario.Workloads == nil { // Ensure reports the error
			r.traffic = own
		}
		if err := r.found.Scenario.Check(settingOf(lab, state), entry); err != nil {
			return err
		}
		for _, counts := range scaleSteps(r.found.Scenario) {
			if err := r.ws.CheckScale(lab, state, counts); err != nil {
				return fmt.Errorf("scenario %s: %w", r.found.Name, err)
			}
		}
		return nil
	}
	up, err := r.ws.Ensure(ctx, request)
	r.remember(ctx, up, err)
	if err == nil && up.Files == nil {
		err = r.bindAttached(ctx, up.Lab)
	}
	if err != nil {
		return nil, err
	}

	if up.Lab.HasRealData() {
		workspace.SaySending(r.ws.Console, up.Lab.Name, r.found.Scenario.Workloads...)
	}
	lab, err := r.ws.OpenLive(ctx, up.Lab)
	if err != nil {
		return nil, err
	}
	if _, err := lab.Reserve(ctx); err != nil {
		return nil, errors.Join(err, lab.Close())
	}
	return lab, nil
}

// source returns how to read the lab for an entry.
func (r *scenarioRuns) source(entry script.Compare) workspace.Source {
	return workspace.Source{Variant: cmp.Or(entry.Variant, r.found.Scenario.Variant), Trust: r.options.Trust}
}

// settingOf returns what a scenario can refer to in a lab that has this state in the engine.
func settingOf(lab *labs.Lab, state engine.State) script.Setting {
	setting := library.SettingOf(lab)
	setting.OtherWorkloads = !state.Empty()
	for _, container := range state.Containers { // a running lab may have been scaled
		if _, ok := setting.Services[container.Service]; ok {
			setting.Services[container.Service] = max(setting.Services[container.Service], container.Number)
		}
	}
	return setting
}

// Environment describes the machine that a run takes place on.
func Environment(ctx context.Context, ws *workspace.Workspace) record.Environment {
	e := record.Environment{Ddsctl: version.Get().Version}
	client, err := ws.Engine(ctx)
	if err != nil {
		return e
	}
	info, err := client.Info(ctx)
	if err != nil {
		return e // a report is useful without it
	}
	e.Kernel, e.OS, e.Arch, e.CPUs, e.Memory = info.KernelVersion, info.OS, info.Arch, info.CPUs, info.MemoryBytes
	if info.Name != "" {
		e.Engine = info.Name + " " + info.Version
	}
	return e
}

// openScenario is library.Open, which ctx can abandon.
func openScenario(ctx context.Context, ref string) (library.Found, error) {
	return stoppable.Call(ctx, func() (library.Found, error) { return library.Open(ref) })
}
