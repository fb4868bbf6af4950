package control

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/trylist"
	"github.com/ddsctl/ddsctl/tui/internal/terminal"
)

// Files returns the files that configure a service, or any service for "". The last one is its Compose file.
func (d *Design) Files(service string) []string { return d.controls.Files(service) }

// Edit opens a file of the user's copy in the editor, once earlier changes have finished, and applies it if it was
// saved. applying is called before that.
func (d *Design) Edit(service, file string, applying func()) tea.Cmd {
	a := d.actions
	return a.queue.InTurn(func() tea.Cmd {
		if a.feed.Closed() {
			return nil
		}
		if all := d.Files(""); !slices.Contains(slices.Concat(all, d.Files(service)), file) {
			a.screen.Note = "cannot edit " + file + "; the lab runs " + strings.Join(all, ", ")
			return nil
		}

		draft, err := d.controls.Edit(d.ctx, service, file)
		if err != nil {
			a.Fail("edit "+file, err)
			return nil
		}
		return terminal.Run(draft.Editor, func(err error) tea.Cmd { return d.edited(draft, err, applying) })
	})
}

func (d *Design) edited(draft trylist.Draft, err error, applying func()) tea.Cmd {
	change, saved := draft.Saved()
	switch s := d.actions.screen; {
	case err != nil:
		s.Note = "the editor failed (" + err.Error() + "), so " + draft.Path + " was not applied"
	case !saved:
		s.Note = "nothing changed: " + draft.Path + " was not saved"
	default:
		applying()
		return d.actions.Submit(d.jobFor(change))
	}
	return nil
}
