package search

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
	sweep "github.com/ddsctl/ddsctl/scenarios/explore/calls"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	callTimeout = 4 * time.Second // until a call must have happened again
	maxMisses   = 2               // in a row, after which a call counts as too rare
	sweepLimit  = 2 * time.Minute // for a round, if the program makes very many different calls
)

// Call is an operation that the program has asked of a neighbour.
type Call struct {
	From, To, Operation string
	// AtStart is true if that was among the program's first calls.
	AtStart bool
}

// callFault is a fault at a call.
type callFault struct {
	Fault
	id, call string
}

// Sweep applies each fault that the contract allows at each call of the program, including the calls with which the
// program reacts to these faults. Those that restart the program have a later round, as in Schedule. A solo round comes
// first if the contract has sequences or outcomes.
func (s *Search) Sweep(ctx context.Context, spec format.Sweep) (Result, error) {
	err := checkKinds(spec)
	next := func(solo bool, play func(context.Context, *round) error) {
		if err == nil && s.result.Violation == nil {
			err = s.try(ctx, script{solo, play})
		}
	}
	if hasSolo(spec) {
		next(true, func(ctx context.Context, r *round) error { return r.solo(ctx, spec) })
	}
	var fatal []callFault
	next(false, func(ctx context.Context, r *round) error {
		return r.sweep(ctx, func() (sparing []callFault) {
			sparing, fatal = faultsAt(s.Lab.Calls(), spec)
			return sparing
		})
	})
	if len(fatal) > 0 {
		next(false, func(ctx context.Context, r *round) error {
			return r.sweep(ctx, func() []callFault { return slices.Clone(fatal) })
		})
	}
	return s.result, err
}

// sweep applies each of the known faults once, in a random order. Their number can grow.
func (r *round) sweep(ctx context.Context, known func() []callFault) error {
	random := rand.New(rand.NewPCG(r.Seed, 0))
	done, misses := map[string]bool{}, map[string]int{}
	for {
		open := slices.DeleteFunc(known(), func(f callFault) bool { return done[f.id] })
		if len(open) == 0 {
			return nil
		}
		f := open[random.IntN(len(open))]
		r.Doing(fmt.Sprintf("fault %d of %d", r.result.Tried+len(done)+1, r.result.Tried+len(done)+len(open)))
		done[f.id] = true
		switch {
		case misses[f.call] >= maxMisses:
			r.leaveOut(f.Fault, "the call is too rare")
			continue
		case time.Since(r.start) > sweepLimit:
			r.leaveOut(f.Fault, "the time was used up")
			continue
		}
		happened, err := r.apply(ctx, f.Fault)
		misses[f.call]++
		if happened {
			misses[f.call] = 0
		}
		if err := cmp.Or(err, stoppable.Sleep(ctx, breather)); err != nil {
			return err
		}
	}
}

// faultsAt returns the faults for some calls: those that spare the program, and those that restart it.
func faultsAt(calls []Call, spec format.Sweep) (sparing, fatal []callFault) {
	for index, entry := range spec.Calls {
		if len(entry.Outcomes) > 0 {
			continue
		}
		for _, call := range selected(calls, entry) {
			for _, kind := range kindsOf(entry) {
				if kind.Kills && call.AtStart {
					continue
				}
				for i := range max(entry.Times, 1) {
					f := callFault{Fault: faultAt(call, kind, entry), call: entry.Link + " " + call.Operation}
					f.id = fmt.Sprintln(index, i, kind.Name, call.Operation)
					if f.fatal {
						fatal = append(fatal, f)
					} else {
						sparing = append(sparing, f)
					}
				}
			}
		}
	}
	return sparing, fatal
}

// kindsOf returns the kinds of an entry, with its flags.
func kindsOf(entry format.CallFaults) (kinds []sweep.Kind) {
	for _, kind := range sweep.Kinds(cmp.Or(entry.Hold.Std(), sweep.DefaultHold)) {
		if !slices.Contains(entry.Kinds, kind.Name) {
			continue
		}
		kind.Flags = slices.Concat(kind.Flags, entry.Flags)
		kind.Phrase += flagWords(kind.Action, entry.Flags)
		kinds = append(kinds, kind)
	}
	return kinds
}

// flagWords returns what some flags add to the description of a fault with an action.
func flagWords(action string, flags []string) string {
	switch words := strings.Join(flags, " "); {
	case words == "":
		return ""
	case strings.HasSuffix(words, "--then drop") && action == wire.ActionPieces:
		return ", and breaks off before its end"
	case words == "--then drop":
		return ", and its connection is then closed"
	default:
		return " (" + words + ")"
	}
}

func faultAt(call Call, kind sweep.Kind, entry format.CallFaults) Fault {
	from, to, _ := strings.Cut(entry.Link, "->")
	try := kind.At(from, to, call.Operation)
	if !call.AtStart {
		return Fault{Text: try.Situation(), Steps: try.AmidUsers(callTimeout), fatal: kind.Kills}
	}
	const death = "death"
	restart := []step.Step{{Name: death, Inject: []string{"kill", call.From}}, {Heal: death}}
	text := call.From + " is started again, and " + try.Situation()
	return Fault{Text: text, Steps: try.AmidUsers(callTimeout, restart...), fatal: true}
}

// selected returns one call for each operation of an entry, by name. It is AtStart only if all like it are.
func selected(calls []Call, entry format.CallFaults) (list []Call) {
	for _, c := range calls {
		if !selects(entry, c) {
			continue
		}
		c.Operation = cmp.Or(entry.Operation, c.Operation)
		if i := slices.IndexFunc(list, func(other Call) bool { return other.Operation == c.Operation }); i >= 0 {
			list[i].AtStart = list[i].AtStart && c.AtStart
		} else {
			list = append(list, c)
		}
	}
	slices.SortFunc(list, func(a, b Call) int { return cmp.Compare(a.Operation, b.Operation) })
	return list
}

func selects(entry format.CallFaults, c Call) bool {
	from, to, _ := strings.Cut(entry.Link, "->")
	wanted := reqkind.CompileGlob(cmp.Or(entry.Operation, "*"))
	return namesNode(from, c.From) && namesNode(to, c.To) && wanted.Matches(c.Operation)
}

// namesNode reports whether one end of a link in a contract matches a node.
func namesNode(pattern, node string) bool {
	matched, _ := wire.Match(pattern, node) // a malformed pattern names none
	return matched
}

func checkKinds(spec format.Sweep) error {
	for _, entry := range spec.Calls {
		for _, name := range entry.Kinds {
			if known := sweep.KindNames(); !slices.Contains(known, name) {
				return fmt.Errorf("%q is no fault for calls: use %s", name, strings.Join(known, ", "))
			}
		}
	}
	return nil
}
