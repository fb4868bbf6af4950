package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// locate looks for the running lab that a request is about, and reports whether it is to be used as it is. Otherwise it
// may adapt the request to that lab.
func (ws *Workspace) locate(ctx context.Context, r *Request) (found Lab, asIs bool, err error) {
	if r.IfRunning == Update {
		return found, false, nil
	}

	all, err := ws.Labs(ctx)
	switch {
	case r.IfRunning == Start: // Ensure reports mistakes in the files before an engine that does not answer
		ws.locateToStart(ctx, r, all)
		return found, false, nil
	case err != nil:
		return found, false, err
	case r.IfRunning == Reuse:
		return r.locateToReuse(all)
	}

	return r.locateToAdapt(ctx, Having(all, Running, Stopped))
}

func (ws *Workspace) locateToStart(ctx context.Context, r *Request, all []Lab) {
	r.mayMove = r.Source.Name != ""
	if l, ok := ws.toResume(ctx, *r, all); ok {
		r.resume(l)
		r.Source.shellFirst = true
	} else if l, ok := r.startedBefore(ctx, all); ok {
		if len(l.Nodes()) == 0 { // `docker compose down` leaves the helpers, but the project's variables go with it
			if dropped := l.variables.unset(); len(dropped) > 0 {
				ws.Say("note: %s has no nodes left, so it drops the variables that it was started with: %s",
					l.Name, strings.Join(dropped, ", "))
			}
			l.variables = nil
		}
		r.Source.KeepVariables(l.Asked())
		if kept := r.inherit(l); len(kept) > 0 {
			ws.Say("note: %s keeps the options that it was started with: %s", l.Name, strings.Join(kept, " "))
		}
	}
}

func (r *Request) locateToReuse(all []Lab) (found Lab, asIs bool, err error) {
	found, err = Pick(all, r.Ref)
	switch {
	case r.Ref != "" && errors.Is(err, engine.ErrNotFound):
	case err != nil:
		return found, false, err
	case found.Condition == Stopped && !found.Attached():
		r.resume(found)
	case found.Condition == Absent && r.Ref != "": // an empty Ref would open the working directory
		r.Source.Name = found.Name
	default:
		return found, true, found.RequireRunning()
	}

	return found, false, nil
}

func (r *Request) locateToAdapt(ctx context.Context, existing []Lab) (found Lab, asIs bool, err error) {
	for _, l := range existing {
		chosen := l.Name == r.Source.Name || (r.Source.Name == "" && l.Matches(r.Ref))
		if !chosen || !l.Attached() {
			continue
		}
		if variant := r.Source.Variant; variant != "" {
			err = l.RequireOwn("start the variant "+variant+" of",
				"start the lab itself instead: ddsctl lab up "+quote.Path(r.Ref))
		}
		return l, true, cmp.Or(err, l.RequireRunning())
	}

	for _, l := range existing {
		if l.Name == r.Source.Name || (r.Source.Name == "" && l.Preferred && l.Matches(r.Ref)) {
			r.Source.Name, r.Source.FreePorts = l.Name, l.Asked().FreePorts
		}
	}

	l, ok := r.startedBefore(ctx, existing)
	if i := slices.IndexFunc(existing, r.borrows); i >= 0 {
		l, ok = existing[i], true
		r.Ref, r.Source.Trust = l.Ref(), r.Source.Trust || l.Asked().Trust
	}
	if ok {
		r.inherit(l)
		r.Source.FreePorts = l.Asked().FreePorts
		if r.AnyVariant {
			r.Source.Variant = l.Asked().Variant
		}
	}

	return found, false, nil
}

// borrows reports whether a request for a lab of the catalogue means this run of that lab, or of a copy of it.
func (r Request) borrows(l Lab) bool {
	isMeant := l.Slug == r.Ref && l.Name == cmp.Or(r.Source.Name, r.Ref)
	return r.Loan != nil && isMeant && l.Disposable() && !l.LostFiles()
}

// startedBefore returns the running or stopped lab that has the folder and the name of the requested one.
func (r Request) startedBefore(ctx context.Context, all []Lab) (Lab, bool) {
	folder := r.Ref
	if folder == "" && len(r.Source.Files) > 0 {
		folder = r.Source.Files[0]
	}
	if info, err := os.Stat(folder); err == nil && !info.IsDir() {
		folder = filepath.Dir(folder)
	}

	found := slices.DeleteFunc(Having(all, Running, Stopped), func(l Lab) bool {
		isOriginal := !l.Attached() && l.copyIn == ""
		return !isOriginal || !l.startedIn(folder) || cmp.Or(r.Source.Name, l.Name) != l.Name
	})
	if len(found) == 0 {
		return Lab{}, false
	}

	// The default files may be unreadable without the options and variables that this function is looking for.
	if files, err := r.Source.Read(ctx, r.Ref); err == nil {
		found = slices.DeleteFunc(found, func(l Lab) bool {
			return l.Name != files.Project.Name || !l.startedIn(files.Source)
		})
	}
	if len(found) != 1 {
		return Lab{}, false
	}

	return found[0], true
}

// startedIn reports whether the lab was started from a folder, by any of its paths.
func (l Lab) startedIn(folder string) bool {
	return l.Source != labs.SourceCatalogue && folder != labs.SourceCatalogue && sameFolder(l.Source, folder)
}

// inherit gives the request the name and the variables of a lab, and those of its Compose options that the request does
// not choose itself. It returns the latter as flags.
func (r *Request) inherit(l Lab) []string {
	now, was := &r.Source, l.Asked()
	var kept Source
	if len(now.Files) == 0 {
		now.Files, kept.Files = was.Files, was.Files
	}
	if len(now.EnvFiles) == 0 {
		now.EnvFiles, kept.EnvFiles = was.EnvFiles, was.EnvFiles
	}
	if len(now.Profiles) == 0 {
		now.Profiles, kept.Profiles = was.Profiles, was.Profiles
	}
	if now.Directory == "" {
		now.Directory, kept.Directory = was.Directory, was.Directory
	}
	now.Name, now.started = l.Name, was.started

	return kept.flags()
}

// mayReplace returns an error if the request must not change the project that has the name of its lab.
func (ws *Workspace) mayReplace(ctx context.Context, r Request, project Lab, lab *labs.Lab) error {
	if project.Slug == "" || len(project.State.Containers) == 0 || !project.State.Ours() {
		return nil // nothing runs, or launch refuses the containers of another tool
	}

	switch {
	case r.IfRunning == Update, r.mayMove:
		return nil
	case r.IfRunning == Reuse: // it has not found the project
	case project.startedIn(lab.Source):
		return nil
	case r.IfRunning == Start:
		return ws.RequireReplaceable(ctx, project, cmp.Or(r.Ref, lab.Source))
	case project.Slug == lab.Slug && ws.disposable(ctx, project):
		return nil
	}

	return project.startedElsewhere(r.Ref)
}

// RequireReplaceable returns an error if a lab is a user's own project, which the files in another folder must not
// replace merely because they have the same name. A folder that was moved may replace it.
func (ws *Workspace) RequireReplaceable(ctx context.Context, l Lab, ref string) error {
	if !l.Exists() || l.Attached() || l.startedIn(ref) || l.LostFiles() || ws.disposable(ctx, l) {
		return nil
	}

	return l.startedElsewhere(ref)
}

// disposable is like Lab.Disposable, but also recognizes a teaching lab by its files if its labels do not tell.
func (ws *Workspace) disposable(ctx context.Context, l Lab) bool {
	if l.Disposable() {
		return true
	}

	files, ok := ws.Definition(ctx, l)
	return ok && files.Disposable()
}

func (l Lab) startedElsewhere(ref string) error {
	condition := "already running"
	if l.Condition == Stopped {
		condition = "stopped"
	}
	if absolute, err := filepath.Abs(ref); err == nil && filepath.Clean(ref) == "." {
		ref = absolute
	}

	return hint.Wrap(
		fmt.Errorf("%s is %s, but it was started from %s, not from %s", l.Name, condition, l.Ref(), ref),
		"`ddsctl lab up %s --name %s-2 --free-ports` starts a second project beside it; "+
			"`ddsctl lab up %[1]s --name %[2]s` replaces its containers and removes the services that these files lack",
		quote.Path(ref), l.Name)
}

// keepsNodes reports whether a request only uses a running lab, whose nodes must then stay as they are.
func (r Request) keepsNodes(project Lab, lab *labs.Lab) bool {
	uses := r.IfRunning == Adapt || r.IfRunning == Reuse
	if !uses || len(project.Nodes()) == 0 || project.Asked().Variant != lab.Variant {
		return false
	}

	hasSameFiles := project.Source == lab.Source || project.startedIn(lab.Source)
	return !lab.Disposable() || (r.AnyVariant && hasSameFiles)
}
