package format

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// Outcome is what the users of a lab want. Failed and slow requests always count.
type Outcome struct {
	// Figures are the measurements that tell what requests alone do not, the most important one first.
	Figures []OutcomeFigure `json:"figures,omitempty" yaml:"figures,omitempty" jsonschema:"maxItems=3"`
	// Ignore are the workloads whose requests are not those of users, such as an abusive client or a health check.
	Ignore []string `json:"ignore,omitempty" yaml:"ignore,omitempty" names:"workload"`
}

// OutcomeFigure is one measurement of an Outcome, with the words for it.
type OutcomeFigure struct {
	// Name is the name of its row in the timeline.
	Name string `json:"name" yaml:"name" jsonschema:"required,minLength=1,maxLength=20"`
	// Value is a metric with filters, as in a view. Its numbers are added up. increase(METRIC) is the amount by which a
	// running total has risen within the window.
	Value string `json:"value" yaml:"value" jsonschema:"required,minLength=1" names:"series,strict"`
	// Total is a second metric. With it, the figure is the value's share of this total.
	Total string `json:"total,omitempty" yaml:"total,omitempty" names:"series"`
	// Highest takes the highest value of any node or workload instead of the sum, as for a lag that all brokers report.
	Highest bool `json:"highest,omitempty" yaml:"highest,omitempty"`
	// Unit is the unit of the value: /s, s, B, B/s, % (for fractions), or a word such as orders.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty"`
	// Window is the period of an increase (default: 10s), or over which the value is averaged (default: 3s for rates
	// and shares, otherwise none).
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// BadIf is the comparison that makes the figure bad, such as "> 0", "> 5%" or ">= 250ms".
	BadIf string `json:"bad_if" yaml:"bad_if" jsonschema:"required"`
	// For is how long the comparison must hold before the figure is bad.
	For workload.Duration `json:"for,omitempty" yaml:"for,omitempty"`
	// Bad describes the bad figure. {value} is replaced by the value, {time} by how long the comparison has held, and
	// {one|many} by the words that fit the value.
	Bad string `json:"bad" yaml:"bad" jsonschema:"required,minLength=1,maxLength=80"`
	// Good describes the figure while it is not bad, in the same way. Without it, the top line omits a good figure.
	Good string `json:"good,omitempty" yaml:"good,omitempty" jsonschema:"maxLength=80"`
}

// OutcomeMetric is the value or the total of an OutcomeFigure.
type OutcomeMetric struct {
	series.Query

	// Increase means that the metric is a running total, of which only the rise counts.
	Increase bool
}

var (
	function = lazyre.New(`^\s*(\w+)\((.*)\)\s*$`)
	// Placeholder matches what is replaced in the words of an OutcomeFigure.
	Placeholder = lazyre.New(`\{[^{}]*\}`)
)

// ParseOutcomeMetric reads the value or the total of an OutcomeFigure.
func ParseOutcomeMetric(text string) (m OutcomeMetric, err error) {
	if parts := function.FindStringSubmatch(text); parts != nil {
		if parts[1] != "increase" {
			return m, fmt.Errorf("an outcome has no function %s: write the metric alone, or increase(METRIC)", parts[1])
		}
		text, m.Increase = parts[2], true
	}

	m.Query, err = series.Parse(text)
	return m, err
}

func (c *check) outcome(o Outcome) {
	for i, f := range o.Figures {
		at := fmt.Sprintf("outcome.figures[%d]", i)
		if slices.ContainsFunc(o.Figures[:i], func(other OutcomeFigure) bool { return other.Name == f.Name }) {
			c.add(strict.Join(at, "name"), "two figures are called %q: give each its own name", f.Name)
		}
		if _, err := series.ParseBound(f.BadIf); err != nil {
			c.add(strict.Join(at, "bad_if"), "%s", err)
		}

		c.measures(at, f)
		c.duration(strict.Join(at, "window"), f.Window, time.Second, time.Minute)
		c.duration(strict.Join(at, "for"), f.For, time.Second, time.Minute)
		c.placeholders(strict.Join(at, "bad"), f.Bad)
		c.placeholders(strict.Join(at, "good"), f.Good)
	}
}

func (c *check) measures(at string, f OutcomeFigure) {
	value, err := ParseOutcomeMetric(f.Value)
	if err != nil {
		c.add(strict.Join(at, "value"), "%s", err)
	}
	if err != nil || f.Total == "" {
		return
	}

	switch total, err := ParseOutcomeMetric(f.Total); {
	case err != nil:
		c.add(strict.Join(at, "total"), "%s", err)
	case total.Increase != value.Increase:
		c.add(strict.Join(at, "total"), "a share compares like with like: use increase() in both value and total")
	case f.Unit != "":
		c.add(strict.Join(at, "unit"), "a figure with a total is a percentage: leave out its unit")
	}
}

func (c *check) placeholders(at, words string) {
	for _, found := range Placeholder.FindAllString(words, -1) {
		if found != "{value}" && found != "{time}" && strings.Count(found, "|") != 1 {
			c.add(at, "%s stands for nothing: use {value}, {time}, or two forms such as {order is|orders are}", found)
		}
	}
}
