// Package tui is the dashboard. It draws the Snapshots of a lab and runs the same commands as the command line. It has
// no state of its own about labs: a Home returns the running labs, a Source returns what happens in them, and a
// Commander runs each action as a command line.
//
// This package routes messages and arranges the screen. The pages, the feed of Snapshots and the actions are in
// tui/internal; ARCHITECTURE.md follows a key through them.
package tui

import "github.com/ddsctl/ddsctl/tui/internal/port"

// What the dashboard needs to show and change labs.
type (
	// Home provides the labs.
	Home = port.Home
	// Entry is a lab in the picker.
	Entry = port.Entry
	// Session is a lab to watch.
	Session = port.Session
	// Source is a lab to watch: a running one, or a recording.
	Source = port.Source
	// OnlySnapshots completes a Source that knows nothing but its Snapshots.
	OnlySnapshots = port.OnlySnapshots
	// Recording is a Source that plays what was recorded.
	Recording = port.Recording
	// Controls change the design of a running lab, and test it.
	Controls = port.Controls
	// Logs returns the log lines of a lab's nodes.
	Logs = port.Logs
	// Study returns the learning material of a lab.
	Study = port.Study
	// Commander runs ddsctl command lines.
	Commander = port.Commander
)
