package progress

import (
	_ "embed"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// updated is stored among the finished steps as soon as the learner has finished one of today's lesson. It names the
// release whose steps are in releasedSteps.
const updated = "after 6e3b8b8c"

// releasedSteps has a line for each lab, with the IDs of its steps in their order.
//
//go:embed released.txt
var releasedSteps string

// migrate fits the steps that an earlier ddsctl has stored to today's lesson.
func (l *Lab) migrate() {
	if len(l.Steps) > 0 && !slices.Contains(l.Steps, updated) {
		l.Begun = releasedLesson(l.Lab)
	}

	for _, ids := range [][]string{l.Steps, l.Begun} {
		for i, id := range ids {
			if title, shows := strings.CutPrefix(id, "show "); shows {
				ids[i] = "show " + format.CurrentTitle(l.Lab, title)
			}
		}
	}
}

// releasedLesson returns the released IDs of a lesson's steps, or nil for a lab that was not released.
func releasedLesson(lab string) []string {
	for line := range strings.Lines(releasedSteps) {
		if ids, found := strings.CutPrefix(line, lab+": "); found {
			return strings.Split(strings.TrimSpace(ids), " | ")
		}
	}
	return nil
}
