package recording

import (
	_ "embed"
	"strings"
)

// This file knows the steps that the catalogue's lessons had in the last release, so that progress and recordings from
// before an update still fit.

// ReleasedCommit is that release.
const ReleasedCommit = "6e3b8b8c"

// steps has a line for each lab, with the IDs of its steps in their order.
//
//go:embed steps.txt
var steps string

// retitled contains today's titles of steps, by lab and by their released titles.
var retitled = map[string]map[string]string{
	"image-pipeline": {"Your own picture": "Your own image", "A closed lane": "Kill a shard"},
	"kafka-pubsub":   {"Kill a reader": "Kill a consumer"},
	"signup-flow":    {"Count the letters": "Count the emails", "Pause a reader": "Pause a consumer"},
}

// ReleasedSteps returns the released IDs of a lesson's steps, or nil for a lab that was not released.
func ReleasedSteps(lab string) []string {
	for line := range strings.Lines(steps) {
		if ids, found := strings.CutPrefix(line, lab+": "); found {
			return strings.Split(strings.TrimSpace(ids), " | ")
		}
	}
	return nil
}

// CurrentTitle returns the title that a step has today. It returns any other text unchanged.
func CurrentTitle(lab, title string) string {
	if current, changed := retitled[lab][title]; changed {
		return current
	}
	return title
}

// FormerTitle is the reverse of CurrentTitle.
func FormerTitle(lab, title string) string {
	for former, current := range retitled[lab] {
		if current == title {
			return former
		}
	}
	return title
}

// CurrentID returns the ID that a step has today.
func CurrentID(lab, id string) string {
	const prefix = "show "

	if title, shows := strings.CutPrefix(id, prefix); shows {
		return prefix + CurrentTitle(lab, title)
	}
	return id
}
