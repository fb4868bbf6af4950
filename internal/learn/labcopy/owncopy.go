package labcopy

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// This file finds, renews and restores the learner's copy of a lab, which lessons and the dashboard share.

// maxCopies limits the search for a free name.
const maxCopies = 20

// Copy is the folder in which the learner edits a lab.
type Copy struct {
	Dir      string // as the learner would type it
	Absolute string
	// Lab describes the copy. It is the lab that was asked for, unless the copy replaces an outdated one.
	Lab *labs.Lab
	// News tells the learner that an earlier copy has just been replaced. Otherwise it is "".
	News string
}

// Is reports whether a lab comes from a folder of the user's own.
func Is(lab *labs.Lab) bool {
	info, err := os.Stat(lab.Source)
	return !lab.IsOriginal() && err == nil && info.IsDir()
}

// Remember notes the folder of a lab, so that the learner can get back to it.
func Remember(lab *labs.Lab) {
	if Is(lab) {
		note.Write(lab.Slug, "copy", []byte(lab.Source))
	}
}

// Find returns the folder of the learner's copy, whether it is running or not, or "" if none is known.
func Find(lab *labs.Lab) string {
	if Is(lab) {
		return lab.Source
	}
	for _, dir := range []string{remembered(lab), "./my-" + lab.Slug} { // the guides suggest the second one
		if _, err := os.Stat(filepath.Join(dir, labs.FormatFile)); dir != "" && err == nil {
			return dir
		}
	}
	return ""
}

func remembered(lab *labs.Lab) string { return string(note.Read(lab.Slug, "copy")) }

// Ensure returns the learner's copy. It makes a new one if there is none, if that is of another version of a class's
// lab, or if it is from before the lab had one of some files. An earlier copy stays as it is.
func Ensure(ctx context.Context, lab *labs.Lab, files ...string) (Copy, error) {
	dir := Find(lab)
	if dir == "" {
		return create(ctx, lab)
	}

	switch found, unreadable := workspace.Read(ctx, dir); {
	case unreadable != nil: // it is half edited
	case !Is(lab) && found.Slug != lab.Slug:
		return create(ctx, lab)
	case !Is(lab) && found.ClassVersion() != lab.ClassVersion():
		fresh, err := create(ctx, lab)
		if err == nil {
			fresh.News = fmt.Sprintf("your class has changed this lab, so you have a new copy in %s. %s",
				quote.Path(fresh.Dir), carryOver(ctx, lab, found, fresh.Absolute))
		}
		return fresh, err
	case predates(found, files):
		return renew(ctx, lab, found, files)
	}
	return at(lab, dir)
}

func at(lab *labs.Lab, dir string) (Copy, error) {
	dir, err := filepath.Abs(dir)
	return Copy{Dir: Nearby(dir), Absolute: dir, Lab: lab}, err
}

// renew returns the copy that replaces an old one. The lab may still run the old one, although there is a new one.
func renew(ctx context.Context, lab, old *labs.Lab, files []string) (Copy, error) {
	if dir := remembered(lab); dir != "" && isTaken(dir) {
		current, unreadable := workspace.Read(ctx, dir)
		if unreadable != nil || !predates(current, files) {
			return at(cmp.Or(current, lab), dir)
		}
	}

	fresh, err := create(ctx, lab)
	if err == nil {
		fresh.News = fmt.Sprintf("this lab has changed since you made %s, so you have a new copy in %s. Your earlier "+
			"edits stay in the old one.", quote.Path(Nearby(old.Source)), quote.Path(fresh.Dir))
		fresh.Lab, err = workspace.Read(ctx, fresh.Absolute)
	}
	return fresh, err
}

// predates reports whether a copy lacks one of some files, and none of its own tasks is about that file.
func predates(copied *labs.Lab, files []string) bool {
	return copied.Format != nil && copied.Format.CopyOf != "" && slices.ContainsFunc(files, func(name string) bool {
		edits := func(task format.Exercise) bool { return task.Edit != nil && slices.Contains(task.Edit.Files, name) }
		return !isTaken(filepath.Join(copied.Source, name)) && !slices.ContainsFunc(copied.Format.Exercises, edits)
	})
}

// create makes a copy in a new or empty folder.
func create(ctx context.Context, lab *labs.Lab) (Copy, error) {
	name := "my-" + lab.Slug
	for n := 2; n <= maxCopies && isTaken(name); n++ {
		name = fmt.Sprintf("my-%s-%d", lab.Slug, n)
	}

	fresh, err := at(lab, name)
	if err == nil {
		_, err = labs.InitForLearner(ctx, lab.Original(), fresh.Absolute)
	}
	if err != nil {
		return Copy{}, fmt.Errorf("make your copy of the lab: %w", err)
	}
	note.Write(lab.Slug, "copy", []byte(fresh.Absolute))
	return fresh, nil
}

// carryOver writes the learner's edits of an earlier copy into a new one, except in files that the class has changed
// too. It returns a sentence about the result.
func carryOver(ctx context.Context, lab, earlier *labs.Lab, dir string) string {
	old := quote.Path(Nearby(earlier.Source))
	edited, changesErr := earlier.ChangedFiles()
	original, originalErr := labs.Open(ctx, earlier.Original(), labs.Options{Inspect: true})
	if changesErr != nil || originalErr != nil {
		return "Your earlier one stays in " + old + "."
	}
	left := slices.DeleteFunc(edited, func(name string) bool {
		before, beforeErr := original.File(name)
		now, nowErr := lab.File(name)
		own, ownErr := earlier.File(name)
		mergeable := cmp.Or(beforeErr, nowErr, ownErr) == nil && bytes.Equal(before, now)
		return mergeable && os.WriteFile(filepath.Join(dir, name), own, 0o644) == nil
	})
	if len(left) > 0 {
		return fmt.Sprintf("Repeat your edits of %s in it: they are in %s.", strings.Join(left, ", "), old)
	}
	return "It has your edits from " + old + "."
}

// isTaken reports whether a name is that of a file, or of a folder with something in it.
func isTaken(name string) bool {
	if _, err := os.Lstat(name); err != nil {
		return false
	}
	entries, err := os.ReadDir(name)
	return err != nil || len(entries) > 0
}

// Nearby returns a folder relative to the working directory, if it is below it.
func Nearby(dir string) string {
	here, _ := os.Getwd()
	if relative, err := filepath.Rel(here, dir); err == nil && filepath.IsLocal(relative) {
		return "." + string(filepath.Separator) + relative
	}
	return dir
}
