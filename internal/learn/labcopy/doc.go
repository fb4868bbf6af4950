// Package labcopy manages the learner's copy of a lab, which lessons and the dashboard share, and finds the mistakes in
// its edited files.
package labcopy
