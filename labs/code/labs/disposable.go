package labs

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Disposable reports whether ddsctl may delete the lab's data, and send requests to it unasked. That is so if lab.yaml
// says it, or if the lab is from the catalogue or a class, or is a copy of such a lab. Anything else is a user's own
// project, which must behave as it does with Compose. Lower layers read the result through runtime/userdata.
func (l *Lab) Disposable() bool {
	f := l.Format
	switch {
	case f == nil:
		return false
	case f.Disposable != nil:
		return *f.Disposable
	}

	return l.Source == SourceCatalogue || l.ClassVersion() != "" || f.CopyOf != "" || l.isCompleteCopy()
}

// isCompleteCopy reports whether the lab has the name or the title of a lab in the catalogue, and one of its exercises.
// Unlike a learner's copy, a copy with all files has no key copy_of. A user's project could have the same name.
func (l *Lab) isCompleteCopy() bool {
	if !l.Format.HasExercises() {
		return false
	}

	slug := l.Slug
	entries, _ := Catalogue() // originalOf fails as well if the catalogue cannot be read
	if i := slices.IndexFunc(entries, func(e Entry) bool { return e.Title == l.Title }); i >= 0 {
		slug = entries[i].Slug
	}
	place, err := originalOf(slug)
	if err != nil {
		return false
	}
	original, err := place.folder().ReadFormat()
	if err != nil || original == nil {
		return false
	}

	switch {
	case original.Implement != nil:
		return l.Format.Implement != nil
	case original.Design != nil:
		return l.Format.Design != nil
	}
	return slices.ContainsFunc(original.Exercises, func(e format.Exercise) bool {
		return slices.ContainsFunc(l.Format.Exercises, func(own format.Exercise) bool { return own.ID == e.ID })
	})
}
