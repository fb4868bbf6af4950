package class

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/standing"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// extendAll gives a standing extension to students and groups, or withdraws it.
func (o classAssignOptions) extendAll(ctx context.Context, con *console.Console, s *schedule) error {
	if _, err := assign.Time(o.extend, time.UTC); err == nil {
		return exit.Usagef("with --all, --extend takes a duration such as 2d, or none")
	}
	if _, err := assign.Later(o.extend, time.Time{}, time.UTC); err != nil && o.extend != standing.Withdrawn {
		return err
	}

	view, err := s.client.Roster(ctx)
	if err != nil {
		return err
	}
	given := standing.List(s.rules.Extensions)
	targets, err := o.targets(view, class.Assignment{Extensions: given})
	if err != nil {
		return err
	}

	var changes []class.Extension
	for _, t := range targets {
		switch longest := longestStanding(given, t); {
		case o.extend == standing.Withdrawn && longest == "":
			con.Say("%s has no extension for all assignments, so there is nothing to withdraw", t.Name)
		case o.extend != standing.Withdrawn && isLonger(longest, o.extend):
			warnOfLongerExtension(con, t, longest+" for all assignments")
		default:
			changes = append(changes, standingChanges(t, o.extend)...)
		}
	}
	if err := s.extendAll(ctx, changes); err != nil {
		return err
	}

	if o.extend == standing.Withdrawn && len(changes) > 0 {
		con.Say("the extension for all assignments is withdrawn")
	}
	if dated := s.dated(); len(dated) > 0 || !isTable(con) {
		if err := printAssignments(ctx, con, s.client, dated); err != nil {
			return err
		}
	}
	return tellRules(ctx, con, s)
}

// longestStanding returns the duration of a target's longest standing extension, or "" if it has none.
func longestStanding(given []class.Extension, t assign.Target) (longest string) {
	for _, e := range given {
		if isFor(t, e) && isLonger(e.Standing, longest) {
			longest = e.Standing
		}
	}
	return longest
}

func isLonger(duration, other string) bool {
	length, _ := standing.Length(duration)
	otherLength, _ := standing.Length(other)
	return length > otherLength
}

// isFor reports whether an extension was given to the target itself.
func isFor(t assign.Target, e class.Extension) bool {
	if t.Group != "" {
		return class.FoldGroup(e.Group) == class.FoldGroup(t.Group)
	}
	return slices.Contains(t.Records, e.Student)
}

// standingChanges returns the changes that give a target one standing extension, even if it has merged records.
func standingChanges(t assign.Target, duration string) []class.Extension {
	if t.Group != "" {
		return []class.Extension{{Group: t.Group, Standing: duration}}
	}

	changes := []class.Extension{{Student: t.Records[0], Standing: duration}}
	for _, merged := range t.Records[1:] {
		changes = append(changes, class.Extension{Student: merged, Standing: standing.Withdrawn})
	}
	return changes
}

func warnOfLongerExtension(con *console.Console, t assign.Target, extension string) {
	con.Warn(t.Name + " keeps the longer extension, " + extension +
		"; to shorten it, first withdraw it with --extend none")
}
