package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/trylist"
	"github.com/ddsctl/ddsctl/tui/act"
)

// editedMsg means that the editor has ended.
type editedMsg struct {
	draft trylist.Draft
	err   error
}

// markedService returns the service of the marked node, or "".
func (m *Model) markedService() string {
	n, _ := m.data().FindNode(m.markedNode())
	return n.Service
}

// editNode edits the configuration file of the marked node, or else its Compose file. It offers a choice if there are
// several, or if no node is marked.
func (m *Model) editNode() tea.Cmd {
	if !m.hasControls() {
		return nil
	}

	const configAndCompose = 2
	files := m.try.controls.Files(m.markedService())
	switch {
	case len(files) == 0:
		m.acts.note = "no file of the lab configures this node; > and < change the traffic"
	case len(files) <= configAndCompose && m.markedNode() != "":
		return m.edit(files[0])
	default:
		p := newPalette(m, "edit ")
		p.at = 0
		p.menu = true
		m.overlay = p
	}
	return nil
}

// edit opens a file of the user's copy in the editor, once earlier changes have finished.
func (m *Model) edit(file string) tea.Cmd {
	service := m.markedService()
	return m.inTurn(func() tea.Cmd {
		if !m.hasControls() {
			return nil
		}
		controls := m.try.controls
		if all := controls.Files(""); !slices.Contains(slices.Concat(all, controls.Files(service)), file) {
			m.acts.note = "cannot edit " + file + "; the lab runs " + strings.Join(all, ", ")
			return nil
		}

		draft, err := controls.Edit(m.ctx, service, file)
		if err != nil {
			m.acts.said = &job{act: act.Act{Line: "edit " + file}, done: true, err: err}
			m.try.shown = m.acts.said
			return nil
		}
		return tea.ExecProcess(draft.Editor, func(err error) tea.Msg { return editedMsg{draft, err} })
	})
}

// edited applies the file if it was saved.
func (m *Model) edited(msg editedMsg) tea.Cmd {
	change, saved := msg.draft.Saved()
	switch {
	case msg.err != nil:
		m.acts.note = "the editor failed (" + msg.err.Error() + "), so " + msg.draft.Path + " was not applied"
	case !saved:
		m.acts.note = "nothing changed: " + msg.draft.Path + " was not saved"
	default:
		m.page = pageTopology
		m.detail = false
		return m.schedule(m.jobFor(change))
	}
	return nil
}
