package design

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	commandTimeout = workload.Duration(time.Minute)
	notTried       = "not tried after a failure"
)

// Result is the JSON output of `ddsctl design --once`. It must stay compatible.
type Result struct {
	Lab    string  `json:"lab"`
	Passed bool    `json:"passed"`
	Cost   int     `json:"cost"`
	Rounds []Round `json:"rounds"`
}

// Round is the result of a round. Its verdict is unknown if it did not run, or could not be measured.
type Round struct {
	ID         string         `json:"id"`
	Title      string         `json:"title"`
	Verdict    expect.Verdict `json:"verdict"`
	Seconds    float64        `json:"seconds"`
	Objectives []Objective    `json:"objectives"`
}

// Objective is the result of a check.
type Objective struct {
	Text    string         `json:"text"`
	Verdict expect.Verdict `json:"verdict"`
	Detail  string         `json:"detail"`        // the figures, or the reason
	Lab     string         `json:"lab,omitempty"` // teaches the way out of a failure
}

func (o Objective) String() string { return o.Text + ": " + o.Detail }

// measurement is the result of one run of a check.
type measurement struct {
	Objective
	sample  exercise.Sample
	cause   string // of a failure, if the tester names one
	failure hostload.Failure
	outcome hostload.Outcome
}

// failureOf classifies a failure by the cause that the tester names. Without one, the design has lacked capacity or
// time. worst is the greatest disturbance of the round so far.
func failureOf(cause string, waits, worst hostload.Disturbance) hostload.Failure {
	if figure, isBacklog := strings.CutPrefix(cause, causeBacklog); isBacklog {
		speed, _ := strconv.ParseFloat(strings.TrimSpace(figure), 64) // no speed is not excused
		return hostload.Behind(speed, worst)
	}
	kinds := map[string]hostload.Kind{"": hostload.Late, causeNarrow: hostload.Narrow}
	return hostload.Failure{Kind: kinds[cause], Waits: waits}
}

// inDoubt turns a failure into an unknown verdict.
func (m measurement) inDoubt(reason string) measurement {
	m.Verdict = expect.Unknown
	m.Detail += "; but " + reason
	return m
}

// progress is what has happened in the current round.
type progress struct {
	failed    bool                 // an objective did not hold
	miswired  bool                 // something has never worked
	restarted bool                 // the design has lost its data, and the users their memory
	faultless []format.Check       // the checks without faults that have run
	worst     hostload.Disturbance // of the measurement with the longest typical wait
}

// round checks the objectives of a round, and passes on each result. After a failure, it leaves out those with steps.
func (s *session) round(
	ctx context.Context, round format.Exercise, add func(Objective),
) (evidence exercise.Evidence, err error) {
	s.progress = progress{}
	p := &s.progress
	for _, c := range round.Checks() {
		if p.restarted || p.failed && len(c.Steps) > 0 {
			add(Objective{Text: c.Text, Verdict: expect.Unknown, Detail: notTried})
			continue
		}
		m, err := s.objective(ctx, c)
		if err != nil {
			return evidence, err
		}
		p.failed = p.failed || m.Verdict != expect.Holds
		p.miswired = p.miswired || m.cause == causeWiring
		if m.Verdict == expect.Fails && !p.miswired {
			m.Lab = s.brief.labFor(m.Objective)
		}
		if !slices.ContainsFunc(c.Steps, injects) {
			p.faultless = append(p.faultless, c)
		}
		evidence.Checks = append(evidence.Checks, m.sample)
		add(m.Objective)
	}
	evidence.Time = time.Now()
	return evidence, nil
}

// objective runs a check. If its faults have a placeholder, it runs for one victim after another while it holds.
func (s *session) objective(ctx context.Context, c format.Check) (m measurement, err error) {
	victims, selects := s.brief.victims(s.design, c)
	if len(victims) == 0 {
		if selects {
			c = withoutFaults(c)
		}
		s.doing("measuring")
		return s.measure(ctx, c)
	}
	victims = s.design.suspects(victims, s.suspect)
	for i, v := range victims {
		s.doing(fmt.Sprintf("without %s, %d of %d", strings.Join(v.names(), " and "), i+1, len(victims)))
		var address string
		if slices.ContainsFunc(c.Steps, needsAddress) {
			if address, err = s.site.address(ctx, v.nodes[0].name); err != nil {
				return m, err
			}
		}
		m, err = s.measure(ctx, v.aim(c, address))
		switch {
		case err != nil:
			return m, err
		case m.Verdict == expect.Fails:
			return s.blame(ctx, c, v, m)
		case m.Verdict != expect.Holds:
			m.Detail = fmt.Sprintf("without %s, %s", v, m.Detail)
			return m, nil
		}
	}
	m.Detail = fmt.Sprintf("%d tried; %s", len(victims), m.Detail)
	return m, nil
}

// measure runs a check, and repeats it if a busy machine or chance can have changed the verdict.
func (s *session) measure(ctx context.Context, c format.Check) (measurement, error) {
	var previous exercise.Sample
	m, settled, err := hostload.Settle(func(again string) (measurement, hostload.Outcome, error) {
		if previous.Spoilt != "" {
			again += " (" + previous.Problem + ")"
		}
		if again != "" && !s.silent {
			s.con.Say("measuring %q again: %s", c.Text, again)
		}
		m, err := s.measureOnce(ctx, withTimeouts(c))
		previous = m.sample
		return m, m.outcome, err
	})
	m.outcome = settled
	if settled == hostload.Missed {
		m = m.inDoubt(hostload.NotRepeated)
	}
	return m, err
}

func (s *session) measureOnce(ctx context.Context, c format.Check) (measurement, error) {
	single, begin := format.Exercise{Do: &format.Do{Checks: []format.Check{c}}}, time.Now()
	evidence, err := exercise.Collect(ctx, s.site, single, "", exercise.Options{Slug: s.brief.Slug, HandsOff: true})
	if err != nil {
		return measurement{}, err
	}
	grade, sample := s.brief.sheet.Grade(single, evidence).Checks[0], evidence.Checks[0]
	output, cause, _ := strings.Cut(sample.Output, causeMark)
	if cause == causeData && !sample.WasDisturbed() { // even if a fault of the check had no effect
		grade.Verdict, grade.Why = expect.Fails, ""
	}
	detail := crashlog.CutLine(s.withNames(ctx, cmp.Or(grade.Why, output)), keptLength)
	if sample.Disturbance.Typical > s.progress.worst.Typical {
		s.progress.worst = sample.Disturbance
	}
	m := measurement{Text: c.Text, Verdict: grade.Verdict, Detail: detail}
	m.sample, m.cause = sample, cause
	switch m.Verdict {
	case expect.Holds:
		m.outcome = hostload.Held
	case expect.Fails:
		m.failure = failureOf(cause, sample.Disturbance, s.progress.worst)
		m.outcome = hostload.Weigh(m.failure)
	default:
	}
	if m.outcome == hostload.Excused {
		m = m.inDoubt(hostload.Mark)
	}
	if m.Verdict == expect.Fails && !s.progress.failed {
		m.Detail += s.clues(ctx, cause, begin)
	}
	return m, nil
}

// withTimeouts returns a check whose commands have the default timeout of briefs.
func withTimeouts(c format.Check) format.Check {
	limited := func(command *format.Command) *format.Command {
		if command != nil && command.Timeout == 0 {
			command = new(*command)
			command.Timeout = commandTimeout
		}
		return command
	}
	c.Command, c.Steps = limited(c.Command), slices.Clone(c.Steps)
	for i := range c.Steps {
		c.Steps[i].Run = limited(c.Steps[i].Run)
	}
	return c
}

// withinBudget returns the objective that every round has.
func (s *session) withinBudget() Objective {
	budget, cost := s.brief.Format.Design.Budget, s.design.cost()
	o := Objective{Text: fmt.Sprintf("cost at most %d", budget), Verdict: expect.Holds, Detail: strconv.Itoa(cost)}
	if cost > budget {
		o.Verdict = expect.Fails
		o.Detail += ": " + s.design.bill()
	} else if len(s.references) > 0 && s.rounds.Index() == s.brief.originalRounds()-1 {
		cheapest := slices.MinFunc(s.references, func(a, b column) int { return a.Cost - b.Cost })
		o.Detail += fmt.Sprintf("; the cheapest reference costs %d", cheapest.Cost)
	}
	return o
}
