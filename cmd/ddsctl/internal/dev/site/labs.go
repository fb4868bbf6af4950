package main

import (
	"bytes"
	"context"
	_ "embed" // for the page of a lab
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"github.com/ddsctl/ddsctl/internal/base/text/section"
	"github.com/ddsctl/ddsctl/labs"
)

//go:embed lab.tmpl
var labText string

var labTemplate = template.Must(template.New("lab").Parse(labText))

// labPage contains what lab.tmpl shows.
type labPage struct {
	labs.Entry
	Situation, Guide string
	Question         question
	Cure             *cure
	Components       []component
	Files            []string
	Next             *labs.Entry // nil for the last lab
}

type component struct{ Name, Image, Role string }

// addLabs adds a page, a scene and a preview for each lab. It returns what describes these pages.
func (site files) addLabs(ctx context.Context) (map[string]preview, error) {
	course, err := labs.Catalogue()
	if err != nil {
		return nil, err
	}
	previews := map[string]preview{}
	for i, entry := range course {
		page := labPage{Entry: entry}
		if i+1 < len(course) {
			page.Next = &course[i+1]
		}
		if err := site.addLab(ctx, page); err != nil {
			return nil, fmt.Errorf("%s: %w", entry.Slug, err)
		}
		folder := path.Join("labs", entry.Path)
		previews[path.Join(folder, labs.GuideFile)] = preview{entry.Summary, path.Join(folder, previewFile)}
	}
	return previews, nil
}

func (site files) addLab(ctx context.Context, page labPage) error {
	shown, err := sceneOf(ctx, page.Entry)
	if err != nil {
		return err
	}
	folder := path.Join("labs", page.Path)
	if err := site.addScene(ctx, folder, shown); err != nil {
		return err
	}
	if page.Files, err = filesOf(filepath.FromSlash(folder)); err != nil {
		return err
	}
	page.Question, page.Cure, page.Components = shown.question, shown.script.Cure, componentsOf(shown.lab)
	sections := section.Split(shown.lab.Guide())
	_, page.Situation, _ = strings.Cut(sections[0].Text, "\n")
	page.Guide = withResultsFolded(sections[1:])
	var text bytes.Buffer
	err = labTemplate.Execute(&text, page)
	site[path.Join(folder, labs.GuideFile)] = fromGitHub(text.Bytes())
	return err
}

// addScene adds the preview and the films of a scene to a folder.
func (site files) addScene(ctx context.Context, folder string, s scene) (err error) {
	films := map[string]drawer{"run": s.film}
	if s.script.Cure != nil {
		films["cure"] = s.cured.film
	}
	if s.lab.Slug == showcaseLab {
		films[showcaseFilm] = s.showcase
	}
	for name, draw := range films {
		for suffix, columns := range map[string]int{".cast": wideColumns, "-narrow.cast": narrowColumns} {
			drawn, err := draw(ctx, columns)
			if err != nil {
				return err
			}
			if site[path.Join(folder, name+suffix)], err = drawn.cast(s.lab.Slug); err != nil {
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
