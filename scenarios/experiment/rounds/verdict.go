package rounds

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// unhurtRounds is the number of rounds after which a fault that has hurt neither side is given up.
const unhurtRounds = 3

// Verdict is what the rounds say about a change. Every output derives from it.
type Verdict struct {
	// Verdict has the differences and the harms that are clear.
	experiment.Verdict

	Passes expect.Verdict
	// Doubt is why Passes is unknown, in a few words.
	Doubt string
	// IsFinal is false if more rounds may change the verdict.
	IsFinal bool
	// IsUnhurt is true if the fault has hurt neither side.
	IsUnhurt bool

	Rounds  int
	Figures []Figure
	Notes   []Note
}

// Judge compares the rounds that both sides have played so far.
func (p Plan) Judge(control, own Side) Verdict {
	c := p.compare(control, own)
	v := Verdict{Rounds: len(own.Rounds), Figures: c.figures, IsFinal: len(own.Rounds) >= Min}
	v.Verdict, _ = c.decide(onlyClear)
	_, mayPass := c.decide(atBest)
	_, mustPass := c.decide(atWorst)
	isRuledOut := c.broken > 0 || v.Outcome == experiment.Harmed // whatever was not measured
	doubts := p.doubts(control, own)

	v.Passes = expect.Unknown
	switch {
	case p.hurtsNeither(control, own) && c.isLevel():
		v.IsUnhurt, v.IsFinal = true, v.Rounds >= unhurtRounds
	case v.Rounds < Min:
		v.Doubt = fmt.Sprintf("it takes %d rounds", Min)
	case !mayPass && (isRuledOut || c.unmeasured == ""):
		v.Passes = expect.Fails
	case c.unmeasured != "":
		v.Doubt = c.unmeasured
	case !mustPass:
		v.Doubt, v.IsFinal = "the rounds vary too much", v.Rounds >= Max
	case len(doubts) > 0:
		v.Doubt = doubts[0].doubt
	default:
		v.Passes = expect.Holds
	}

	v.Notes = slices.Concat(brokenNotes(control, own), doubts)
	if v.Passes == expect.Holds {
		v.Notes = append(v.Notes, p.unchecked(control, own)...)
	}
	return v
}

// Words returns the verdict in a few words, and what it rests on if the figures do not show that.
func (v Verdict) Words() (words, detail string) {
	switch {
	case v.IsUnhurt:
		return "not compared", ""
	case v.Passes == expect.Unknown:
		return "could not tell", v.Doubt
	}
	return v.Verdict.Words()
}

// A reading says which findings count.
type reading struct{ gain, loss Finding }

var (
	onlyClear = reading{ClearlyBetter, ClearlyWorse}
	atBest    = reading{PerhapsBetter, ClearlyWorse}
	atWorst   = reading{ClearlyBetter, PerhapsWorse}
)

func (r reading) change(f Figure) experiment.Change {
	switch {
	case f.Finding >= r.gain:
		return experiment.Better
	case f.Finding <= r.loss:
		return experiment.Worse
	case f.Slight == ClearlyBetter:
		return experiment.SlightlyBetter
	case f.Slight == ClearlyWorse:
		return experiment.SlightlyWorse
	}
	return experiment.Same
}

// comparison has the findings for all figures and harms.
type comparison struct {
	Plan

	figures    []Figure
	harms      []rankedHarm
	unmeasured string // why a round lacks something that the experiment needs
	// broken is the number of rounds in which the change has not recovered.
	broken, rounds int
	// controlRefuses is true if the control's slowest responses are errors.
	controlRefuses bool
}

func (p Plan) compare(control, own Side) comparison {
	c := comparison{Plan: p, harms: p.rankHarms(control, own), rounds: len(own.Rounds)}
	for _, m := range p.metrics() {
		c.figures = append(c.figures, m.figure(control, own))
	}
	for i, r := range own.Rounds {
		c.unmeasured = cmp.Or(c.unmeasured, experiment.Weigh(p.Experiment, control.Rounds[i].Trial, r.Trial).Why)
	}

	c.broken = own.count(Round.isBroken)
	c.controlRefuses = 2*control.count(func(r Round) bool { return r.failedShare() > slowestQuantile }) > c.rounds
	return c
}

func (c comparison) figure(key string) Figure {
	if at := slices.IndexFunc(c.figures, func(f Figure) bool { return f.Key == key }); at >= 0 {
		return c.figures[at]
	}
	return Figure{}
}

// isLevel reports whether nothing speaks for the change or against it.
func (c comparison) isLevel() bool {
	differs := func(f Figure) bool { return f.Finding != Level }
	counts := func(h rankedHarm) bool { return h.finding < Level }
	return !slices.ContainsFunc(c.figures, differs) && !slices.ContainsFunc(c.harms, counts)
}

// decide returns the verdict for a reading, and whether the change passes with it.
func (c comparison) decide(r reading) (v experiment.Verdict, passes bool) {
	for _, h := range c.harms {
		if h.finding <= r.loss {
			v.Harms = append(v.Harms, h.Harm)
		}
	}

	var mayPay bool
	if c.OwnFigure {
		v.Gain, v.Price = r.change(c.figure(Gain)), r.change(c.figure(Price))
		v.HasPrice, mayPay = c.Experiment.Price != nil, true
	} else {
		var harms []experiment.Harm
		v.Gain, harms, mayPay = c.standardFigures(r)
		v.Harms = append(v.Harms, harms...)
	}
	v.Harms = append(c.harmsToRecovery(r, v.Gain), v.Harms...)

	v = experiment.Decide(v)
	isWorthIt := v.Outcome == experiment.Improved || (v.Outcome == experiment.TradeOff && mayPay)
	return v, v.Gain == experiment.Better && isWorthIt && c.broken == 0
}

// standardFigures returns the best change among the three figures, and the harms in the first two. mayPay is true if
// more users are served, which is worth a price.
func (c comparison) standardFigures(r reading) (gain experiment.Change, harms []experiment.Harm, mayPay bool) {
	failed, slow, back := r.change(c.figure(Failed)), r.change(c.figure(Slowest)), r.change(c.figure(Recovers))
	if failed == experiment.Better && c.controlRefuses { // a response may take longer than an error did
		slow = max(slow, experiment.Same)
	}

	if failed == experiment.Worse {
		harms = append(harms, experiment.Harm{Text: "more requests fail", Grave: true})
	}
	if slow == experiment.Worse {
		harms = append(harms, experiment.Harm{Text: "the slowest responses take " + c.figure(Slowest).Own.Median.Text})
	}
	return max(failed, slow, back, experiment.Same), harms, failed == experiment.Better || back == experiment.Better
}

// harmsToRecovery is only grave if the control recovers. If both sides stay broken, the change is no worse.
func (c comparison) harmsToRecovery(r reading, gain experiment.Change) []experiment.Harm {
	back := c.figure(Recovers)
	isWorse := r.change(back) == experiment.Worse

	switch {
	case c.broken > 0 && (isWorse || gain == experiment.Better):
		text := fmt.Sprintf("it stays broken in %d of %d rounds", c.broken, c.rounds)
		return []experiment.Harm{{Text: text, Grave: isWorse}}
	case isWorse:
		return []experiment.Harm{{Text: "the recovery takes " + back.Own.Median.Text}}
	}
	return nil
}

// hurtsNeither reports whether both sides have worked in every round as they do without the fault.
func (p Plan) hurtsNeither(control, own Side) bool {
	hurts := func(s Side) bool {
		return s.count(func(r Round) bool { return p.hurts(s.Healthy, r) }) > 0
	}
	return len(p.Experiment.Steps) > 0 && !hurts(control) && !hurts(own)
}

func (p Plan) hurts(healthy, r Round) bool {
	isWorse := func(m metric) bool { return m.change(healthy, r) < experiment.Same }
	return slices.ContainsFunc(p.metrics(), isWorse) || r.Untaken > 0 ||
		len(experiment.HarmsOf(p.Experiment, healthy.Trial, r.Trial)) > 0
}
