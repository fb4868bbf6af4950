package reduce

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

// plannerTimeout ends a planner that is in an endless loop.
const plannerTimeout = 10 * time.Second

// Merge combines two neighbouring results.
type Merge struct {
	First  Part `json:"first"`
	Second Part `json:"second"`
}

// Output returns the part that the merge produces.
func (m Merge) Output() Part { return Part{m.First.From, m.Second.To} }

// tree contains the steps of a run.
type tree struct {
	parts  []Part // each after its inputs
	merges map[Part]Merge
	levels map[Part]int // 0 for a mapped part, and otherwise one more than its higher input
}

// newTree returns an error unless the merges, in this order, combine each shard exactly once into one result.
func newTree(shards int, merges []Merge) (tree, error) {
	t := tree{merges: map[Part]Merge{}, levels: map[Part]int{}}
	unmerged := map[Part]bool{}
	for shard := range shards {
		p := Part{shard, shard + 1}
		t.levels[p], unmerged[p] = 0, true
	}

	for _, m := range merges {
		if m.First.To != m.Second.From {
			return tree{}, fmt.Errorf("cannot merge %s and %s: the second must begin where the first ends",
				m.First, m.Second)
		}
		for _, input := range []Part{m.First, m.Second} {
			if !unmerged[input] {
				return tree{}, fmt.Errorf("cannot merge %s: it does not exist yet, or was merged before", input)
			}
			delete(unmerged, input)
		}
		p := m.Output()
		t.merges[p], unmerged[p] = m, true
		t.levels[p] = 1 + max(t.levels[m.First], t.levels[m.Second])
	}

	if len(unmerged) != 1 {
		return tree{}, fmt.Errorf("%d results are left: merge until there is one", len(unmerged))
	}
	t.list(Part{0, shards})
	return t, nil
}

// list appends a part to t.parts, after its inputs.
func (t *tree) list(p Part) {
	if m, merged := t.merges[p]; merged {
		t.list(m.First)
		t.list(m.Second)
	}
	t.parts = append(t.parts, p)
}

// balanced returns the merges of a balanced tree, each after those of its inputs.
func balanced(p Part) []Merge {
	if p.To-p.From < 2 {
		return nil
	}
	first, second := p.halves()
	return append(append(balanced(first), balanced(second)...), Merge{first, second})
}

// planner decides which results are merged. It asks its command once for each number of shards.
type planner struct {
	command []string
	known   map[int][]Merge
}

// mergesOf returns the merges for a number of shards. Without a command, it returns nil: the balanced tree.
func (p planner) mergesOf(shards int) ([]Merge, error) {
	if merges, asked := p.known[shards]; asked || len(p.command) == 0 {
		return merges, nil
	}

	merges, err := p.ask(shards)
	if err == nil {
		_, err = newTree(shards, merges)
	}
	if err != nil {
		return nil, fmt.Errorf("plan the merges with %s: %w", strings.Join(p.command, " "), err)
	}
	p.known[shards] = merges
	return merges, nil
}

func (p planner) ask(shards int) ([]Merge, error) {
	ctx, cancel := context.WithTimeout(context.Background(), plannerTimeout)
	defer cancel()
	var complaint bytes.Buffer
	command := exec.CommandContext(ctx, p.command[0], p.command[1:]...)
	command.Args = append(command.Args, strconv.Itoa(shards))
	command.Stderr, command.WaitDelay = &complaint, time.Second

	printed, err := command.Output()
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("it has not ended within %s", plannerTimeout)
	case err != nil:
		return nil, fmt.Errorf("%w\n%s", err, bytes.TrimSpace(complaint.Bytes()))
	}
	return parseMerges(string(printed))
}

// parseMerges parses lines such as "0-2 2-4".
func parseMerges(text string) (merges []Merge, err error) {
	for line := range strings.Lines(text) {
		first, second, _ := strings.Cut(strings.TrimSpace(line), " ")
		var m Merge
		if m.First, err = parsePart(first); err != nil {
			return nil, err
		}
		if m.Second, err = parsePart(second); err != nil {
			return nil, err
		}
		merges = append(merges, m)
	}
	return merges, nil
}
