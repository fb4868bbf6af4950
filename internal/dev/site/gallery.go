package main

import (
	"bytes"
	"context"
	"fmt"
	"image"
	"image/png"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
)

const cardFile = "card.png"

// card draws the lab's view as it is before the guess or, if that would give the answer away, its topology.
func (s scene) card(ctx context.Context) (*cell.Canvas, error) {
	lab, err := s.asking(ctx, narrowColumns)
	if err != nil {
		return nil, err
	}
	lines := strings.Split(textOf(lab), "\n")
	title := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "─ ") })
	from, to := title+1, len(lines)
	if title < 0 {
		from = 1 // without the header
	}
	if title <= 1 { // if the topology or the view is missing, the last line is a status line
		to--
	}
	blank := func(y int) bool { return strings.TrimSpace(lines[y]) == "" }
	cutOff := func(y int) bool { return strings.HasSuffix(strings.TrimSpace(lines[y]), "…") }
	for from < to && blank(from) {
		from++
	}
	for from < to && (blank(to-1) || cutOff(to-1)) {
		to--
	}
	return lab.Rows(from, to), nil
}

// addCard adds the picture for the gallery to a folder, and returns its size.
func (site files) addCard(ctx context.Context, folder string, s scene) (image.Point, error) {
	canvas, err := s.card(ctx)
	if err != nil {
		return image.Point{}, err
	}
	var file bytes.Buffer
	if err := picture.PNG(&file, canvas, look()); err != nil {
		return image.Point{}, err
	}
	site[path.Join(folder, cardFile)] = file.Bytes()
	size, err := png.DecodeConfig(bytes.NewReader(file.Bytes()))
	return image.Pt(size.Width, size.Height), err
}

var listOfLabs = regexp.MustCompile(`(?m)(?:^- .*/guide\.md\).*\n)+`)

// addGallery replaces each item in the list of labs with a card. The item's link and remarks stay, below the picture.
func (site files) addGallery(pages []labPage) error {
	const card = `<div class="card" markdown>

### [%s](../%s/guide.md#scene) { #%s }

![](../%[2]s/` + cardFile + `){ loading=lazy width=%[4]d height=%[5]d }

%[6]s

</div>
`
	const gallery = "<div class=\"gallery\" markdown>\n\n$0\n</div>\n"
	text := listOfLabs.ReplaceAll(site[labsPage], []byte(gallery))
	for _, p := range pages {
		item := regexp.MustCompile(`(?m)^- (.*/` + p.Slug + `/guide\.md\)[^:\n]*):.*\n`).FindSubmatch(text)
		if item == nil {
			return fmt.Errorf("%s does not list %s: run `make generate`", labsPage, p.Slug)
		}
		filled := fmt.Appendf(nil, card, p.Question.Highlighted(), p.Folder(), p.Slug, p.Card.X, p.Card.Y, item[1])
		text = bytes.Replace(text, item[0], filled, 1)
	}
	site[labsPage] = text
	return nil
}
