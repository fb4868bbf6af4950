// Package terminal deals with the terminal that a process runs in: whom Ctrl-C is meant for, whether Ctrl-Z works, and
// the terminal's mode.
package terminal
