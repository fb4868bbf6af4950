package lab

import (
	"maps"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// findShells looks for a shell in the containers that are new. Until the result is known, they count as having one.
func (l *Lab) findShells() tea.Cmd {
	hasShell := l.Feed.Session.HasShell
	if hasShell == nil {
		return nil
	}
	found := map[string]bool{}
	for _, n := range l.Feed.Snapshot.Nodes {
		if _, known := l.shells[n.ID]; !known && n.ID != "" {
			found[n.ID] = true
		}
	}
	if len(found) == 0 {
		return nil
	}

	maps.Copy(l.shells, found)
	return func() tea.Msg {
		for id := range found {
			if has, err := hasShell(l.services.Context, id); err == nil { // otherwise opening it shows the reason
				found[id] = has
			}
		}
		return screen.Change(func() { maps.Copy(l.shells, found) })
	}
}

// HasShell reports whether a node can have a shell, as far as is known.
func (l *Lab) HasShell(node string) bool {
	n, _ := pane.Data{Snapshot: l.Feed.Snapshot}.FindNode(node)
	has, known := l.shells[n.ID]
	return !known || has
}
