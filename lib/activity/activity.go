// Package activity describes what long work is doing at the moment, for those who show it.
package activity

// Activity is a line of progress, with the facts that a display needs about it.
type Activity struct {
	Text string
	// Unlabelled is Text without the label that a progress display puts in front of it. Only that display sets it.
	Unlabelled string
	// Brief has the parts of Text that explain the wait to a class, such as "check 2 of 6, 15 s left". It may be "".
	Brief string
	// CountsDown reports whether Text ends with the time that is left.
	CountsDown bool
	// Measuring reports whether a measurement has begun, and its preparation is over.
	Measuring bool
}

// Restoring returns the activity of bringing a lab back to its earlier state.
func Restoring() Activity {
	const text = "restoring the lab"
	return Activity{Text: text, Brief: text}
}
