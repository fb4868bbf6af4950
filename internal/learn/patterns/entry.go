package patterns

import (
	"cmp"
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/learn/patterns/sketch"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// picturesFolder is beside the page.
const picturesFolder = "patterns"

// entry is a quotation with its pictures. The template calls its exported methods.
type entry struct {
	*quotation
	page       *page
	declared   *evidence
	name       string
	comparison sketch.Comparison
}

func (p *page) entry(ctx context.Context, name string, declared *evidence) (*entry, error) {
	if declared == nil {
		return nil, fmt.Errorf("evidence.yaml has no entry %s", name)
	}
	q, err := p.quote(ctx, declared.Claim)
	if err != nil {
		return nil, err
	}

	c := sketch.Comparison{
		Subject: declared.Subject, Experiment: q.experiment.Label,
		Condition: cmp.Or(declared.Condition, q.experiment.Condition),
	}
	if c.Gain, c.Price, err = q.measures(declared); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}

	without, with := labVariant{q.lab.Slug, q.control.Variant}, labVariant{q.lab.Slug, q.design.Variant}
	if c.Without, err = p.diagram(ctx, without, declared.Axis, declared.Without); err != nil {
		return nil, err
	}
	if c.With, err = p.diagram(ctx, with, declared.Axis, declared.With); err != nil {
		return nil, err
	}
	return &entry{quotation: q, page: p, declared: declared, name: name, comparison: c}, nil
}

// measures returns what the bars show. Both are zero if there are no bars.
func (q *quotation) measures(declared *evidence) (gain, price sketch.Measure, err error) {
	e, control, design := q.experiment, q.control.trial, q.design.trial
	if declared.Price != "" && e.PriceInWords != "" {
		return gain, price, fmt.Errorf("%s has its price in words already: remove this one", q.lab.Slug)
	}
	inWords := sketch.Measure{Unmeasured: cmp.Or(e.PriceInWords, declared.Price)}
	second := func() sketch.Measure {
		return measure(experiment.PriceOf(e), experiment.Name(e.Price.Figure), *control.Price, *design.Price)
	}

	switch declared.Gain {
	case byDefinition:
		return gain, price, nil
	case inSecondFigure:
		if err := q.checkSaving(); err != nil {
			return gain, price, err
		}
		return second(), inWords, nil
	case "":
	default:
		return gain, price, fmt.Errorf("gain is %q: write %q or %q", declared.Gain, inSecondFigure, byDefinition)
	}

	gain = measure(e, titleOf(e), control.Result, design.Result)
	if inWords.Unmeasured != "" {
		return gain, inWords, nil
	}
	if err := q.checkPrice(); err != nil {
		return gain, price, err
	}
	return gain, second(), nil
}

// titleOf returns the name of an experiment's figure. Only a count depends on the time that it covers.
func titleOf(e format.Experiment) string {
	if isCount := experiment.UnitOf(e) == ""; isCount {
		return experiment.Title(e)
	}
	return e.Figure
}

func measure(figure format.Experiment, title string, without, with experiment.Result) sketch.Measure {
	value := func(r experiment.Result) sketch.Value {
		return sketch.Value{Number: r.Value, Whole: r.Whole(figure), Text: r.Text(figure)}
	}
	return sketch.Measure{
		Title: title, HigherIsBetter: figure.Better == "higher", Without: value(without), With: value(with),
	}
}

// Pictures returns the diagram and any bars in Markdown.
func (e *entry) Pictures() (string, error) {
	c := e.comparison
	if e.page.medium == inTerminal {
		return "```\n" + c.Text() + "\n```", nil
	}

	systems, bars, err := c.SVG()
	if err != nil {
		return "", fmt.Errorf("draw %s: %w", e.name, err)
	}
	diagram := e.page.image(e.name, c.DescribeSystems(), systems)
	if !c.HasBars() {
		return diagram, nil
	}
	return diagram + "\n" + e.page.image(e.name+"-bars", c.DescribeBars(), bars), nil
}

// Labs returns the list of the pattern's labs, with its label.
func (e *entry) Labs() (string, error) {
	measured, err := e.Experiment()
	if err != nil || len(e.declared.Also) == 0 {
		return "**Lab:** " + measured, err
	}

	others, err := linksTo(e.declared.Also...)
	return "**Labs:** " + measured + ", " + others, err
}

// image keeps a picture, and returns the Markdown that shows it.
func (p *page) image(name, description, svg string) string {
	path := picturesFolder + "/" + name + ".svg"
	p.pictures[path] = svg
	return fmt.Sprintf("![%s](%s%s)", description, p.medium.toDocs(), path)
}
