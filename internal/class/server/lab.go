package server

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// StartingLab is the work that a new student begins with.
type StartingLab struct {
	// Assignment is its name, or "" if nothing is assigned.
	Assignment string
	Command    string
	// Trust is set if the command has --trust.
	Trust bool
}

// FirstLab returns the beginning of the assignment that is due next. Those without a due time follow, and then the
// overdue ones.
func FirstLab(assignments []class.Assignment, offers []class.Offer, now time.Time) StartingLab {
	if len(assignments) == 0 {
		return StartingLab{Command: "ddsctl learn"}
	}
	first := slices.MinFunc(assignments, func(a, b class.Assignment) int {
		return cmp.Or(cmp.Compare(urgency(a, now), urgency(b, now)), a.Due.Compare(b.Due), cmp.Compare(a.Name, b.Name))
	})
	slug, exercise, _ := strings.Cut(first.Exercises[0], "/")
	lab := StartingLab{Assignment: first.Name}
	if name, is := strings.CutPrefix(slug, "implement-"); is {
		lab.Command = "ddsctl implement " + name
		return lab
	}
	if name, is := strings.CutPrefix(slug, "design-"); is && offerOf(offers, slug).Lab == "" {
		lab.Command = "ddsctl design " + name
		return lab
	}
	if name, is := strings.CutPrefix(slug, "incident-"); is && offerOf(offers, slug).Lab == "" {
		lab.Command = "ddsctl incident " + name
		if seed, is := strings.CutPrefix(exercise, "case-"); is {
			lab.Command += " --seed " + seed
		}
		lab.Trust = offerOf(offers, name).Unconfined
	} else {
		own := offerOf(offers, slug)
		lab.Command = "ddsctl learn " + slug
		lab.Trust = own.Unconfined || own.OwnCommands
	}
	if lab.Trust {
		lab.Command += " --trust"
	}
	return lab
}

// urgency is lowest for the assignments to begin with.
func urgency(a class.Assignment, now time.Time) int {
	switch {
	case a.Due.After(now):
		return 0
	case a.Due.IsZero():
		return 1
	}
	return 2
}

// offerOf returns the lecturer's lab with a name, or the zero value.
func offerOf(offers []class.Offer, slug string) class.Offer {
	if i := slices.IndexFunc(offers, func(o class.Offer) bool { return o.Lab == slug }); i >= 0 {
		return offers[i]
	}
	return class.Offer{}
}
