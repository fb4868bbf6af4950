package rounds

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// The smallest differences between two rounds that count. Users do not feel less.
const (
	minFailedShare = 0.01
	minSlowest     = 0.02 // seconds
	minRecovery    = 1.0  // seconds
)

// A figure shows a large harm if it has doubled, and has risen by this much. A pass must rule that out.
const (
	largeFactor      = 2
	largeFailedShare = 0.02
	largeSlowest     = 0.1 // seconds
	largeRecovery    = 2.0 // seconds
)

// The keys of the figures.
const (
	Gain     = "figure" // of a declared experiment
	Price    = "price"  // likewise
	Failed   = "failed"
	Slowest  = "slowest"
	Recovers = "recovery"
	Breaks   = "invariants"
)

// metric is something that each round measures.
type metric struct {
	key, name string
	as        format.Experiment // says how two results are compared
	// large is the rise from which a harm is large. If it is 0, every clear change for the worse is.
	large float64
	// of returns the result to compare, and the amount to show. The result has a Problem if it was not measured.
	of func(Round) (experiment.Result, Amount)
}

// Amount is a measured figure: in its base unit, such as seconds, and as a table shows it.
type Amount struct {
	Value float64 `json:"value"`
	Text  string  `json:"text"`
}

// apart returns a result that only differs from another one by more than a margin.
func apart(value, margin float64) experiment.Result {
	return experiment.Result{Value: value, Noise: margin / math.Sqrt2}
}

var (
	asTime = format.Experiment{Unit: "s"}

	failures = metric{
		key: Failed, name: "failed requests", large: largeFailedShare,
		of: func(r Round) (experiment.Result, Amount) {
			_, unserved := r.requests()
			return apart(r.failedShare(), minFailedShare), Amount{unserved, fmt.Sprint(unserved)}
		},
	}

	slowest = metric{
		key: Slowest, name: "slowest responses", as: asTime, large: largeSlowest,
		of: func(r Round) (experiment.Result, Amount) {
			return apart(r.Slowest, minSlowest), Amount{r.Slowest, numfmt.Seconds(r.Slowest)}
		},
	}

	recoveryTime = metric{
		key: Recovers, name: "recovered after", as: asTime, large: largeRecovery,
		of: func(r Round) (experiment.Result, Amount) {
			return apart(r.Recovery.Time(), minRecovery), Amount{r.Recovery.Seconds, r.Recovery.String()}
		},
	}

	brokenInvariants = metric{
		key: Breaks, name: "broken invariants",
		of: func(r Round) (experiment.Result, Amount) {
			count := 0.0
			for k := range r.Invariants {
				if r.breaks(k) {
					count++
				}
			}
			return experiment.Result{Value: count}, Amount{count, fmt.Sprint(count)}
		},
	}
)

// declared returns the metric for a figure of an experiment. result returns nil if a trial lacks it.
func declared(key string, e format.Experiment, result func(experiment.Trial) *experiment.Result) metric {
	return metric{key: key, name: e.Figure, as: e, of: func(r Round) (experiment.Result, Amount) {
		own := result(r.Trial)
		if own == nil {
			return experiment.Result{Problem: "it was not measured"}, Amount{}
		}
		return *own, Amount{own.Value, own.Text(e)}
	}}
}

func (p Plan) metrics() []metric {
	standard := []metric{failures, slowest, recoveryTime}
	if len(p.Invariants) > 0 {
		standard = append(standard, brokenInvariants)
	}
	if !p.OwnFigure {
		return standard
	}

	e := p.Experiment
	own := []metric{declared(Gain, e, func(t experiment.Trial) *experiment.Result { return &t.Result })}
	if e.Price != nil {
		own = append(own, declared(Price, experiment.PriceOf(e), func(t experiment.Trial) *experiment.Result {
			return t.Price
		}))
	}
	return append(own, standard...)
}

// change compares two rounds.
func (m metric) change(from, to Round) experiment.Change {
	a, _ := m.of(from)
	b, _ := m.of(to)
	switch {
	case a.Problem != "", b.Problem != "":
		return experiment.Same
	case math.IsInf(max(a.Value, b.Value), 1): // never is worse than any time
		return experiment.Better * experiment.Change(cmp.Compare(a.Value, b.Value))
	}
	return experiment.Compare(m.as, a, b)
}

// harmsMuch reports whether a round shows a large harm, compared with another one.
func (m metric) harmsMuch(from, to Round) bool {
	a, _ := m.of(from)
	b, _ := m.of(to)
	isLarge := m.large == 0 || b.Value > max(largeFactor*a.Value, a.Value+m.large)
	return isLarge && m.change(from, to) == experiment.Worse
}

// rank compares two sides. Only changes of a size count.
func (m metric) rank(control, own Side, size experiment.Change) Finding {
	return rank(len(own.Rounds), func(i, j int) int {
		switch change := m.change(control.Rounds[i], own.Rounds[j]); {
		case change >= size:
			return 1
		case change <= -size:
			return -1
		}
		return 0
	})
}

// Figure compares the two sides in one figure.
type Figure struct {
	Key, Name    string
	Control, Own Spread
	Finding      Finding
	// Slight is the Finding if small changes count, too.
	Slight Finding
	// Agree is the number of rounds in which the two sides have differed as the Finding says.
	Agree int
	// MayHarm is true unless the rounds rule out that the change is worse in this figure.
	MayHarm bool
}

// Spread is one side's figure over the rounds. Its amounts are nil if they were not measured.
type Spread struct {
	Median  *Amount  `json:"median,omitempty"`
	Lowest  *Amount  `json:"lowest,omitempty"`
	Highest *Amount  `json:"highest,omitempty"`
	Rounds  []Amount `json:"rounds"`
	// Healthy is the median without the fault.
	Healthy *Amount `json:"healthy,omitempty"`
}

func (m metric) figure(control, own Side) Figure {
	f := Figure{Key: m.key, Name: m.name, Control: m.spread(control), Own: m.spread(own)}
	f.Finding, f.Slight = m.rank(control, own, experiment.Better), m.rank(control, own, experiment.SlightlyBetter)

	showsLargeHarm := func(i, j int) bool { return m.harmsMuch(control.Rounds[i], own.Rounds[j]) }
	f.MayHarm = f.Finding < Level || !rulesOut(len(own.Rounds), showsLargeHarm)

	for i, r := range own.Rounds {
		if int(m.change(control.Rounds[i], r))*int(f.Finding) > 0 {
			f.Agree++
		}
	}
	return f
}

func (m metric) spread(side Side) (s Spread) {
	var healthy []Round
	for _, r := range side.Rounds {
		healthy = append(healthy, *r.Healthy)
		if result, amount := m.of(r); result.Problem == "" {
			s.Rounds = append(s.Rounds, amount)
		}
	}

	if sorted := m.sorted(side.Rounds); len(sorted) > 0 {
		s.Lowest, s.Median, s.Highest = &sorted[0], &sorted[len(sorted)/2], &sorted[len(sorted)-1]
	}
	needsFault := m.key == Recovers || m.key == Breaks
	if sorted := m.sorted(healthy); len(sorted) > 0 && !needsFault {
		s.Healthy = &sorted[len(sorted)/2]
	}
	return s
}

// sorted returns the amounts of the rounds that have one, in ascending order. Never comes last.
func (m metric) sorted(rounds []Round) (amounts []Amount) {
	type measured struct {
		order  float64
		amount Amount
	}

	var all []measured
	for _, r := range rounds {
		if result, amount := m.of(r); result.Problem == "" {
			all = append(all, measured{result.Value, amount})
		}
	}

	slices.SortFunc(all, func(a, b measured) int { return cmp.Compare(a.order, b.order) })
	for _, one := range all {
		amounts = append(amounts, one.amount)
	}
	return amounts
}

// String returns the median, and the range if the rounds differ.
func (s Spread) String() string {
	switch {
	case s.Median == nil:
		return "?"
	case s.Lowest.Text == s.Highest.Text:
		return s.Median.Text
	}
	return fmt.Sprintf("%s (%s to %s)", s.Median.Text, s.Lowest.Text, s.Highest.Text)
}

// Unclear is the word for a difference that chance can explain.
const Unclear = "unclear"

// Words returns how the change compares in this figure, or "" if there is no difference.
func (f Figure) Words() string {
	switch {
	case f.Finding == ClearlyBetter:
		return experiment.Better.String()
	case f.Finding == ClearlyWorse:
		return experiment.Worse.String()
	case f.Slight == ClearlyBetter:
		return experiment.SlightlyBetter.String()
	case f.Slight == ClearlyWorse:
		return experiment.SlightlyWorse.String()
	case f.Finding != Level, f.MayHarm:
		return Unclear
	}
	return ""
}

// Summary describes a round in a line.
func (p Plan) Summary(r Round) string {
	due, unserved := r.requests()
	text := fmt.Sprintf("%.0f of %.0f failed, slowest %s", unserved, due, numfmt.Seconds(r.Slowest))
	if p.OwnFigure && r.Trial.Valid() {
		text = fmt.Sprintf("%s: %s, %.0f failed", p.Experiment.Figure, r.Trial.Text(p.Experiment), unserved)
	}

	if _, broken := brokenInvariants.of(r); broken.Value > 0 {
		text += ", breaks an invariant"
	}

	switch {
	case r.Trial.Spared:
		return text
	case r.isBroken():
		return text + ", no recovery"
	}
	return fmt.Sprintf("%s, back in %.1fs", text, r.Recovery.Seconds)
}

// Requests returns the median number of requests in a window, and that of the failed ones.
func (s Side) Requests() (due, failed uint64) {
	var all, unserved []float64
	for _, r := range s.Rounds {
		d, u := r.requests()
		all, unserved = append(all, d), append(unserved, u)
	}
	if len(all) == 0 {
		return 0, 0
	}

	slices.Sort(all)
	slices.Sort(unserved)
	return uint64(all[len(all)/2]), uint64(unserved[len(all)/2])
}
