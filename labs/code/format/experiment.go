package format

import (
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Experiment applies the same failure or load to several designs, and measures what each gains and what it costs. It
// has exactly one of value and command.
type Experiment struct {
	// Name is the name of the experiment within the lab.
	Name string `json:"name" yaml:"name" jsonschema:"required,pattern=^[a-z][a-z0-9-]*$"`
	// Label is the name of the failure or the load on the dashboard's try list, such as kill a shard.
	Label string `json:"label" yaml:"label" jsonschema:"required,minLength=1,maxLength=22" wording:"true"`
	// About is a description of the failure or the load.
	About string `json:"about,omitempty" yaml:"about,omitempty" wording:"true"`
	// Condition is one sentence with the setting that decides the result, such as an error rate. Every table shows it.
	Condition string `json:"condition,omitempty" yaml:"condition,omitempty" jsonschema:"maxLength=76" wording:"true"`
	// View is the name of the view in which the failure can be seen.
	View string `json:"view,omitempty" yaml:"view,omitempty" wording:"true"`
	// Needs bring the lab without faults and with its own traffic into the state in which each trial starts. They must
	// revert what the commands among the steps have done.
	Needs []Step `json:"needs,omitempty" yaml:"needs,omitempty"`
	// Steps are the failure or the load. Without any, a trial measures the lab under its own traffic.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
	// Lasts leaves the faults and rates of the steps in place after a trial.
	Lasts bool `json:"lasts,omitempty" yaml:"lasts,omitempty"`
	// Settle is the time from the last step to the window. Default: the window begins with the first step.
	Settle workload.Duration `json:"settle,omitempty" yaml:"settle,omitempty"`
	// Window is the length of the measurement. Default: 10s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Figure is the name of what is measured, such as failed requests.
	Figure string `json:"figure" yaml:"figure" jsonschema:"required,minLength=1,maxLength=34" wording:"true"`
	// Value is the figure in the language of expectations, without a comparison, such as failed{workload=shop}.
	Value string `json:"value,omitempty" yaml:"value,omitempty" names:"value"`
	// Command is a command that prints the figure after the window. It runs in a node.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Total is the measured number that a count is a part of, in the language of value, such as increase(stat:emails).
	Total string `json:"total,omitempty" yaml:"total,omitempty" names:"value" wording:"true"`
	// Unit is the unit of a statistic or a command's number that is no count: s, B, /s, or % for a fraction.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty" jsonschema:"enum=s,enum=B,enum=/s,enum=%"`
	// Better is the direction in which the figure improves: lower or higher. Default: lower.
	Better string `json:"better,omitempty" yaml:"better,omitempty" jsonschema:"enum=lower,enum=higher"`
	// Noise is how much two trials of one design may differ, in the figure's base unit. Default: what chance explains
	// for requests that arrive at random.
	Noise float64 `json:"noise,omitempty" yaml:"noise,omitempty" jsonschema:"minimum=0"`
	// Regular says that a timer causes what the figure counts, such as probes. Its noise is then one event.
	Regular bool `json:"regular,omitempty" yaml:"regular,omitempty" wording:"true"`
	// Price is a second figure, in which a design pays for its gain.
	Price *Price `json:"price,omitempty" yaml:"price,omitempty"`
	// PriceInWords says what the designs pay for their gain, instead of price. Tables add that it was not measured.
	PriceInWords string `json:"price_in_words,omitempty" yaml:"price_in_words,omitempty" jsonschema:"maxLength=150" wording:"true"` //nolint:lll // a tag cannot be wrapped
	// May lists what a design may do without harming anybody.
	May *Permissions `json:"may,omitempty" yaml:"may,omitempty" wording:"true"`
	// Must lists what must remain true with any design.
	Must []Requirement `json:"must,omitempty" yaml:"must,omitempty" wording:"true"`
	// Designs are the designs to compare. The first one is the control. Default: the lab with and without the failure.
	Designs []Candidate `json:"designs,omitempty" yaml:"designs,omitempty"`
}

// Price is the figure in which the designs of an experiment pay for their gain. It has exactly one of value and
// command.
type Price struct {
	// Figure is the name of what is measured, such as empty reads.
	Figure string `json:"figure" yaml:"figure" jsonschema:"required,minLength=1,maxLength=26" wording:"true"`
	// Value is the figure in the language of expectations, without a comparison, such as misses{workload=shop}.
	Value string `json:"value,omitempty" yaml:"value,omitempty" names:"value"`
	// Command is a command that prints the figure after the window. It runs in a node.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Total is the measured number that a count is a part of, in the language of value, such as increase(stat:emails).
	Total string `json:"total,omitempty" yaml:"total,omitempty" names:"value" wording:"true"`
	// Unit is the unit of a statistic or a command's number that is no count: s, B, /s, or % for a fraction.
	Unit string `json:"unit,omitempty" yaml:"unit,omitempty" jsonschema:"enum=s,enum=B,enum=/s,enum=%"`
	// Better is the direction in which the figure improves: lower or higher. Default: lower.
	Better string `json:"better,omitempty" yaml:"better,omitempty" jsonschema:"enum=lower,enum=higher"`
	// Noise is how much two trials of one design may differ, in the figure's base unit.
	Noise float64 `json:"noise,omitempty" yaml:"noise,omitempty" jsonschema:"minimum=0"`
	// Regular says that a timer causes what the figure counts, such as probes. Its noise is then one event.
	Regular bool `json:"regular,omitempty" yaml:"regular,omitempty" wording:"true"`
	// Steps lead from the end of the experiment's window to a second phase, in which the price is measured. Default:
	// it is measured in the experiment's own window.
	Steps []Step `json:"steps,omitempty" yaml:"steps,omitempty"`
	// Settle is the time from the last step to the second window. Default: that window begins with the first step.
	Settle workload.Duration `json:"settle,omitempty" yaml:"settle,omitempty"`
	// Window is the length of the second window. Default: that of the first one.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
	// Must lists what must remain true in the second phase.
	Must []Requirement `json:"must,omitempty" yaml:"must,omitempty" wording:"true"`
	// Worth says when the price is worth paying, or why the designs are free in this lab.
	Worth string `json:"worth" yaml:"worth" jsonschema:"required,minLength=1,maxLength=150" wording:"true"`
}

// Permissions list what the designs of an experiment may do without harming anybody. A * stands for all names.
type Permissions struct {
	// Reject lists the workloads whose requests a design may reject, as long as it still serves some.
	Reject []string `json:"reject,omitempty" yaml:"reject,omitempty" names:"workload"`
	// Fail lists the workloads for which an error is a right response, such as health checks. The services behind them
	// may fail, too.
	Fail []string `json:"fail,omitempty" yaml:"fail,omitempty" names:"workload"`
	// Bypass lists the services that a design may leave without work.
	Bypass []string `json:"bypass,omitempty" yaml:"bypass,omitempty" names:"link"`
	// Change lists the workloads whose responses may have other content.
	Change []string `json:"change,omitempty" yaml:"change,omitempty" names:"workload"`
	// Harm lets a design pass by its figure alone, unless it causes an outage. It is set for the experiments of earlier
	// versions, which have no price.
	Harm bool `json:"harm,omitempty" yaml:"-"`
}

// Requirement is something that must remain true. A design does harm if it breaks one that the control does not break.
type Requirement struct {
	// Expect is an expectation, such as share{workload=readers,by=partial} < 5%.
	Expect string `json:"expect" yaml:"expect" jsonschema:"required,minLength=1" names:"expectation"`
	// Otherwise is what the row of a design says if the expectation fails, such as results are partial.
	Otherwise string `json:"otherwise" yaml:"otherwise" jsonschema:"required,minLength=1,maxLength=40"`
	// During is the period that is measured: the window, or the steps until the window begins. Default: window.
	During string `json:"during,omitempty" yaml:"during,omitempty" jsonschema:"enum=window,enum=steps"`
	// TradeOff says that a gain can be worth breaking it. By default, a design that breaks it is worse.
	TradeOff bool `json:"trade_off,omitempty" yaml:"trade_off,omitempty"`
}

// Candidate is one design in an experiment.
type Candidate struct {
	// Label is the name of the design in the table and, except for the control, on the try list.
	Label string `json:"label" yaml:"label" jsonschema:"required,minLength=1,maxLength=22" wording:"true"`
	// Variant is the variant that has the design. Default: the lab without a variant.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Should is what the design does to the figure, compared with the control: help, not-help or harm.
	Should Effect `json:"should,omitempty" yaml:"should,omitempty" jsonschema:"enum=help,enum=not-help,enum=harm"`
	// Costs is what the design does to the price, compared with the control: more, same or less.
	Costs Cost `json:"costs,omitempty" yaml:"costs,omitempty" jsonschema:"enum=more,enum=same,enum=less"`
	// Why is one sentence on the reason. A design that does not help needs it.
	Why string `json:"why,omitempty" yaml:"why,omitempty" jsonschema:"maxLength=150" wording:"true"`
}

// Effect is what a design does to the figure of an experiment.
type Effect string

// The effects.
const (
	EffectHelp Effect = "help"
	EffectNone Effect = "not-help"
	EffectHarm Effect = "harm"
)

// Cost is what a design does to the price of an experiment.
type Cost string

// The costs.
const (
	CostMore Cost = "more"
	CostSame Cost = "same"
	CostLess Cost = "less"
)

// maxDesigns lets a table with the user's own edit fit below the topology in 24 rows.
const maxDesigns = 4

// maxCondition lets a condition fit into one line of a panel in 80 columns.
const maxCondition = 76

func (c *check) experiments(l *Lab) {
	names := map[string]bool{}
	for i, e := range l.Experiments {
		at := fmt.Sprintf("experiments[%d]", i)
		if names[e.Name] {
			c.add(strict.Join(at, "name"), "there are two experiments called %q: rename one", e.Name)
		}
		names[e.Name] = true

		c.label(at, e.Label)
		if utf8.RuneCountInString(e.Condition) > maxCondition {
			c.add(strict.Join(at, "condition"), "a condition has at most %d characters: move the rest to about",
				maxCondition)
		}
		c.oneOf(at, "an experiment", map[string]bool{"value": e.Value != "", "command": e.Command != nil})
		if e.Command != nil {
			c.command(strict.Join(at, "command"), *e.Command)
		}
		c.steps(strict.Join(at, "needs"), e.Needs)
		c.steps(strict.Join(at, "steps"), e.Steps)
		c.duration(strict.Join(at, "settle"), e.Settle, time.Millisecond, 2*time.Minute)
		c.duration(strict.Join(at, "window"), e.Window, time.Second, 2*time.Minute)

		c.requirements(at, e.Must, e.Settle > 0 && len(e.Steps) > 0 && !e.Lasts)
		c.price(strict.Join(at, "price"), e.Price)
		if e.Price != nil && e.PriceInWords != "" {
			c.add(strict.Join(at, "price_in_words"), "the price is measured: move these words to its worth")
		}
		c.experimentView(at, e, l)
		c.candidates(at, e, l.Variants)
	}
}

func (c *check) price(at string, p *Price) {
	if p == nil {
		return
	}

	c.oneOf(at, "a price", map[string]bool{"value": p.Value != "", "command": p.Command != nil})
	if p.Command != nil {
		c.command(strict.Join(at, "command"), *p.Command)
	}
	if p.Figure == "" || p.Worth == "" {
		c.add(at, "a price needs figure, which names it, and worth, which says when it is worth paying")
	}

	c.steps(strict.Join(at, "steps"), p.Steps)
	c.duration(strict.Join(at, "settle"), p.Settle, time.Millisecond, 2*time.Minute)
	c.duration(strict.Join(at, "window"), p.Window, time.Second, 2*time.Minute)
	if len(p.Steps) == 0 && (p.Settle != 0 || p.Window != 0) {
		c.add(at, "settle and window belong to a second phase: add its steps, or leave them out")
	}
	if len(p.Steps) == 0 && len(p.Must) > 0 {
		c.add(strict.Join(at, "must"), "the price has no second phase: move must to the experiment")
	}
	c.requirements(at, p.Must, p.Settle > 0)
}

// requirements checks the must of a phase. seesSteps is whether each trial carries out its steps before its window.
func (c *check) requirements(at string, must []Requirement, seesSteps bool) {
	for i, r := range must {
		at := fmt.Sprintf("%s.must[%d]", at, i)
		switch {
		case r.Expect == "" || r.Otherwise == "":
			c.add(at, "a requirement needs expect, and otherwise, which says what goes wrong if that fails")
		case r.During == "steps" && !seesSteps:
			c.add(strict.Join(at, "during"), "during: steps needs steps and settle, and a failure without lasts")
		}
	}
}

func (c *check) label(at, label string) {
	if utf8.RuneCountInString(label) > maxLabel {
		c.add(strict.Join(at, "label"), "a label has at most %d characters: move the rest to about", maxLabel)
	}
}

func (c *check) experimentView(at string, e Experiment, l *Lab) {
	if e.View != "" && !slices.ContainsFunc(l.Views, func(v View) bool { return v.Name == e.View }) {
		c.add(strict.Join(at, "view"), "the lab has no view %q: declare it under views", e.View)
	}
}

func (c *check) candidates(at string, e Experiment, variants map[string]Variant) {
	switch n := len(e.Designs); {
	case n == 0 && len(e.Steps) == 0:
		c.add(at, "there is nothing to compare: add steps or designs")
	case n == 1 || n > maxDesigns:
		c.add(strict.Join(at, "designs"), "list the control, and one to %d other designs", maxDesigns-1)
	}

	for i, d := range e.Designs {
		at := fmt.Sprintf("%s.designs[%d]", at, i)
		c.label(at, d.Label)
		if _, known := variants[d.Variant]; d.Variant != "" && !known {
			c.add(strict.Join(at, "variant"), "the lab has no variant %q: declare it under variants", d.Variant)
		}

		repeats := func(other Candidate) bool { return other.Variant == d.Variant || other.Label == d.Label }
		switch {
		case d.Label == e.Label || slices.ContainsFunc(e.Designs[:i], repeats):
			c.add(at, "each design needs its own label and its own variant")
		case i == 0 && d.Should != "":
			c.add(strict.Join(at, "should"), "the first design is the control: leave out should")
		case d.Costs != "" && (i == 0 || e.Price == nil):
			c.add(strict.Join(at, "costs"), "costs compares a measured price with the control's: leave it out")
		case i > 0 && d.Costs == "" && e.Price != nil:
			c.add(at, "add costs: more, same or less")
		case i > 0 && d.Should == "":
			c.add(at, "add should: help, not-help or harm")
		case i > 0 && d.Should != EffectHelp && d.Why == "":
			c.add(at, "a design that does not help needs a reason: add why")
		}
	}
}
