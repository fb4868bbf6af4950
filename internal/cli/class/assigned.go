package class

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/class/outbox"
	"github.com/ddsctl/ddsctl/internal/class/taught"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// sayTasks tells a student what the exercises of an assignment still need, and which files they submit. assigned lists
// LAB or LAB/EXERCISE.
func sayTasks(ctx context.Context, con *console.Console, assignment string, assigned []string) {
	said := map[string]bool{}
	for _, name := range assigned {
		slug, id, isSingle := strings.Cut(name, "/")
		if note := programNote(slug); note != "" {
			if !said[note] {
				con.Say("%s: %s", assignment, note)
			}
			said[note] = true
			continue
		}
		exercises := member.ExercisesOf(ctx, slug)

		done, _ := progress.New("", nil).Load(slug) // without it, all prerequisites are named
		if needs := taught.Prerequisites(exercises, id, done); len(needs) > 0 && done.Of(id).Passed == nil {
			con.Say("%s: to unlock %s, first pass %s", assignment, name, strings.Join(needs, ", then "))
		}

		for _, ex := range exercises {
			if ex.Edit != nil && (!isSingle || ex.ID == id) {
				con.Say("%s: for %s/%s, your instructor gets %s", assignment, slug, ex.ID, outbox.Announcement(ex))
			}
		}
	}
}

// programNote tells a student how to start a program or a brief. It returns "" for another lab.
func programNote(lab string) string {
	if outer, ok := strings.CutPrefix(lab, handout.StagesPrefix); ok {
		return fmt.Sprintf("write the program with `ddsctl implement %s`; its source is submitted", outer)
	}
	if slices.Contains(handout.Briefs(), lab) {
		return fmt.Sprintf("design the system with `ddsctl design %s`; its files are submitted",
			strings.TrimPrefix(lab, labs.BriefPrefix))
	}
	return ""
}
