package patterns

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

const generatedNote = "<!-- This section is generated from internal/learn/patterns by: make generate -->"

// guides generates the section of each guide that links to the lab's patterns, and shows its pictures.
type guides struct {
	page *page
	// entries is the evidence of the page, and own that of the labs which no entry measures.
	entries, own evidenceByName
}

// newGuides returns guides whose pictures join those of a page.
func newGuides(of *page) (g guides, err error) {
	shared := *of
	shared.medium = inGuide
	g.page = &shared

	if g.entries, err = readEvidence(evidenceFile); err != nil {
		return g, err
	}
	g.own, err = readEvidence(guidesFile)
	return g, err
}

// update returns a lab's guide with a current section, which stands before the explanation.
func (g guides) update(ctx context.Context, slug, guide string) (string, error) {
	pictures, err := g.pictures(ctx, slug)
	if err != nil {
		return "", err
	}
	curves, err := g.page.curvesOf(ctx, slug)
	if err != nil {
		return "", err
	}
	paragraphs := slices.Concat([]string{"## " + guidetext.ThePattern, generatedNote, g.links(slug)}, pictures, curves)
	generated := strings.Join(paragraphs, "\n\n") + "\n\n"

	var updated strings.Builder
	for _, s := range guidetext.Sections(guide) {
		if s.Kind == guidetext.Why {
			updated.WriteString(generated)
			generated = ""
		}
		if s.Kind != guidetext.Pattern {
			updated.WriteString(s.Heading + s.Text)
		}
	}
	return updated.String(), nil
}

// links returns a sentence with a link to each pattern of a lab.
func (g guides) links(slug string) string {
	var links []string
	for _, name := range g.entries.names() {
		if e := g.entries[name]; slices.Contains(e.labs(), slug) {
			link := fmt.Sprintf("[%s](%spatterns.md#%s)", e.Name, inGuide.toDocs(), anchorOf(e.heading()))
			links = append(links, link)
		}
	}

	list := strings.Join(links, " and ")
	if last := len(links) - 1; last > 1 {
		list = strings.Join(links[:last], ", ") + " and " + links[last]
	}
	return "The patterns page (`ddsctl learn --patterns`) lists this lab under " + list + "."
}

// pictures returns the paragraphs that show what was measured in a lab.
func (g guides) pictures(ctx context.Context, slug string) (paragraphs []string, err error) {
	var experiments []string
	invitation := "To compare the designs yourself, run "
	for _, declared := range []evidenceByName{g.entries, g.own} {
		for _, name := range declared.names() {
			if declared[name].Claim.Lab != slug {
				continue
			}

			e, err := g.page.entry(ctx, name, declared[name])
			if err != nil {
				return nil, err
			}
			pictures, err := e.Pictures()
			if err != nil {
				return nil, err
			}
			paragraphs = append(paragraphs, pictures)
			if e.comparison.HasBars() {
				invitation = "These figures come from one recorded run. To repeat it, run "
			}
			experiments = append(experiments, fmt.Sprintf("`ddsctl experiment %s %s`", slug, e.experiment.Name))
		}
	}
	if len(paragraphs) == 0 {
		return nil, fmt.Errorf("no entry measures %s: add its own comparison to guides.yaml", slug)
	}

	commands := strings.Join(slices.Compact(experiments), " or ")
	return append(paragraphs, invitation+commands+"."), nil
}
