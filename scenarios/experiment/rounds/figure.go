package rounds

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// The smallest differences between two rounds that count. Users do not feel less.
const (
	minFailedShare = 0.01
	minSlowest     = 0.02 // seconds
	minRecovery    = 1.0  // seconds
)

// The keys of the figures.
const (
	Gain     = "figure" // of a declared experiment
	Price    = "price"  // likewise
	Failed   = "failed"
	Slowest  = "slowest"
	Recovers = "recovery"
)

// metric is something that each round measures.
type metric struct {
	key, name string
	as        format.Experiment // says how two results are compared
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

	failures = metric{Failed, "failed requests", format.Experiment{}, func(r Round) (experiment.Result, Amount) {
		_, unserved := r.requests()
		return apart(r.failedShare(), minFailedShare), Amount{unserved, fmt.Sprint(unserved)}
	}}

	slowest = metric{Slowest, "slowest responses", asTime, func(r Round) (experiment.Result, Amount) {
		return apart(r.Slowest, minSlowest), Amount{r.Slowest, numfmt.Seconds(r.Slowest)}
	}}

	recovery = metric{Recovers, "recovered after", asTime, func(r Round) (experiment.Result, Amount) {
		seconds := r.Recovery.Seconds
		text := fmt.Sprintf("%.1fs", seconds)
		if r.isBroken() {
			text = fmt.Sprintf("not in %.0fs", seconds)
		}
		return apart(seconds, minRecovery), Amount{seconds, text}
	}}
)

// declared returns the metric for a figure of an experiment. result returns nil if a trial lacks it.
func declared(key string, e format.Experiment, result func(experiment.Trial) *experiment.Result) metric {
	return metric{key, e.Figure, e, func(r Round) (experiment.Result, Amount) {
		own := result(r.Trial)
		if own == nil {
			return experiment.Result{Problem: "it was not measured"}, Amount{}
		}
		return *own, Amount{own.Value, own.Text(e)}
	}}
}

func (p Plan) metrics() []metric {
	standard := []metric{failures, slowest, recovery}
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
	if a.Problem != "" || b.Problem != "" {
		return experiment.Same
	}
	return experiment.Compare(m.as, a, b)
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
}

// Spread is one side's figure over the rounds. Its amounts are nil if they were not measured.
type Spread struct {
	Median  *Amount  `json:"median,omitempty"`
	Lowest  *Amount  `json:"lowest,omitempty"`
	Highest *Amount  `json:"highest,omitempty"`
	Rounds  []Amount `json:"rounds"`
	// Healthy is the figure without the fault.
	Healthy *Amount `json:"healthy,omitempty"`
}

func (m metric) figure(control, own Side) Figure {
	f := Figure{Key: m.key, Name: m.name, Control: m.spread(control), Own: m.spread(own)}
	f.Finding, f.Slight = m.rank(control, own, experiment.Better), m.rank(control, own, experiment.SlightlyBetter)

	for i, r := range own.Rounds {
		if int(m.change(control.Rounds[i], r))*int(f.Finding) > 0 {
			f.Agree++
		}
	}
	return f
}

func (m metric) spread(side Side) (s Spread) {
	if result, amount := m.of(side.Healthy); result.Problem == "" && m.key != Recovers {
		s.Healthy = &amount
	}
	for _, r := range side.Rounds {
		if result, amount := m.of(r); result.Problem == "" {
			s.Rounds = append(s.Rounds, amount)
		}
	}
	if len(s.Rounds) == 0 {
		return s
	}

	sorted := slices.SortedFunc(slices.Values(s.Rounds), func(a, b Amount) int { return cmp.Compare(a.Value, b.Value) })
	s.Lowest, s.Median, s.Highest = &sorted[0], &sorted[len(sorted)/2], &sorted[len(sorted)-1]
	return s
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
	case f.Finding != Level:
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
