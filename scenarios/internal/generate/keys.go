package generate

import (
	"math/rand/v2"
	"strconv"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// This file draws the contents of requests: keys, values, and operations of a mix. A seed determines every draw.

// Keys draws key numbers from 0 to Count-1. It is not safe for concurrent use.
type Keys struct {
	prefix string
	next   func() uint64
}

// Separate streams of the random generator for keys, values and operations.
const (
	streamKeys = 0x6b65_7973
	streamMix  = 0x6d69_7865
	streamSize = 0x7369_7a65
)

// Walk is the position in the sequence of sequential keys. All drawers of a workload share it: some draw more than
// others, and each key must still be drawn once before any key is drawn again. The zero value is the position before
// the first key.
type Walk struct{ drawn atomic.Uint64 }

// NewKeys returns the drawer for valid keys. Drawers that share the work need different values of part, which makes
// their random draws independent. They take sequential keys from the same walk.
func NewKeys(keys workload.Keys, seed uint64, part int, walk *Walk) *Keys {
	keys = keys.WithDefaults()
	random := rand.New(rand.NewPCG(seed, streamKeys+uint64(part)<<32))
	count := uint64(keys.Count)
	k := &Keys{prefix: keys.Prefix}
	switch keys.Distribution {
	case workload.KeysSequential:
		k.next = func() uint64 { return (walk.drawn.Add(1) - 1) % count }
	case workload.KeysZipfian:
		z := NewZipf(count, keys.S)
		k.next = func() uint64 { return z.Draw(random) - 1 }
	case workload.KeysHotset:
		hot := uint64(float64(count)*keys.HotFraction + 0.5)
		hot = min(max(hot, 1), count)
		k.next = func() uint64 {
			if hot == count || random.Float64() < keys.HotShare {
				return random.Uint64N(hot)
			}
			return hot + random.Uint64N(count-hot)
		}
	default:
		k.next = func() uint64 { return random.Uint64N(count) }
	}
	return k
}

// Next returns the number of the next key.
func (k *Keys) Next() uint64 { return k.next() }

// Append appends the key with the given number to b.
func (k *Keys) Append(b []byte, number uint64) []byte {
	return strconv.AppendUint(append(b, k.prefix...), number, 10)
}
