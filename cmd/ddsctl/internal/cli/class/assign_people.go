package class

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/assign"
	"github.com/ddsctl/ddsctl/scenarios/class/board"
	"github.com/ddsctl/ddsctl/scenarios/class/client"
)

// withExceptions returns the assignment that the options name, with its extensions or excuses changed.
func (o classAssignOptions) withExceptions(ctx context.Context, c *client.Client,
	existing []class.Assignment,
) (class.Assignment, error) {
	names := o.change.Exercises
	if o.change.Name != "" {
		names = append(names, o.change.Name)
	}
	a, err := assign.Find(existing, names...)
	if err != nil {
		return a, err
	}
	if !o.namesPeople() {
		return assign.Extension{Until: o.extend, Zone: o.change.Zone}.Apply(a)
	}
	view, err := c.Roster(ctx)
	if err != nil {
		return a, err
	}
	targets, err := o.targets(view, a)
	for _, t := range targets {
		if o.excuse != nil {
			a, err = t.Excuse(a, *o.excuse)
		} else {
			a, err = t.Extend(a, o.extend, o.change.Zone)
		}
		if err != nil {
			break
		}
	}
	return a, err
}

// targets returns the students and groups that the options name.
func (o classAssignOptions) targets(view board.View, a class.Assignment) (list []assign.Target, err error) {
	rows, err := allNamed(view, o.students)
	if err != nil {
		return nil, err
	}
	for _, row := range rows {
		t := assign.Target{Name: row.Name, Records: []string{row.ID}}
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
	names := map[string]string{}
	if !slices.ContainsFunc(list, func(a class.Assignment) bool { return len(a.Extensions)+len(a.Excused) > 0 }) {
		return names, nil
	}
	view, err := c.Roster(ctx)
	for _, row := range slices.Concat(view.Students, view.Dropped) {
		names[row.ID] = row.Name
		for _, other := range row.Merged {
			names[other.ID] = row.Name
		}
	}
	return names, err
}
