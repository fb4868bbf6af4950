package implement

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/implement/search"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

// Searches reports whether ddsctl chooses the faults of a stage.
func (p *Pattern) Searches(stage format.Exercise) bool {
	s := p.Format.Implement.Search
	return s != nil && (stage.ID == s.Sweep.Stage || stage.ID == s.Schedule.Stage)
}

// search runs a stage whose faults ddsctl chooses, with one seed after another until the learner's time is over.
func (t *tester) search(
	ctx context.Context, stage format.Exercise, doing func(string), onFlood func(),
) (_ exercise.Evidence, _ outcome, err error) {
	defer t.lab.setSeed(t.Seed)
	program := t.pattern.Format.Implement
	lab := &rounds{tester: t, stage: stage, onFlood: onFlood}
	var all search.Result
	for seed, begin := t.Seed, time.Now(); seed == t.Seed || time.Since(begin) < t.Search; seed++ {
		t.lab.setSeed(seed)
		doing("starting")
		s := search.Search{Lab: lab, Seed: seed, Doing: doing, Again: t.sayAgain}
		var found search.Result
		if stage.ID == program.Search.Sweep.Stage {
			found, err = s.Sweep(ctx, program.Search.Sweep)
		} else {
			found, err = s.Schedule(ctx, program.Search.Schedule, program.Services)
		}
		if err != nil {
			return lab.evidence, outcome{}, err
		}
		if v, broken := errors.AsType[violation](found.Violation); broken {
			v.seed = seed
			crashed := t.program.crash(ctx) != nil // that has ended the control round, and no load explains it
			if found.Doubt != "" && !crashed {
				v.outcome = v.inDoubt(found.Doubt)
			}
			if v.verdict == expect.Fails {
				v.faults = causeWords(found, v.scripted)
			}
			return lab.evidence, v.outcome, nil
		}
		all.Tried += found.Tried
		all.Untried = append(all.Untried, found.Untried...)
	}
	return lab.evidence, survived(all), nil
}

// survived returns the outcome of a search without a violation. It proves too little if most faults did not happen.
func survived(r search.Result) outcome {
	o := outcome{verdict: expect.Holds, why: plural.Count(r.Tried, "fault")}
	if len(r.Untried) > 0 {
		o.why += fmt.Sprintf("; %d more could not be tried, such as: %s", len(r.Untried), r.Untried[0])
	}
	if r.Tried <= len(r.Untried) {
		o.verdict = expect.Unknown
		o.why = "your program has met only " + o.why
	}
	return o
}

// causeWords names the faults that a violation needs, and the scripted ones that were active. It names a fault of the
// search only if a repetition has confirmed it.
func causeWords(r search.Result, scripted []string) string {
	list := func(title string, texts []string) string { return title + "\n  - " + strings.Join(texts, "\n  - ") }
	texts, tried := search.Texts(r.Cause), plural.Count(r.Tried, "fault")

	var words string
	switch {
	case len(texts) == 0 && len(scripted) > 0:
		return list("This happens with only the faults of the stage's own checks:", scripted)
	case len(texts) == 0: // ddsctl does not know what the tester does in the role of a neighbour
		return "This happens without the faults of the search. Look at what your program was asked, " +
			"and how its neighbours have answered."
	case !r.Repeated:
		words = fmt.Sprintf("This came after %s, but no repetition has confirmed a fault as the cause. "+
			"It may also be a rare request, or a race.", plural.Count(len(texts), "fault"))
	case r.Minimal:
		words = list(fmt.Sprintf("Of %s, this was enough to break the rule again:", tried), texts)
	case len(texts) <= search.MaxNamed:
		words = list(fmt.Sprintf("Of %s, these broke the rule again; there was no time to try fewer:", tried), texts)
	default:
		words = fmt.Sprintf("%d faults broke the rule again; there was no time to find out which of them it needs.",
			len(texts))
	}

	if r.HeldWithout && r.Repeated {
		words = "Without faults, the rules have held. " + words
	}
	if len(scripted) > 0 {
		words += "\n" + list("These faults of the stage's own checks were active, too:", scripted)
	}
	return words
}

// violation is an outcome that ends a round. It implements search.Violation.
type violation struct {
	outcome
	scripted []string // the active faults that the stage's checks have injected, and not the search
	requests []string // that show it, if the pattern can repeat them
}

func (v violation) Error() string             { return v.why }
func (v violation) Rule() int                 { return v.rule }
func (v violation) Requests() []string        { return v.requests }
func (v violation) Failure() hostload.Failure { return v.failure }

func (v violation) Suspects(f search.Fault) bool { return f.Moves != "" && f.Moves == v.stale }

// rounds implements search.Lab for a stage.
type rounds struct {
	*tester
	stage   format.Exercise
	onFlood func()

	begun    bool
	solo     bool              // the current round has no users
	checked  time.Time         // when the stage's checks began in this round, or zero
	evidence exercise.Evidence // of the last calm
}

func (r *rounds) Begin(ctx context.Context, solo bool) error {
	if r.begun { // a restart would hide a crash in the previous round
		if err := r.program.crash(ctx); err != nil {
			return err
		}
	}
	r.begun, r.solo, r.checked = true, solo, time.Time{}
	if err := r.beginTrial(ctx, func(string) {}, r.onFlood); err != nil || solo {
		return err
	}
	_, err := r.command(ctx, r.pattern.Format.Implement.Search.Users)
	return err
}

// End implements search.Lab.
func (r *rounds) End(ctx context.Context) error {
	if o, isSpoilt := r.endTrial(ctx); isSpoilt {
		return violation{outcome: o}
	}
	return nil
}

// command runs a command of the search, and returns its output. If it rejects the program, the error is a violation.
func (r *rounds) command(ctx context.Context, c format.Command) (printed string, err error) {
	out := check.Run(ctx, r.lab, c)
	if out.Err == nil && out.Exit == 0 {
		return out.Text, nil
	}
	if out.Err == nil && (out.Exit > 1 || out.Text == "") { // not a verdict on the program
		out.Err = fmt.Errorf("`%s` has ended with code %d: %s", strings.Join(c.Run, " "), out.Exit,
			check.FirstLine(out.Text))
	}
	return "", r.ending(ctx, r.ruled(ctx, ruling{Exit: out.Exit, Output: out.Text}, out.Err))
}

// Repeat implements search.Lab.
func (r *rounds) Repeat(ctx context.Context, requests []string) error {
	command := *r.pattern.Format.Implement.Search.Repeat
	command.Run = slices.Concat(command.Run, requests)
	_, err := r.command(ctx, command)
	return err
}

// repeatable returns the requests to the program that show a failure, or nil if the pattern cannot repeat them.
func (r *rounds) repeatable(o outcome) (requests []string) {
	if r.pattern.Format.Implement.Search.Repeat == nil || o.broken == nil {
		return nil
	}

	_, culprits := o.broken.explain(r.lab.recorded())
	for _, c := range culprits {
		if slices.Contains(o.broken.program, c.To) {
			requests = append(requests, c.Request)
		}
	}
	return requests
}

func (r *rounds) Calls() (calls []search.Call) {
	const startUp = time.Second // after the program's first call
	var first time.Time
	known := map[search.Call]bool{}
	for _, e := range r.lab.recorded().exchanges {
		if !slices.Contains(r.pattern.Format.Implement.Services, e.From) || !hasOperation(e) {
			continue
		}
		if first.IsZero() {
			first = e.Time
		}
		c := search.Call{From: e.From, To: e.To, Operation: e.Operation, AtStart: e.Time.Sub(first) < startUp}
		if !known[c] {
			known[c] = true
			calls = append(calls, c)
		}
	}
	return calls
}

// hasOperation reports whether an exchange is a request, and not a failed attempt to connect.
func hasOperation(e telemetry.Exchange) bool { return e.Operation != "connect" && e.Operation != "" }

func (r *rounds) Apply(ctx context.Context, f search.Fault) error {
	if f.Outcome != "" {
		return r.applyTo(ctx, f)
	}
	return r.program.apply(ctx, r.guard.Trial, f)
}

func (r *rounds) Judge(ctx context.Context) error { return r.ending(ctx, r.judge(ctx)) }

func (r *rounds) Calm(ctx context.Context) error {
	if r.solo { // the stage's checks are about its users
		r.lab.catchUp(ctx, time.Now())
		return r.ending(ctx, r.judge(ctx))
	}
	r.checked = time.Now()
	evidence, o, err := r.check(ctx, r.stage)
	if err != nil {
		return err
	}
	r.evidence = evidence
	return r.ending(ctx, o)
}

// ending returns nil if an outcome holds. Otherwise, it adds what the next round would erase.
func (r *rounds) ending(ctx context.Context, o outcome) error {
	if o.verdict == expect.Holds || ctx.Err() != nil {
		return ctx.Err()
	}
	o = r.preserved(ctx, o)
	if o.stale = r.lab.recorded().stale; o.stale != "" {
		o.advice = fmt.Sprintf("Your program has called the old address of %s, which has a new one since its restart. "+
			"If that is the cause, look up its name for each new connection.", o.stale)
	}
	v := violation{outcome: o, requests: r.repeatable(o)}
	if !r.checked.IsZero() {
		v.scripted = r.lab.recorded().activeFor(o.diagram.Calls, r.checked)
	}
	return v
}
