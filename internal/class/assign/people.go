package assign

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Target is a student or a group that a decision is about.
type Target struct {
	// Name is for messages.
	Name string
	// Records are the IDs of a student's records, the student's own first. They are nil for a group.
	Records []string
	Group   string
}

func (t Target) is(student, group string) bool {
	if t.Group != "" {
		return class.FoldGroup(group) == class.FoldGroup(t.Group)
	}
	return slices.Contains(t.Records, student)
}

func (t Target) student() string {
	if len(t.Records) == 0 {
		return ""
	}
	return t.Records[0]
}

// Extend returns the assignment with a new extension for the target, or without one if until is "none". The target's
// standing extension stays, unless that is the only one to withdraw.
func (t Target) Extend(a class.Assignment, until, zone string) (class.Assignment, error) {
	isGiven := func(e class.Extension) bool { return t.is(e.Student, e.Group) }
	isOwn := func(e class.Extension) bool { return isGiven(e) && e.Standing == "" }
	without := func(is func(class.Extension) bool) class.Assignment {
		a.Extensions = slices.DeleteFunc(slices.Clone(a.Extensions), is)
		return a
	}

	switch {
	case until != "none":
		return Extension{Until: until, Zone: zone, Student: t.student(), Group: t.Group}.Apply(without(isOwn))
	case slices.ContainsFunc(a.Extensions, isOwn):
		return without(isOwn), nil
	case slices.ContainsFunc(a.Extensions, isGiven):
		return without(isGiven), nil
	}
	return a, fmt.Errorf("no extension of %s was given to %s; `ddsctl class assign` lists them", a.Name, t.Name)
}

// Excuse returns the assignment with the target excused, or no longer.
func (t Target) Excuse(a class.Assignment, excused bool) (class.Assignment, error) {
	isOwn := func(e class.Excuse) bool { return t.is(e.Student, e.Group) }
	if !excused && !slices.ContainsFunc(a.Excused, isOwn) {
		return a, fmt.Errorf("no excuse from %s was given to %s; `ddsctl class assign` lists them", a.Name, t.Name)
	}
	a.Excused = slices.DeleteFunc(slices.Clone(a.Excused), isOwn)
	if excused {
		a.Excused = append(a.Excused, class.Excuse{Student: t.student(), Group: t.Group})
	}
	return a, nil
}

// WasGiven reports whether an extension was given to the target itself.
func (t Target) WasGiven(e class.Extension) bool { return t.is(e.Student, e.Group) }

// OwnDue returns the latest date of the extensions that a target was given for one assignment, or zero.
func (t Target) OwnDue(a class.Assignment) (due time.Time) {
	for _, e := range a.Extensions {
		if e.Standing == "" && t.WasGiven(e) && e.Due.After(due) {
			due = e.Due
		}
	}
	return due
}
