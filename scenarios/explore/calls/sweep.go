// Package calls breaks the calls of a lab one at a time. It runs one action of a user alone, notes the calls that it
// causes, and repeats it with each kind of fault at each call. The healthy action is the control: verdictOf compares
// each try with it, by what the user gets, by the nodes that exit, by the next action, and by the invariants.
//
//	result, err := calls.Run(ctx, lab, calls.Options{Actions: calls.ActionsOf(workloads), Invariants: invariants})
//	for _, finding := range result.Findings { ... }
//
// The rules of that comparison are in package response, in verdict.go and in aftermath.go. Those for the writes of a
// try are in writes.go, harm.go and unusual.go. compare.go compares a whole sweep with an earlier one.
//
// Each try is a list of ordinary steps, so a scenario can repeat it.
package calls

import (
	"context"
	"errors"
	"iter"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// Lab is the part of a running lab that a sweep uses. *live.Lab implements it.
type Lab interface {
	trial.Lab
	StartNode(ctx context.Context, node string) error
	Tap(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error]
}

// Options configure Run. Zero values mean the defaults.
type Options struct {
	// Actions are tried one after another. Their workloads are paused during the sweep.
	Actions []Action
	// Others are further workloads to pause.
	Others []string
	// Invariants must hold after each try. One that is broken in the beginning must not get worse, and is left out if
	// it has no number. There may be none.
	Invariants []format.Invariant
	// User is the node that sends the actions. Default: the traffic client.
	User string
	// Hold is how late a held request or response arrives.
	Hold time.Duration
	// Select returns the tries that are wanted. Its error ends the sweep. It may be nil.
	Select func(all []Try) ([]Try, error)
	// Recovery is how long the lab may need to come to rest and to work again. It is also the time of invariants
	// without the key within.
	Recovery time.Duration
	// Budget is the time after which no new try begins. 0 means no limit.
	Budget time.Duration
	// Earlier is the result with which this one will be compared, or nil. Its tries come first, whatever the Budget.
	Earlier *Result
	// Recreate replaces the lab with a new one, if a fault has left it in a state that hides what later tries
	// do. If it is nil, the calling services are restarted instead, and what cannot be checked then is unknown.
	Recreate func(ctx context.Context) (Lab, error)
	// Spares reports whether a service must not be restarted before the recording. Restarting is told the others first.
	// Both may be nil.
	Spares     func(service string) bool
	Restarting func(services []string)
	// Recording is called before the calls of each action are recorded. It may be nil.
	Recording func(Action)
	// Planned is called once with what is known before the first try, and Progress before and after each try. The
	// verdict of an Outcome is "" before it. Both may be nil.
	Planned  func(sofar Result, tries []Try)
	Progress func(o Outcome, index, total int)
}

// The defaults of Options.
const (
	DefaultHold     = 3 * time.Second
	defaultRecovery = 20 * time.Second
)

func (o Options) withDefaults() Options {
	if o.Recovery <= 0 {
		o.Recovery = defaultRecovery
	}
	if o.Hold <= 0 {
		o.Hold = DefaultHold
	}
	if o.Select == nil {
		o.Select = func(all []Try) ([]Try, error) { return all, nil }
	}
	if o.Spares == nil {
		o.Spares = Sparing(nil)
	}
	if o.Restarting == nil {
		o.Restarting = func([]string) {}
	}
	if o.Recording == nil {
		o.Recording = func(Action) {}
	}
	if o.Planned == nil {
		o.Planned = func(Result, []Try) {}
	}
	if o.Progress == nil {
		o.Progress = func(Outcome, int, int) {}
	}
	return o
}

// Result is what Run found out.
type Result struct {
	Lab     string      `json:"lab"`
	Project string      `json:"project"`
	Start   time.Time   `json:"start"`
	Seconds float64     `json:"seconds"`
	Actions []Recording `json:"actions"`
	// Background are the calls that also happen without an action. They are left out.
	Background []string `json:"background"`
	// Timers are the calls that come at regular times, but too seldom for Background. Others are the remaining calls
	// that were seen, and that no healthy action makes. Both are left out.
	Timers []string `json:"timers,omitempty"`
	Others []string `json:"other_calls,omitempty"`
	// Estimate is how long all selected tries would take without a budget and without findings, in seconds.
	Estimate float64   `json:"estimated_seconds"`
	Outcomes []Outcome `json:"outcomes"`
	Findings []Finding `json:"findings"`
	Untried  []Untried `json:"untried"`
	// Unchecked are the invariants that cannot be measured without traffic.
	Unchecked []string `json:"unchecked,omitempty"`
	// Uncounted are the invariants that did not hold in the beginning, and have no number. No try is judged by them.
	Uncounted []Violation `json:"uncounted,omitempty"`
	// Unexplained are the violations that no try repeats.
	Unexplained []Violation `json:"unexplained,omitempty"`
	// BrokenBefore are the checked invariants that did not hold in the beginning. Broken do not hold at the end.
	BrokenBefore []Violation `json:"broken_before,omitempty"`
	Broken       []string    `json:"broken,omitempty"`
	// Stopped is the reason why Run ended early, or "". Running out of budget is none.
	Stopped string `json:"stopped,omitempty"`
	// Refused are the connections to the outside that the private copy has tried to open.
	Refused egress.Refusals `json:"refused_connections,omitempty"`
	// Down is what is wrong with the lab at the end, or "" if no action is known to be broken.
	Down string `json:"down,omitempty"`
	// Restarted are the services that were restarted, because a fault had left the lab broken.
	Restarted []string `json:"restarted,omitempty"`
	// Invariants are the names of those that were checked.
	Invariants []string `json:"invariants,omitempty"`
	Spent      Spent    `json:"seconds_spent"`
	// Rules is the revision of the rules by which the tries were judged.
	Rules int `json:"rules,omitempty"`

	hold       time.Duration
	deselected []Try // by Options.Select
}

// Spent is where the time of all runs has gone, in seconds.
type Spent struct {
	Steps      float64 `json:"steps"`      // faults, requests, holds and restarts
	Rest       float64 `json:"rest"`       // waiting until the calls have ended
	Invariants float64 `json:"invariants"` // measuring them, and waiting until they hold
}

// Outcome is the result of a try. Its verdict is holds only if the fault has hit its call, the lab has come to rest,
// the next action has worked as before, and all invariants were measured. The user's request may still have failed,
// if it needs the call.
type Outcome struct {
	Try
	Verdict    expect.Verdict `json:"verdict"`
	Violations []Violation    `json:"violations,omitempty"`
	Why        string         `json:"why,omitempty"` // it is unknown
	// User is what the user has got, or nil if the fault did not happen as planned.
	User *Response `json:"user,omitempty"`
	// Retry is what the user has got for sending a failed request again, or nil.
	Retry *Response `json:"retry,omitempty"`
	// Remarks are differences from the healthy system that can be a flaw, or intended.
	Remarks []string `json:"remarks,omitempty"`
	// UnusualWrites are the calls that change data only under the fault. A remark names them.
	UnusualWrites []string `json:"unusual_writes,omitempty"`
	// Seconds is how long the try took, with its repetitions and the repair of the lab.
	Seconds float64 `json:"seconds"`

	evidence evidence // of its first run
	// revealedBy is the later try without which this one would have passed, or nil.
	revealedBy *Try
}

// Violation is an invariant that has become worse, or one of the rules that hold for every system.
type Violation struct {
	Invariant string `json:"invariant"`
	Measured  string `json:"measured"`
	// Writes are the calls that are missing or repeated, if the rule is about those.
	Writes []string `json:"writes,omitempty"`
}

func violationOf(invariant, measured string) Violation {
	return Violation{Invariant: invariant, Measured: measured}
}

// Untried is a try that was not made.
type Untried struct {
	Try
	Why string `json:"why"`
}

// Reasons why a try was not made.
const (
	OverBudget  = "the budget was used up"
	Interrupted = "interrupted"
	Unreachable = "another fault has missed this call twice"
	KilledOnce  = "without invariants, each service is killed only once"
)

// ErrUnfit means that nothing can be found out.
var ErrUnfit = errors.New("the calls of the lab cannot be tried")

// Run returns the results up to the end or the interruption. It returns an error only if no try could begin, or if the
// traffic could not be resumed.
func Run(ctx context.Context, lab Lab, o Options) (r Result, err error) {
	s := &sweeper{
		lab: lab, options: o.withDefaults(), quiet: minQuiet, polls: map[signature]bool{}, misses: map[aim]int{},
		controls: map[Action]*control{}, unnamed: map[signature]bool{}, exitsAnyway: map[string]bool{},
		firstCalls: map[Action][]Call{}, comparing: o.Earlier != nil,
	}
	s.result = Result{
		Start: time.Now(), Background: []string{}, Outcomes: []Outcome{}, Findings: []Finding{}, Untried: []Untried{},
		Rules: currentRules, hold: s.options.Hold,
	}
	defer func() { err = errors.Join(err, s.close(ctx)) }()
	tries, err := s.plan(ctx)
	if err != nil {
		return s.result, err
	}
	for _, i := range s.invariants {
		s.result.Invariants = append(s.result.Invariants, i.Name)
	}
	s.result.Seconds = time.Since(s.result.Start).Seconds()
	s.result.Estimate = s.result.Seconds + s.estimate(tries).Seconds()
	s.options.Planned(s.result, tries)
	s.tryAll(ctx, tries)
	s.result.Seconds = time.Since(s.result.Start).Seconds()
	return s.result, nil
}
