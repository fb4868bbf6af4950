package sequence

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

var mermaidArrows = [...]string{request: "->>", response: "-->>", failure: "-->>", silence: "--x"}

// Mermaid writes the diagram in the language of Mermaid.
func (d Diagram) Mermaid(w io.Writer) error {
	p := d.plan()
	var b strings.Builder
	fmt.Fprintf(&b, "sequenceDiagram\n  title %s\n", mermaidText(p.title))
	for i, name := range p.columns {
		fmt.Fprintf(&b, "  participant n%d as %s\n", i, mermaidText(name)) // a name may be a reserved word
	}
	for _, r := range p.rows {
		text := r.text
		if r.time != "" {
			text += " (at " + r.time + ")"
		}
		if r.kind == mark {
			fmt.Fprintf(&b, "  Note over n0,n%d: ↯ %s\n", len(p.columns)-1, mermaidText(text))
		} else {
			fmt.Fprintf(&b, "  n%d%sn%d: %s\n", r.from, mermaidArrows[r.kind], r.to, mermaidText(text))
		}
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// mermaidMarkup matches the ASCII characters that are not known to be plain text in a sequence diagram.
var mermaidMarkup = lazyre.New(`[^0-9A-Za-z ./(),_\-\x{80}-\x{10ffff}]`)

// mermaidText replaces markup with entity codes.
func mermaidText(text string) string {
	return mermaidMarkup.ReplaceAllStringFunc(cmp.Or(strings.TrimSpace(text), "-"), func(c string) string { return fmt.Sprintf("#%d;", c[0]) })
}
