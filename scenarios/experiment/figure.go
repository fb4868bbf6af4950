package experiment

import (
	"cmp"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// PriceOf returns an experiment's price as an experiment of its own, so that one code measures, judges and prints both
// figures. e must have a price.
func PriceOf(e format.Experiment) format.Experiment {
	p := e.Price
	price := format.Experiment{
		Steps: e.Steps, Settle: e.Settle, Window: cmp.Or(p.Window, e.Window),
		Figure: p.Figure, Value: p.Value, Command: p.Command, Unit: p.Unit, Better: p.Better, Noise: p.Noise,
		Regular: p.Regular, Total: p.Total,
	}
	if hasSecondPhase(e) {
		price.Steps, price.Settle = p.Steps, p.Settle
	}
	return price
}

func hasSecondPhase(e format.Experiment) bool { return e.Price != nil && len(e.Price.Steps) > 0 }

// subjectOf returns what an experiment's figure is about. That of a command is about the lab.
func subjectOf(e format.Experiment) expect.Subject {
	value, isValue := valueOf(e.Value)
	if !isValue {
		return expect.Subject{}
	}
	return value.Subject()
}

// valueOf compiles a value or a total. It returns false for a wrong one, which the linter reports, and for an absent
// one, without the costly search for a typing mistake.
func valueOf(text string) (expect.Value, bool) {
	if text == "" {
		return expect.Value{}, false
	}

	value, err := expect.CompileValue(text)
	return value, err == nil
}

// isOfRequests reports whether the figure describes the requests of the traffic client.
func isOfRequests(e format.Experiment) bool { return subjectOf(e).Aspect != expect.AboutLab }

var units = map[expect.Dimension]string{
	expect.Duration: "s", expect.Ratio: "%", expect.Rate: "/s",
	expect.Bytes: "B", expect.ByteRate: "B/s", expect.Cores: "cores",
}

// UnitOf returns the base unit of an experiment's figure. It is "" for a count.
func UnitOf(e format.Experiment) string {
	if value, isValue := valueOf(e.Value); isValue && units[value.Dimension()] != "" {
		return units[value.Dimension()]
	}
	return e.Unit
}

// Text returns a value of an experiment's figure with its unit.
func Text(e format.Experiment, value float64) string { return numfmt.WithUnit(value, UnitOf(e)) }

// atLeast stands before a figure that was still growing.
const atLeast = "at least "

// Text returns the value of a result for an experiment's figure, as a row shows it. A count has its total.
func (r Result) Text(e format.Experiment) string {
	text := Text(e, r.Value)
	if total := r.total(e); total > 0 {
		text = ofTotal(r.Value, total)
	}
	if r.AtLeast {
		text = atLeast + text
	}
	if r.ClientLimit {
		text += " (" + telemetry.ClientLimit + ")"
	}
	return text
}

// Figures describes a trial's figures beside the control's.
func Figures(e format.Experiment, control, t Trial) string {
	describe := func(e format.Experiment, title string, control, own Result) string {
		return title + ": " + own.Text(e) + " against the control's " + control.Text(e)
	}

	text := describe(e, Title(e), control.Result, t.Result)
	if e.Price != nil && control.hasPrice() && t.hasPrice() {
		text += "; " + describe(PriceOf(e), Name(e.Price.Figure), *control.Price, *t.Price)
	}
	return text
}

// Title returns the name of the figure, with the time that it covers.
func Title(e format.Experiment) string {
	name, window := Name(e.Figure), numfmt.Duration(Window(e))
	switch {
	case e.Command != nil:
		return name
	case subjectOf(e).Final:
		return name + " after " + window
	}
	return name + " in " + window
}
