package generate

import (
	"math/rand/v2"
	"sort"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Mix draws the next operation. It is not safe for concurrent use.
type Mix struct {
	upTo   []float64 // cumulative weights
	random *rand.Rand
}

// NewMix returns the drawer for a valid mix.
func NewMix(mix []workload.Operation, seed uint64, part int) *Mix {
	m := &Mix{random: rand.New(rand.NewPCG(seed, streamMix+uint64(part)<<32))}
	total := 0.0
	for _, op := range mix {
		total += op.Weight
		m.upTo = append(m.upTo, total)
	}
	return m
}

// Next returns the index of the next operation in the mix.
func (m *Mix) Next() int {
	last := len(m.upTo) - 1
	if last == 0 {
		return 0
	}
	at := m.random.Float64() * m.upTo[last]
	// Take the first operation whose cumulative weight is above the draw. An operation with weight 0 is never drawn.
	return min(sort.Search(last, func(i int) bool { return m.upTo[i] > at }), last)
}
