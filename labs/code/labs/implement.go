package labs

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// A lab's folder may contain a second lab, in which the learner writes one of the services.
const (
	implementFolder = "implement"
	implementPrefix = "implement-" // of its slug
)

// Implementable returns the labs of the catalogue that have an Implementation.
func Implementable() ([]Entry, error) {
	entries, err := Catalogue()
	return slices.DeleteFunc(entries, func(e Entry) bool { return !hasImplementation(embedded, e.Path) }), err
}

func hasImplementation(fsys fs.FS, folder string) bool {
	_, err := fs.Stat(fsys, path.Join(folder, implementFolder, FormatFile))
	return err == nil
}

// Implementation returns the argument for Open of the lab that `ddsctl implement` runs for this one, or "" if there is
// none.
func (l *Lab) Implementation() string {
	switch {
	case l.Format == nil:
		return ""
	case l.Source == SourceCatalogue && l.Format.Implement != nil:
		return l.Slug
	case l.Format.Implement != nil:
		return l.Source
	case !hasImplementation(l.files, "."):
		if original, ok := l.class.original(); ok && hasImplementation(original.files, ".") {
			return filepath.Join(original.dir, implementFolder)
		}
		if _, err := find(implementPrefix + l.Format.CopyOf); err == nil {
			return implementPrefix + l.Format.CopyOf
		}
		return ""
	case l.Source == SourceCatalogue:
		return implementPrefix + l.Slug
	}
	return filepath.Join(l.Source, implementFolder)
}

// Solution returns a file of the reference solution, which File refuses.
func (l *Lab) Solution(name string) ([]byte, error) {
	text, err := labfile.ReadText(l.files, path.Join(labfile.Solution, name))
	if err != nil && l.class.Version != "" {
		return nil, fmt.Errorf("a class does not hand out the solution of %s: ask your instructor", l.Slug)
	}
	if err != nil {
		return nil, fmt.Errorf("read the solution of %s: %w", l.Slug, err)
	}
	return text, nil
}

// isSolution reports whether a file of the lab's folder belongs to a reference solution.
func (l *Lab) isSolution(name string) bool {
	if l.IsBrief() || l.Format != nil && l.Format.Implement != nil {
		name = path.Join(implementFolder, name)
	}
	return strings.HasPrefix(strings.ToLower(name), implementFolder+"/"+labfile.Solution+"/")
}

// slugOf returns the slug of the lab in a folder of the catalogue.
func slugOf(folder string) string {
	if path.Base(folder) == implementFolder {
		return implementPrefix + path.Base(path.Dir(folder))
	}
	if path.Dir(folder) == briefsFolder {
		return BriefPrefix + path.Base(folder)
	}
	return path.Base(folder)
}
