package format

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/fault"
)

// Search describes the two stages in which ddsctl chooses the faults. Their checks run after all faults are healed.
type Search struct {
	// Users is a command that starts the users. They keep acting after it has ended.
	Users Command `json:"users" yaml:"users" jsonschema:"required"`
	// Repeat is a command that sends the requests of a counterexample again, to a program that has just started. They
	// are its further arguments, as the diagram names them. If a rule breaks again, no fault is blamed.
	Repeat *Command `json:"repeat,omitempty" yaml:"repeat,omitempty"`
	// Sweep is the stage that breaks each call of the program.
	Sweep Sweep `json:"sweep" yaml:"sweep" jsonschema:"required"`
	// Schedule is the stage with random faults that overlap.
	Schedule Schedule `json:"schedule" yaml:"schedule" jsonschema:"required"`
}

// Sweep is a stage that breaks the calls of a program one after another.
type Sweep struct {
	// Stage is the ID of its exercise.
	Stage string `json:"stage" yaml:"stage" jsonschema:"required"`
	// Calls are what the contract allows to happen to the program's calls.
	Calls []CallFaults `json:"calls" yaml:"calls" jsonschema:"required,minItems=1"`
	// Sequences is a command that sends short sequences of requests. It runs first, without users and without faults.
	Sequences *Command `json:"sequences,omitempty" yaml:"sequences,omitempty"`
	// Outcomes is the command that brings about the outcomes which calls name. Its further arguments are
	// "arrange NAME", "send" and "finish". The last one prints the request as a call.
	Outcomes *Command `json:"outcomes,omitempty" yaml:"outcomes,omitempty"`
	// Writes kills the program after each of its writes to a file, for some outcomes.
	Writes *WriteKills `json:"writes,omitempty" yaml:"writes,omitempty"`
}

// WriteKills are the kills of a program between the writes with which it saves a request.
type WriteKills struct {
	// Node is the service that runs the program.
	Node string `json:"node" yaml:"node" jsonschema:"required" names:"service"`
	// Path is the folder of its files. The node of the command outcomes must have it at the same path.
	Path string `json:"path" yaml:"path" jsonschema:"required"`
	// Outcomes are the requests whose writes are interrupted, such as "a new join".
	Outcomes []string `json:"outcomes" yaml:"outcomes" jsonschema:"required,minItems=1"`
}

// CallFaults are the faults for each operation that a program uses on a link.
type CallFaults struct {
	// Link is the caller and the server, such as proxy->shard-*.
	Link string `json:"link" yaml:"link" jsonschema:"required" names:"link"`
	// Operation selects some operations, which then count as one, such as GET /pages/*. Default: each operation.
	Operation string `json:"operation,omitempty" yaml:"operation,omitempty"`
	// Kinds are the names of the faults, as in `ddsctl explore --calls`.
	Kinds []string `json:"kinds" yaml:"kinds" jsonschema:"required,minItems=1"`
	// Hold is how late a held request or response arrives. Default: 3s.
	Hold workload.Duration `json:"hold,omitempty" yaml:"hold,omitempty"`
	// Flags are further flags of the fault on requests, such as [--status, "500"].
	Flags []string `json:"flags,omitempty" yaml:"flags,omitempty"`
	// Times is how often each fault is tried. Default: 1.
	Times int `json:"times,omitempty" yaml:"times,omitempty" jsonschema:"minimum=1,maximum=20"`
	// Outcomes are requests with a known result, such as "an acquisition that wins". Each fault then hits each call
	// for each of these requests, while no other user acts. Default: it hits the next call, whichever user causes it.
	Outcomes []string `json:"outcomes,omitempty" yaml:"outcomes,omitempty"`
}

// Schedule is a stage in which a seed determines the order, the targets and the lengths of faults.
type Schedule struct {
	// Stage is the ID of its exercise.
	Stage string `json:"stage" yaml:"stage" jsonschema:"required"`
	// Overlap is the largest number of faults at the same time. Default: 2.
	Overlap int `json:"overlap,omitempty" yaml:"overlap,omitempty" jsonschema:"minimum=1,maximum=8"`
	// Faults are the faults of each schedule.
	Faults []ScheduledFault `json:"faults" yaml:"faults" jsonschema:"required,minItems=1"`
}

// ScheduledFault is a fault in a schedule.
type ScheduledFault struct {
	// Inject are the arguments of `ddsctl fault inject`, such as [pause, "{node}"].
	Inject []string `json:"inject" yaml:"inject" jsonschema:"required" names:"fault"`
	// Nodes are the nodes for {node}, which take turns in a random order.
	Nodes []string `json:"nodes,omitempty" yaml:"nodes,omitempty" names:"link"`
	// Lasts is its longest duration. Repetitions can be as short as a quarter of it. Default: it is healed at once.
	Lasts workload.Duration `json:"lasts,omitempty" yaml:"lasts,omitempty"`
	// Times is how often it happens. Default: 1.
	Times int `json:"times,omitempty" yaml:"times,omitempty" jsonschema:"minimum=1,maximum=20"`
	// Then is a second fault, just before both are healed, such as a kill while the disk is slow.
	Then []string `json:"then,omitempty" yaml:"then,omitempty" names:"fault"`
	// During is a fault that begins a second earlier and ends a second later, such as an outage around a restart.
	During []string `json:"during,omitempty" yaml:"during,omitempty" names:"fault"`
	// NewAddress gives a killed or stopped node another IP address when it starts again.
	NewAddress bool `json:"new_address,omitempty" yaml:"new_address,omitempty"`
}

// On returns the fault with a node in place of {node}.
func (f ScheduledFault) On(node string) ScheduledFault {
	for _, words := range []*[]string{&f.Inject, &f.Then, &f.During} {
		*words = slices.Clone(*words)
		for i, word := range *words {
			(*words)[i] = strings.ReplaceAll(word, nodePlaceholder, node)
		}
	}
	return f
}

const nodePlaceholder = "{node}"

func (c *check) search(l *Lab) {
	const at = "implement.search"
	s := l.Implement.Search
	if l.Implement.Rules == nil {
		c.add(at, "a search needs the key rules, whose command judges the program")
	}
	c.command(at+".users", s.Users)
	if s.Repeat != nil {
		c.command(at+".repeat", *s.Repeat)
	}
	stage := func(at, id string) {
		if !slices.ContainsFunc(l.Exercises, func(e Exercise) bool { return e.ID == id }) {
			c.add(at, "there is no exercise %q", id)
		}
	}
	stage(at+".sweep.stage", s.Sweep.Stage)
	stage(at+".schedule.stage", s.Schedule.Stage)
	if s.Sweep.Stage == s.Schedule.Stage {
		c.add(at+".schedule.stage", "the sweep and the schedule each need a stage of their own")
	}
	if s.Sweep.Sequences != nil {
		c.command(at+".sweep.sequences", *s.Sweep.Sequences)
	}
	if s.Sweep.Outcomes != nil {
		c.command(at+".sweep.outcomes", *s.Sweep.Outcomes)
	}
	if writes := s.Sweep.Writes; writes != nil {
		if s.Sweep.Outcomes == nil {
			c.add(at+".sweep.writes", "the sweep needs the key outcomes, whose command brings them about")
		}
		if !slices.Contains(l.Implement.Services, writes.Node) {
			c.add(at+".sweep.writes.node", "%q does not run the program: use one of implement.services", writes.Node)
		}
	}
	for i, calls := range s.Sweep.Calls {
		at := fmt.Sprintf("%s.sweep.calls[%d]", at, i)
		if len(calls.Outcomes) > 0 && s.Sweep.Outcomes == nil {
			c.add(at+".outcomes", "the sweep needs the key outcomes, whose command brings them about")
		}
		c.duration(at+".hold", calls.Hold, time.Millisecond, time.Minute)
		if !strings.Contains(calls.Link, "->") || strings.Contains(calls.Link, "<") {
			c.add(at+".link", "a link names the caller and the server, such as proxy->redis")
		}
	}
	for i, f := range s.Schedule.Faults {
		c.scheduledFault(fmt.Sprintf("%s.schedule.faults[%d]", at, i), f)
	}
}

func (c *check) scheduledFault(at string, f ScheduledFault) {
	c.duration(at+".lasts", f.Lasts, time.Millisecond, 10*time.Minute)
	words := strings.Join(slices.Concat(f.Inject, f.Then, f.During), " ")
	switch {
	case len(f.Inject) < 2:
		c.add(at+".inject", "a fault needs a kind and a target, such as [kill, redis-2]")
	case f.NewAddress && !fault.TraitsOfWords(f.Inject).KeepsDown():
		c.add(at+".new_address", "only a node that was killed or stopped can get a new address")
	case f.During != nil && (f.Then != nil || f.NewAddress):
		c.add(at+".during", "during cannot be combined with then or new_address")
	case len(f.Nodes) == 0 && strings.Contains(words, nodePlaceholder):
		c.add(at, "%s needs the key nodes", nodePlaceholder)
	}
}
