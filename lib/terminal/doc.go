// Package terminal deals with the terminal that a process runs in: whom Ctrl-C is meant for, whether Ctrl-Z works,
// whether the process is in the background, and the terminal's mode and colour.
package terminal
