package overlay

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// code shows the excerpts of a lab's code, and then each of its files in full, one page at a time.
type code struct {
	pages []*document
	at    int
}

// Code opens the code of a lab, which must not be empty.
func Code(s *screen.Screen, source trylist.Code) {
	c := &code{}
	if strings.TrimSpace(source.Excerpts) != "" {
		c.pages = append(c.pages, &document{screen: s, title: "the code", markdown: source.Excerpts, keys: scrollKeys})
		if len(source.Files) > 0 {
			c.pages[0].keys = "→: the files in full   " + scrollKeys
		}
	}

	for i, file := range source.Files {
		keys := fmt.Sprintf("←→: file %d of %d   esc: close", i+1, len(source.Files))
		c.pages = append(c.pages, &document{screen: s, title: file.Name, keys: keys, markdown: asBlock(file.Text)})
	}
	s.Overlay = c
}

// asBlock returns a file as one code block of Markdown.
func asBlock(text string) string {
	fence := "```"
	for strings.Contains(text, fence) {
		fence += "`"
	}
	return fence + "\n" + strings.TrimRight(text, "\n") + "\n" + fence + "\n"
}

func (c *code) Update(msg tea.Msg) tea.Cmd {
	if key, ok := msg.(tea.KeyPressMsg); ok {
		switch key.String() {
		case "right", "tab":
			c.at = (c.at + 1) % len(c.pages)
			return nil
		case "left", "shift+tab":
			c.at = (c.at + len(c.pages) - 1) % len(c.pages)
			return nil
		}
	}
	return c.pages[c.at].Update(msg)
}

func (c *code) Draw(r cell.Region) { c.pages[c.at].Draw(r) }
