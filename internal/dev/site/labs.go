package main

import (
	"bytes"
	"context"
	"embed"
	"encoding/json"
	"fmt"
	"image"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

//go:embed *.tmpl
var templateFiles embed.FS

var templates = template.Must(template.ParseFS(templateFiles, "*.tmpl"))

// labPage contains what the site shows of a lab.
type labPage struct {
	labs.Entry
	Situation, Guide string
	Question         question
	Cure             *cure
	Casts            string      // the path from the page to the lab's films, with a slash at its end, or ""
	Card             image.Point // the size of its picture in the gallery
	Components       []component
	Files            []string
	Next             *labs.Entry // nil for the last lab
}

type component struct{ Name, Image, Role string }

// Folder returns the lab's folder in the site.
func (p labPage) Folder() string { return path.Join("labs", p.Path) }

// addLabs adds a page, a scene and its pictures for each lab. It returns the pages in the order of the course.
func (site files) addLabs(ctx context.Context) ([]labPage, error) {
	course, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	pages := make([]labPage, len(course))
	for i, entry := range course {
		pages[i].Entry = entry
		if i+1 < len(course) {
			pages[i].Next = &course[i+1]
		}
		if err := site.addLab(ctx, &pages[i]); err != nil {
			return nil, fmt.Errorf("%s: %w", entry.Slug, err)
		}
	}
	return pages, nil
}

func (site files) addLab(ctx context.Context, page *labPage) error {
	shown, err := sceneOf(ctx, page.Entry)
	if err != nil {
		return err
	}
	folder := page.Folder()
	if err := site.addScene(ctx, folder, shown); err != nil {
		return err
	}
	if page.Card, err = site.addCard(ctx, folder, shown); err != nil {
		return err
	}
	if page.Files, err = filesOf(filepath.FromSlash(folder)); err != nil {
		return err
	}
	page.Question, page.Cure, page.Components = shown.question, shown.script.Cure, componentsOf(shown.lab)
	sections, err := sectionsWithPictures(shown.lab)
	if err != nil {
		return err
	}
	_, page.Situation, _ = strings.Cut(sections[0].Text, "\n")
	page.Guide = withResultsFolded(sections[1:])
	site[path.Join(folder, labs.GuideFile)], err = render("lab.tmpl", page)
	return err
}

// render returns the Markdown that a template makes.
func render(name string, data any) ([]byte, error) {
	var text bytes.Buffer
	err := templates.ExecuteTemplate(&text, name, data)
	return fromGitHub(text.Bytes()), err
}

// addScene adds the preview and the films of a scene to a folder.
func (site files) addScene(ctx context.Context, folder string, s scene) (err error) {
	films := map[string]drawer{"run": s.film}
	if s.script.Cure != nil {
		films["cure"] = s.cured.film
	}
	for suffix, columns := range map[string]int{"": wideColumns, "-narrow": narrowColumns} {
		if s.question.Number != nil {
			name := path.Join(folder, "run"+suffix+".json")
			if site[name], err = json.Marshal(predictionsOf(s.answered.step.Card, columns)); err != nil {
				return err
			}
		}
		for name, draw := range films {
			drawn, err := draw(ctx, columns)
			if err != nil {
				return err
			}
			if site[path.Join(folder, name+suffix+".cast")], err = drawn.cast(s.lab.Slug); err != nil {
				return err
			}
		}
	}
	site[path.Join(folder, previewFile)], err = s.preview(ctx)
	return err
}

func componentsOf(lab *labs.Lab) (all []component) {
	for _, name := range slices.Sorted(maps.Keys(lab.Project.Services)) {
		all = append(all, component{name, lab.Project.Services[name].Image, lab.Service(name).Role})
	}
	return all
}

// filesOf returns the names in a lab's folder, except for the guide, which is the page itself.
func filesOf(dir string) (names []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, entry := range entries {
		if entry.Name() != labs.GuideFile {
			names = append(names, entry.Name())
		}
	}
	return names, err
}
