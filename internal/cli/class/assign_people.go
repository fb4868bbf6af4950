package class

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/console"
)

// makeExceptions changes the extensions or the excuses of the assignment that the options name, and returns it.
func (o classAssignOptions) makeExceptions(ctx context.Context, con *console.Console, s *client.Schedule,
) (class.Assignment, error) {
	names := o.change.Exercises
	if o.change.Name != "" {
		names = append(names, o.change.Name)
	}
	before, err := assign.Find(s.Assignments, names...)
	if err != nil {
		return before, err
	}

	var a class.Assignment
	if o.namesPeople() {
		a, err = o.forPeople(ctx, con, s.Client, before)
	} else {
		a, err = assign.Extension{Until: o.extend, Zone: o.change.Zone}.Apply(before)
	}
	if err != nil {
		return a, err
	}

	stillApplies := func(e class.Extension) bool { return e.Standing == "" || slices.Contains(a.Extensions, e) }
	return s.Assign(ctx, a, slices.DeleteFunc(slices.Clone(before.Extensions), stillApplies)...)
}

// forPeople returns an assignment with the extensions or excuses of the named students and groups changed.
func (o classAssignOptions) forPeople(ctx context.Context, con *console.Console, c *client.Client, a class.Assignment,
) (class.Assignment, error) {
	view, err := c.Roster(ctx)
	if err != nil {
		return a, err
	}

	targets, err := o.targets(view, a)
	for _, t := range targets {
		if o.excuse != nil {
			a, err = t.Excuse(a, *o.excuse)
		} else {
			a, err = o.extended(con, a, t)
		}
		if err != nil {
			break
		}
	}
	return a, err
}

// extended returns an assignment with a target's extension changed, unless a new one would shorten it.
func (o classAssignOptions) extended(con *console.Console, a class.Assignment, t assign.Target,
) (class.Assignment, error) {
	changed, err := t.Extend(a, o.extend, o.change.Zone)
	if err != nil || o.extend == "none" {
		return changed, err
	}

	if before := t.OwnDue(a); t.OwnDue(changed).Before(before) {
		zone, err := assign.Zone(a.Zone)
		if err == nil {
			warnOfLongerExtension(con, t, "until "+assign.Words(before, zone))
		}
		return a, err
	}
	return changed, nil
}

// targets returns the students and groups that the options name.
func (o classAssignOptions) targets(view board.View, a class.Assignment) (list []assign.Target, err error) {
	rows, err := view.AllNamed(o.students)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		t := assign.Target{Name: row.Label(), Records: []string{row.ID}}
		for _, other := range row.Merged {
			t.Records = append(t.Records, other.ID)
		}
		list = append(list, t)
	}
	for _, group := range o.groups {
		isSame := func(other string) bool { return other != "" && class.FoldGroup(other) == class.FoldGroup(group) }
		isMember := func(r board.Row) bool { return class.InGroup(r.Group, group) }
		isKnown := slices.ContainsFunc(view.Students, isMember) ||
			slices.ContainsFunc(a.Extensions, func(e class.Extension) bool { return isSame(e.Group) }) ||
			slices.ContainsFunc(a.Excused, func(e class.Excuse) bool { return isSame(e.Group) })
		if !isKnown {
			return nil, fmt.Errorf("no student in this class is in the group %q", group)
		}
		if !slices.ContainsFunc(list, func(t assign.Target) bool { return isSame(t.Group) }) {
			list = append(list, assign.Target{Name: "the group " + group, Group: group})
		}
	}
	return list, nil
}

// namesIn returns the names of students by the IDs of their records, if the assignments mention any.
func namesIn(ctx context.Context, c *client.Client, list []class.Assignment) (map[string]string, error) {
	if !slices.ContainsFunc(list, func(a class.Assignment) bool { return len(a.Extensions)+len(a.Excused) > 0 }) {
		return nil, nil
	}
	return studentNames(ctx, c)
}

// studentNames returns the names of all students by the IDs of their records.
func studentNames(ctx context.Context, c *client.Client) (map[string]string, error) {
	names := map[string]string{}
	view, err := c.Roster(ctx)
	for _, row := range slices.Concat(view.Students, view.Dropped) {
		names[row.ID] = row.Label()
		for _, other := range row.Merged {
			names[other.ID] = row.Label()
		}
	}
	return names, err
}
