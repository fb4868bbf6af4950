package patterns

import (
	"context"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/embedded"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

// quotation compares one design of a recorded experiment with the control. The template calls its exported methods.
type quotation struct {
	page            *page
	lab             *labs.Lab
	experiment      format.Experiment
	control, design experiment.Row
}

// figure is one cell of an experiment's table.
type figure struct {
	lab        *labs.Lab
	experiment format.Experiment
	design     string
	// column is the experiment itself for its gain, or its price.
	column format.Experiment
	result experiment.Result
}

func (f figure) text() string { return experiment.Text(f.column, f.result.Value) }

// quote returns a design of a lab's experiment. It fails unless the recording confirms what the lab declares, and has
// the verdict for which the prose was written.
func (p *page) quote(ctx context.Context, slug, name, design, verdict string) (*quotation, error) {
	lab, err := labs.Open(ctx, slug, labs.Options{})
	if err != nil {
		return nil, err
	}
	declared := experiment.Declare(lab.Format, name)
	if declared == nil {
		return nil, fmt.Errorf("%s has no experiment %s", slug, name)
	}

	rows := embedded.Table(ctx, lab, declared.Experiment).Rows()
	i := slices.IndexFunc(rows, func(row experiment.Row) bool { return row.Label == design })
	if i < 0 || !rows[i].Confirmed {
		return nil, fmt.Errorf("no recording of %s in %s confirms a design %q", name, slug, design)
	}
	if recorded, _ := rows[i].Verdict.Words(); recorded != verdict {
		return nil, fmt.Errorf("the verdict on %q is now %q instead of %q: rewrite its text", design, recorded, verdict)
	}
	return &quotation{page: p, lab: lab, experiment: declared.Experiment, control: rows[0], design: rows[i]}, nil
}

// Lab returns a link to the lab.
func (q *quotation) Lab() (string, error) { return linksTo(q.lab.Slug) }

// Source returns a link to the lab, and the name of the experiment.
func (q *quotation) Source() (string, error) {
	lab, err := q.Lab()
	return fmt.Sprintf("%s (`%s`)", lab, q.experiment.Name), err
}

// Gain returns the design's figure.
func (q *quotation) Gain() string { return q.gain(q.design) }

// ControlGain returns the control's figure.
func (q *quotation) ControlGain() string { return q.gain(q.control) }

// Price returns the design's price.
func (q *quotation) Price() (string, error) { return q.price(q.design) }

// ControlPrice returns the control's price.
func (q *quotation) ControlPrice() (string, error) { return q.price(q.control) }

// Table returns both rows as a Markdown table.
func (q *quotation) Table() (string, error) {
	var rows string
	for _, row := range []experiment.Row{q.control, q.design} {
		price, err := q.price(row)
		if err != nil {
			return "", err
		}
		rows += fmt.Sprintf("\n| %s | %s | %s |", row.Label, q.gain(row), price)
	}

	e := q.experiment
	const head = "| %s | %s | %s |\n| --- | --- | --- |"
	return fmt.Sprintf(head, e.Label, experiment.Title(e), experiment.PriceHeading(*e.Price)) + rows, nil
}

func (q *quotation) gain(row experiment.Row) string {
	return q.print(row, q.experiment, row.Trial.Result)
}

func (q *quotation) price(row experiment.Row) (string, error) {
	if !q.design.Verdict.HasPrice {
		return "", fmt.Errorf("%s of %s has no measured price", q.experiment.Name, q.lab.Slug)
	}
	return q.print(row, experiment.PriceOf(q.experiment), *row.Trial.Price), nil
}

// print returns a figure in Markdown, and adds it to those of the page.
func (q *quotation) print(row experiment.Row, column format.Experiment, result experiment.Result) string {
	f := figure{lab: q.lab, experiment: q.experiment, design: row.Label, column: column, result: result}
	q.page.figures = append(q.page.figures, f)
	return "**" + f.text() + "**"
}
