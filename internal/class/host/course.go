package host

import (
	"maps"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// catalogue returns the names of ddsctl's own labs. The stages of a program count as a lab of their own, so that they
// do not change what a lab is worth.
func catalogue() (slugs []string, err error) {
	entries, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	programs, err := labs.Implementable()
	for _, e := range entries {
		slugs = append(slugs, e.Slug)
		if slices.Contains(programs, e) {
			slugs = append(slugs, handout.StagesPrefix+e.Slug)
		}
	}
	return append(slugs, labs.Briefs()...), err
}

// course returns the labs of the catalogue and the further ones, and a function that finds their exercises. A class
// uses few of them, so each is read when it is first needed.
func (c Config) course() (course board.Course, find server.FindExercise, err error) {
	slugs, err := catalogue()
	if err != nil {
		return course, nil, err
	}
	loaders := map[string]func() ([]format.Exercise, board.Version){}
	load := func(slug string) ([]format.Exercise, board.Version) {
		if loader, known := loaders[slug]; known {
			return loader()
		}
		return nil, board.VersionOf(nil)
	}
	version := func(slug string) board.Version {
		_, v := load(slug)
		return v
	}
	for _, slug := range append(slugs, slices.Sorted(maps.Keys(c.Further))...) {
		loaders[slug] = sync.OnceValues(func() ([]format.Exercise, board.Version) {
			exercises, isFurther := c.Further[slug]
			if !isFurther {
				exercises, _ = labs.Exercises(slug) // it is embedded
			}
			v := board.VersionOf(exercises)
			markOptional(slug, v.Exercises, c.Optional)
			return exercises, v
		})
		lab := board.Lab{Slug: slug, Load: func() []board.Exercise { return version(slug).Exercises }}
		course.Labs = append(course.Labs, lab)
	}
	course.ReleasedWorths = exercise.ReleasedWorths
	course.HintCost = func(lab, id string, hints int) int { return version(lab).HintCost(lab, id, hints) }
	course.Right = func(lab, id, seed, key string) bool { return version(lab).Right(lab, id, seed, key) }
	course.Choice = func(lab, id, seed, key string) string { return version(lab).Choice(lab, id, seed, key) }
	return course, func(lab, id string) (format.Exercise, bool) {
		exercises, _ := load(lab)
		return exerciseIn(exercises, id)
	}, nil
}

func exerciseIn(exercises []format.Exercise, id string) (format.Exercise, bool) {
	if i := slices.IndexFunc(exercises, func(x format.Exercise) bool { return x.ID == id }); i >= 0 {
		return exercises[i], true
	}
	return format.Exercise{}, false
}

// markOptional makes those exercises of a lab optional that are named as LAB/EXERCISE.
func markOptional(lab string, exercises []board.Exercise, names []string) {
	for i, e := range exercises {
		exercises[i].Optional = slices.Contains(names, lab+"/"+e.ID)
	}
}
