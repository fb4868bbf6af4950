package patterns

import (
	"context"
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/template"

	"github.com/ddsctl/ddsctl/internal/learn/patterns/sketch"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/scenarios/curve"
)

//go:embed curves.md.tmpl
var proseOfCurves string

// chartColumns is what a terminal of 80 columns leaves beside a frame and the indentation.
const chartColumns = 72

// plotted is a recorded curve of a lesson. curves.md.tmpl calls its exported methods.
type plotted struct {
	page     *page
	recorded curve.Recorded
	drawings []sketch.Curve
}

// curvesOf returns the pictures and the text of each curve in a lab's lesson.
func (p *page) curvesOf(ctx context.Context, slug string) (texts []string, err error) {
	lab, err := p.open(ctx, slug, "")
	if err != nil {
		return nil, err
	}
	all, err := builtin.Curves(lab.Format)
	if err != nil {
		return nil, err
	}

	for _, recorded := range all {
		text, err := p.plot(recorded).render(proseOfCurves)
		if err != nil {
			return nil, err
		}
		texts = append(texts, text)
	}
	return texts, nil
}

// curveOf is like curvesOf for a lab that has exactly one.
func (p *page) curveOf(ctx context.Context, slug string) (string, error) {
	texts, err := p.curvesOf(ctx, slug)
	if err != nil {
		return "", err
	}
	if len(texts) != 1 {
		return "", fmt.Errorf("the lesson of %s has %d curves instead of one", slug, len(texts))
	}
	return texts[0], nil
}

func (p *page) plot(recorded curve.Recorded) *plotted {
	c := &plotted{page: p, recorded: recorded}
	for _, f := range recorded.Figures {
		c.drawings = append(c.drawings, sketch.CurveOf(curve.Chart(f)))
	}
	return c
}

func (c *plotted) render(source string) (string, error) {
	t, err := template.New("curves.md.tmpl").Parse(source)
	if err != nil {
		return "", err
	}

	var text strings.Builder
	if err := t.ExecuteTemplate(&text, c.recorded.Scenario, c); err != nil {
		return "", err
	}
	return text.String(), nil
}

// Pictures returns the charts in Markdown. It takes a sentence for each, which says what was measured.
func (c *plotted) Pictures(conditions ...string) (string, error) {
	if len(conditions) != len(c.drawings) {
		return "", fmt.Errorf("%s has %d figures: write a sentence for each", c.recorded.Scenario, len(c.drawings))
	}
	if c.page.medium == inTerminal {
		charts := c.recorded.Text(chartColumns)
		return strings.Join(conditions, " ") + "\n\n```\n" + charts + "\n```", nil
	}

	var images []string
	for i, drawing := range c.drawings {
		name := "curve-" + c.recorded.Scenario
		if i > 0 {
			name += "-" + strconv.Itoa(i+1)
		}

		drawing.Condition = conditions[i]
		svg, err := drawing.SVG()
		if err != nil {
			return "", fmt.Errorf("draw %s: %w", name, err)
		}
		images = append(images, c.page.image(name, drawing.Describe(), svg))
	}
	return strings.Join(images, "\n"), nil
}

// NeutralPictures is like Pictures if no line is that of a pattern.
func (c *plotted) NeutralPictures(conditions ...string) (string, error) {
	for i := range c.drawings {
		c.drawings[i].Neutral = true
	}
	return c.Pictures(conditions...)
}

// Command returns the command that measures the curve again.
func (c *plotted) Command() string { return "`ddsctl scenario run " + c.recorded.Scenario + "`" }

// At returns what a design measured at a setting of the parameter. The figures are numbered from zero.
func (c *plotted) At(figure int, design string, setting float64) (string, error) {
	for _, line := range c.drawings[figure].Designs {
		if value, found := line.At(setting); found && line.Name == design {
			return "**" + value.Text + "**", nil
		}
	}
	return "", fmt.Errorf("%s has not measured %q at %g", c.recorded.Scenario, design, setting)
}

// Predicted is like At for the figure's formula.
func (c *plotted) Predicted(figure int, setting float64) (string, error) {
	for _, line := range c.drawings[figure].Formulas {
		if value, found := line.At(setting); found {
			return value.Text, nil
		}
	}
	return "", fmt.Errorf("no formula of %s has a point at %g", c.recorded.Scenario, setting)
}

// Setting returns a value of the parameter, and fails unless it was measured.
func (c *plotted) Setting(setting float64) (float64, error) {
	isMeasured := func(line sketch.Line) bool {
		_, found := line.At(setting)
		return found
	}
	if !slices.ContainsFunc(c.drawings[0].Designs, isMeasured) {
		return 0, fmt.Errorf("%s has no measurement at %g", c.recorded.Scenario, setting)
	}
	return setting, nil
}
