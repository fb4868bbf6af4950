package lab

import (
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
)

// Mode returns which keys apply to the lab at the moment.
func (l *Lab) Mode() keymap.Mode {
	mode := keymap.Mode{
		keymap.Design: l.WhyNoDesign(), keymap.Source: l.whyNoSource(), keymap.Catalogue: l.whyNoCatalogue(),
	}
	refuse := func(reason string, needs ...keymap.Need) {
		for _, need := range needs {
			mode[need] = reason
		}
	}

	switch f := l.Feed; {
	case l.Absent:
		refuse("no lab is open", keymap.Lab, keymap.Live, keymap.Commands, keymap.Logged, keymap.Design,
			keymap.Source)
	case f.Session.Replay || l.services.Queue.Commander == nil:
		refuse("this is a recording: that key needs a live lab", keymap.Live, keymap.Commands)
	case f.Paused():
		refuse("this is the past, so nothing was changed: space returns to the live lab", keymap.Live)
	case f.Ended():
		refuse("the lab has stopped", keymap.Live)
	}
	if !l.Feed.Recorded() {
		refuse("this is no recording", keymap.Replay)
	}
	if l.Feed.Session.Logs == nil && !l.Absent {
		refuse("a recording has no logs", keymap.Logged)
	}
	if l.Feed.Session.Items == nil {
		refuse("items can be followed only in a running lab that declares them", keymap.Tracked)
	}
	return mode
}

func (l *Lab) whyNoCatalogue() string {
	switch {
	case l.services.Home == nil:
		return "cannot switch labs in a recording"
	case l.services.Lessons.Course != nil:
		return "the lesson chooses the lab: press 9 to return to it"
	}
	return ""
}

// WhyNoDesign returns why the design of the lab cannot be seen or changed, or "" if it can.
func (l *Lab) WhyNoDesign() string {
	switch {
	case l.Feed.Session.Replay || l.Feed.Ended():
		return "this needs a live lab"
	case l.Feed.Snapshot.Concealed:
		return "not available during an incident"
	case l.services.Lessons.Course != nil || l.ViewsWithheld():
		return "not available during a lesson: 9 returns to it"
	case !l.Design.Changeable():
		return "this needs a lab that ddsctl has started, and its files"
	}
	return ""
}

// whyNoSource returns why the lab's code cannot be read, or "" if it can.
func (l *Lab) whyNoSource() string {
	switch {
	case !l.Feed.Session.Replay:
		return l.WhyNoDesign()
	case l.Feed.Snapshot.Concealed:
		return "not available during an incident"
	case l.Feed.Session.Code.Empty():
		return "the recording is not of a lab of the catalogue, so ddsctl does not have its code"
	}
	return ""
}

// ViewsWithheld reports whether a view could give away the cause of an incident, or the answer to an open question.
func (l *Lab) ViewsWithheld() bool {
	playing := l.Lesson()
	return l.Feed.Snapshot.FiguresOnly || (playing.Running() && playing.Subject.Open)
}

// Entries returns the try list, unless it is withheld.
func (l *Lab) Entries() []format.Try {
	if l.WhyNoDesign() != "" && !l.Trials.Recorded() {
		return nil
	}
	return l.Design.Entries
}

// Undo undoes the last action, or what others have left in the lab.
func (l *Lab) Undo() tea.Cmd { return l.Actions.UndoLast(l.Entries(), l.Design.UndoEdit) }
