package experiment

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// report is the JSON output of `ddsctl experiment`. It must stay compatible.
type report struct {
	Lab         string         `json:"lab"`
	Verdict     expect.Verdict `json:"verdict"`
	Start       time.Time      `json:"start"`
	Seconds     float64        `json:"seconds"`
	Experiments []result       `json:"experiments"`
	// Refused are the connections to the outside that the private copies have tried to open.
	Refused egress.Refusals `json:"refused_connections,omitempty"`
}

// result is the table of one experiment.
type result struct {
	Name  string `json:"name"`
	Label string `json:"label"`
	About string `json:"about,omitempty"`
	// Condition names the setting that decides the result.
	Condition string `json:"condition,omitempty"`
	// Recorded is true if the figures come from a recording, and nothing was measured.
	Recorded bool `json:"recorded"`
	// Figure and Price are the names of the two figures.
	Figure  string         `json:"figure"`
	Price   string         `json:"price,omitempty"`
	Verdict expect.Verdict `json:"verdict"`
	// Problem is why no design has a verdict, or "".
	Problem string   `json:"problem,omitempty"`
	Designs []design `json:"designs"` // starting with the control
	// Worth says when the price is worth paying.
	Worth string `json:"worth,omitempty"`
	// PriceInWords says what the price is, if it was not measured.
	PriceInWords string `json:"price_in_words,omitempty"`
	// Change is set if the working tree was compared with a revision.
	Change *changeReport `json:"change,omitempty"`

	heading         string
	evidence        string // a sentence that says where the rounds are kept, or ""
	priceHeading    string
	unmeasuredPrice string
	refused         egress.Refusals // see report.Refused
	drawn           card.Table      // with a row for each design
	unplayed        expect.Verdict  // a verdict that needed no round, or ""; the Problem has the reason
}

// design is one row of a table.
type design struct {
	Label string `json:"label"`
	// Figure and Price are nil if they were not measured.
	Figure *amount `json:"figure,omitempty"`
	Price  *amount `json:"price,omitempty"`
	// Requests is the number of requests in the measurement, of which Failed have failed.
	Requests uint64 `json:"requests"`
	Failed   uint64 `json:"failed"`
	// Outcome compares the design with the control, in the table's words. Harms come from the guardrails.
	Outcome string   `json:"outcome"`
	Harms   []string `json:"harms"`
	// Should is what is expected of the design, and Verdict whether it has done that. The control has neither.
	Should  string         `json:"should,omitempty"`
	Verdict expect.Verdict `json:"verdict,omitempty"`
	Why     string         `json:"why,omitempty"`

	measured string // the figures beside the control's
}

// amount is a measured figure: in its base unit, such as seconds or a fraction, and as the table shows it.
type amount struct {
	Value float64 `json:"value"`
	Text  string  `json:"text"`
	// AtLeast is true if the figure was still growing when the measurement ended.
	AtLeast bool `json:"at_least,omitempty"`
}

// resultOf judges each design by what its experiment declares.
func resultOf(table experiment.Table) result {
	e, control := table.Experiment, table.Control()
	r := result{Name: e.Name, Label: e.Label, About: e.About, Condition: e.Condition, Figure: experiment.Title(e)}
	r.PriceInWords, r.unmeasuredPrice = e.PriceInWords, experiment.UnmeasuredPrice(e)
	r.heading, r.drawn = experiment.Heading(e, false), table.Drawn("", time.Time{})
	if e.Price != nil {
		r.Price, r.priceHeading = e.Price.Figure, experiment.PriceHeading(*e.Price)
	}

	rows := table.Rows()
	for i, declared := range experiment.Designs(e) {
		row := rows[i]
		d, trial := designOf(e, row, i == 0), cmp.Or(row.Trial, &experiment.Trial{})
		if i > 0 {
			d.Should, d.Verdict = declared.Claim(e), verdictOf(experiment.Confirms(e, declared, control, *trial))
		}
		if i > 0 && control.Valid() && trial.Valid() {
			d.measured = experiment.Figures(e, control, *trial)
		}
		if d.Verdict == expect.Unknown {
			d.Why = "not measured: " + cmp.Or(control.Problem, trial.Problem, row.Verdict.Why, "it was not tried")
		}
		r.Designs, r.Worth = append(r.Designs, d), cmp.Or(r.Worth, row.Worth)
	}

	r.drawn = r.drawn[:len(r.Designs)]
	return r
}

// recordedNote is the Problem of every recorded result. The formats for people print it once, below the last table.
const recordedNote = "These results come from a recording. A live run needs a container engine."

// recorded reports whether the tables come from a recording. Either all of them do, or none.
func (r report) recorded() bool { return len(r.Experiments) > 0 && r.Experiments[0].Recorded }

// ownProblem returns the Problem, unless it is the note that all recorded tables share.
func (r result) ownProblem() string {
	if r.Recorded {
		return ""
	}
	return r.Problem
}

// recordedResultOf withholds the verdicts, because a recording proves nothing about this machine or these files.
func recordedResultOf(table experiment.Table) result {
	r := resultOf(table)
	r.Recorded, r.heading = true, experiment.Heading(table.Experiment, true)
	r.withhold(recordedNote)
	return r
}

func designOf(e format.Experiment, row experiment.Row, isControl bool) design {
	words, detail := row.Words(isControl)
	d := design{Label: row.Label, Outcome: strings.TrimSuffix(words+": "+detail, ": "), Why: row.Why}
	for _, harm := range row.Verdict.Harms {
		d.Harms = append(d.Harms, harm.Text)
	}

	t := row.Trial
	if t == nil || !t.Valid() {
		return d
	}
	d.Figure, d.Requests, d.Failed = amountOf(e, t.Result), t.Requests, t.Failed
	if e.Price != nil && t.Price != nil && t.Price.Problem == "" {
		d.Price = amountOf(experiment.PriceOf(e), *t.Price)
	}
	return d
}

func amountOf(e format.Experiment, r experiment.Result) *amount {
	return &amount{Value: r.Value, Text: r.Text(e), AtLeast: r.AtLeast}
}

func verdictOf(confirmed, known bool) expect.Verdict {
	switch {
	case !known:
		return expect.Unknown
	case confirmed:
		return expect.Holds
	}
	return expect.Fails
}

// withhold replaces the verdicts with the reason why there are none.
func (r *result) withhold(problem string) {
	r.Problem = problem
	for i := 1; i < len(r.Designs); i++ {
		r.Designs[i].Verdict = expect.Unknown
	}
}

// judged returns the designs that have a verdict of their own.
func (r result) judged() []design {
	if r.Problem != "" {
		return nil
	}
	return r.Designs[1:]
}

// conclude sets the verdicts of the experiments and of the whole report.
func (r *report) conclude() {
	var all []expect.Verdict
	for i, e := range r.Experiments {
		var own []expect.Verdict
		if e.unplayed != "" {
			own = append(own, e.unplayed)
		}
		for _, d := range e.judged() {
			own = append(own, d.Verdict)
		}
		r.Experiments[i].Verdict = worst(own)
		all = append(all, worst(own))
		r.Refused = egress.Sum(r.Refused, e.refused)
	}

	r.Verdict, r.Seconds = worst(all), time.Since(r.Start).Round(time.Millisecond).Seconds()
}

func worst(verdicts []expect.Verdict) expect.Verdict {
	switch {
	case slices.Contains(verdicts, expect.Fails):
		return expect.Fails
	case slices.Contains(verdicts, expect.Unknown), len(verdicts) == 0:
		return expect.Unknown
	}
	return expect.Holds
}
