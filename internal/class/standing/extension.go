package standing

import (
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/assign"
)

// Withdrawn is the duration that ends a standing extension.
const Withdrawn = "none"

// Extension is more time for every assignment, for one student or one group. The class stores only this rule, and
// Derive calculates the due dates whenever an assignment is read.
type Extension struct {
	Student  string `json:"student,omitempty"` // the ID
	Group    string `json:"group,omitempty"`
	Duration string `json:"duration"` // such as 2d
	// Exceptions replace the rule in single assignments, by name.
	Exceptions map[string]Exception `json:"exceptions,omitempty"`
}

// Exception replaces a standing extension in an assignment, for as long as that keeps its due date.
type Exception struct {
	Due time.Time `json:"due"` // of the assignment
	// Until is the extended date. It is zero if there is no extension.
	Until time.Time `json:"until,omitzero"`
}

// Until returns the date to which the rule extends an assignment, or zero if it does not.
func (x Extension) Until(a class.Assignment) time.Time {
	if a.Due.IsZero() {
		return time.Time{}
	}
	if exception, found := x.Exceptions[a.Name]; found && exception.Due.Equal(a.Due) {
		return exception.Until
	}

	until, err := assign.Later(x.Duration, a.Due, zoneOf(a))
	if err != nil {
		return time.Time{}
	}
	return until
}

// zoneOf returns the time zone in which an assignment's days are counted. Without a named zone, that is the machine's
// own if the due date has its offset, and else the due date's offset.
func zoneOf(a class.Assignment) *time.Location {
	_, offset := a.Due.Zone()
	if zone, err := assign.Zone(a.Zone); err == nil {
		if _, local := a.Due.In(zone).Zone(); a.Zone != "" || local == offset {
			return zone
		}
	}
	return time.FixedZone("", offset)
}

// IsFor reports whether the rule is for the same student or group as an entry of an assignment.
func (x Extension) IsFor(e class.Extension) bool {
	return x.Student == e.Student && class.FoldGroup(x.Group) == class.FoldGroup(e.Group)
}

// Length returns the length of a duration such as 2d, and false if it is none.
func Length(duration string) (time.Duration, bool) {
	if _, err := assign.Time(duration, time.UTC); err == nil {
		return 0, false
	}

	start := time.Unix(0, 0)
	end, err := assign.Later(duration, start, time.UTC)
	return end.Sub(start), err == nil
}

// Own returns an assignment without the entries that stand for standing extensions.
func Own(a class.Assignment) class.Assignment {
	a.Extensions = slices.DeleteFunc(slices.Clone(a.Extensions), func(e class.Extension) bool {
		_, isDuration := Length(e.Standing)
		return isDuration || e.Standing == Withdrawn
	})
	if len(a.Extensions) == 0 {
		a.Extensions = nil
	}
	return a
}

// Derive returns an assignment with its own extensions, and those that follow from the rules.
func Derive(a class.Assignment, rules []Extension) class.Assignment {
	a = Own(a)
	for _, x := range rules {
		if until := x.Until(a); !until.IsZero() {
			derived := class.Extension{Student: x.Student, Group: x.Group, Due: until, Standing: x.Duration}
			a.Extensions = append(a.Extensions, derived)
		}
	}
	return a
}

// Change returns the rules after some were given or withdrawn. A rule that is given again loses its exceptions.
func Change(rules []Extension, changes ...class.Extension) []Extension {
	for _, change := range changes {
		rules = slices.DeleteFunc(rules, func(x Extension) bool { return x.IsFor(change) })
		if change.Standing != Withdrawn {
			rules = append(rules, Extension{Student: change.Student, Group: change.Group, Duration: change.Standing})
		}
	}
	return rules
}

// Absorb returns the rules with what the entries of a new or changed assignment say about them. An entry with the
// duration Withdrawn makes an exception.
func Absorb(rules []Extension, a class.Assignment) []Extension {
	for _, e := range a.Extensions {
		i := slices.IndexFunc(rules, func(x Extension) bool { return x.IsFor(e) })
		if i >= 0 && e.Standing == Withdrawn {
			rules[i].Except(a, time.Time{})
		}
	}
	return rules
}

// Except replaces the rule in one assignment with a date, or with no extension if until is zero.
func (x *Extension) Except(a class.Assignment, until time.Time) {
	exceptions := map[string]Exception{}
	maps.Copy(exceptions, x.Exceptions)
	exceptions[a.Name] = Exception{Due: a.Due, Until: until}
	x.Exceptions = exceptions
}

// List returns the rules as the HTTP API lists them, without due dates.
func List(rules []Extension) (list []class.Extension) {
	for _, x := range rules {
		list = append(list, class.Extension{Student: x.Student, Group: x.Group, Standing: x.Duration})
	}
	return list
}
