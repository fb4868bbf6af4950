package host

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// versions finds the exercises of each version of the lecturer's labs. Those of the catalogue have the version "".
type versions map[string]server.FindExercise

// of returns the function that finds the exercises of the version that a piece of evidence was collected in.
func (v versions) of(
	course board.Course, lab string, packed []byte, digest string,
) (version string, find server.FindExercise) {
	if len(v) > 1 {
		text, _ := class.Unpack(packed, digest) // the judge reports the errors
		var e struct {
			LabVersion string    `json:"lab_version"`
			Time       time.Time `json:"time"`
		}
		_ = json.Unmarshal(text, &e)
		version = course.EvidenceVersion(lab, e.LabVersion, e.Time)
	}
	if find = v[version]; find == nil {
		find = func(string, string) (format.Exercise, bool) { return format.Exercise{}, false }
	}
	return version, find
}

// addOwn adds all versions of the lecturer's labs to a course that has those of the catalogue.
func (c Config) addOwn(ctx context.Context, course *board.Course, catalogue server.FindExercise, kept *store.Store,
	history []class.Offer,
) (versions, error) {
	all := versions{"": catalogue}
	for _, o := range history {
		exercises, optional, err := c.exercisesOf(ctx, kept, o, slices.Contains(offered(history), o))
		if err != nil {
			return nil, fmt.Errorf("read version %s of the lab %s: %w", o.Version, o.Lab, err)
		}
		other := all[o.Version] // two labs that are named after their folders can have the same files
		find := func(lab, id string) (format.Exercise, bool) {
			if x, found := exerciseIn(exercises[lab], id); found || other == nil {
				return x, found
			}
			return other(lab, id)
		}
		all[o.Version] = find
		slugs, incidents := []string{o.Lab, handout.StagesPrefix + o.Lab}, handout.IncidentsPrefix+o.Lab
		if !slices.ContainsFunc(history, func(other class.Offer) bool { return other.Lab == incidents }) {
			slugs = append(slugs, incidents)
		}
		for _, slug := range slugs {
			own, has := exercises[slug]
			next := board.VersionOf(own)
			markOptional(slug, next.Exercises, optional)
			next.Since = o.Since
			if has {
				next.Name = o.Version
			}
			if l := addVersion(course, slug, next); l != nil {
				l.Unlabelled = slug == incidents
			}
		}
	}
	return all, nil
}

// addVersion makes a version the current one of a lab. One without a name brings back the catalogue's. It returns
// the lab, or nil if nothing has changed.
func addVersion(course *board.Course, slug string, next board.Version) *board.Lab {
	i := slices.IndexFunc(course.Labs, func(l board.Lab) bool { return l.Slug == slug })
	switch {
	case i < 0 && len(next.Exercises) == 0, i >= 0 && next.Name == "" && len(course.Labs[i].Versions) == 0:
		return nil
	case i < 0:
		i, course.Labs = len(course.Labs), append(course.Labs, board.Lab{Slug: slug})
	}
	l := &course.Labs[i]
	if l.Load != nil {
		l.Exercises, l.Load = l.Load(), nil
	}
	if len(l.Versions) == 0 {
		l.Versions = []board.Version{
			{Exercises: l.Exercises, HintCost: course.HintCost, Right: course.Right, Choice: course.Choice},
		}
	}
	if next.Name == "" {
		since := next.Since
		next = l.Versions[0]
		next.Since = since
	}
	l.Versions = append(l.Versions, next)
	if len(next.Exercises) > 0 {
		l.Exercises = next.Exercises
	}
	return l
}

// exercisesOf returns the exercises of a stored lab, of its stages and of its incidents, by the name of the lab, and
// the names of the optional ones. If the version is the current one, it warns about incidents that cannot be read.
func (c Config) exercisesOf(ctx context.Context, kept *store.Store, o class.Offer,
	current bool,
) (found map[string][]format.Exercise, optional []string, err error) {
	if o.Version == "" {
		return nil, nil, nil
	}
	archive, err := kept.Archive(ctx, o)
	if err != nil {
		return nil, nil, err
	}
	files, err := handout.Files(archive)
	if err != nil {
		return nil, nil, err
	}
	found = map[string][]format.Exercise{}
	if c.FurtherIn != nil {
		var further map[string][]format.Exercise
		if further, optional, err = c.FurtherIn(o.Lab, files); err != nil && current {
			c.say("warning: the incidents of %s cannot be played: %v", o.Lab, err)
		}
		maps.Copy(found, further)
	}
	for slug, folder := range map[string]string{o.Lab: ".", handout.StagesPrefix + o.Lab: handout.StagesFolder} {
		name := path.Join(folder, labs.FormatFile)
		text, err := fs.ReadFile(files, name)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, nil, err
		}
		lab, err := format.Decode(name, text)
		if err != nil {
			return nil, nil, err
		}
		found[slug] = lab.Exercises
	}
	return found, optional, nil
}
