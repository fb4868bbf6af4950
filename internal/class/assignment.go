package class

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Assignment is a set of exercises that count, with the time at which they are due. `class assign -o json` prints it,
// so its JSON must stay compatible.
type Assignment struct {
	// Name identifies the assignment. It is a valid ID.
	Name string `json:"name"`
	// Exercises lists whole labs (LAB) and single exercises (LAB/EXERCISE).
	Exercises []string `json:"exercises"`
	// LeftOut lists the exercises (LAB/EXERCISE) that the catalogue has added to its whole labs since they were chosen.
	// Edition is the version of the catalogue up to which that list is complete. The server sets both.
	LeftOut []string `json:"left_out,omitempty"`
	Edition int      `json:"edition,omitempty"`
	// Added has the time at which it got each exercise (LAB/EXERCISE) that it lacked at first. The server sets it.
	Added map[string]time.Time `json:"added,omitempty"`
	// Due is zero if the exercises can be submitted at any time. Zone is the time zone in which the instructor gave it,
	// such as Europe/Berlin, or "" for a fixed offset.
	Due  time.Time `json:"due,omitzero"`
	Zone string    `json:"zone,omitempty"`
	// Late is the percentage of the points that late work is worth.
	Late int `json:"late"`
	// WrongCost is the percentage of the points that each wrong answer to a question costs. If it is nil, the second
	// answer earns half of the points, the third a quarter, and further ones none.
	WrongCost *int `json:"wrong_cost,omitempty"`
	// Tries is the number of answers to a question that can earn points, or 0 for any number.
	Tries int `json:"tries,omitempty"`
	// Personal gives each student their own form of the questions: own parameters, and shuffled choices.
	Personal bool `json:"personal,omitempty"`
	// Extensions are later times for some students.
	Extensions []Extension `json:"extensions,omitempty"`
	// Excused are those for whom the assignment does not count. The server keeps the stored ones if it is nil, because
	// a request may leave it out.
	Excused []Excuse `json:"excused,omitzero"`
	// Revision changes with each change of the assignment. A change that is based on an older revision is refused.
	Revision int64 `json:"revision,omitempty"`
}

// Extension is a later time at which an assignment is due for one student or one group.
type Extension struct {
	Student string    `json:"student,omitempty"` // the ID
	Group   string    `json:"group,omitempty"`
	Due     time.Time `json:"due"`
	// Standing is the duration, such as 2d, if the student or the group gets it for every assignment. The class
	// derives such entries from its rules. In a changed assignment, "none" makes it an exception to the rule.
	Standing string `json:"standing,omitempty"`
}

// Excuse frees one student or one group from an assignment.
type Excuse struct {
	Student string `json:"student,omitempty"` // the ID
	Group   string `json:"group,omitempty"`
}

// Acceptance is the decision of the instructor that a doubtful mark counts.
type Acceptance struct {
	Student  string `json:"student"` // the ID
	Lab      string `json:"lab"`
	Exercise string `json:"exercise"`
	// Time is when the class stored the decision. It does not cover points or evidence that are stored later.
	Time time.Time `json:"time,omitzero"`
}

// AcceptanceOf returns the acceptance of a student's mark in a LAB/EXERCISE.
func AcceptanceOf(student, exercise string) Acceptance {
	lab, id, _ := strings.Cut(exercise, "/")
	return Acceptance{Student: student, Lab: lab, Exercise: id}
}

// Has reports whether the assignment names an exercise or its lab.
func (a Assignment) Has(lab, exercise string) bool {
	return slices.ContainsFunc(a.Exercises, func(name string) bool {
		rest, isInLab := strings.CutPrefix(name, lab)
		return isInLab && (rest == "" || rest == "/"+exercise)
	})
}

// Includes reports whether an exercise belongs to the assignment.
func (a Assignment) Includes(lab, exercise string) bool {
	return a.Has(lab, exercise) && !slices.Contains(a.LeftOut, lab+"/"+exercise)
}

// DueFor returns when the assignment is due for a student: the latest time of the student's extensions.
func (a Assignment) DueFor(who Student) time.Time {
	due := a.Due
	for _, e := range a.Extensions {
		if e.Due.After(due) && who.isMeant(e.Student, e.Group) {
			due = e.Due
		}
	}
	return due
}

// Excuses reports whether a student is excused from the assignment.
func (a Assignment) Excuses(who Student) bool {
	return slices.ContainsFunc(a.Excused, func(e Excuse) bool { return who.isMeant(e.Student, e.Group) })
}

// Check returns an error if an assignment is invalid. The error wraps ErrMalformed.
func (a Assignment) Check() error {
	bad := func(format string, args ...any) error {
		return malformed("assignment: %s", fmt.Sprintf(format, args...))
	}
	switch {
	case !ID(a.Name):
		return bad("%.80q is not a valid name: use letters, digits and - without spaces", a.Name)
	case len(a.Exercises) == 0 || len(a.Exercises) > MaxExercises:
		return bad("it has %d labs and exercises; the range is 1 to %d", len(a.Exercises), MaxExercises)
	case a.Late < 0 || a.Late > 100:
		return bad("late work cannot be worth %d %% of the points; the range is 0 to 100", a.Late)
	case a.WrongCost != nil && (*a.WrongCost < 0 || *a.WrongCost > 100):
		return bad("a wrong answer cannot cost %d %% of the points; the range is 0 to 100", *a.WrongCost)
	case a.Tries < 0 || a.Tries > maxCount:
		return bad("%d tries are out of range", a.Tries)
	case len(a.Extensions) > maxExtensions:
		return bad("%d extensions; the maximum is %d", len(a.Extensions), maxExtensions)
	case len(a.Excused) > maxExtensions:
		return bad("%d are excused; the maximum is %d", len(a.Excused), maxExtensions)
	case slices.ContainsFunc(a.Excused, func(e Excuse) bool { return (e.Student == "") == (e.Group == "") }):
		return bad("an excuse needs a student or a group")
	case a.Due.IsZero() && len(a.Extensions) > 0:
		return bad("it has an extension but no due date")
	}
	for _, name := range a.Exercises {
		lab, id, single := strings.Cut(name, "/")
		if !ID(lab) || single && !ID(id) {
			return bad("%.80q is neither a lab nor LAB/EXERCISE", name)
		}
	}
	for _, e := range a.Extensions {
		if (e.Student == "") == (e.Group == "") || e.Due.IsZero() {
			return bad("an extension needs a student or a group, and a time")
		}
	}
	return nil
}

// maxExtensions is the maximum number of extensions, and of excuses, of an assignment.
const maxExtensions = 1000

// LastDue returns the latest time at which an assignment is due for anybody, or zero if it never is.
func (a Assignment) LastDue() time.Time {
	due := a.Due
	for _, e := range a.Extensions {
		if !due.IsZero() && e.Due.After(due) {
			due = e.Due
		}
	}
	return due
}
