package handout

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/adrg/xdg"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/atomicfile"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// This file keeps the labs that a student has fetched from a class, and finds them by name.
//
//	XDG_STATE_HOME/ddsctl/class/labs/offered.json  what the class offers now
//	XDG_STATE_HOME/ddsctl/class/labs/VERSION/NAME  a lab
//
// The folder of a version never changes and stays on the disk: a running lab or a copy may still use it, and --trust
// for one version is not trust in the next one.

func root() string { return filepath.Join(xdg.StateHome, "ddsctl", "class", "labs") }

func listFile() string { return filepath.Join(root(), "offered.json") }

func folder(o class.Offer) string { return filepath.Join(root(), o.Version, o.Lab) }

func isLab(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, labs.FormatFile))
	return err == nil
}

// Offered returns the labs of the student's class, as of the last contact.
func Offered() (list []class.Offer) {
	text, err := userfile.ReadRegular(listFile(), userfile.Text)
	if err != nil || json.Unmarshal(text, &list) != nil {
		return nil // the next contact writes it again
	}
	return slices.DeleteFunc(list, func(o class.Offer) bool { return !Has(o) })
}

// SetOffered replaces the list of labs. They must have been added.
func SetOffered(list []class.Offer) error {
	text, err := json.Marshal(list)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(root(), 0o700); err != nil {
		return err
	}
	return atomicfile.Put(listFile(), 0o600, text)
}

// Has reports whether a version of a lab is on this disk.
func Has(o class.Offer) bool { return o.Valid() && isLab(folder(o)) }

// Add stores the files of a version of a lab, completely or not at all.
func Add(o class.Offer, files fs.FS) (err error) {
	if !o.Valid() {
		return errors.New("its name or version is invalid")
	}
	if err := os.MkdirAll(filepath.Dir(folder(o)), 0o700); err != nil {
		return err
	}
	temporary, err := os.MkdirTemp(root(), "new-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temporary)) }()
	dir := filepath.Join(temporary, o.Lab)
	if err := os.CopyFS(dir, files); err != nil {
		return err
	}
	if err := labs.MarkFromClass(dir, o.Version); err != nil {
		return err
	}
	if err := os.Rename(dir, folder(o)); err != nil && !Has(o) { // otherwise another command was faster
		return err
	}
	return nil
}

// Resolve returns the folder of the class's lab with this name, which has priority over the catalogue. It returns any
// other reference to a lab unchanged.
func Resolve(ref string) string {
	if !class.ID(ref) {
		return ref
	}
	for _, o := range Offered() {
		if ref == o.Lab {
			return folder(o)
		}
		stages := filepath.Join(folder(o), StagesFolder)
		if ref == StagesPrefix+o.Lab && isLab(stages) {
			return stages
		}
	}
	return ref
}

// Earlier returns the exercises in a version of a lab or of its stages, and since when the class offers another one.
// It returns none if that version is the current one, or is not on this disk.
func Earlier(name, version string) (exercises []format.Exercise, until time.Time) {
	for _, now := range Offered() {
		then := class.Offer{Lab: now.Lab, Version: version}
		part, isMeant := map[string]string{now.Lab: ".", StagesPrefix + now.Lab: StagesFolder}[name]
		if !isMeant || version == now.Version || !Has(then) {
			continue
		}
		text, _ := userfile.ReadRegular(filepath.Join(folder(then), part, labs.FormatFile), userfile.Text) // or none
		if lab, err := format.Decode(labs.FormatFile, text); err == nil {
			return lab.Exercises, now.Since
		}
	}
	return nil, until
}

// Ref returns what a user types for a lab: its name if that finds it, and otherwise its folder.
func Ref(lab *labs.Lab) string {
	if lab.Source == labs.SourceCatalogue || lab.Source == Resolve(lab.Slug) {
		return lab.Slug
	}
	return lab.Source
}

// Catalogue returns the labs of the catalogue and of the class.
func Catalogue() ([]labs.Entry, error) {
	entries, err := labs.Catalogue()
	for _, o := range Offered() {
		text, _ := userfile.ReadRegular(filepath.Join(folder(o), labs.FormatFile), userfile.Text) // opening the lab reports errors
		if isBrief(text) {                                                                        // it has no lesson
			continue
		}
		head, _ := format.ReadHeader(text)
		e := labs.Entry{Slug: o.Lab, Title: head.Title, Pattern: head.Pattern, Summary: head.Summary, Path: folder(o), ClassVersion: o.Version}
		e.Section = head.Section
		e.Terms = head.Terms
		e.Chapter, e.SecondEdition = format.Chapters(head.Edition, head.Chapter)
		if i := slices.IndexFunc(entries, func(other labs.Entry) bool { return other.Slug == o.Lab }); i >= 0 {
			e.ShortPath = entries[i].ShortPath
			entries[i] = e
		} else {
			entries = append(entries, e)
		}
	}
	return entries, err
}

// Implementable returns the labs of Catalogue that have a program to write.
func Implementable(ctx context.Context) ([]labs.Entry, error) {
	ours, err := labs.Implementable()
	if err != nil {
		return nil, err
	}
	entries, err := Catalogue()
	return slices.DeleteFunc(entries, func(e labs.Entry) bool {
		if e.ClassVersion == "" {
			return !slices.Contains(ours, e)
		}
		lab, err := labs.Open(ctx, e.Path, labs.Options{Inspect: true})
		return err != nil || lab.Implementation() == ""
	}), err
}

// Briefs returns the slugs of the briefs of the catalogue and of the class.
func Briefs() []string {
	slugs := labs.Briefs()
	for _, o := range Offered() {
		text, _ := userfile.ReadRegular(filepath.Join(folder(o), labs.FormatFile), userfile.Text) // then it is no brief
		slugs = slices.DeleteFunc(slugs, func(slug string) bool { return slug == o.Lab })
		if isBrief(text) {
			slugs = append(slugs, o.Lab)
		}
	}
	return slugs
}

func isBrief(labFile []byte) bool {
	lab, err := format.Decode(labs.FormatFile, labFile)
	return err == nil && lab.Design != nil
}
