package host

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/class"
	"github.com/ddsctl/ddsctl/scenarios/class/board"
	"github.com/ddsctl/ddsctl/scenarios/class/judge"
	"github.com/ddsctl/ddsctl/scenarios/class/store"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// The stages of a lab's program are a lab of their own, in a subfolder.
const (
	stagesFolder = "implement"
	stagesPrefix = "implement-" // of its name
)

// versions finds the exercises of each version of the lecturer's labs. Those of the catalogue have the version "".
type versions map[string]judge.Find

// of returns the function that finds the exercises of the version that a piece of evidence was collected in.
func (v versions) of(compressed []byte, digest string) (version string, find judge.Find) {
	if len(v) > 1 {
		text, _ := class.Unpack(compressed, digest) // the judge reports the error
		version = exercise.LabVersionOf(text)
	}
	if find = v[version]; find == nil {
		find = func(string, string) (format.Exercise, bool) { return format.Exercise{}, false }
	}
	return version, find
}

// addOwn adds all versions of the lecturer's labs to a course that has those of the catalogue.
func addOwn(ctx context.Context, course *board.Course, catalogue judge.Find, kept *store.Store, history []class.Offer) (versions, error) {
	all := versions{"": catalogue}
	for _, o := range history {
		exercises, err := exercisesOf(ctx, kept, o)
		if err != nil {
			return nil, fmt.Errorf("read version %s of the lab %s: %w", o.Version, o.Lab, err)
		}
		other := all[o.Version] // two labs that are named after their folders can have the same files
		find := func(lab, id string) (format.Exercise, bool) {
			if i := slices.IndexFunc(exercises[lab], func(x format.Exercise) bool { return x.ID == id }); i >= 0 {
				return exercises[lab][i], true
			}
			if other == nil {
				return format.Exercise{}, false
			}
			return other(lab, id)
		}
		all[o.Version] = find
		for _, slug := range []string{o.Lab, stagesPrefix + o.Lab} {
			own, has := exercises[slug]
			next := board.VersionOf(own)
			next.Since = o.Since
			if has {
				next.Name = o.Version
			}
			addVersion(course, slug, next)
		}
	}
	return all, nil
}

// addVersion makes a version the current one of a lab. One without a name brings back the catalogue's.
func addVersion(course *board.Course, slug string, next board.Version) {
	i := slices.IndexFunc(course.Labs, func(l board.Lab) bool { return l.Slug == slug })
	switch {
	case i < 0 && len(next.Exercises) == 0, i >= 0 && next.Name == "" && len(course.Labs[i].Versions) == 0:
		return
	case i < 0:
		i, course.Labs = len(course.Labs), append(course.Labs, board.Lab{Slug: slug})
	}
	l := &course.Labs[i]
	if len(l.Versions) == 0 {
		l.Versions = []board.Version{{Exercises: l.Exercises, HintCost: course.HintCost, Right: course.Right}}
	}
	if next.Name == "" {
		since := next.Since
		next = l.Versions[0]
		next.Since = since
	}
	if l.Versions = append(l.Versions, next); len(next.Exercises) > 0 {
		l.Exercises = next.Exercises
	}
}

// exercisesOf returns the exercises of a stored lab and of its stages, by the name of the lab.
func exercisesOf(ctx context.Context, kept *store.Store, o class.Offer) (map[string][]format.Exercise, error) {
	found := map[string][]format.Exercise{}
	if o.Version == "" {
		return found, nil
	}
	files, err := filesOf(ctx, kept, o)
	if err != nil {
		return nil, err
	}
	for slug, name := range map[string]string{o.Lab: labs.FormatFile, stagesPrefix + o.Lab: path.Join(stagesFolder, labs.FormatFile)} {
		text, err := fs.ReadFile(files, name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		lab, err := format.Decode(name, text)
		if err != nil {
			return nil, err
		}
		found[slug] = lab.Exercises
	}
	return found, nil
}
