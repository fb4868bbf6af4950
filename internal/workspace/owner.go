package workspace

import (
	"cmp"
	"context"

	"github.com/compose-spec/compose-go/v2/loader"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/owner"
)

// foreign returns an error if the lab belongs to another user. Its next step starts a lab from ref beside it.
func (l Lab) foreign(ref string) error {
	me := owner.Current()
	err := me.Check(l.Name, l.State)
	if err == nil || l.Attached() {
		return hint.Wrap(err, "ask that user to run `ddsctl detach %s`", l.Name)
	}
	return hint.Wrap(err, "start your own beside it with `ddsctl lab up %s --name %s --free-ports`, and set %s=%[2]s",
		quote.Path(cmp.Or(ref, ".")), loader.NormalizeProjectName(l.Name+"-"+me.String()), LabVariable)
}

// mayTake returns an error if another user's project has the name of the requested lab.
func (r Request) mayTake(project Lab, lab *labs.Lab) error {
	err := project.foreign(r.Ref)
	if f := lab.Format; f != nil && (f.Implement != nil || f.Design != nil) { // these have no other name
		return hint.Wrap(err, "an engine runs this exercise for one user at a time: try again when that user is done")
	}
	return err
}

// SayForeign names the labs of other users, and reports whether there are any.
func (ws *Workspace) SayForeign(ctx context.Context) (found bool) {
	all, _ := ws.Labs(ctx) // the caller has just reached the engine
	for _, l := range all {
		if err := l.foreign(l.Ref()); err != nil {
			ws.Say("note: %v, so it is left alone; %s", err, hint.Of(err))
			found = true
		}
	}
	return found
}

// SayOwner names the owner of a lab that root is about to change for another user.
func (ws *Workspace) SayOwner(l Lab) {
	me := owner.Current()
	me.Root = false
	if err := me.Check(l.Name, l.State); err != nil {
		ws.Say("note: %v", err)
	}
}
