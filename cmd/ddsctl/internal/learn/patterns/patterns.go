// Package patterns renders the map of the patterns, docs/patterns.md. Its prose is in patterns.md.tmpl, and its figures
// come from the recorded experiments.
package patterns

import (
	"context"
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/ddsctl/ddsctl/labs"
)

//go:generate go test . -update

//go:embed patterns.md.tmpl
var prose string

// markup matches a comment or a link of the page, and captures the link's text.
var markup = regexp.MustCompile(`<!--.*-->\n\n|\[([^\]]+)\]\([^)]+\)`)

// Text returns the page in Markdown, without its links, which only work in the repository and on the site.
func Text(ctx context.Context) (string, error) {
	p, err := render(ctx, prose)
	if err != nil {
		return "", err
	}
	return markup.ReplaceAllString(p.markdown, "$1"), nil
}

// page is the result of a template.
type page struct {
	markdown string
	figures  []figure // those that it prints
}

func render(ctx context.Context, source string) (*page, error) {
	p := &page{}
	t, err := template.New("patterns.md.tmpl").Funcs(template.FuncMap{
		"labs": linksTo,
		"quote": func(slug, experiment, design, verdict string) (*quotation, error) {
			return p.quote(ctx, slug, experiment, design, verdict)
		},
	}).Parse(source)
	if err != nil {
		return nil, err
	}

	var text strings.Builder
	if err := t.Execute(&text, nil); err != nil {
		return nil, err
	}
	p.markdown = text.String()
	return p, nil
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
