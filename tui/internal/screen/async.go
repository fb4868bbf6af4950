package screen

// This file brings the results of background work to the dashboard's goroutine, which owns all state.

import tea "charm.land/bubbletea/v2"

// Result is a message that changes the dashboard's state. The dashboard calls it, and then draws a new frame.
type Result func() tea.Cmd

// RunAsync returns a command that calls work in the background, and passes its results to then.
func RunAsync[T any](work func() (T, error), then func(T, error) tea.Cmd) tea.Cmd {
	return func() tea.Msg {
		value, err := work()
		return Result(func() tea.Cmd { return then(value, err) })
	}
}

// EachAsync returns a command that delivers the results of a channel, one after another, until it is closed.
func EachAsync(results <-chan Result) tea.Cmd {
	return func() tea.Msg {
		result, open := <-results
		if !open {
			return nil
		}
		return Result(func() tea.Cmd { return tea.Batch(result(), EachAsync(results)) })
	}
}

// Change returns a Result that starts no further work.
func Change(apply func()) Result {
	return func() tea.Cmd {
		apply()
		return nil
	}
}
