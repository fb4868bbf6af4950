package experiment

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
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
	Incomplete                // it is not worse, but the price or a requirement was not measured
)

// Verdict compares a trial with another one, usually the control's. A worse measurement never gets a better one.
type Verdict struct {
	Outcome Outcome
	// Gain and Price are the changes of the two figures. Price is Same unless HasPrice is true.
	Gain, Price Change
	HasPrice    bool
	// Harms are those that the figures do not show, with the grave ones first. Grave is true if any harm is grave.
	Harms []Harm
	Grave bool
	// Why is what was not measured, or why the trials cannot be compared.
	Why string

	lacksCheck bool // Why is a requirement
}

// Weigh compares a trial with the control's.
func Weigh(e format.Experiment, control, t Trial) Verdict {
	return weigh(e, control, t, func(Harm) bool { return false })
}

// weigh is Weigh without the harms that do not count.
func weigh(e format.Experiment, control, t Trial, isIgnored func(Harm) bool) Verdict {
	// A design that fails every request leaves no figure, and is no less harmful for that.
	wasWatched := t.Valid() || (t.Done() && t.Service != nil)
	if !control.Valid() || !wasWatched {
		return Verdict{Why: cmp.Or(t.Problem, control.Problem)}
	}

	v := Verdict{Harms: slices.DeleteFunc(HarmsOf(e, control, t), isIgnored)}
	if t.Valid() {
		v.Gain = Compare(e, control.Result, t.Result)
	}
	if why := otherLoad(control, t); why != "" {
		return Verdict{Gain: v.Gain, Why: why}
	}

	if e.Price != nil {
		v.Why = cmp.Or(t.priceProblem(), control.priceProblem())
		v.HasPrice = v.Why == ""
	}
	if v.HasPrice {
		v.Price = Compare(PriceOf(e), *control.Price, *t.Price)
	}
	if v.Why == "" {
		v.Why, v.lacksCheck = t.unchecked(e)
	}

	v = Decide(v)
	if v.Outcome != Harmed && !t.Valid() {
		return Verdict{Why: t.Problem}
	}
	return v
}

// Decide completes a verdict that has its changes, all of its harms, and what was not measured.
func Decide(v Verdict) Verdict {
	grave := slices.DeleteFunc(slices.Clone(v.Harms), func(h Harm) bool { return !h.Grave })
	others := slices.DeleteFunc(slices.Clone(v.Harms), Harm.isGrave)
	v.Harms, v.Grave = append(grave, others...), len(grave) > 0
	v.Outcome = v.outcome()

	// The wording leaves out what a figure shows, unless the reader needs it to understand the outcome.
	brief := v
	brief.Harms = slices.DeleteFunc(slices.Clone(v.Harms), func(h Harm) bool {
		return (h.inGain && v.Gain < Same) || (h.inPrice && v.Price < Same)
	})
	if brief.outcome() == v.Outcome {
		return brief
	}
	return v
}

func (h Harm) isGrave() bool { return h.Grave }

func (v Verdict) outcome() Outcome {
	gains := v.Gain == Better || v.Price == Better
	pays := min(v.Gain, v.Price) == Worse || len(v.Harms) > 0

	switch {
	case slices.ContainsFunc(v.Harms, Harm.isGrave), pays && !gains:
		return Harmed
	case v.Why != "":
		return Incomplete
	case pays:
		return TradeOff
	case gains:
		return Improved
	}
	return Unchanged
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
		if v.lacksCheck {
			return "not checked", v.Why
		}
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

// Confirms reports whether a design has done what the experiment declares, and whether the trials can tell.
func Confirms(e format.Experiment, d Design, control, t Trial) (confirmed, known bool) {
	v := Weigh(e, control, t)
	hasEffect := v.Gain.Effect() == d.Should
	mustBeSafe := d.Should == format.EffectHelp || d.Label == Placebo
	isByFigure := permissionsOf(e).Harm && control.Valid() && t.Valid()

	switch {
	case isByFigure:
		hasOutage := slices.ContainsFunc(v.Harms, func(h Harm) bool { return h.isOutage })
		hasEffect = hasEffect || plainChange(e, control.Result, t.Result).Effect() == d.Should
		return hasEffect && !(mustBeSafe && hasOutage), true
	case mustBeSafe && v.Outcome == Harmed:
		return false, true
	case v.Outcome == Unknown, v.Why != "", !t.Valid():
		return false, false
	}

	hidesHarm := mustBeSafe && len(v.Harms) > 0 && d.Costs != format.CostMore
	switch {
	case e.PriceInWords != "": // words excuse no harm
		return hasEffect && !hidesHarm, true
	case d.Costs == "" || e.Price == nil:
		return hasEffect, true
	}
	return hasEffect && v.Price.Cost() == d.Costs && !hidesHarm, true
}
