package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"charm.land/lipgloss/v2"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace/preflight"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/sandbox"
	"github.com/ddsctl/ddsctl/runtime/userdata"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// Request describes the lab that a command needs.
type Request struct {
	Ref       string // a lab of the catalogue, a folder or a Compose file
	Source    Source
	IfRunning Policy

	AnyVariant    bool // for Adapt: a running lab keeps its variant and its nodes
	NoWire        bool
	NoClient      bool
	NoWait        bool
	DryRun        bool
	ForceRecreate bool
	KeepFaults    bool           // carry the faults and the traffic of a running lab over to the new files
	Scale         map[string]int // if not nil, only the number of nodes of these services changes
	Quiet         bool           // show a single line of progress instead of one for each node

	NeedsTraffic    bool // refuse a user's own project whose workloads the user has not started
	NeedsDisposable bool // refuse a user's own project

	RenewAnonymous bool // recreate the nodes with new anonymous volumes
	ResetVariables bool // drop the variables that the lab was started with

	// Replicas, if set, returns the number of nodes for the services that are not to follow the lab's files.
	Replicas func(*labs.Lab, engine.State) map[string]int
	// Adjust, if set, changes the lab after its files were read. The change is not stored with the running lab.
	Adjust func(*labs.Lab)
	// WorkloadInputs, if set, is another lab whose variables and CSV files the workloads read.
	WorkloadInputs *labs.Lab
	// LogFile is set for a copy that will be removed. If its start fails, its log is saved there.
	LogFile string
	// Data, if set, is copied into the new volumes of a private copy.
	Data *copies.Data
	// Helpers are the kinds of the services that Adjust adds as helpers, by their names.
	Helpers map[string]string
	// OnImage, if set, also gets the progress of the images, one call at a time.
	OnImage func(engine.ImageProgress)
	// Loan, if set, can restore a lab that the policy Adapt changes. A running copy then stands for its original.
	Loan *Loan
	// Check, if set, sees the lab's files and its state in the engine, and can refuse before anything changes.
	Check func(*labs.Lab, engine.State) error

	mayMove bool // the user has named the project, so the files of another folder may replace it
}

// Policy determines what Ensure does with a lab that is running already. A stopped one is always resumed.
type Policy int

const (
	// Update brings the project with the lab's name into the requested state. It recreates only what differs.
	Update Policy = iota
	// Adapt is for commands that use a lab. An attached project is used as it is, and a user's own keeps its nodes
	// unless the request needs another variant. A teaching lab is updated, but keeps its name, its ports and its
	// Compose options. A different lab, or the user's project in another folder, is never replaced.
	Adapt
	// Reuse changes nothing. Ref may also be the name of a running lab, or empty for the default one.
	Reuse
	// Start is like Update, but a lab keeps its Compose options unless the request chooses others, and the user's
	// project in another folder is only replaced if the request names it. A stopped lab also keeps its folder and its
	// variant, and Ref may be its name.
	Start
)

// Ensured is a lab that Ensure found or started.
type Ensured struct {
	Lab    Lab              // after a dry run, its state is the unchanged one
	Before Lab              // the project with its name, before any change
	Files  *labs.Lab        // nil if a running lab was used as it is
	Result lifecycle.Result // what changed
	Notes  []string         // what became of its faults; Ensure has printed them
	Kept   bool             // its nodes were not updated to its files

	// Building is how long it has taken to build and pull images.
	Building time.Duration

	workloadInputs *labs.Lab // as in Request

	ws      *Workspace
	started bool // it had no containers before
	reached bool // it existed before, and the request was not refused
	hadData bool // it had volumes before, kept by `lab down --keep-volumes`
}

// UnreadableError means that Ensure could not read the lab's files.
type UnreadableError struct{ error }

func (u UnreadableError) Unwrap() error { return u.error }

// Ensure finds or starts a lab. Every command that starts a lab does it here. The result is never nil: even after an
// error, its Cleanup removes what was started.
func (ws *Workspace) Ensure(ctx context.Context, r Request) (*Ensured, error) {
	e := &Ensured{ws: ws}
	r.Source.Sandbox = cmp.Or(string(ws.Sandbox), r.Source.Sandbox)
	found, asIs, err := ws.locate(ctx, &r)
	if err != nil || asIs {
		e.Lab = found
		return e, err
	}
	if err := ws.settleVariables(ctx, &r); err != nil {
		return e, err
	}
	if e.Files, err = r.Source.Open(ctx, r.Ref); err != nil {
		return e, UnreadableError{err}
	}
	e.Files.ShowLogs, e.workloadInputs = ws.ShowLogs, r.WorkloadInputs
	if r.Adjust != nil {
		r.Adjust(e.Files)
	}
	client, err := ws.Reach(ctx)
	if err != nil {
		return e, err // before the progress display starts
	}
	before, err := client.State(ctx, e.Files.Project.Name)
	if err != nil {
		return e, err
	}
	e.Lab = ws.labFrom(e.Files.Project.Name, before)
	e.Before, e.Kept = e.Lab, r.keepsNodes(e.Lab, e.Files)
	if err := r.mayTake(e.Lab, e.Files); err != nil {
		return e, err
	}
	if err := ws.mayReplace(ctx, r, e.Lab, e.Files); err != nil {
		return e, err
	}
	if err := ws.checkNeeds(ctx, r, e.Lab, e.Files); err != nil {
		return e, err
	}
	if r.Check != nil {
		if err := r.Check(e.Files, before); err != nil {
			return e, err
		}
	}
	e.started, e.hadData = !r.DryRun && len(before.Containers) == 0, len(before.Volumes) > 0
	e.reached = e.Lab.Exists() && e.Lab.State.Ours()
	if r.Loan != nil && r.IfRunning == Adapt && e.reached {
		if err := r.Loan.note(e); err != nil {
			return e, err
		}
		r.KeepFaults = !e.Kept // another variant may need a new traffic client
	}
	err = r.adviseFreePorts(e.up(ctx, client, r), e.Lab.Name)
	if err != nil && r.LogFile != "" {
		err = withSavedLog(err, e.SaveLog(ctx, r.LogFile, e.Secrets()))
	}
	return e, err
}

// up makes the engine's state match the lab's files.
func (e *Ensured) up(ctx context.Context, client Engine, r Request) (err error) {
	ws, spec := e.ws, e.Files.Spec()
	spec.Secrets = e.Secrets
	if spec.Options, err = r.Source.Words(); err != nil {
		return err
	}
	if spec.Project, err = e.withVariables(ctx, r, spec.Project); err != nil {
		return err
	}
	if r.RenewAnonymous {
		spec.Project, r.ForceRecreate = userdata.WithRenewal(spec.Project), true
	}
	if r.Replicas != nil {
		spec.Project = scaled(spec.Project, r.Replicas(e.Files, e.Lab.State))
	}
	for _, note := range e.Files.Notes {
		ws.Say("note: %s", note)
	}
	if err := e.checkSize(ctx, client, r, spec.Project); err != nil {
		return err
	}
	if r.Scale == nil {
		if err := ws.Launcher().Check(spec); err != nil {
			return err
		}
	}
	if !r.DryRun && !r.Quiet && r.Scale == nil {
		if err := ws.prepareCluster(ctx, client, e.Files); err != nil {
			return err
		}
	}
	box := sandbox.Sandbox(r.Source.Sandbox)
	copier := copies.NewCopier(client, box, r.Data)
	defer ws.sayFlaws(copier)
	if !r.DryRun {
		if err := ws.copyMounts(ctx, copier, spec.Project); err != nil {
			return err
		}
	}
	if mountsAgain := r.Scale == nil && !e.Kept; mountsAgain && !r.DryRun {
		if err := ws.checkMounts(ctx, box, spec.Project); err != nil {
			return err
		}
	}
	helpers, workloads, err := r.helpers(e.Files)
	if err != nil {
		return err
	}
	if !r.Quiet {
		SayTraffic(ws.Console, workloads...)
	}

	defer func() { ws.Warn(e.Result.Warnings...) }()
	var beforeSteps func(context.Context, plan.Plan)
	if !r.DryRun {
		change := ws.beginChange(ctx, e.Lab, e.Files, r.KeepFaults)
		beforeSteps = change.saveTraffic
		change.afresh = e.Lab.lostWire() && r.Scale == nil && !r.KeepFaults
		defer func() {
			change.finish(ctx, err)
			if err != nil && r.Adjust == nil { // a learner's program may fail in a lab that stays in use
				change.stopAgain(ctx)
			}
			e.Notes = change.notes
			if len(e.Notes) > 0 { // healing and injecting are part of the wait
				e.Result.Duration = time.Since(change.began)
			}
			e.Result.Warnings = append(e.Result.Warnings, change.warnings...)
		}()
	}

	progress := ws.Progress()
	steps := console.Steps(progress)
	if r.Quiet {
		steps.Step = func(lifecycle.Progress) { progress.Show(e.Lab.Name, e.Lab.Name, activity.Restoring()) }
	}
	showImage, began := steps.Image, time.Now()
	steps.Image = func(p engine.ImageProgress) {
		e.Building = time.Since(began)
		showImage(p)
		if r.OnImage != nil {
			r.OnImage(p)
		}
	}
	options := launch.UpOptions{Scale: r.Scale, Helpers: helpers,
		ForceRecreate: r.ForceRecreate, NoWait: r.NoWait, DryRun: r.DryRun, KeepNodes: e.Kept,
		FillVolume: copier.FillVolume(showCopying(progress)), BeforeSteps: beforeSteps}
	e.Result, err = ws.Launcher().Up(ctx, spec, options, steps)
	if err == nil && e.Kept && !r.DryRun && e.Before.Condition == Stopped {
		err = e.resumeOrphans(ctx, steps)
	}
	if r.Quiet {
		progress.Drop(e.Lab.Name)
	}
	progress.Close()
	if ctx.Err() == nil && (!r.Quiet || len(e.Before.Nodes()) == 0) { // old data may be why a start has failed
		for _, note := range anonymousNotes(spec.Project, e.Before.State, e.Result.Plan) {
			ws.Say("note: %s", note)
		}
	}
	if err != nil || r.DryRun {
		return preflight.Explain(ctx, client, err)
	}
	e.started = e.started && e.Result.Changed() // otherwise another command was faster
	state, err := client.State(ctx, e.Lab.Name)
	if err != nil {
		return err
	}
	e.Lab = ws.labFrom(e.Lab.Name, state)
	if err := ws.leaveForwarder(client, e.Lab); err != nil {
		e.Result.Warnings = append(e.Result.Warnings, err.Error())
	}
	return nil
}

// adviseFreePorts adds a command that uses free ports to the error of a request, if one of the lab's ports is taken.
func (r Request) adviseFreePorts(err error, name string) error {
	if !errors.Is(err, engine.ErrPortTaken) || r.Source.FreePorts {
		return err
	}

	words := []string{"ddsctl lab up"}
	if r.Ref != "" {
		words = append(words, quote.Path(r.Ref))
	}
	if r.Ref != name {
		words = append(words, "--name", name)
	}
	command := strings.Join(append(words, r.Source.flags()...), " ")

	return hint.Wrap(err, "%s, or let the lab have free ports: `%s --free-ports`", hint.Of(err), command)
}

// helpers returns the options for ddsctl's own containers in the lab, and the workloads in them.
func (r Request) helpers(lab *labs.Lab) (*helper.Options, []workload.Spec, error) {
	options := &helper.Options{NoWire: r.NoWire, NoClient: r.NoClient, Own: r.Helpers}
	options.Temporary = r.Source.Sandbox != "" && !r.Source.Keep
	if r.Source.NoTraffic {
		return options, nil, nil
	}

	declared := lab.Workloads()
	if r.Source.holdsTraffic(lab) {
		declared = AsManual(declared)
	}
	workloads, err := cmp.Or(r.WorkloadInputs, lab).Bind(declared)
	if err != nil {
		return nil, nil, err
	}
	options.Workloads = workload.Pack(workloads)
	for _, w := range workloads {
		expanded, _ := w.Expand() // only the hosts matter, and they have no variables
		options.Targets = append(options.Targets, expanded.Target...)
		options.Files = append(options.Files, w.TLS.CAFile)
	}
	return options, workloads, nil
}

// Again returns the request that a running lab was started with. Helpers that were left out stay out.
func (l Lab) Again() Request {
	noWire := l.Exists() && !l.HasHelper(engine.HelperWire) && !l.lostWire()
	return Request{Ref: l.Ref(), Source: l.Asked(), NoWire: noWire}
}

// AgainFrom is like Again, but for other files. It leaves out the options that belong to the previous files, such as
// the variant.
func (l Lab) AgainFrom(ref string) Request {
	r := l.Again()
	was := r.Source.Asked
	r.Ref, r.Source.Asked = ref, origin.Asked{FreePorts: was.FreePorts, NoTraffic: was.NoTraffic}
	r.Source.Sandbox, r.Source.Keep, r.Source.Listed = was.Sandbox, was.Keep, was.Listed
	return r
}

// Started reports whether the lab was absent before.
func (e *Ensured) Started() bool { return e.started }

// Reached reports whether Ensure has worked on a lab that existed before, even if it has failed.
func (e *Ensured) Reached() bool { return e.reached }

// SayUp prints a line about what changed.
func (e *Ensured) SayUp() {
	e.ws.Say("%s is up: %s%s", e.ws.PaintErr(e.Lab.Name, lipgloss.NewStyle().Bold(true)), e.Result.Summary(), console.Took(e.Result))
}

// SayReplacedCopy prints a note if the original of a lab has replaced a copy, which may have the user's edits.
func (e *Ensured) SayReplacedCopy() {
	if was := e.Before; was.Exists() && e.Files != nil && e.Files.IsOriginal() && was.Source != e.Files.Source {
		e.ws.Say("note: %s now runs the original files instead of those in %s; "+
			"to go back: `ddsctl lab apply %s --name %[1]s`", was.Name, was.Source, quote.Path(was.Source))
	}
}

// Discard kills and removes a private copy with all its data. It keeps the images, so that the next Ensure starts the
// copy afresh without a build.
func (e *Ensured) Discard(ctx context.Context) error {
	return copies.Discard(ctx, e.ws.client, e.ws.Sandbox, e.Lab.Name)
}

// cleanupTimeout limits how long Cleanup takes.
const cleanupTimeout = 2 * time.Minute

// Cleanup removes the lab if Ensure started it, even if ctx has ended. Volumes that existed before stay.
func (e *Ensured) Cleanup(ctx context.Context) error {
	if !e.started {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
	defer cancel()
	if _, err := e.ws.Down(ctx, e.Lab.Name, lifecycle.DownOptions{KeepVolumes: e.hadData}); err != nil {
		err = fmt.Errorf("remove the lab that this command started: %w", err)
		return hint.Wrap(err, "try again: %s", e.Lab.DownCommand())
	}
	return nil
}
