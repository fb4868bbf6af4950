package explore

import (
	"bytes"
	_ "embed"
	"html/template"
	"io"
	"sync"

	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/report"
)

//go:embed page.html
var pageText string

var page = sync.OnceValue(func() *template.Template {
	return template.Must(template.New("page").Funcs(template.FuncMap{
		"percent": numfmt.Percent, "seconds": numfmt.Seconds, "command": Finding.Command, "cell": Effect.Cell, "words": Trial.Words, "deref": func(b *bool) bool { return *b },
		"topology": Result.topology,
	}).Parse(pageText))
})

// HTML writes the result as a page that needs no other files.
func HTML(w io.Writer, r Result) error { return page().Execute(w, r) }

// Cell describes an effect briefly, for a table.
func (e Effect) Cell() string {
	switch e.Level {
	case Outage, Errors:
		return numfmt.Percent(e.Failed)
	case Slow:
		return "p99 " + numfmt.Seconds(e.P99)
	case None:
		return "-"
	}
	return "unknown"
}

var colors = map[Level]vector.Color{Outage: vector.Bad, Errors: vector.Series2, Slow: vector.Series4, None: vector.Good, Unknown: vector.Faint}

// topology draws the lab with each node and link in the colour of the worst effect that users noticed of its failure.
func (r Result) topology() (template.HTML, error) {
	if len(r.Healthy.Nodes) == 0 {
		return "", nil
	}
	colored := map[string]vector.Color{}
	for target, level := range r.harm() {
		colored[target] = colors[level]
	}
	var svg bytes.Buffer
	err := report.Topology("", r.Healthy, colored).SVG(&svg)
	return template.HTML(svg.String()), err // the scene escapes its texts
}

// harm returns the worst level for each node and link. Damage counts, too, even if users have not noticed it.
func (r Result) harm() map[string]Level {
	worst := map[string]Level{}
	for _, o := range r.Outcomes {
		if o.Kind == pairKind {
			continue
		}
		for _, target := range append([]string{o.Target}, o.Like...) {
			worst[target] = worse(o.Worst(), worst[target])
			if len(o.Damage) > 0 || len(o.Violations) > 0 {
				worst[target] = worse(Errors, worst[target])
			}
		}
		for _, d := range o.Damage {
			worst[d.Node] = worse(Errors, worst[d.Node])
			if d.lasting() {
				worst[d.Node] = Outage
			}
		}
	}
	return worst
}
