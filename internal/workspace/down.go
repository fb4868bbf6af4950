package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
	"github.com/ddsctl/ddsctl/scenarios/copies"
)

// Detach heals the active faults of an attached project and removes ddsctl's helpers.
func (ws *Workspace) Detach(ctx context.Context, lab Lab, options lifecycle.DownOptions, force bool) (DownResult, error) {
	options.KeepVolumes, options.DeleteVolumes = false, false // only the journal of faults goes
	if !options.DryRun {
		if err := ws.healAttached(ctx, lab); err != nil {
			if !force {
				return DownResult{}, hint.Wrap(fmt.Errorf("detach from %s: heal its faults: %w", lab.Name, err),
					"the helpers are still there, so you can try again; `ddsctl detach --force %s` removes them anyway", lab.Name)
			}
			ws.Say("warning: faults on the nodes of %s may still be active: %v", lab.Name, err)
		}
	}
	result, err := ws.Down(ctx, lab.Name, options)
	result.detached = len(lab.Nodes()) > 0
	return result, err
}

// healAttached heals all faults. They are recorded in the wire's journal, so if the wire is not running, it is started
// first.
func (ws *Workspace) healAttached(ctx context.Context, lab Lab) error {
	_, err := helper.Find(lab.State, engine.HelperWire)
	switch {
	case err == nil:
	case len(lab.Nodes()) == 0:
		return nil // the project and its faults are gone
	case lab.hasJournal():
		if err := ws.attachWire(ctx, lab); err != nil {
			return err
		}
	default:
		return nil // without a wire there are no faults
	}
	handle, err := ws.OpenFaults(ctx, lab)
	if err != nil {
		return err
	}
	return errors.Join(handle.HealAll(ctx), handle.Close())
}

// attachWire adds the wire to an attached project again.
func (ws *Workspace) attachWire(ctx context.Context, lab Lab) error {
	progress := ws.Progress()
	defer progress.Close()
	to := launch.Attachment{Project: lab.Name, Lab: lab.Slug, Source: lab.Source, Helpers: helper.Options{NoClient: true}}
	if _, err := ws.Launcher().Attach(ctx, to, console.Steps(progress)); err != nil {
		return fmt.Errorf("restart the wire, which has the list of faults: %w", err)
	}
	return nil
}

func (l Lab) hasJournal() bool {
	for _, v := range l.State.Volumes {
		if v.Labels[engine.LabelAttached] != "" {
			return true
		}
	}
	return false
}

// DownResult is a lab in the JSON output of `ddsctl lab down`. It must stay compatible.
type DownResult struct {
	Name    string         `json:"name"`
	Changed bool           `json:"changed"`
	DryRun  bool           `json:"dry_run,omitempty"`
	Removed []plan.Outcome `json:"removed"`

	summary  string
	detached bool
}

// DownName returns the project to remove. Even a project without containers may be removed: its start may have been
// interrupted just before something was created. If no lab matches the argument, DownName returns the argument together
// with the error to report in case there was nothing to remove.
func (ws *Workspace) DownName(ctx context.Context, all []Lab, args []string) (string, error) {
	if len(args) == 0 {
		if own := Having(withoutPrivate(all), Running, Stopped, Absent); len(own) == 1 {
			return own[0].Name, nil
		}
		lab, err := Pick(all, "")
		return lab.Name, err
	}
	if named := slices.IndexFunc(all, func(l Lab) bool { return l.isNamed(args[0]) }); named >= 0 {
		all = all[named : named+1] // even if only its volumes are left, and a copy is running
	}
	lab, err := Pick(all, args[0])
	if lab.Condition == Foreign {
		return "", lab.RequireRunning()
	}
	if err == nil || !errors.Is(err, engine.ErrNotFound) {
		return lab.Name, err
	}
	if name, ok := ws.projectName(ctx, args[0]); ok {
		return name, nil
	}
	if LooksLikePath(args[0]) {
		return "", err
	}
	return args[0], err
}

// HasNamed reports whether a command has named the lab that it has picked to remove. word is its argument, or "".
//
// The name of an original does not name its copy, except for a listed one, which takes its place. A command
// without an argument names the only lab, unless LabVariable names another one. If that lab is a user's own project, it
// must also be the one in the working directory, or be running while the working directory has no project.
func (ws *Workspace) HasNamed(ctx context.Context, lab Lab, word string) bool {
	switch {
	case word != "":
		return word != lab.Slug || lab.isNamed(word) || lab.isListedCopyOf(word)
	case ws.DefaultLab != "":
		return lab.Preferred
	case lab.Disposable(), lab.Matches("."):
		return true
	}

	if files, err := Read(ctx, "."); err == nil {
		return files.Project.Name == lab.Name
	}

	return lab.Exists()
}

// OtherFolder returns the folder that owns a lab's volumes, if a command has reached the lab by its name but is about a
// project with the same name in another folder. That is the folder in word if word is a path, and otherwise the working
// directory. In all other cases, it returns "".
func (ws *Workspace) OtherFolder(ctx context.Context, lab Lab, word string) string {
	if !LooksLikePath(word) {
		word = "."
	}
	files, err := Read(ctx, word)
	if err != nil || files.Project.Name != lab.Name {
		return ""
	}

	for _, v := range lab.DeletableVolumes() {
		if folder := cmp.Or(v.Folder, lab.Source); folder != "" && !sameFolder(files.Source, folder) {
			return folder
		}
	}

	return ""
}

// sameFolder reports whether two sources of labs are in one folder, even if a symbolic link leads to it.
func sameFolder(a, b string) bool {
	first, errFirst := os.Stat(userdata.FolderOf(a))
	second, errSecond := os.Stat(userdata.FolderOf(b))
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}

// isPrivateCopy reports whether the lab is in the sandbox of this command or of another one.
func (l Lab) isPrivateCopy() bool { return l.copyIn != "" || l.sandbox != "" }

// DataVolumes returns the volumes that hold a user's data. A private copy has none.
func (l Lab) DataVolumes() []userdata.Volume {
	if l.isPrivateCopy() {
		return nil
	}

	return userdata.Volumes(l.State)
}

// AsItsFilesSay handles a lab whose volumes were created while it was a teaching lab. If its files now make it a
// user's own project, it returns a lab in which the named volumes hold the user's data, and true.
func (ws *Workspace) AsItsFilesSay(ctx context.Context, l Lab) (Lab, bool) {
	asUsers := l
	asUsers.State = userdata.AsUsers(l.State)
	if len(asUsers.DataVolumes()) == len(l.DataVolumes()) {
		return l, false
	}
	if files, ok := ws.Definition(ctx, l); !ok || files.Disposable() {
		return l, false
	}

	return asUsers, true
}

// DeletableVolumes returns the volumes with a user's data that `lab down --volumes` deletes.
func (l Lab) DeletableVolumes() []userdata.Volume {
	return userdata.Having(l.DataVolumes(), userdata.Exclusive)
}

// DownCommand returns the command that removes the lab, for hints.
func (l Lab) DownCommand() string { return "ddsctl lab down " + l.Name }

// DownOrDetach takes a lab down. It only detaches from an attached project: the project keeps running, and only
// ddsctl's helpers are removed.
func (ws *Workspace) DownOrDetach(ctx context.Context, running []Lab, name string, options lifecycle.DownOptions) (DownResult, error) {
	for _, l := range running {
		if l.Name == name && l.Attached() {
			return ws.Detach(ctx, l, options, false)
		}
	}
	return ws.Down(ctx, name, options)
}

// Down removes what ddsctl created for a project. A user's volumes stay unless the options say otherwise, and a private
// copy goes with all its volumes.
func (ws *Workspace) Down(ctx context.Context, name string, options lifecycle.DownOptions) (DownResult, error) {
	if _, err := ws.Reach(ctx); err != nil {
		return DownResult{}, err
	}
	name = ws.Sandbox.Name(name)
	before, _ := ws.client.State(ctx, name) // the launcher reports an error
	lab := ws.labFrom(name, before)
	options.Private = options.Private || lab.isPrivateCopy()
	progress := ws.Progress()
	result, err := ws.Launcher().Down(ctx, name, options, console.Steps(progress))
	progress.Close()
	if err != nil {
		return DownResult{}, fmt.Errorf("take down %s: %w", name, err)
	}
	ws.Warn(result.Warnings...)
	if !options.DryRun && result.Changed() && origin.Of(before).Source != labs.SourceCatalogue {
		if err := ws.RemoveVariantImages(ctx, name); err != nil {
			ws.Warn(err.Error())
		}
	}
	if !options.DryRun && lab.copyIn != "" {
		if err := copies.RemoveIfEmpty(ctx, ws.client, lab.copyIn); err != nil {
			ws.Warn(err.Error())
		}
	}
	removed := result.Outcomes
	if removed == nil {
		removed = []plan.Outcome{}
	}
	return DownResult{Name: name, Changed: result.Changed(), DryRun: options.DryRun, Removed: removed,
		summary: result.Summary() + " in " + console.Seconds(result.Duration)}, nil
}

// SayDown prints what was removed.
func (ws *Workspace) SayDown(r DownResult) {
	switch {
	case !r.Changed:
		ws.Say("%s: nothing to remove", r.Name)
	case r.DryRun:
		for _, x := range r.Removed {
			line := "would remove " + x.Kind + " " + x.Name
			if x.Reason != "" {
				line += " (" + x.Reason + ")"
			}
			ws.Say("%s", line)
		}
	case r.detached:
		ws.Say("%s is detached and keeps running: %s", r.Name, r.summary)
	default:
		ws.Say("%s: %s", r.Name, r.summary)
	}
}
