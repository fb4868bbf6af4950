package main

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/draw/picture"
)

const (
	previewFile = "preview.png"
	// previewRows gives a picture of 960 by 504 pixels, which has the shape in which shared links are shown.
	previewRows = 21
)

// preview is what a shared link shows of a page. .ci/site/overrides/main.html writes it into the page's head.
type preview struct {
	Description string `yaml:"description"`
	Image       string `yaml:"image"` // relative to the root of the site
}

// preview draws the lab as it is before the guess, above the question.
func (s scene) preview(ctx context.Context) ([]byte, error) {
	lab, err := s.asking(ctx, wideColumns)
	if err != nil {
		return nil, err
	}
	lines := caption(s.question.Text, wideColumns)
	_, labRows := lab.Size()
	free := previewRows - labRows
	if free < len(lines) {
		return nil, fmt.Errorf("its question does not fit into the preview: shorten it in %s", scriptsFile)
	}
	canvas := captioned(lab, lines, labRows+(free-len(lines))/2, previewRows)
	canvas.All().Tint(0, labRows, wideColumns, free, cell.Chosen)
	var file bytes.Buffer
	err = picture.PNG(&file, canvas, look())
	return file.Bytes(), err
}

// topicOfPage matches a row in the list of pages.
var topicOfPage = regexp.MustCompile(`(?m)^\| \[[^\]]+\]\(([^()]+\.md)\) \| (.+) \|$`)

// describeManual describes the pages of the manual by their topics.
func (site files) describeManual(previews map[string]preview) {
	for _, row := range topicOfPage.FindAllStringSubmatch(string(site[manualPage]), -1) {
		page := path.Join(path.Dir(manualPage), row[1])
		previews[page] = preview{Description: "The manual of ddsctl: " + plain(row[2]) + "."}
	}
}

// addPreviews puts a preview in front of each page. By default, that is its first sentences and the showcase's picture.
func (site files) addPreviews(known map[string]preview) error {
	image := path.Join(site.folderOf(showcaseLab), previewFile)
	for name, page := range site {
		if path.Ext(name) != ".md" {
			continue
		}
		p := preview{cmp.Or(known[name].Description, descriptionOf(page)), cmp.Or(known[name].Image, image)}
		head, err := yaml.MarshalWithOptions(p, yaml.JSON())
		if err != nil {
			return err
		}
		site[name] = slices.Concat([]byte("---\n"), head, []byte("---\n\n"), page)
	}
	return nil
}

var (
	// paragraph matches the lines of a paragraph or an item of a list, but no heading, table, picture or HTML.
	paragraph  = regexp.MustCompile("(?m)^(?:- )?([\\w*`\\[].*(?:\n[\\w*`\\[].*)*)")
	linkedText = regexp.MustCompile(`\[([^\]]*)\]\([^)]*\)`)
	emphasis   = strings.NewReplacer("*", "", "`", "", "\n", " ")
)

// plain returns a paragraph without its markup.
func plain(text string) string { return emphasis.Replace(linkedText.ReplaceAllString(text, "$1")) }

// descriptionOf returns the first sentences of a page as plain text.
func descriptionOf(page []byte) string {
	const enough = 80 // characters
	found := paragraph.FindSubmatch(fencedBlock.ReplaceAll(page, nil))
	if found == nil {
		return ""
	}
	text, description := plain(string(found[1])), ""
	for sentence := range strings.SplitAfterSeq(text, ". ") {
		description += sentence
		if len(description) >= enough {
			break
		}
	}
	return strings.TrimSpace(description)
}

var (
	listOfLabs = regexp.MustCompile(`(?m)(?:^- .*/guide\.md\).*\n)+`)
	linkToLab  = regexp.MustCompile(`\[([^\]]+)\]\(([^()]+)/guide\.md\)`)
)

// addGallery turns the items in the list of labs into cards with their previews.
func (site files) addGallery() {
	const link = `[![]($2/` + previewFile + `){ loading=lazy width=960 height=504 }$1]($2/guide.md)`
	site[labsPage] = listOfLabs.ReplaceAllFunc(site[labsPage], func(list []byte) []byte {
		cards := linkToLab.ReplaceAll(list, []byte(link))
		return fmt.Appendf(nil, "<div class=\"gallery grid cards\" markdown>\n\n%s\n</div>\n", cards)
	})
}
