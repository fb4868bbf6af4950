package handout

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Assigned returns those of a lecturer's labs that students get: the labs of which an assignment has an exercise, a
// stage or an incident. Whatever hands out labs to students must call it.
func Assigned(offers []class.Offer, assignments []class.Assignment) []class.Offer {
	needed := map[string]bool{}
	for _, a := range assignments {
		for _, name := range a.Exercises {
			slug, _, _ := strings.Cut(name, "/")
			needed[labOf(slug, offers)] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(offers), func(o class.Offer) bool { return !needed[o.Lab] })
}

// Withheld returns the names of the labs that Assigned leaves out.
func Withheld(offers []class.Offer, assignments []class.Assignment) (names []string) {
	assigned := Assigned(offers, assignments)
	for _, o := range offers {
		if !slices.Contains(assigned, o) {
			names = append(names, o.Lab)
		}
	}
	return names
}

// labOf returns the lab that has what is assigned under a name. A lab's own name may begin with one of the prefixes.
func labOf(slug string, offers []class.Offer) string {
	if slices.ContainsFunc(offers, func(o class.Offer) bool { return o.Lab == slug }) {
		return slug
	}
	if lab, isStages := strings.CutPrefix(slug, StagesPrefix); isStages {
		return lab
	}
	return strings.TrimPrefix(slug, IncidentsPrefix)
}
