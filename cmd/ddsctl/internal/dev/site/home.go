package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
)

// inviteLab is the lab to which the home page leads. It is not the one whose result the visitor has just seen there.
const inviteLab = "doc-search"

// readmeTop matches the first sentence of the README, and the caption below its animation.
var readmeTop = regexp.MustCompile(`(?s)\A# [^\n]+\n\n([^\n]+)\n.*?\.gif\)\n\n(\*[^\n]+\*)\n`)

// addHome replaces the README, which is for readers with a checkout, with a page for visitors. It returns the sentence
// that describes the project.
func (site files) addHome() (string, error) {
	readme := string(site[homePage])
	top := readmeTop.FindStringSubmatch(readme)
	if top == nil {
		return "", errors.New("README.md must begin with a title, a sentence, and an animation with its caption")
	}
	sentence, caption := top[1], top[2]
	showcase, invited := site.folderOf(showcaseLab), site.folderOf(inviteLab)
	if showcase == "" || invited == "" {
		return "", fmt.Errorf("the home page needs the labs %s and %s in %s", showcaseLab, inviteLab, labsPage)
	}
	page := fmt.Sprintf(`# ddsctl

%s

[Watch a lab break](%s/guide.md#scene){ .md-button .md-button--primary }
[Install](%s){ .md-button .md-button--primary }

<div class="home-run" data-cast="%s/%s"></div>

%s Each of the [labs](%s) has a run that plays in your browser.
`, sentence, invited, installPage, showcase, showcaseFilm, caption, labsPage)
	for _, heading := range []string{"\n## What you can do\n", "\n## Limits\n"} {
		_, rest, found := strings.Cut(readme, heading)
		if !found {
			return "", fmt.Errorf("README.md has no section %q for the home page", strings.TrimSpace(heading))
		}
		section, _, _ := strings.Cut(rest, "\n## ")
		page += heading + section
	}
	site[homePage] = []byte(page)
	return strings.ReplaceAll(sentence, "*", ""), nil
}

// folderOf returns the folder of a lab, or "" if the list of labs does not have it.
func (site files) folderOf(slug string) string {
	return strings.TrimSuffix(regexp.MustCompile(`labs/[^/]+/`+slug+`/`).FindString(string(site[labsPage])), "/")
}
