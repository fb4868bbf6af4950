// Package patterns renders the patterns page, docs/patterns.md, with its pictures. Its prose is in patterns.md.tmpl,
// evidence.yaml says what each entry compares, and the figures come from the recorded experiments. Each lab's guide
// gets a section with its own pictures.
package patterns

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"text/template"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

//go:generate go test . -update

//go:embed patterns.md.tmpl
var prose string

// markup matches a comment or a link of the page, and captures the link's text.
var markup = lazyre.New(`<!--.*-->\n\n|\[([^\]]+)\]\([^)]+\)`)

// Text returns the page in Markdown for a terminal. Its pictures are drawn with characters, and it has no links.
func Text(ctx context.Context) (string, error) {
	text, err := newPage(inTerminal).render(ctx, prose)
	return markup.ReplaceAllString(text, "$1"), err
}

// medium is where a page is read.
type medium int

const (
	inBrowser medium = iota
	inTerminal
	inGuide // in a browser, too
)

// toDocs returns the path from a text to the folder of the patterns page.
func (m medium) toDocs() string {
	if m == inGuide {
		return "../../../docs/"
	}
	return ""
}

// page collects what a template needs and produces.
type page struct {
	medium medium
	// pictures has the content of each picture, by its path from the page.
	pictures map[string]string
	opened   map[labVariant]*labs.Lab
	tables   map[string][]experiment.Row
}

type labVariant struct{ slug, variant string }

func newPage(m medium) *page {
	return &page{
		medium: m, pictures: map[string]string{},
		opened: map[labVariant]*labs.Lab{}, tables: map[string][]experiment.Row{},
	}
}

func (p *page) render(ctx context.Context, source string) (string, error) {
	declared, err := readEvidence(evidenceFile)
	if err != nil {
		return "", err
	}

	t, err := template.New("patterns.md.tmpl").Funcs(template.FuncMap{
		"inTerminal": func() bool { return p.medium == inTerminal },
		"labs":       linksTo,
		"heading":    func(name string) string { return declared[name].heading() },
		"source":     func(slug string) (string, error) { return p.sourceOf(ctx, slug) },
		"curve":      func(slug string) (string, error) { return p.curveOf(ctx, slug) },
		"entry":      func(name string) (*entry, error) { return p.entry(ctx, name, declared[name]) },
		"quote": func(slug, name, control, design, verdict string) (*quotation, error) {
			return p.quote(ctx, claim{slug, name, control, design, verdict})
		},
	}).Parse(source)
	if err != nil {
		return "", err
	}

	var text strings.Builder
	if err := t.Execute(&text, nil); err != nil {
		return "", err
	}
	return text.String(), nil
}

// open opens each variant of a lab only once.
func (p *page) open(ctx context.Context, slug, variant string) (*labs.Lab, error) {
	key := labVariant{slug, variant}
	if lab := p.opened[key]; lab != nil {
		return lab, nil
	}

	lab, err := labs.Open(ctx, slug, labs.Options{Variant: variant})
	if err != nil {
		return nil, err
	}
	p.opened[key] = lab
	return lab, nil
}

// citation matches the link and the authors of a guide's further reading.
var citation = lazyre.New(`## Further reading\s+(\[[^\]]+\]\([^)]+\) \([^)]+\))`)

// sourceOf returns the paper or postmortem that a lab's guide cites.
func (p *page) sourceOf(ctx context.Context, slug string) (string, error) {
	lab, err := p.open(ctx, slug, "")
	if err != nil {
		return "", err
	}

	found := citation.FindStringSubmatch(lab.Guide())
	if found == nil {
		return "", fmt.Errorf("the further reading of %s does not begin with a link and its authors", slug)
	}
	return found[1], nil
}

// linksTo returns a list of links to the guides of labs.
func linksTo(slugs ...string) (string, error) {
	catalogue, err := labs.Catalogue()
	if err != nil {
		return "", err
	}

	var links []string
	for _, slug := range slugs {
		i := slices.IndexFunc(catalogue, func(e labs.Entry) bool { return e.Slug == slug })
		if i < 0 {
			return "", fmt.Errorf("the catalogue has no lab %s", slug)
		}
		links = append(links, fmt.Sprintf("[%s](../labs/%s/guide.md)", slug, catalogue[i].Path))
	}
	return strings.Join(links, ", "), nil
}
