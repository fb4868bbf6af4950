package main

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// The pages that have a place of their own in the menu.
const (
	homePage     = "README.md"
	manualPage   = "docs/README.md"
	installPage  = "docs/install.md"
	labsPage     = "docs/labs.md"
	patternsPage = "docs/patterns.md"
)

// entry is a title with a page, or with a list of entries.
type entry map[string]any

// listedPage matches a row of a table, or an item of a list, that begins with a link to a page.
var listedPage = regexp.MustCompile(`(?m)^(?:\| |- (?:\*\*)?)\[[^\]]+\]\(([^()]+\.md)\)`)

// menu returns the menu of the site: the chapters of the list of labs, and the groups of the list of pages.
func (site files) menu() ([]entry, error) {
	chapters, err := site.groups(labsPage)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", labsPage, err)
	}
	manual, err := site.groups(manualPage)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", manualPage, err)
	}
	labs := append([]entry{{"All labs": labsPage}}, chapters...)
	top := []entry{{"Home": homePage}, {"Install": installPage}, {"Patterns": patternsPage}, {"Labs": labs}}
	return slices.Concat(top, manual, []entry{{"All pages": manualPage}}), nil
}

// groups returns an entry for each heading of a list of pages. It has the pages below that heading, by their titles.
func (site files) groups(list string) ([]entry, error) {
	var groups []entry
	for _, section := range strings.Split(string(site[list]), "\n## ")[1:] {
		var pages []entry
		for _, link := range listedPage.FindAllStringSubmatch(section, -1) {
			page := path.Join(path.Dir(list), link[1])
			firstLine, _, _ := strings.Cut(string(site[page]), "\n")
			title, hasTitle := strings.CutPrefix(firstLine, "# ")
			if !hasTitle {
				return nil, fmt.Errorf("%s is not a page of the site, or does not begin with its title", page)
			}
			if page != installPage && page != labsPage && page != patternsPage {
				pages = append(pages, entry{title: page})
			}
		}
		name, _, _ := strings.Cut(section, "\n")
		groups = append(groups, entry{name: pages})
	}
	if len(groups) == 0 {
		return nil, errors.New("there are no headings with pages below them")
	}
	return groups, nil
}
