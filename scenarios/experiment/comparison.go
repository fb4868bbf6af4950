package experiment

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
)

// Solution is the name of the row of a learner's own design.
const Solution = "your solution"

// Comparison is the card of a lesson's step that names an experiment.
type Comparison struct {
	// Recorded has the experiment, and its trials if there is a recording of them.
	Recorded Table `json:"recorded"`
	// Measured are the trials that have run on this machine. They replace the recorded ones of their
	// designs, or all recorded ones if a figure depends on the speed of the machine.
	Measured []Trial `json:"-"`
	// Subject is the row that the step is about. It is "" for a task whose solution has not been measured.
	Subject string `json:"subject,omitempty"`
	// Conclusion is only shown if the subject has the effect that it should have.
	Conclusion string `json:"conclusion,omitempty"`
}

// Card returns the table as a card, or nil if it has no trials. c can be nil.
func (c *Comparison) Card(now time.Time) *card.Card {
	if c == nil || len(c.Recorded.Trials)+len(c.Measured) == 0 {
		return nil
	}

	table := c.table()
	e := table.Experiment
	result := &card.Card{Title: Heading(e, len(c.Measured) == 0), Condition: e.Condition, Sentence: c.conclusion()}
	if objection := c.objection(table); objection != "" {
		result.Sentence, result.Inconclusive = objection, true
	}

	// A recorded row keeps its comparison with the recorded control.
	drawn, recorded := table.drawnOnCard(c.Subject, now), c.Recorded.drawnOnCard(c.Subject, now)
	for i, row := range table.Rows() {
		line := drawn[i]
		switch {
		case row.Trial == nil && i > 0:
			continue
		case row.Trial == nil:
			line.Remark = "not measured"
		case len(c.Measured) > 0 && !c.isMeasured(row.Label):
			line = recorded[i]
			line.Remark = strings.TrimPrefix(line.Remark+", recorded", ", ")
		case !row.Trial.Done() && line.Text == "" && row.Trial.Wait == nil:
			line.Remark = "measuring" // such a trial reports too rarely for a countdown
		}
		result.Table = append(result.Table, line)
	}
	return result
}

// drawnOnCard is like Drawn. On a card, a harm is below its row, so "worse" alone would seem to be about a figure that
// equals the control's.
func (t Table) drawnOnCard(marked string, now time.Time) card.Table {
	drawn := t.Drawn(marked, now)
	for i, row := range t.Rows() {
		isOnlyHarm := row.Verdict.Outcome == Harmed && len(row.Verdict.Harms) > 0 && drawn[i].Price == nil
		if isOnlyHarm && drawn[i].Text == drawn[0].Text {
			drawn[i].Remark += " elsewhere"
		}
	}
	return drawn
}

// HasControl reports whether the table has a control that its other rows can be compared with.
func (c *Comparison) HasControl() bool { return c.table().Control().Valid() }

// table returns the measured trials, with as much of the recorded ones as they can be compared with.
func (c *Comparison) table() Table {
	if len(c.Measured) == 0 {
		return c.Recorded
	}

	table := Table{Experiment: c.Recorded.Experiment}
	if !dependsOnSpeed(table.Experiment) {
		for _, trial := range c.Recorded.Trials {
			trial.Result = trial.Result.withoutLatencies()
			table = table.With(trial)
		}
	}
	for _, trial := range c.Measured {
		table = table.With(trial)
	}
	return table
}

// withoutLatencies returns a result that no guardrail can use as a yardstick for late responses.
func (r Result) withoutLatencies() Result {
	if r.Price != nil {
		r.Price = new(r.Price.withoutLatencies())
	}
	if r.Service == nil {
		return r
	}

	service := *r.Service
	service.Users = slices.Clone(service.Users)
	for i := range service.Users {
		u := &service.Users[i]
		u.P50, u.P75, u.P90, u.P99 = 0, 0, 0, 0
	}
	r.Service = &service
	return r
}

func (c *Comparison) isMeasured(row string) bool {
	return slices.ContainsFunc(c.Measured, func(t Trial) bool { return t.Row() == row })
}

// conclusion returns the conclusion with the words on the price.
func (c *Comparison) conclusion() string {
	onPrice := UnmeasuredPrice(c.Recorded.Experiment)
	if price := c.Recorded.Experiment.Price; price != nil {
		onPrice = price.Worth
	}
	return strings.TrimSpace(c.Conclusion + " " + onPrice)
}

// objection returns the sentence that replaces the conclusion, or "" if the trials support it. The subject's trial on
// this machine decides. Without one, each design must have had its declared effect in the recording or, if there is
// none, on this machine.
func (c *Comparison) objection(table Table) string {
	if !c.isMeasured(c.Subject) {
		if len(c.Recorded.Trials) > 0 {
			table = c.Recorded
		}
		if !table.confirmsItsDesigns() {
			return "These measurements have not shown the expected effect."
		}
		return ""
	}

	rows := table.Rows()
	at := slices.IndexFunc(rows, func(row Row) bool { return row.Label == c.Subject })
	subject := rows[at]
	helps := subject.Verdict.Gain == Better && subject.Verdict.Outcome != Harmed
	isDeclared := at < len(Designs(table.Experiment))

	const harmless = " Your points do not depend on it."
	switch {
	case !subject.Trial.Done() && subject.Trial.Design == Solution:
		return "Your solution is being measured."
	case !subject.Trial.Done():
		return "This row is being measured. You can wait for its result, or continue without it."
	case !subject.Trial.Valid():
		return "This measurement has no result." + harmless
	case !table.Control().Valid():
		return "The control has not been measured, so there is nothing to compare with."
	case isDeclared && !subject.Confirmed, !isDeclared && !helps:
		return "This single measurement has not shown the expected effect." + harmless
	}
	return ""
}

// confirmsItsDesigns reports whether each design that declares an effect has had it.
func (t Table) confirmsItsDesigns() bool {
	rows := t.Rows()
	for i, d := range Designs(t.Experiment) {
		if i > 0 && d.Should != "" && !rows[i].Confirmed {
			return false
		}
	}
	return true
}

// NeedsNoTrial reports whether the recorded trials make a complete table, to which this machine cannot add a row.
func (c *Comparison) NeedsNoTrial() bool {
	return c.Subject != Solution && len(c.Recorded.Trials) > 0 && dependsOnSpeed(c.Recorded.Experiment)
}

// dependsOnSpeed reports whether a figure of an experiment is a time or a CPU load. Those differ between machines.
func dependsOnSpeed(e format.Experiment) bool {
	ofSpeed := []string{"s", "cores"}
	return slices.Contains(ofSpeed, UnitOf(e)) || (e.Price != nil && slices.Contains(ofSpeed, UnitOf(PriceOf(e))))
}
