package control

import (
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/terminal"
)

// Files returns the files that configure a service, or any service for "".
func (d *Design) Files(service string) []string { return d.controls.Files(service) }

// Edit opens a file of the user's copy in the editor, once earlier changes have finished. From then on, the file is
// applied whenever it is saved, because a graphical editor returns at once. returned is called if it was saved
// before the editor returned.
func (d *Design) Edit(service, file string, returned func()) tea.Cmd {
	if slices.ContainsFunc(d.actions.Unfinished(), (*action.Job).IsTrial) {
		d.screen.Note = "the editor opens when the trial has ended"
	}

	return d.actions.InTurn(func() tea.Cmd {
		if d.feed.Closed() {
			return nil
		}
		if all := d.Files(""); !slices.Contains(slices.Concat(all, d.Files(service)), file) {
			d.screen.Note = "cannot edit " + file + "; the lab runs " + strings.Join(all, ", ")
			return nil
		}

		draft, err := d.controls.Edit(d.ctx, service, file)
		if err != nil {
			d.actions.Fail("edit "+file, err)
			return nil
		}
		if draft.News != "" {
			d.feed.Report("info", draft.News)
		}
		d.drafts = slices.DeleteFunc(d.drafts, func(old *trylist.Draft) bool { return old.Path == draft.Path })
		return terminal.Run(draft.Editor, "your editor to close "+draft.Path, func(err error) tea.Cmd {
			return d.edited(draft, err, returned)
		})
	})
}

func (d *Design) edited(draft *trylist.Draft, err error, returned func()) tea.Cmd {
	if err != nil {
		d.screen.Note = "nothing was applied, because the editor failed: " + err.Error()
		return nil
	}

	d.drafts = append(d.drafts, draft)
	change, saved := d.controls.Saved(draft, 0)
	if !saved {
		d.screen.Note = draft.Path + " is applied whenever you save it"
		return nil
	}
	returned()
	return d.actions.Submit(d.jobFor(change))
}

// writeTime is how long an editor gets to finish writing a file.
const writeTime = 300 * time.Millisecond

// ApplySaved applies one of the edited files that has been saved since, unless the lab is being changed.
func (d *Design) ApplySaved() tea.Cmd {
	if d.actions.Busy() {
		return nil
	}

	for _, draft := range d.drafts {
		if change, saved := d.controls.Saved(draft, writeTime); saved {
			return d.actions.Submit(d.jobFor(change))
		}
	}
	return nil
}

// lastEdit is the lab's last edit, whichever dashboard has made it.
type lastEdit struct {
	undo   *trylist.Change // nil if there is none
	failed bool
}

// findLastEdit takes the last edit of a source, and points to one that has failed before the lab was opened.
func (d *Design) findLastEdit(source port.Source) {
	undo, failed := source.LastEdit()
	d.lastEdit = lastEdit{undo, failed}
	if failed && d.feed.Seen().IsZero() {
		d.screen.Note = "press u to " + undo.Command + ", which has failed"
	}
}

// UndoEdit is an EditUndo.
func (d *Design) UndoEdit() (j *action.Job, failed bool) {
	if d.lastEdit.undo == nil || d.home == nil || d.feed.Latest().Concealed {
		return nil, false
	}

	j = d.jobFor(*d.lastEdit.undo)
	j.OnEnd = screen.Change(func() { d.drafts = nil }) // the restored file would count as a save
	return j, d.lastEdit.failed
}
