package console

import (
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
)

// maxTextWidth is the maximum width of text in columns, because longer lines are hard to read.
const maxTextWidth = 100

// Markdown prints a Markdown text: formatted on a terminal, unchanged otherwise.
func (c *Console) Markdown(text string) error {
	text = output.Plain(text) // remove escape sequences in the text before adding colours
	if c.Page != nil {
		return c.Page.Markdown(text)
	}
	if _, ok := Terminal(c.Stdout); !ok {
		if text != "" && !strings.HasSuffix(text, "\n") {
			text += "\n"
		}
		_, err := io.WriteString(c.Stdout, text)
		return err
	}
	color := c.Color(c.Stdout)
	canvas := markdown.Canvas(markdown.Set(text, min(c.Width(c.Stdout), maxTextWidth)))
	_, err := io.WriteString(c.Stdout, c.Encode(canvas, c.look(color), color)+"\n")
	return err
}
