package experiment

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/format"
)

// Outcome is what a design amounts to, compared with another one.
type Outcome int

// The outcomes.
const (
	Unknown    Outcome = iota // the trials cannot be compared
	Unchanged                 // no figure has changed clearly
	Improved                  // a figure is clearly better, and nothing is worse
	TradeOff                  // one thing is clearly better, and another one worse
	Harmed                    // something is worse, and nothing makes up for it
	Incomplete                // the gain is there, but the price was not measured
)

// Verdict compares a trial with another one, usually the control's.
type Verdict struct {
	Outcome Outcome
	// Gain and Price are the changes of the two figures. Price is Same unless HasPrice is true.
	Gain, Price Change
	HasPrice    bool
	// Harms are what the guardrails have found.
	Harms []Harm
	// Why is the reason for Unknown and Incomplete.
	Why string
}

// Weigh compares a trial with the control's.
func Weigh(e format.Experiment, control, t Trial) Verdict {
	// A design that fails every request leaves nothing to measure, and is no less harmful for that.
	leftNothing := t.Done() && t.Problem != "" && t.Service != nil
	if !control.Valid() || (!t.Valid() && !leftNothing) {
		return Verdict{Why: cmp.Or(t.Problem, control.Problem)}
	}

	var v Verdict
	if t.Valid() {
		v.Gain = changeOf(e, control.Result, t.Result)
	}
	if why := otherLoad(control, t); why != "" {
		return Verdict{Gain: v.Gain, Why: why}
	}

	v.HasPrice = e.Price != nil && control.hasPrice() && t.hasPrice()
	if v.HasPrice {
		v.Price = changeOf(PriceOf(e), *control.Price, *t.Price)
	}
	v.Harms = harmsOf(e, control, t, v)

	v.Outcome = v.outcome()
	switch {
	case v.Outcome != Harmed && !t.Valid():
		return Verdict{Why: t.Problem}
	case v.Outcome != Harmed && e.Price != nil && !v.HasPrice:
		v.Outcome, v.Why = Incomplete, cmp.Or(t.priceProblem(), control.priceProblem())
	}
	return v
}

func (t Trial) hasPrice() bool { return t.priceProblem() == "" }

func (t Trial) priceProblem() string {
	if t.Price == nil {
		return "it was not measured"
	}
	return t.Price.Problem
}

func (v Verdict) outcome() Outcome {
	gains := v.Gain == Better || v.Price == Better
	pays := v.Gain == Worse || v.Price == Worse || len(v.Harms) > 0

	switch {
	case v.isGrave(), pays && !gains:
		return Harmed
	case pays:
		return TradeOff
	case gains:
		return Improved
	}
	return Unchanged
}

func (v Verdict) isGrave() bool {
	return slices.ContainsFunc(v.Harms, func(h Harm) bool { return h.Grave })
}

// Words returns the verdict in a few words, and what it rests on if the figures do not show that.
func (v Verdict) Words() (words, detail string) {
	if len(v.Harms) > 0 {
		detail = v.Harms[0].Text
	}

	switch v.Outcome {
	case Unknown:
		return "not compared", v.Why
	case Incomplete:
		return "price unknown", cmp.Or(detail, v.Why)
	case Harmed:
		return Worse.String(), detail
	case TradeOff:
		return "a trade-off", detail
	case Improved:
		if v.Gain != Better {
			return "cheaper", ""
		}
		if v.Price == SlightlyWorse {
			return Better.String(), "costs slightly more"
		}
	}
	return v.Gain.String(), ""
}

func (v Verdict) String() string { return joined(v.Words()) }

func joined(words, detail string) string {
	if detail == "" {
		return words
	}
	return words + ": " + detail
}

// Beats reports whether a design is clearly better in one figure, and worse in none.
func (v Verdict) Beats() bool { return v.Outcome == Improved && v.Gain >= Same && v.Price >= Same }

// against words the comparison of an edit with the design that it has started from. It returns "" if there is none.
func (v Verdict) against(design string) string {
	switch {
	case v.Beats():
		return fmt.Sprintf("beats %q", design)
	case v.Outcome == Harmed:
		return fmt.Sprintf("loses to %q", design)
	case v.Outcome == Unchanged:
		return fmt.Sprintf("level with %q", design)
	case v.Outcome == TradeOff, v.Outcome == Improved:
		return fmt.Sprintf("neither beats nor loses to %q", design)
	}
	return ""
}

// Confirms reports whether a design has done what the experiment declares, and whether the trials can tell. An
// experiment without a price makes no claim beyond its figure, as it has worded that.
func Confirms(e format.Experiment, d Design, control, t Trial) (confirmed, known bool) {
	if !control.Valid() || !t.Valid() {
		return false, false
	}

	v := Weigh(e, control, t)
	confirmed = v.Gain.Effect() == d.Should
	switch {
	case e.Price == nil:
		return confirmed || plainChange(e, control.Result, t.Result).Effect() == d.Should, true
	case v.Outcome == Unknown || !v.HasPrice:
		return false, false
	case d.Costs != "" && v.Price.Cost() != d.Costs:
		return false, true
	case d.Label == Placebo:
		return confirmed && len(v.Harms) == 0, true
	case d.Should == format.EffectHelp:
		return confirmed && !v.isGrave() && (len(v.Harms) == 0 || d.Costs == format.CostMore), true
	}
	return confirmed, true
}

// Figures describes a trial's figures beside the control's.
func Figures(e format.Experiment, control, t Trial) string {
	describe := func(e format.Experiment, title string, control, own Result) string {
		return fmt.Sprintf("%s: %s against the control's %s", title, Text(e, own.Value), Text(e, control.Value))
	}

	text := describe(e, Title(e), control.Result, t.Result)
	if e.Price != nil && control.hasPrice() && t.hasPrice() {
		text += "; " + describe(PriceOf(e), e.Price.Figure, *control.Price, *t.Price)
	}
	return text
}
