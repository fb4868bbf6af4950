package guidetext

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// This file recognizes what the command lines of guides do, and which of them a lesson need not show in full. It errs
// on the side of showing them.

var (
	// confirming matches a command that only prints what it was told to do, such as a table with the new fault.
	confirming = lazyre.New(
		`^(sleep|ddsctl (fault (inject|heal)|traffic (set|start|stop)|lab (up|down|apply|scale))) [^|&]*$`)
	tidying  = lazyre.New(`^ddsctl (traffic set .*--(pause|resume)|fault heal --all)$`)
	changing = lazyre.New(`ddsctl (traffic set|lab (up|apply|scale)) `)
)

// DiscardsOutput reports whether a line throws the output of its last command away.
func DiscardsOutput(line string) bool { return strings.HasSuffix(line, "> /dev/null") }

// IsAboutFaults reports whether a line injects, heals or lists faults.
func IsAboutFaults(line string) bool { return strings.Contains(line, "ddsctl fault ") }

// InjectsFault reports whether a line injects a fault.
func InjectsFault(line string) bool { return strings.Contains(line, "ddsctl fault inject ") }

// ChangesLab reports whether a line may change the figures of the lab.
func ChangesLab(line string) bool { return IsAboutFaults(line) || changing.MatchString(line) }

// OnlyConfirms reports whether a line prints nothing but a confirmation.
func OnlyConfirms(line string) bool { return consistsOf(line, confirming) }

// TrimChores returns the lines of a step without those at both ends that only set the lab up, or tidy it. A single such
// line stays, because it may be what the step is about. So do all of them if there is nothing else. If the rest begins
// by only looking at the lab, a silent line right before it stays, too: that is the cause of what it shows.
func TrimChores(lines []string) []string {
	matters := func(line string) bool { return !consistsOf(line, tidying) }
	first, end := slices.IndexFunc(lines, matters), len(lines)
	if first < 0 {
		return lines
	}
	if first > 0 && DiscardsOutput(lines[first-1]) && !ChangesLab(lines[first]) {
		first--
	}
	for !matters(lines[end-1]) {
		end--
	}
	if first+len(lines)-end < 2 {
		return lines
	}
	return lines[first:end]
}

// consistsOf reports whether each command of a line is of a kind, or discards its output.
func consistsOf(line string, kind *lazyre.Regexp) bool {
	return !slices.ContainsFunc(strings.Split(line, "; "), func(command string) bool {
		return !kind.MatchString(command) && !DiscardsOutput(command)
	})
}
