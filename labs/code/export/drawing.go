package export

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// arrow returns the ends of a link in the direction of the work, and the text on its arrow.
func (l Link) arrow() (from, to, text string) {
	if l.Pull {
		return l.To, l.From, strings.TrimSuffix("pulled: "+l.Label(), ": ")
	}
	return l.From, l.To, l.Label()
}

// mermaid returns the graph as a Mermaid flowchart, which GitHub and GitLab can draw.
func mermaid(g Graph) string {
	var b strings.Builder
	fmt.Fprintf(&b, "---\ntitle: %s\n---\nflowchart LR\n", strconv.Quote(g.Title))
	ids := map[string]string{}
	for i, n := range g.Nodes {
		ids[n.Name] = fmt.Sprintf("n%d", i) // a name may be a reserved word of Mermaid
		text := mermaidText(n.Heading())
		if about := n.About(); about != "" {
			text += "<br/><small>" + mermaidText(about) + "</small>"
		}
		shape := [2]string{"[", "]"}
		switch {
		case n.Outside:
			shape = [2]string{"([", "])"}
		case n.Nodes > 1:
			shape = [2]string{"[[", "]]"}
		}
		fmt.Fprintf(&b, "  %s%s\"%s\"%s\n", ids[n.Name], shape[0], text, shape[1])
	}
	for i, names := range g.groups() {
		fmt.Fprintf(&b, "  subgraph m%d[\"%s\"]\n", i, layout.MachineTitle)
		for _, name := range names {
			fmt.Fprintf(&b, "    %s\n", ids[name])
		}
		b.WriteString("  end\n")
	}
	for _, l := range g.Links {
		from, to, text := l.arrow()
		line, label := "-->", ""
		if l.Pull {
			line = "-.->"
		}
		if text != "" {
			label = fmt.Sprintf("|\"%s\"|", mermaidText(text))
		}
		fmt.Fprintf(&b, "  %s %s%s %s\n", ids[from], line, label, ids[to])
	}
	return b.String()
}

// mermaidMarkup matches what would end a text in Mermaid, or be read as HTML, Markdown, a formula, an icon, a directive
// or an escape sequence.
var mermaidMarkup = lazyre.New(`[&"<>#\x60*~$[\]\\\p{Cc}\p{Zl}\p{Zp}]|%%+|\b_+|_+\b|:fa-|^ *(?:[-+]|\d+[.)])(?: |$)`)

// mermaidText replaces markup with entity codes.
func mermaidText(text string) string {
	names := map[rune]string{'&': "amp", '"': "quot", '<': "lt", '>': "gt"}
	return mermaidMarkup.ReplaceAllStringFunc(text, func(markup string) string {
		var b strings.Builder
		for _, r := range markup {
			b.WriteString("#" + cmp.Or(names[r], strconv.Itoa(int(r))) + ";")
		}
		return b.String()
	})
}

// dot returns the graph in the language of Graphviz.
func dot(g Graph) string {
	var b strings.Builder
	fmt.Fprintf(&b, "digraph %s {\n  rankdir=LR;\n  label=%s;\n  labelloc=t;\n", quoted(g.Title), quoted(g.Title))
	b.WriteString("  node [shape=box, style=rounded, fontname=\"sans-serif\"];\n  edge [fontname=\"sans-serif\", fontsize=10];\n")
	for _, n := range g.Nodes {
		text := n.Heading()
		if about := n.About(); about != "" {
			text += "\n" + about
		}
		extra := ""
		switch {
		case n.Outside:
			extra = ", style=\"rounded,dashed\""
		case n.Nodes > 1:
			extra = ", peripheries=2"
		}
		fmt.Fprintf(&b, "  %s [label=%s%s];\n", quoted(n.Name), quoted(text), extra)
	}
	for i, names := range g.groups() {
		fmt.Fprintf(&b, "  subgraph cluster_%d { label=%s;", i, quoted(layout.MachineTitle))
		for _, name := range names {
			fmt.Fprintf(&b, " %s;", quoted(name))
		}
		b.WriteString(" }\n")
	}
	for _, l := range g.Links {
		from, to, text := l.arrow()
		label := ""
		switch {
		case l.Pull:
			label = fmt.Sprintf(" [label=%s, arrowhead=empty]", quoted(text))
		case text != "":
			label = fmt.Sprintf(" [label=%s]", quoted(text))
		}
		fmt.Fprintf(&b, "  %s -> %s%s;\n", quoted(from), quoted(to), label)
	}
	b.WriteString("}\n")
	return b.String()
}

// quoted returns a Graphviz string, in which a backslash starts an escape sequence and an ampersand an entity.
func quoted(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`, "&", "&amp;").Replace(text) + `"`
}
