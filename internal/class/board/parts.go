package board

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Part is the part of a lab that is not due yet for a student, or from which the student is excused.
type Part struct {
	Student string `json:"student"` // the ID
	Lab     string `json:"lab"`
	// Points are those that the student's total has from this part.
	Points float64 `json:"points"`
	Worth  int     `json:"worth"`
	// Started is whether the student has a mark in it.
	Started bool `json:"started,omitempty"`
}

// partsNotDue returns what a student can still submit on time. Work without a due time is never among it.
func (b *Board) partsNotDue(s *student, marks []Mark, now time.Time) []Part {
	var names []string
	for _, a := range b.assigned {
		if isOpen(a, s, now) {
			names = append(names, a.Name)
		}
	}
	return b.parts(s, names, marks)
}

// isOpen reports whether a student still has time for an assignment.
func isOpen(a class.Assignment, s *student, now time.Time) bool {
	return !now.IsZero() && a.DueFor(s.Student).After(now) && !a.Excuses(s.Student)
}

// parts returns the part of each lab that belongs to some assignments.
func (b *Board) parts(s *student, assignments []string, marks []Mark) (list []Part) {
	if len(assignments) == 0 {
		return nil
	}
	for _, slug := range b.labsAssigned {
		l, _ := b.course.lab(slug)
		p := Part{Student: s.ID, Lab: l.Slug}
		for _, e := range l.Exercises {
			if a, _ := b.assigned.find(l.Slug, e.ID); slices.Contains(assignments, a.Name) && !e.Optional {
				p.Worth += e.Worth
			}
		}
		if p.Worth == 0 {
			continue
		}
		for _, m := range marks {
			if m.Lab == l.Slug && slices.Contains(assignments, m.Assignment) {
				p.add(m)
			}
		}
		list = append(list, p)
	}
	return list
}

func (p *Part) add(m Mark) {
	p.Started = true
	if m.Counts {
		p.Points = cents(p.Points + m.Points)
	}
}

// assignedWorth returns the points of each lab by assignment.
func (b *Board) assignedWorth() map[string]map[string]int {
	worth := map[string]map[string]int{}
	for _, a := range b.assigned {
		worth[a.Name] = map[string]int{}
		for _, p := range b.parts(newStudent(), []string{a.Name}, nil) {
			worth[a.Name][p.Lab] = p.Worth
		}
	}
	return worth
}
