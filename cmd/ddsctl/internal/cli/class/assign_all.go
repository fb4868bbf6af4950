package class

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/assign"
	"github.com/ddsctl/ddsctl/scenarios/class/client"
)

// A standing extension is more time for every assignment. The class stores it once. An assignment gets the resulting
// time whenever its due time is set, beside the student's other extension, and the later time counts.

// extendAll gives a standing extension to students and groups, or withdraws it.
func (o classAssignOptions) extendAll(ctx context.Context, con *console.Console, c *client.Client,
	all []class.Assignment,
) error {
	if _, err := assign.Time(o.extend, time.UTC); err == nil {
		return exit.Usagef("with --all, --extend takes a duration such as 2d, or none")
	}
	all = slices.DeleteFunc(all, func(a class.Assignment) bool { return a.Due.IsZero() })
	if len(all) == 0 {
		return hint.Wrap(errors.New("no assignment has a due date to extend"), "set one with --due")
	}
	view, err := c.Roster(ctx)
	if err != nil {
		return err
	}
	targets, err := o.targets(view, all[0])
	if err != nil {
		return err
	}

	if _, err := c.StandingExtensions(ctx, all, standingChanges(targets, o.extend)...); err != nil {
		return err
	}
	for i, a := range all {
		for _, t := range targets {
			if a, err = setStanding(a, t, o.extend); err != nil {
				return err
			}
		}
		if all[i], err = c.Assign(ctx, a); err != nil {
			return err
		}
	}
	return printAssignments(ctx, con, c, all)
}

// standingChanges returns the changes that give each target one standing extension, even if it has merged records.
func standingChanges(targets []assign.Target, duration string) (changes []class.Extension) {
	for _, t := range targets {
		if t.Group != "" {
			changes = append(changes, class.Extension{Group: t.Group, Standing: duration})
			continue
		}

		changes = append(changes, class.Extension{Student: t.Records[0], Standing: duration})
		for _, merged := range t.Records[1:] {
			changes = append(changes, class.Extension{Student: merged, Standing: "none"})
		}
	}
	return changes
}

// setStanding returns an assignment with a standing extension for a target, or without one if the duration is "none".
func setStanding(a class.Assignment, t assign.Target, duration string) (class.Assignment, error) {
	a.Extensions = slices.DeleteFunc(slices.Clone(a.Extensions), func(e class.Extension) bool {
		isGroup := t.Group != "" && class.FoldGroup(e.Group) == class.FoldGroup(t.Group)
		return e.Standing != "" && (isGroup || slices.Contains(t.Records, e.Student))
	})
	if duration == "none" {
		return a, nil
	}
	alone, err := t.Extend(class.Assignment{Name: a.Name, Due: a.Due}, duration, a.Zone)
	for _, e := range alone.Extensions {
		e.Standing = duration
		a.Extensions = append(a.Extensions, e)
	}
	return a, err
}

// withStanding gives an assignment the standing extensions, if it has a new due time.
func withStanding(a class.Assignment, existing []class.Assignment, standing []class.Extension,
) (_ class.Assignment, err error) {
	isAsBefore := func(old class.Assignment) bool { return old.Name == a.Name && old.Due.Equal(a.Due) }
	if a.Due.IsZero() || slices.ContainsFunc(existing, isAsBefore) {
		return a, nil
	}

	for _, e := range standing {
		target := assign.Target{Records: strings.Fields(e.Student), Group: e.Group}
		if a, err = setStanding(a, target, e.Standing); err != nil {
			break
		}
	}
	return a, err
}
