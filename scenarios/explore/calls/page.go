package calls

import (
	_ "embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
)

// This file writes the result of a sweep of calls as one HTML page, without scripts or other files.

//go:embed page.html
var pageText string

// WritePage writes the page.
func WritePage(w io.Writer, r Result) error {
	functions := template.FuncMap{
		"picture":  picture,
		"number":   func(index int) int { return index + 1 },
		"sentence": func(text string) string { return strings.ToUpper(text[:1]) + text[1:] + "." },
	}
	page, err := template.New("page").Funcs(functions).Parse(pageText)
	if err != nil {
		return fmt.Errorf("read the page's template: %w", err)
	}
	return page.Execute(w, r)
}

// picture returns a diagram as the source of an image, which keeps its styles apart from those of the page.
func picture(d sequence.Diagram) (template.URL, error) {
	var svg strings.Builder
	err := d.SVG(&svg)
	return template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString([]byte(svg.String()))), err
}
