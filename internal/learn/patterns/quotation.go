package patterns

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// claim names two designs of a lab's experiment, and the verdict on the second one for which the prose was written.
type claim struct {
	Lab        string `yaml:"lab"`
	Experiment string `yaml:"experiment"`
	// Control can be any design. It should differ from Design in one thing.
	Control string `yaml:"control"`
	Design  string `yaml:"design"`
	Verdict string `yaml:"verdict"`
}

// quotation compares two designs of a recorded experiment. The template calls its exported methods.
type quotation struct {
	lab             *labs.Lab
	experiment      format.Experiment
	control, design side
	verdict         experiment.Verdict
}

// side is a design with its trial.
type side struct {
	format.Candidate
	trial experiment.Trial
}

// quote fails unless the recording confirms what the lab declares for both designs, and has the claim's verdict.
func (p *page) quote(ctx context.Context, c claim) (*quotation, error) {
	lab, err := p.open(ctx, c.Lab, "")
	if err != nil {
		return nil, err
	}
	declared := experiment.Declare(lab.Format, c.Experiment)
	if declared == nil {
		return nil, fmt.Errorf("%s has no experiment %s", c.Lab, c.Experiment)
	}

	q := &quotation{lab: lab, experiment: declared.Experiment}
	rows := p.rows(ctx, lab, q.experiment)
	if q.control, err = q.recorded(rows, c.Control); err != nil {
		return nil, err
	}
	if q.design, err = q.recorded(rows, c.Design); err != nil {
		return nil, err
	}

	q.verdict = experiment.Weigh(q.experiment, q.control.trial, q.design.trial)
	if words, _ := q.verdict.Words(); words != c.Verdict {
		return nil, fmt.Errorf("the verdict on %q is now %q instead of %q: fix the text", c.Design, words, c.Verdict)
	}
	return q, nil
}

// rows reads each recording only once.
func (p *page) rows(ctx context.Context, lab *labs.Lab, e format.Experiment) []experiment.Row {
	key := lab.Slug + "/" + e.Name
	if p.tables[key] == nil {
		p.tables[key] = builtin.Table(ctx, lab, e).Rows()
	}
	return p.tables[key]
}

// recorded returns a declared design. The rows of a table begin with those, in their order.
func (q *quotation) recorded(rows []experiment.Row, label string) (side, error) {
	i := slices.IndexFunc(q.experiment.Designs, func(d format.Candidate) bool { return d.Label == label })
	isRecordedControl := i == 0 && rows[0].Trial != nil
	isConfirmed := i > 0 && rows[i].Confirmed
	if !isRecordedControl && !isConfirmed {
		return side{}, fmt.Errorf("no recording of %s in %s confirms a design %q", q.experiment.Name, q.lab.Slug, label)
	}
	return side{Candidate: q.experiment.Designs[i], trial: *rows[i].Trial}, nil
}

// Lab returns a link to the lab.
func (q *quotation) Lab() (string, error) { return linksTo(q.lab.Slug) }

// Experiment returns a link to the lab, and the name of the experiment.
func (q *quotation) Experiment() (string, error) {
	lab, err := q.Lab()
	return fmt.Sprintf("%s (`%s`)", lab, q.experiment.Name), err
}

// Label returns the lab's name for the failure or the load.
func (q *quotation) Label() string { return q.experiment.Label }

// About returns the lab's description of the failure or the load.
func (q *quotation) About() string { return q.experiment.About }

// Change returns the lab's description of the design's variant.
func (q *quotation) Change() (string, error) {
	about := q.lab.Format.Variants[q.design.Variant].About
	if about == "" {
		return "", fmt.Errorf("%s does not describe the variant of %q", q.lab.Slug, q.design.Label)
	}
	return about, nil
}

// Setting returns what the first group of a regular expression matches in a file of the lab.
func (q *quotation) Setting(file, expression string) (string, error) {
	setting, err := regexp.Compile(expression)
	if err != nil {
		return "", err
	}
	text, err := q.lab.File(file)
	if err != nil {
		return "", err
	}

	found := setting.FindAllSubmatch(text, -1)
	if len(found) != 1 || len(found[0]) < 2 {
		return "", fmt.Errorf("%s of %s does not have exactly one setting %s", file, q.lab.Slug, expression)
	}
	return string(found[0][1]), nil
}

// PriceFault returns the value of a flag of the fault under which the price was measured.
func (q *quotation) PriceFault(flag string) (string, error) {
	for _, step := range experiment.PriceOf(q.experiment).Steps {
		if i := slices.Index(step.Inject, flag); i >= 0 && i+1 < len(step.Inject) {
			return strings.Replace(step.Inject[i+1], "%", " %", 1), nil
		}
	}
	return "", fmt.Errorf("the price of %s in %s has no fault with %s", q.experiment.Name, q.lab.Slug, flag)
}

// Gain returns the design's figure.
func (q *quotation) Gain() string { return q.gain(q.design) }

// ControlGain returns the control's figure.
func (q *quotation) ControlGain() string { return q.gain(q.control) }

// Price returns the design's price.
func (q *quotation) Price() (string, error) { return q.price(q.design) }

// ControlPrice returns the control's price.
func (q *quotation) ControlPrice() (string, error) { return q.price(q.control) }

// Second returns the design's second figure, if that is not its price.
func (q *quotation) Second() (string, error) { return q.second(q.design) }

// ControlSecond returns the control's second figure.
func (q *quotation) ControlSecond() (string, error) { return q.second(q.control) }

// Table returns both rows as a Markdown table.
func (q *quotation) Table() (string, error) {
	var rows strings.Builder
	for _, s := range []side{q.control, q.design} {
		price, err := q.price(s)
		if err != nil {
			return "", err
		}
		fmt.Fprintf(&rows, "\n| %s | %s | %s |", s.Label, q.gain(s), price)
	}

	e := q.experiment
	const head = "| %s | %s | %s |\n| --- | --- | --- |"
	return fmt.Sprintf(head, e.Label, experiment.Title(e), experiment.PriceHeading(*e.Price)) + rows.String(), nil
}

func (q *quotation) gain(s side) string { return "**" + s.trial.Text(q.experiment) + "**" }

func (q *quotation) price(s side) (string, error) {
	if err := q.checkPrice(); err != nil {
		return "", err
	}
	return q.second(s)
}

func (q *quotation) second(s side) (string, error) {
	if !q.verdict.HasPrice {
		return "", fmt.Errorf("%s of %s has no second figure", q.experiment.Name, q.lab.Slug)
	}
	return "**" + s.trial.Price.Text(experiment.PriceOf(q.experiment)) + "**", nil
}

// checkSaving fails unless the design is clearly better than the control in the second figure.
func (q *quotation) checkSaving() error {
	if !q.verdict.HasPrice || q.verdict.Price != experiment.Better {
		return fmt.Errorf("%s of %s shows no gain in its second figure", q.experiment.Name, q.lab.Slug)
	}
	return nil
}

// checkPrice fails unless the design clearly pays more than the control.
func (q *quotation) checkPrice() error {
	if !q.verdict.HasPrice || q.verdict.Price != experiment.Worse {
		return fmt.Errorf("%s of %s has measured no price: say it in words", q.experiment.Name, q.lab.Slug)
	}
	return nil
}
