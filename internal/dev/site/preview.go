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

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
)

const (
	previewFile = "preview.png"
	// previewRows gives a picture of 960 by 504 pixels, which has the shape in which shared links are shown.
	previewRows = 21
)

// head is the front matter of a page. .ci/site/overrides/main.html makes the preview for a shared link from it.
type head struct {
	Description string   `yaml:"description"`
	Image       string   `yaml:"image"`          // relative to the root of the site
	Hide        []string `yaml:"hide,omitempty"` // parts of the theme
}

// preview draws the lab as it is before the guess, above the question.
func (s scene) preview(ctx context.Context) ([]byte, error) {
	lab, err := s.asking(ctx, wideColumns)
	if err != nil {
		return nil, err
	}
	lines := markdown.Set(s.question.Text, wideColumns-2)
	_, labRows := lab.Size()
	free := previewRows - labRows
	if free < len(lines) {
		return nil, fmt.Errorf("its question does not fit into the preview: shorten it in %s", scriptsFile)
	}
	canvas := lab.Rows(0, previewRows)
	for y, line := range lines {
		line.Draw(canvas.All(), 1, labRows+(free-len(lines))/2+y)
	}
	canvas.All().Tint(0, labRows, wideColumns, free, cell.Chosen)
	var file bytes.Buffer
	err = picture.PNG(&file, canvas, look())
	return file.Bytes(), err
}

// topicOfPage matches a row in the list of pages.
var topicOfPage = regexp.MustCompile(`(?m)^\| \[[^\]]+\]\(([^()]+\.md)\) \| (.+) \|$`)

// previews returns the previews of the labs and of the manual's pages, and the picture for pages without one.
func (site files) previews(pages []labPage) (known map[string]head, image string) {
	known = map[string]head{}
	for _, row := range topicOfPage.FindAllStringSubmatch(string(site[manualPage]), -1) {
		page := path.Join(path.Dir(manualPage), row[1])
		known[page] = head{Description: "The manual of ddsctl: " + plain(row[2]) + "."}
	}
	for _, page := range pages {
		own := head{Description: page.Summary, Image: path.Join(page.Folder(), previewFile)}
		known[path.Join(page.Folder(), labs.GuideFile)] = own
		if page.Slug == firstLab {
			image = own.Image
		}
	}
	return known, image
}

// addHeads puts a head in front of each page. By default, its first sentences describe it.
func (site files) addHeads(pages []labPage) error {
	known, image := site.previews(pages)
	for name, page := range site {
		if path.Ext(name) != ".md" {
			continue
		}
		h := known[name]
		h.Description, h.Image = cmp.Or(h.Description, descriptionOf(page)), cmp.Or(h.Image, image)
		if name == homePage || name == labsPage {
			h.Hide = []string{"navigation", "toc", "footer"}
		}
		text, err := yaml.MarshalWithOptions(h, yaml.JSON())
		if err != nil {
			return err
		}
		site[name] = slices.Concat([]byte("---\n"), text, []byte("---\n\n"), page)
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
