package board

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// assigned contains the assignments of the class, sorted by due time. If it is empty, every lab that a student has
// opened counts.
type assigned []class.Assignment

// Assign adds an assignment, or replaces the one with the same name.
func (b *Board) Assign(a class.Assignment) {
	b.Unassign(a.Name)
	b.assigned = append(b.assigned, a)
	slices.SortFunc(b.assigned, byDue)
	b.labsAssigned = b.labsOf(b.assigned...)
}

// Unassign removes an assignment.
func (b *Board) Unassign(name string) {
	b.assigned = slices.DeleteFunc(slices.Clone(b.assigned), func(a class.Assignment) bool { return a.Name == name })
	b.labsAssigned = b.labsOf(b.assigned...)
}

// find returns the assignment that an exercise belongs to.
func (list assigned) find(lab, id string) (class.Assignment, bool) {
	for i := range list {
		if list[i].Includes(lab, id) {
			return list[i], true
		}
	}
	return class.Assignment{}, false
}

// counts reports whether an exercise is part of the totals. That is the same for all students.
func (b *Board) counts(lab, id string) bool {
	e, current := b.course.exercise(lab, id)
	_, isAssigned := b.assigned.find(lab, id)
	return current && !e.Optional && (isAssigned || len(b.assigned) == 0)
}

// worthOf returns the points that can be earned in a lab.
func (b *Board) worthOf(l Lab) (sum int) {
	for _, e := range l.Exercises {
		if b.counts(l.Slug, e.ID) {
			sum += e.Worth
		}
	}
	return sum
}

// labsOf returns the labs that some assignments name, in the order of the course.
func (b *Board) labsOf(assignments ...class.Assignment) (slugs []string) {
	for _, a := range assignments {
		for _, name := range a.Exercises {
			slug, _, _ := strings.Cut(name, "/")
			if _, known := b.course.positions[slug]; known {
				slugs = append(slugs, slug)
			}
		}
	}
	slices.SortFunc(slugs, b.course.compareLabs)
	return slices.Compact(slugs)
}

// compareLabs sorts labs in the order of the course, and unknown ones by name after them.
func (c Course) compareLabs(x, y string) int {
	position := func(slug string) int {
		if i, known := c.positions[slug]; known {
			return i
		}
		return len(c.Labs)
	}
	return cmp.Or(position(x)-position(y), strings.Compare(x, y))
}

// columns returns the labs that make up the totals, in the order of the course, and the points of each. They are the
// assigned ones, or the opened ones if nothing is assigned.
func (b *Board) columns(opened []string) ([]string, map[string]int) {
	if len(b.course.Labs) == 0 {
		return opened, nil
	}
	labs, worth := []string{}, map[string]int{}
	if len(b.assigned) > 0 {
		opened = b.labsAssigned
	}
	for _, slug := range opened {
		l, _ := b.course.lab(slug)
		if sum := b.worthOf(l); sum > 0 {
			labs = append(labs, slug)
			worth[slug] = sum
		}
	}
	return labs, worth
}

// Due is an assignment as one student sees it. `class assignments -o json` prints it, so its JSON must stay compatible.
type Due struct {
	Name      string    `json:"name"`
	Exercises []string  `json:"exercises"`
	LeftOut   []string  `json:"left_out,omitempty"`
	Edition   int       `json:"edition,omitempty"`
	Due       time.Time `json:"due,omitzero"` // with the student's extension
	Zone      string    `json:"zone,omitempty"`
	Extended  bool      `json:"extended,omitempty"`
	Late      int       `json:"late"`
	WrongCost *int      `json:"wrong_cost,omitempty"`
	Tries     int       `json:"tries,omitempty"`
	Passed    int       `json:"passed"`
	Of        int       `json:"of"`
	Points    float64   `json:"points"`
	Worth     int       `json:"worth"`
	// Seeds are those of the student's personal questions, by LAB/EXERCISE.
	Seeds map[string]string `json:"seeds,omitempty"`
	// Excused is whether the assignment does not count for the student.
	Excused bool `json:"excused,omitempty"`
}

// Rules returns the assignment as it applies to the student.
func (d Due) Rules() class.Assignment {
	return class.Assignment{
		Exercises: d.Exercises, LeftOut: d.LeftOut, Edition: d.Edition,
		Due: d.Due, Late: d.Late, WrongCost: d.WrongCost, Tries: d.Tries,
	}.Migrated() // a student's machine stores it
}

// Due returns the assignments of a student, the earliest due time first.
func (b *Board) Due(id string) []Due {
	list := []Due{}
	s := b.person(id)
	if s == nil {
		return list
	}
	marks, labs := b.Marks(id), b.labsAssigned
	for _, a := range b.assigned {
		d := Due{Name: a.Name, Exercises: a.Exercises, Due: a.DueFor(s.Student), Zone: a.Zone, Late: a.Late, WrongCost: a.WrongCost, Tries: a.Tries}
		if a.Personal {
			d.Seeds = map[string]string{}
		}
		d.LeftOut, d.Edition = a.LeftOut, a.Edition
		d.Excused = a.Excuses(s.Student)
		d.Extended = d.Due.After(a.Due)
		for _, slug := range labs {
			l, _ := b.course.lab(slug)
			for _, e := range l.Exercises {
				if by, _ := b.assigned.find(l.Slug, e.ID); by.Name != a.Name {
					continue
				}
				if b.personal(l.Slug, e.ID) {
					d.Seeds[l.Slug+"/"+e.ID] = seedOf(place{id, l.Slug, e.ID})
				}
				if b.counts(l.Slug, e.ID) {
					d.Of++
					d.Worth += e.Worth
				}
			}
		}
		for _, m := range marks {
			if m.Assignment == a.Name && b.counts(m.Lab, m.Exercise) {
				d.add(m)
			}
		}
		d.Points = cents(d.Points)
		if d.Excused {
			d.Worth = 0
		}
		list = append(list, d)
	}
	slices.SortStableFunc(list, func(x, y Due) int {
		return byDue(class.Assignment{Name: x.Name, Due: x.Due}, class.Assignment{Name: y.Name, Due: y.Due})
	})
	return list
}

// add adds a mark to the totals of its assignment.
func (d *Due) add(m Mark) {
	if m.Passed != nil {
		d.Passed++
	}
	if m.Counts {
		d.Points += m.Points
	}
}

// Covers reports whether the course has a lab (LAB) or an exercise (LAB/EXERCISE).
func (c Course) Covers(name string) bool {
	lab, id, single := strings.Cut(name, "/")
	if !single {
		_, known := c.lab(lab)
		return known
	}
	_, known := c.exercise(lab, id)
	return known && len(c.Labs) > 0
}
