package traffic

import (
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/internal/generate"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// plan holds everything that requests are made from. It is never changed, only replaced.
type plan struct {
	spec   workload.Spec // with its variables, not their values
	mix    []workload.Operation
	keys   workload.Keys
	walk   *generate.Walk // changes, as do named and passes: all drawers share them
	values workload.Values
	block  *generate.Block
	ops    [][]any // by target and index into the mix
	// numbers identify the operations of the mix in the results. They start at 1. It is nil if there was never more than
	// one operation.
	numbers []int
	seed    uint64

	named    *named     // nil if the operations use only keys and values
	captures [][]source // by step
	passes   []passes   // by target; nil for a mix
}

// labels contains the labels of all operations that a run has used. The number of an operation is its index plus 1.
type labels struct{ all []string }

// numbers returns the numbers of a mix's operations. An operation that was already in an earlier mix keeps its number.
func (l *labels) numbers(mix []workload.Operation) []int {
	var numbers []int
	used := map[string]int{}
	for _, op := range mix {
		label := op.Label()
		used[label]++
		if used[label] > 1 {
			label += fmt.Sprintf(" (%d)", used[label])
		}
		at := slices.Index(l.all, label)
		if at < 0 {
			at = len(l.all)
			l.all = append(l.all, label)
		}
		numbers = append(numbers, at+1)
	}
	if len(l.all) == 1 {
		return nil
	}
	return numbers
}

func newPlan(spec workload.Spec, targets []*target, known *labels) (*plan, error) {
	p := &plan{spec: spec, mix: spec.Mix, keys: spec.Keys, walk: new(generate.Walk), values: spec.Values, block: generate.NewBlock(spec.Values, spec.Seed), seed: spec.Seed}
	expanded, err := spec.Expand()
	if err != nil {
		return nil, err
	}
	if p.named, err = newNamed(expanded); err != nil {
		return nil, err
	}
	field := "mix"
	if len(spec.Steps) > 0 {
		field, p.captures, p.passes = "steps", sourcesOf(spec.Steps, p.named.names), make([]passes, len(targets))
	}
	for _, t := range targets {
		var ops []any
		for i, op := range expanded.Requested() {
			compiled, err := t.spoken.Compile(op)
			if err != nil {
				return nil, fmt.Errorf("%s[%d]: %w", field, i, err)
			}
			ops = append(ops, compiled)
		}
		p.ops = append(p.ops, ops)
	}
	p.numbers = known.numbers(spec.Requested())
	return p, nil
}

// drawer draws the requests of one worker from a plan.
type drawer struct {
	plan   *plan
	mix    *generate.Mix
	keys   *generate.Keys
	values *generate.Values
	ops    []any
	key    []byte
	last   int // index of the last operation
	named  [][]byte
	passes *passes // nil for a mix
	pass   *pass   // of the last step
}

func newDrawer(p *plan, target, part int) *drawer {
	d := &drawer{
		plan:   p,
		mix:    generate.NewMix(p.mix, p.seed, part),
		keys:   generate.NewKeys(p.keys, p.seed, part, p.walk),
		values: generate.NewValues(p.values, p.block, p.seed, part),
		ops:    p.ops[target],
	}
	if p.passes != nil {
		d.passes = &p.passes[target]
	}
	return d
}

// next draws a request into r, and returns the number of its operation.
func (d *drawer) next(r *protocol.Request) (operation int) {
	if d.passes != nil {
		d.last = d.nextStep(r)
	} else {
		d.last = d.nextOfMix(r)
	}
	if d.plan.numbers != nil {
		operation = d.plan.numbers[d.last]
	}
	return operation
}

// nextOfMix draws an operation of the mix into r, and returns its index.
func (d *drawer) nextOfMix(r *protocol.Request) int {
	i := d.mix.Next()
	r.Op = d.ops[i]
	r.Number = d.keys.Next()
	d.key = d.keys.Append(d.key[:0], r.Number)
	r.Key = d.key
	r.Value = d.values.Next()
	if d.plan.named != nil {
		d.named = d.plan.named.draw(d.named)
		r.Named = d.named
	}
	return i
}

// clock returns the time since the start of the run, by the monotonic clock.
type clock struct{ start time.Time }

func (c clock) now() time.Duration { return time.Since(c.start) }

// at converts a time since the start of the run into a time.Time.
func (c clock) at(d time.Duration) time.Time { return c.start.Add(d) }
