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

// tooVaried is the doubt if chance can explain a difference.
const tooVaried = "the rounds vary too much"

// Verdict is what the rounds say about a change. Every output derives from it.
type Verdict struct {
	// Verdict has the differences and the harms that are clear.
	experiment.Verdict

	Passes expect.Verdict
	// Doubt is why Passes is unknown, in a few words. If a change fails for lack of a gain, it is the harm that the
	// rounds have not ruled out, or "".
	Doubt string
	// IsFinal is false if more rounds may change Passes.
	IsFinal bool
	// IsUnhurt is true if the change should help, and the fault has hurt neither side.
	IsUnhurt bool

	Rounds   int
	Figures  []Figure
	Notes    []Note
	Coverage Coverage
	// Deciding has the indexes of the rounds in which the change has done a grave harm.
	Deciding []int
}

// Judge compares the rounds that both sides have played so far.
func (p Plan) Judge(control, own Side) Verdict {
	c := p.compare(control, own)
	v := Verdict{Rounds: len(own.Rounds), Figures: c.figures, Deciding: c.deciding(), Passes: expect.Unknown}
	v.Coverage = p.coverage(control, own)
	v.Verdict, _ = c.decide(onlyClear)
	_, mayPass := c.decide(atBest)
	_, mustPass := c.decide(atWorst)

	v.Notes = slices.Concat(p.invariantNotes(control, own), recoveryNotes(control, own, c.figure(Recovers)),
		p.writeNotes(control, own), p.contentNotes(control, own), p.coverageNotes(control, own))
	doubt := firstDoubt(v.Notes)
	isUnhurt := p.hurtsNeither(control, own) && c.isLevel()

	isOpen := false
	switch {
	case isUnhurt && p.Should != NotHarm:
		v.IsUnhurt, v.IsFinal = true, v.Rounds >= unhurtRounds
		return v
	case p.provenHarms(control, own) != nil:
		v.Passes = expect.Fails
	case v.Rounds < Min:
		v.Doubt, isOpen = fmt.Sprintf("it takes %d rounds", Min), true
	case !mayPass && v.Outcome == experiment.Harmed:
		v.Passes = expect.Fails
	case c.unmeasured != "":
		v.Doubt = c.unmeasured
	case !mayPass:
		v.Passes, v.Doubt = expect.Fails, c.unclearHarm()
	case doubt.isLasting() && !c.mayFail():
		v.Doubt = doubt.doubt
	case !mustPass:
		v.Doubt, isOpen = cmp.Or(c.unclearHarm(), tooVaried), true
	case doubt.doubt != "":
		v.Doubt, isOpen = doubt.doubt, doubt.isOpen
	default:
		v.Passes = expect.Holds
		v.Notes = slices.Concat(c.excusedNotes(isUnhurt), v.Notes, p.unchecked(control, own), unreadNotes(own))
	}

	v.IsFinal = !isOpen || v.Rounds >= Max
	return v
}

// firstDoubt returns the first note that rules out a pass, or the zero value. It prefers one that is lasting.
func firstDoubt(notes []Note) Note {
	if at := slices.IndexFunc(notes, Note.isLasting); at >= 0 {
		return notes[at]
	}
	if at := slices.IndexFunc(notes, func(n Note) bool { return n.doubt != "" }); at >= 0 {
		return notes[at]
	}
	return Note{}
}

// Words returns the verdict in a few words, and what it rests on if the figures do not show that.
func (v Verdict) Words() (words, detail string) {
	switch {
	case v.IsUnhurt:
		return "not compared", ""
	case v.Passes == expect.Unknown:
		return "could not tell", v.Doubt
	case v.Doubt != "":
		return "no clear gain", v.Doubt
	case v.Passes == expect.Holds && v.Outcome == experiment.Unchanged:
		return "no harm", ""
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
	case f.Finding == ClearlyWorse, f.MayHarm && r.loss == PerhapsWorse:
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
	// controlRefuses is true if the control's slowest responses are errors.
	controlRefuses bool
}

func (p Plan) compare(control, own Side) comparison {
	c := comparison{Plan: p, harms: p.rankHarms(control, own)}
	for _, m := range p.metrics() {
		f := m.figure(control, own)
		if m.key == Breaks && f.Finding <= Level && p.provenHarms(control, own) != nil {
			f.Finding = ClearlyWorse
		}
		c.figures = append(c.figures, f)
	}
	for i, r := range own.Rounds {
		c.unmeasured = cmp.Or(c.unmeasured, experiment.Weigh(p.Experiment, control.Rounds[i].Trial, r.Trial).Why)
	}

	refusing := control.count(func(r Round) bool { return r.failedShare() > slowestQuantile })
	c.controlRefuses = 2*refusing > len(control.Rounds)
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

// mayFail reports whether more rounds may show a harm that is only suspected, or the lack of a gain that is needed.
func (c comparison) mayFail() bool {
	_, passesIfClear := c.decide(onlyClear)
	return !passesIfClear ||
		slices.ContainsFunc(c.figures, func(f Figure) bool { return f.Finding == PerhapsWorse }) ||
		slices.ContainsFunc(c.harms, func(h rankedHarm) bool { return h.finding == PerhapsWorse })
}

// deciding returns the rounds with a grave harm.
func (c comparison) deciding() (rounds []int) {
	for _, h := range c.harms {
		if h.Grave {
			rounds = append(rounds, h.rounds...)
		}
	}

	slices.Sort(rounds)
	return slices.Compact(rounds)
}

// unclearHarm describes a harm that the rounds have neither shown nor ruled out, or returns "".
func (c comparison) unclearHarm() string {
	if at := slices.IndexFunc(c.harms, func(h rankedHarm) bool { return h.finding == PerhapsWorse }); at >= 0 {
		return c.harms[at].Text
	}

	for _, f := range c.figures {
		leftToGuardrails := c.OwnFigure && (f.Key == Failed || f.Key == Slowest)
		if f.MayHarm && f.Finding != ClearlyWorse && !leftToGuardrails {
			return fmt.Sprintf(`%s to rule out harm in "%s"`, tooVaried, f.Name)
		}
	}
	return ""
}

// excusedNotes reports what a pass has put up with.
func (c comparison) excusedNotes(isUnhurt bool) (notes []Note) {
	if isUnhurt {
		notes = append(notes, Note{Text: "The fault has hurt neither side. If you expected it to, check that these " +
			"requests depend on what it hits."})
	}

	for _, h := range c.harms {
		if h.gravity == severe && h.rounds != nil {
			notes = append(notes, Note{
				Text: fmt.Sprintf("With the change, %s. The control has had a similar round.", h.Text),
			})
		}
	}
	return notes
}

// decide returns the verdict for a reading, and whether the change passes with it.
func (c comparison) decide(r reading) (v experiment.Verdict, passes bool) {
	for _, h := range c.harms {
		isListed := slices.ContainsFunc(v.Harms, func(graver experiment.Harm) bool { return graver.Kind == h.Kind })
		if h.finding <= r.loss && !isListed {
			v.Harms = append(v.Harms, h.Harm)
		}
	}
	if r.change(c.figure(Recovers)) == experiment.Worse {
		v.Harms = append(v.Harms, experiment.Harm{Text: "the recovery takes longer"})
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

	v = experiment.Decide(v)
	isHarmless := v.Outcome == experiment.Improved || v.Outcome == experiment.Unchanged
	if v.Gain == experiment.Better {
		return v, isHarmless || (v.Outcome == experiment.TradeOff && mayPay)
	}
	return v, isHarmless && c.Should == NotHarm
}

// standardFigures returns the best change among the figures, and the harms to failures and response times. mayPay is
// true if more users are served or the data is safer, which is worth a price.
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

	essential := max(failed, back, r.change(c.figure(Breaks)))
	return max(essential, slow, experiment.Same), harms, essential == experiment.Better
}

// hurtsNeither reports whether both sides have worked in every round as they do without the fault.
func (p Plan) hurtsNeither(control, own Side) bool {
	return len(p.Experiment.Steps) > 0 && control.count(p.hurts) == 0 && own.count(p.hurts) == 0
}

func (p Plan) hurts(r Round) bool {
	isWorse := func(m metric) bool { return m.change(*r.Healthy, r) < experiment.Same }
	return slices.ContainsFunc(p.metrics(), isWorse) ||
		len(experiment.HarmsOf(p.Experiment, r.Healthy.Trial, r.Trial)) > 0
}
