package patterns

import (
	"cmp"
	"context"
	"fmt"
	"regexp"

	"github.com/ddsctl/ddsctl/internal/learn/patterns/sketch"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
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

	e, control, design := q.experiment, q.control.trial, q.design.trial
	if declared.Price != "" && e.PriceInWords != "" {
		return nil, fmt.Errorf("%s has its price in words already: remove that of %s", q.lab.Slug, name)
	}
	c := sketch.Comparison{
		Subject: declared.Subject, Experiment: e.Label, Condition: cmp.Or(declared.Condition, e.Condition),
		Gain:  measure(e, titleOf(e), control.Result, design.Result),
		Price: sketch.Measure{Unmeasured: cmp.Or(e.PriceInWords, declared.Price)},
	}
	if c.Price.Unmeasured == "" {
		if err := q.checkPrice(); err != nil {
			return nil, err
		}
		c.Price = measure(experiment.PriceOf(e), e.Price.Figure, *control.Price, *design.Price)
	}

	if c.Without, err = p.system(ctx, labVariant{q.lab.Slug, q.control.Variant}, declared.Without); err != nil {
		return nil, err
	}
	if c.With, err = p.system(ctx, labVariant{q.lab.Slug, q.design.Variant}, declared.With); err != nil {
		return nil, err
	}
	return &entry{quotation: q, page: p, declared: declared, name: name, comparison: c}, nil
}

// titleOf returns the name of an experiment's figure. Only a count depends on the time that it covers.
func titleOf(e format.Experiment) string {
	if isCount := experiment.UnitOf(e) == ""; isCount {
		return experiment.Title(e)
	}
	return e.Figure
}

func measure(figure format.Experiment, title string, without, with experiment.Result) sketch.Measure {
	m := sketch.Measure{
		Title: title, HigherIsBetter: figure.Better == "higher",
		Without: sketch.Value{Number: without.Value, Text: without.Text(figure)},
		With:    sketch.Value{Number: with.Value, Text: with.Text(figure)},
	}
	if experiment.UnitOf(figure) == "%" {
		m.Whole = 1
	}
	return m
}

// Pictures returns the diagram and the bars in Markdown.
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

// system reads a diagram, and fails unless the lab runs each of its parts. A part that stands for several containers
// gets their number.
func (p *page) system(ctx context.Context, of labVariant, diagram string) (sketch.System, error) {
	lab, err := p.open(ctx, of.slug, of.variant)
	if err != nil {
		return nil, err
	}
	system, err := sketch.Parse(diagram)
	if err != nil {
		return nil, err
	}

	for _, column := range system {
		for i, part := range column {
			switch n := countOf(lab, part.Name); {
			case n == 0:
				return nil, fmt.Errorf("%s with the variant %q has no part %s", of.slug, of.variant, part.Name)
			case n > 1:
				column[i].Name = fmt.Sprintf("%s ×%d", part.Name, n)
			}
		}
	}
	return system, nil
}

// allClients stands for the traffic of any lab.
const allClients = "users"

// nodeNumber matches the end of a name such as leaf-3.
var nodeNumber = regexp.MustCompile(`-\d+$`)

// countOf returns the number of a lab's nodes that have a name, with or without their number. A workload counts as one.
func countOf(lab *labs.Lab, name string) (count int) {
	for service, config := range lab.Project.Services {
		for i := range config.GetScale() {
			node := service
			if config.GetScale() > 1 {
				node = fmt.Sprintf("%s-%d", service, i+1)
			}
			if node == name || nodeNumber.ReplaceAllString(node, "") == name {
				count++
			}
		}
	}

	isClient := name == allClients
	for _, w := range lab.Workloads() {
		isClient = isClient || w.Name == name
	}
	if count == 0 && isClient {
		return 1
	}
	return count
}
