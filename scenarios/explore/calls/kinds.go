package calls

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// Kind is a way to break a call.
type Kind struct {
	Name string
	// Phrase describes it. {call} stands for the whole call, {caller} for its service, and {request} for the rest.
	Phrase string
	// Mark describes it at the call's place in a diagram.
	Mark string
	// Action and Flags are those of the fault on requests.
	Action string
	Flags  []string
	// Meanwhile are the steps while the call is held, if the action holds it.
	Meanwhile []step.Step
	// Kills adds the death of the caller to these steps.
	Kills bool
	// OfUsers also applies it to the user's own request.
	OfUsers bool

	lasting bool // the call fails for many users in a row
	cuts    bool // the response breaks off
	endless bool // the response is held until the user has an answer, or gives up
}

// Kinds returns the usual kinds, the most informative first. hold is how late a request or a response arrives.
func Kinds(hold time.Duration) []Kind {
	wait := []step.Step{{Wait: workload.Duration(hold)}}
	return []Kind{
		{Name: wire.ActionLoseResponse, Action: wire.ActionLoseResponse,
			Phrase: "the response of {call} is lost", Mark: "the response is lost"},
		{Name: "kill-after", Action: wire.ActionHoldResponse, Kills: true,
			Phrase: "{caller} dies after its call to {request}, before the response",
			Mark:   "the caller is killed before it gets the response"},
		{Name: "kill-before", Action: wire.ActionHoldRequest, Flags: []string{"--then", "drop"}, Kills: true,
			Phrase: "{caller} dies just before its call to {request}",
			Mark:   "the caller is killed, and this request never arrives"},
		{Name: wire.ActionDuplicate, Action: wire.ActionDuplicate, OfUsers: true,
			Phrase: "{call} is delivered twice", Mark: "this request is delivered twice"},
		{Name: wire.ActionError, Action: wire.ActionError,
			Phrase: "{call} is answered with an error", Mark: "this request gets an error, and never arrives"},
		{Name: wire.ActionHoldResponse, Action: wire.ActionHoldResponse, Meanwhile: wait,
			Phrase: fmt.Sprintf("the response of {call} is %v late", hold), Mark: "the response is held"},
		{Name: wire.ActionHoldRequest, Action: wire.ActionHoldRequest, Meanwhile: wait,
			Phrase: fmt.Sprintf("{call} arrives %v late", hold), Mark: "this request is held"},
		{Name: wire.ActionPieces, Action: wire.ActionPieces,
			Phrase: "the response of {call} arrives in pieces", Mark: "the response arrives in pieces"},
	}
}

// The kinds that only a sweep has.
const (
	outage      = "outage"
	hang        = "hang"
	cutResponse = "cut-response"
)

// allKinds returns the usual kinds, and those that need an action that runs alone.
func allKinds(hold time.Duration) []Kind {
	return append(Kinds(hold),
		Kind{Name: cutResponse, Action: wire.ActionPieces, Flags: []string{"--then", "drop"}, cuts: true,
			Phrase: "the response of {call} breaks off", Mark: "the response breaks off"},
		Kind{Name: outage, Action: wire.ActionError, lasting: true,
			Phrase: "{call} fails for many users in a row", Mark: "this request fails, and so do the next ones"},
		Kind{Name: hang, Action: wire.ActionHoldResponse, endless: true,
			Phrase: "the response of {call} does not come", Mark: "the response is held"})
}

func (k Kind) holds() bool {
	return k.Action == wire.ActionHoldRequest || k.Action == wire.ActionHoldResponse
}

func (k Kind) onResponse() bool {
	return slices.Contains([]string{wire.ActionLoseResponse, wire.ActionHoldResponse, wire.ActionPieces}, k.Action)
}

// drops reports whether the server never gets the request, while the caller lives on.
func (k Kind) drops() bool { return k.Action == wire.ActionError }

// withholds reports whether the caller has to do without the call's result, at least for a while.
func (k Kind) withholds() bool {
	return !k.Kills && (k.holds() || k.drops() || k.cuts || k.Action == wire.ActionLoseResponse)
}

// onlyDelays reports whether the call has its usual result if the caller waits long enough.
func (k Kind) onlyDelays() bool {
	return !k.Kills && !k.endless && !k.cuts && (k.holds() || k.Action == wire.ActionPieces)
}

// losesResult reports whether the server does the work, and the caller never learns the result.
func (k Kind) losesResult() bool {
	return k.Action == wire.ActionLoseResponse || k.Kills && k.onResponse()
}

// Try is one kind of fault at one call of an action.
type Try struct {
	Action Action `json:"action"`
	Call   Call   `json:"call"`
	Kind   string `json:"kind"`
	kind   Kind
	// leads is true for the tries that a short budget goes to, such as the first of each kind on each link.
	leads bool
}

// Words describes the try briefly, such as "lose-response api → payments POST /charge".
func (t Try) Words() string { return t.Kind + " " + t.Call.Words() }

// Title is like Words, but begins with the action.
func (t Try) Title() string { return t.Action.Name + ": " + t.Words() }

func (t Try) callTitle() string { return t.Action.Name + ": " + t.Call.Words() }

// Situation describes what happens, such as "the response of api → payments POST /charge is lost".
func (t Try) Situation() string {
	words := strings.NewReplacer("{call}", t.Call.Words(), "{caller}", t.Call.From, "{request}", t.Call.request())
	if t.Call.Cold {
		return words.Replace(t.kind.Phrase + " for the first user after a start")
	}
	return words.Replace(t.kind.Phrase)
}

func (t Try) victim() string {
	if t.Call.replicas {
		return format.Caller
	}
	return t.Call.From
}

// target returns the request that the fault selects. In a pipeline, holding the first one holds all of them, and the
// last one has the response that completes it.
func (t Try) target() command {
	switch {
	case t.Call.Poll && !t.Call.pipeline:
		// It is waiting before the fault begins, and a scenario does not ask the wire to note its name.
		return command{t.Call.Operation, cmp.Or(t.Call.ordinal, t.Call.Number)}
	case t.Call.first == command{}:
		return command{t.Call.name(), t.Call.Number}
	case t.kind.Action == wire.ActionHoldRequest:
		return t.Call.first
	}
	return t.Call.last
}

// fault returns the words of the fault on requests.
func (t Try) fault() []string {
	target := t.target()
	words := []string{string(wire.Request), t.Call.Link(), "--action", t.kind.Action, "--operation", target.operation}
	words = append(words, t.kind.Flags...)
	if t.kind.Kills && !t.kind.onResponse() && target.number == 1 && !t.Call.replicas {
		return words // also holds the caller's retries, so that none gets through while it is being killed
	}
	if t.kind.lasting {
		return words
	}
	return append(words, "--nth", strconv.Itoa(target.number))
}

// aim is what the tries have in common that all miss their call if one does.
type aim struct {
	action   Action
	call     Call
	response bool
}

func (t Try) aim() aim { return aim{t.Action, t.Call, t.kind.onResponse()} }

// check returns the reason why a try is impossible, or nil.
func (t Try) check() error {
	switch c := t.Call; {
	case reqkind.NeedsReconnect(c.Operation):
		return errors.New("the name of the call cannot be read")
	case c.Protocol == "redis" && strings.HasSuffix(verb(t.target().operation), "SUBSCRIBE"):
		return errors.New("faults do not affect the subscriptions of Redis")
	case t.kind.endless && c.Poll:
		return errors.New(waitsForWork)
	case t.kind.endless && c.Cold:
		return errors.New(needsRestart)
	case c.pipeline && t.kind.Action == wire.ActionDuplicate:
		return errors.New("a pipeline cannot be duplicated")
	}
	return wire.RequestFault{Action: t.kind.Action, Drop: t.kind.cuts}.Check(t.Call.Protocol)
}

// KindNames returns the names of the usual kinds.
func KindNames() []string { return namesOf(Kinds(DefaultHold)) }

// AllKindNames returns the names of the kinds that a sweep tries.
func AllKindNames() []string { return namesOf(allKinds(DefaultHold)) }

func namesOf(kinds []Kind) (names []string) {
	for _, k := range kinds {
		names = append(names, k.Name)
	}
	return names
}

// verb returns the first word of a call's name.
func verb(name string) string {
	first, _, _ := strings.Cut(name, " ")
	return first
}

func wholeSeconds(d time.Duration) time.Duration { return (d + time.Second - 1).Truncate(time.Second) }
