package labs

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
	"sync"

	book "github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
)

// embedded has the labs of the book. BookOrder has their order.
var embedded = book.Files

// Entry is one lab of the catalogue, with the data for lists.
type Entry struct {
	Slug  string `json:"slug"`
	Title string `json:"title"`
	// Chapter and SecondEdition are the chapter's numbers in the two editions of the book. 0 means that the edition does
	// not have it.
	Chapter       int    `json:"chapter"`
	SecondEdition int    `json:"second_edition_chapter"`
	Pattern       string `json:"pattern,omitempty"`
	Summary       string `json:"summary,omitempty"`
	// Path is the lab's folder in the catalogue, such as ch03-ambassadors/sharded-redis.
	Path string `json:"path"`
	// ShortPath reports whether the lab is on the short path of `ddsctl learn`.
	ShortPath bool `json:"short_path,omitempty"`
	// ClassVersion is set if the lab is not from the catalogue, but from the user's class. Path is then its folder.
	ClassVersion string `json:"class_version,omitempty"`
	// Section is the heading of the lab's section in the book.
	Section string `json:"section,omitempty"`
	// Terms are the standard terms that the lab teaches.
	Terms guidetext.Terms `json:"terms,omitempty"`
}

// Names returns everything that a search finds the lab by, except for its summary.
func (e Entry) Names() []string {
	own := []string{e.Slug, e.Title, e.Pattern, e.Section}
	return slices.Concat(e.Terms.All(), own, OtherNames(e.Slug), synonymsOf(e.Terms.All()))
}

// Catalogue returns the embedded labs in the order of the book. It reads only the header of each lab.yaml.
func Catalogue() ([]Entry, error) {
	entries, err := embeddedEntries()
	return slices.Clone(entries), err
}

var embeddedEntries = sync.OnceValues(func() ([]Entry, error) { return catalogueOf(embedded) })

// Exercises returns the exercises of an embedded lab, with their sealed answers. Unlike Open, it does not load the
// Compose file.
func Exercises(slug string) ([]format.Exercise, error) {
	place, err := originalOf(slug)
	if err != nil {
		return nil, err
	}
	lab, err := answerfile.ReadLab(place.folder())
	if err != nil {
		return nil, err
	}
	return lab.Exercises, nil
}

func catalogueOf(fsys fs.FS) ([]Entry, error) {
	folders, err := foldersOf(fsys)
	if err != nil {
		return nil, err
	}
	entries := make([]Entry, 0, len(folders))
	for _, folder := range folders {
		text, err := fs.ReadFile(fsys, path.Join(folder, FormatFile))
		if err != nil {
			return nil, fmt.Errorf("read the catalogue: %w", err)
		}
		head, err := format.ReadHeader(text)
		if err != nil {
			return nil, fmt.Errorf("read the header of %s/%s: %w", folder, FormatFile, err)
		}
		first, second := format.Chapters(head.Edition, head.Chapter)
		entries = append(entries, Entry{Slug: path.Base(folder), Title: head.Title, Chapter: first, SecondEdition: second, Pattern: head.Pattern,
			Summary: head.Summary, Path: folder, ShortPath: head.ShortPath, Section: head.Section, Terms: head.Terms})
	}
	return entries, nil
}

// foldersOf returns the folders of labs, chNN-PATTERN/SLUG, in the order of the book.
func foldersOf(fsys fs.FS) ([]string, error) {
	folders, err := fs.Glob(fsys, "ch*/*")
	if err != nil {
		return nil, err
	}
	folders = slices.DeleteFunc(folders, func(folder string) bool {
		_, err := fs.Stat(fsys, folder+"/"+FormatFile)
		return err != nil
	})
	slices.SortFunc(folders, CompareFolders)
	return folders, nil
}

// find returns the folder of a lab in the catalogue.
func find(slug string) (string, error) {
	if slices.Contains(Briefs(), slug) {
		return path.Join(briefsFolder, strings.TrimPrefix(slug, BriefPrefix)), nil
	}
	folders, err := foldersOf(embedded)
	if err != nil {
		return "", err
	}
	var slugs []string
	for _, folder := range folders {
		if path.Base(folder) == slug {
			return folder, nil
		}
		if implementPrefix+path.Base(folder) == slug && hasImplementation(embedded, folder) {
			return path.Join(folder, implementFolder), nil
		}
		slugs = append(slugs, path.Base(folder))
	}
	return "", unknown(slug, slugs)
}

func unknown(ref string, slugs []string) error {
	err := fmt.Errorf("there is no lab %q: %w", ref, fs.ErrNotExist)
	const advice = "`ddsctl lab list` lists all labs; write a folder with a slash, such as ./%s"
	if similar := similarLabs(ref, slugs); len(similar) > 0 {
		return hint.Wrap(err, "did you mean %s? "+advice, strings.Join(similar, " or "), ref)
	}
	return hint.Wrap(err, advice, ref)
}

// similarLabs returns the labs that teach a term or, if there are none, the lab with a similar name.
func similarLabs(ref string, slugs []string) (similar []string) {
	const maxSuggestions = 4

	entries, _ := embeddedEntries() // without them, only names are suggested
	for _, e := range guidetext.Rank(entries, func(e Entry) guidetext.TermMatch {
		return guidetext.Named(ref, e.Names())
	}) {
		similar = append(similar, e.Slug)
	}
	if len(similar) > 0 {
		return similar[:min(len(similar), maxSuggestions)]
	}

	if near := spelling.Nearest(ref, slugs); near != "" {
		return []string{near}
	}
	for _, slug := range slugs { // a part of the name
		if len(ref) > 2 && strings.Contains(slug, strings.ToLower(ref)) {
			return []string{slug}
		}
	}
	return nil
}
